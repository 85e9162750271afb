/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_MODEL_PROTOCOL_H
#define OVNHA_TESTS_MODEL_PROTOCOL_H

#include <stddef.h>
#include <stdint.h>

/* The model's only access to the protocol code that the daemon runs.  This adapter
 * decides nothing.  It converts between the protocol's types and compact ones, and caches
 * results.
 *
 * Hosts are indexes, and sets of hosts are bit masks.  Generations, tokens and voter IDs
 * are small numbers that stand for UUIDs; 0 means none. */

#define HOSTS_MAX     5
#define RECENT_MAX    3
#define ANCESTORS_MAX 2 /* older ones are dropped */

/* An in-sync entry is a token, or one of these flags with a token or a generation. */
#define ID_MAX             31U
#define LAGS_BY_TOKEN      0x40U
#define LAGS_BY_GENERATION 0x80U

typedef uint16_t record_id; /* 0: no record */

/* The identity of a history.  All zero: an earlier version has dropped it. */
struct small_history {
    uint32_t superseded; /* one bit per ID */
    uint8_t id, origin, chosen_at;
    uint8_t barriers; /* one bit per ancestor that has ended with a barrier */
    uint8_t ancestor[ANCESTORS_MAX], ancestor_counter[ANCESTORS_MAX]; /* newest first */
};

struct small_record {
    uint16_t revision;
    uint8_t generation, counter, active; /* active: 1 + host */
    uint8_t in_sync, leaving;
    uint8_t in_sync_entry[HOSTS_MAX], leaving_entry[HOSTS_MAX];
    uint8_t attempt, attempt_counter, attempt_host; /* attempt_host: 1 + host */
    uint8_t voters, before;                         /* no voters: format 1 */
    uint8_t voter_id[HOSTS_MAX], before_id[HOSTS_MAX];
    uint8_t unused[3];
    uint8_t line; /* enum line, which the protocol code never sees */
    struct small_history history;
};

/* Invalidates every record_id, so that the numbers do not run out. */
void protocol_reset(void);

/* Inline, because the search spends much of its time here. */
extern struct small_record protocol_records[];

static inline const struct small_record *protocol_record(record_id id)
{
    return &protocol_records[id];
}

record_id protocol_intern(const struct small_record *record);

/* Like ovnha_repl_same(), this ignores the identity of the history. */
bool protocol_same(record_id a, record_id b);
int protocol_compare(record_id a, record_id b);
bool protocol_share_history(record_id a, record_id b);
bool protocol_supersedes(record_id received, record_id own, bool served);

bool protocol_heeds(record_id announced, record_id own, unsigned host, unsigned id);

record_id protocol_attempt(record_id id, unsigned host, unsigned generation,
                           unsigned counter);
/* The in-sync hosts among `carried` become lagging replicas of the new generation. */
record_id protocol_open(record_id id, unsigned carried, bool has_barrier);

record_id protocol_inherit(record_id id, record_id known);
record_id protocol_fork(record_id id);

/* What a host knows from the reports of all hosts, and from the CIB. */
struct reports {
    record_id file[HOSTS_MAX], shared;
    uint8_t id[HOSTS_MAX], written_at[HOSTS_MAX];
    uint8_t configured, self, reported, serves, kept_power, lived_through;
    uint8_t final; /* the hosts that have the final barrier of their generation */
    uint8_t unused;
};

struct rivals {
    uint8_t hosts;       /* that have another history */
    uint8_t superseding; /* those of them whose history replaces that of `self` */
    bool have_won;       /* OVNHA_DISPUTE_LOST */
    bool expose_fork;    /* their reports prove that `self` is a clone */
};

struct dispute {
    struct rivals rivals;
    bool cib_differs, replaces_cib;
};

struct dispute protocol_resolve(const struct reports *reports);

/* The record that `ovnha accept-loss` writes. */
record_id protocol_choose(const struct reports *reports, unsigned generation,
                          unsigned now, unsigned line);

/* Whether `ovnha reinit` is accepted for `host`, given the record in the CIB. */
bool protocol_may_reinit(unsigned host, unsigned promoted, record_id shared);
bool protocol_reinit_discards(record_id own, record_id shared);

/* The facts from which a host judges whether it may be promoted. */
struct judgement_query {
    struct reports reports;
    uint8_t quorate, online, populated, unbroken, candidates, ineligible;
    uint8_t marker, parent, token;
    uint8_t stateless_marker[HOSTS_MAX]; /* of each reporting host that has no record */
    uint8_t recent[RECENT_MAX];
    uint8_t skips_lagging_wait, skips_dispute, is_synchronous;
};

struct judgement {
    record_id newest; /* the base of an attempt */
    bool may, preferred, split;
    bool candidate, ineligible; /* as it reports to the others */
    bool awaits_choice;         /* its reason advises accept-loss between histories */
    uint8_t counter;
};

struct judgement protocol_judge(const struct judgement_query *query);

/* The facts from which the active host chooses its next duty. */
struct duty_query {
    record_id file[HOSTS_MAX], heard[HOSTS_MAX];
    uint8_t failed_disk, is_quorate;
    uint8_t id[HOSTS_MAX];
    uint8_t configured, self;
    uint8_t rivals, receipts;
    uint8_t present, leaves, removed, within_lag;
    uint8_t has_fencing, absence[HOSTS_MAX]; /* enum absence */
    uint8_t attachment[HOSTS_MAX], token[HOSTS_MAX], confirmed[HOSTS_MAX];
    uint8_t synchronous, strict, unbroken, covered, stalled;
    uint8_t released; /* the input of protocol_released() */
};

enum duty_kind {
    DUTY_NONE,
    DUTY_TOKEN,
    DUTY_JOIN,
    DUTY_LEAVE,
    DUTY_LAG,
    DUTY_SETTLE,
    DUTY_ADMIT,
    DUTY_DISMISS,
    DUTY_FORMAT_2,
    N_DUTIES
};

struct duty {
    record_id revision; /* 0: the duty does not change the record */
    uint8_t kind, host, attachment;
};

struct duty protocol_next_duty(const struct duty_query *query);

/* Whether the service table makes an active host read-only. */
bool protocol_stops_serving(bool is_quorate, bool is_recorded);

/* Whether the record in the file of `self` is committed. */
bool protocol_is_committed(const struct duty_query *query);

/* The hosts pending removal that the gate of `self` need not await any more. */
uint8_t protocol_released(const struct duty_query *query);

/* The facts from which the active host chooses the sessions that its gate awaits. */
struct await_query {
    record_id record;
    uint8_t self, released, sessions, joins;
    bool strict;
};

struct await {
    uint8_t hosts;
    bool hold;
};

struct await protocol_await(const struct await_query *query);

#endif
