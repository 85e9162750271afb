/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_MODEL_EVENTS_H
#define OVNHA_TESTS_MODEL_EVENTS_H

#include "libovnha/protocol/history.h"
#include "world.h"

/* Shared by the files that implement world.h. */

/* Applies a step, or returns false if it is impossible; `world` is then undefined. */
typedef bool event_fn(const struct config *config, struct world *world, struct step step);

/* The `c` of a step that writes a record: what happens between the file and the CIB.
 * After a timeout, the host continues as if the CIB had accepted the record. */
enum interruption { UNINTERRUPTED, LOSES_POWER, PROCESS_DIES, CIB_TIMES_OUT };

static inline bool is_interrupted(struct step step)
{
    return step.c == LOSES_POWER || step.c == PROCESS_DIES;
}

static inline uint8_t bit(unsigned host)
{
    return (uint8_t)(1U << host);
}

static inline bool has(unsigned set, unsigned host)
{
    return set >> host & 1U;
}

static inline unsigned side(const struct world *world, unsigned h)
{
    return world->isolated == h + 1;
}

static inline bool connected(const struct world *world, unsigned a, unsigned b)
{
    return world->host[a].on && world->host[b].on && side(world, a) == side(world, b);
}

static inline uint8_t configured(const struct config *config, const struct world *world)
{
    return (uint8_t)(((1U << config->n) - 1) & ~(unsigned)world->removed);
}

static inline bool knows_histories(const struct host *host)
{
    return !host->is_1_3;
}

static inline bool has_final_barrier(const struct host *host)
{
    return host->final && host->final == protocol_record(host->file)->counter;
}

static inline unsigned line_of(const struct host *host)
{
    return protocol_record(host->file)->line;
}

/* A daemon takes the state of any other rival as soon as it has the report. */
static inline uint8_t unheeded(struct rivals rivals)
{
    return rivals.hosts & (uint8_t)~rivals.superseding;
}

/* The record of `h`, as far as Corosync has told `a`. */
static inline record_id reported_file(const struct world *world, unsigned a, unsigned h)
{
    const bool is_outdated = h != a && world->silent & (bit(a) | bit(h));

    return is_outdated ? world->host[h].told : world->host[h].file;
}

/* The others have formed a ring without `h`, which has yet to notice. */
static inline bool is_left_out(const struct world *world, unsigned h)
{
    return world->silent == bit(h);
}

/* hosts.c: power, network, quorum and administration. */
event_fn on_power_off, on_blackout, on_boot, on_crash, on_cut, on_heal, on_demote,
    on_stop, on_exit_daemon, on_start, on_new_disk, on_new_id, on_remove, on_revert;
bool quorate(const struct config *config, const struct world *world, unsigned h);
/* The hosts whose daemons exchange messages with that of `h`, including `h`. */
uint8_t present(const struct config *config, const struct world *world, unsigned h);
void detach(struct host *host);
void make_backup(struct host *host);
void power_off(const struct config *config, struct world *world, unsigned h);
/* Counts a permanent loss of what `h` has stored.  The model allows one. */
bool destroy(struct world *world, unsigned h);
/* The immediate effects of a step on quorum and connections. */
void update_hosts(const struct config *config, struct world *world);

/* daemons.c */
event_fn on_kill, on_revive, on_hear, on_shut_out;
void change_standing(struct host *host, enum ovnha_standing_event event);
bool is_unbroken(const struct host *host);
void update_gaps(const struct config *config, const struct world *before,
                 struct world *world);

/* histories.c: what a host makes of the histories of others. */
record_id with_history(record_id id, struct small_history history);
void gather_reports(const struct config *config, const struct world *world, unsigned a,
                    unsigned reported, struct reports *reports);
struct rivals find_rivals(const struct config *config, const struct world *world,
                          unsigned a);
/* Whether the CIB has a record of the same history as `a`, or none. */
bool shares_history(const struct config *config, const struct world *world, unsigned a);
/* Whether `a` replaces the CIB's record, if it expected to find `known` there. */
bool may_replace_shared(const struct config *config, const struct world *world,
                        unsigned a, record_id known);

/* The record as the version on `host` reads or writes it. */
static inline record_id as_read(const struct config *config, const struct host *host,
                                record_id id)
{
    static const struct small_history none;
    static const struct small_history site = {.id = 1,
                                              .origin = OVNHA_ORIGIN_FIRST_START};

    if (config->mutation == ORDER_BY_NUMBER) {
        return with_history(id, site);
    }
    if (knows_histories(host) || !protocol_record(id)->history.id) {
        return id;
    }
    return with_history(id, none);
}

/* choices.c: the events that bring another history, or end one. */
event_fn on_accept_loss, on_reinit, on_foreign_disk, on_clone, on_switch_version, on_push;
/* The same as on_accept_loss(), beyond the bound on choices. */
bool accept_loss(const struct config *config, struct world *world, struct step step);

/* replication.c: the databases. */
event_fn on_write, on_replicate, on_attach, on_load, on_confirm, on_notice, on_sync;
bool write_token(const struct config *config, struct world *world, unsigned a,
                 unsigned b);
void drop_queued_write(struct host *host);
uint8_t unused_generation(const struct config *config, const struct world *world);
void update_protection(const struct config *config, struct world *world);

/* records.c: how records are made and spread. */
event_fn on_duty, on_receive, on_rewrite, on_late_swap;
struct duty next_duty(const struct config *config, const struct world *world,
                      struct step step);
bool is_committed(const struct config *config, const struct world *world, unsigned a);
bool is_attempt_committed(const struct config *config, const struct world *world,
                          unsigned a);
uint8_t find_released(const struct config *config, const struct world *world, unsigned a);
void receive_shared(const struct config *config, struct world *world, unsigned a);
record_id without_old_voters(record_id id);
/* Writes the file of `step.a`, and the CIB if `share`.  The CIB must have `expected` or
 * an older record. */
bool publish(const struct config *config, struct world *world, struct step step,
             record_id expected, record_id record, bool share);

/* gate.c: synchronous mode. */
event_fn on_await, on_acknowledge, on_stall, on_gate_restart, on_daemon_restart;
void update_gates(const struct config *config, struct world *world);
/* The replicas of `a` that its gate awaits, and that have caught up. */
uint8_t find_covered(const struct config *config, const struct world *world, unsigned a);

/* silence.c: revisions that are committed while Corosync delivers nothing. */
event_fn on_silence, on_leave_out, on_deliver, on_heed;
/* No daemon joins the group before that. */
void end_silence(struct world *world);
/* The replicas that have sent a receipt for the record of `a`. */
uint8_t find_receipts(const struct config *config, const struct world *world, unsigned a);
/* The revision that `a` makes in place of `fresh`. */
record_id mutate_stride(const struct config *config, const struct world *world,
                        unsigned a, record_id fresh);

/* promotion.c */
event_fn on_begin, on_attempt, on_mark, on_open, on_listen;
/* The judgement of `a` when all present hosts have reported. */
struct judgement judge(const struct config *config, const struct world *world,
                       unsigned a);

/* invariants.c */
void all_receive(const struct config *config, struct world *world);
/* A whole promotion.  `delayed`: the hosts whose reports `a` lacks when it begins. */
bool promote(const struct config *config, struct world *world, unsigned a,
             unsigned delayed);

/* history_invariants.c: each returns a violation, or NULL. */
const char *check_lines(const struct config *config, const struct world *before,
                        struct step step, const struct world *after);
const char *check_relations(const struct config *config, const struct world *world);
/* All hosts are up and connected, and none is active. */
const char *check_reunion(const struct config *config, struct world world,
                          size_t *refused);

#endif
