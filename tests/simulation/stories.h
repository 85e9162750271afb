/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_STORIES_H
#define OVNHA_TESTS_SIMULATION_STORIES_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/state/role_change.h"
#include "tests/lib/resident_state.h"
#include "hosts.h"

/* Stories of three hosts, by their subject.  Clients write all the time, and what has to
 * hold at every moment is looked at after each event (promises.c). */

/* For all to be as it stays: a fence, a restart, and what helpers wait for. */
#define SETTLE_MS 60000

/* A set of variations of a story or of a random sequence; without any, it runs on the
 * product's defaults.  A new variation must leave the meaning of each seed as it is. */
enum variation {
    WITH_A_FAULT = 1, /* among commands */
    WITH_DIRECTORY_FAULTS = 2,
    NORTHBOUND_ONLY = 4, /* synchronous=nb */
    NOT_DURABLE = 8,     /* with this, some sequences also draw asynchronous mode */
    WITHOUT_GATES = 16,  /* synchronous=none, until a story sets another mode */
    NONDURABLE = NORTHBOUND_ONLY | NOT_DURABLE,
    ASYNC = WITHOUT_GATES | NONDURABLE,
};

/* gates.c.  Call it before any host is on. */
void set_varied_mode(enum synchronous_mode mode, unsigned variations);

void begin(size_t n, unsigned seed);
int set_up(void **state); /* three hosts that are off */
int tear_down(void **state);
#define VARIED_STORY(name, variations, end)                                              \
    cmocka_unit_test_prestate_setup_teardown(name, set_up, end, &(unsigned){variations})
#define STORY(name)                VARIED_STORY(name, 0, tear_down)
#define STORY_IN(variations, name) VARIED_STORY(name, variations, tear_down)

struct stories {
    const struct CMUnitTest *story;
    size_t n;
};
extern const struct stories host_stories, server_stories, record_stories, person_stories,
    northd_stories, attempt_stories, lag_stories, history_stories, synchronous_stories,
    power_stories, promotion_stories, client_stories, move_stories, command_stories,
    slow_disk_stories, reload_stories, evidence_stories, busy_stories, survivor_stories,
    dispute_stories;
extern const struct stories address_stories, return_stories;
extern const struct stories durable_stories, vote_stories, pair_tests;
extern const struct stories withdrawal_stories, witness_stories, cable_stories;
extern const struct stories false_fencing_stories, journal_stories, exclusion_stories;

void power_on_all(void);
void power_off_all(void);
/* Stops or starts the resource on all hosts at once. */
void set_all_standby(bool is_standby);
/* The host's disk was reverted, so its record may be older than before. */
void allow_older_record(const struct host *host);
/* All hosts: the active, and the other two. */
struct host *start(struct host *others[2]);
/* The same after this time, on which the meaning of a seed depends. */
struct host *start_within(int ms, struct host *others[2]);
/* As start(), with two hosts instead of three. */
struct host *start_two(struct host *others[2]);

struct host *the_active(void);
bool somebody_serves(void);
/* A minute later one serves, the others are in sync with it, and nothing is lost. */
void assert_all_is_well(void);
void assert_all_is_well_now(void);
void assert_keeps_all(const struct host *host);
/* Call it before database `i` of the replica gets the contents of the source's. */
void assert_may_overwrite(const struct host *replica, const struct host *source,
                          size_t i);
/* While it is not NULL, this host must accept writes at every moment. */
extern const struct host *must_serve;
/* northd.c: where clients are served, ovn-northd works; elsewhere it waits. */
void watch_northd(const struct host *host);
void assert_northd_is_right(const struct host *host);
/* The same one, at once, without a word of Pacemaker's. */
void assert_serves_again(struct host *active);
bool is_in_sync(const struct host *active, const struct host *host);
extern bool clients_rest; /* they write nothing for now */
extern int write_every_ms;
void write_before_the_start(struct host *host);
/* The age, at `then`, of the oldest write that the host lacks; 0: none. */
ovnha_msec age_of_loss(const struct host *host, ovnha_msec then);
/* The number of writes that every gate has acknowledged. */
int count_acknowledged(void);
/* synchronous_stories.c: only the active host has gates, and no client waits for them. */
void assert_gates_are_right(const struct host *active);
/* In durable mode: a client has read this version of database `db`. */
void note_read(const struct host *active, size_t db, unsigned version);
/* ... and only `left` remains of the host's database `db`. */
void note_power_loss(const struct host *host, size_t db, const struct copy *left);
/* Call it when the host is promoted, or to judge it as if it were. */
void forgive_dropped_writes(const struct host *host);
/* What was acknowledged until now may be lost. */
void accept_all_losses(void);
/* history_stories.c: the last entry in the host's file; `from` may be NULL.  Returns its
 * duration. */
int64_t assert_last_change(const struct host *host, enum ovnha_role_cause cause,
                           const struct host *from, const struct host *to);
/* The entry before that. */
void assert_earlier_cause(const struct host *host, enum ovnha_role_cause cause);

/* orders.c: runs the sequence of faults with this seed, instead of a story. */
void run_any_order(unsigned seed, unsigned variations);
/* outcomes.c: likewise, with faults that last.  Prints what clients have suffered. */
void run_any_lasting_faults(unsigned seed, unsigned variations);
/* command_stories.c: likewise, for the commands of an administrator. */
void run_any_commands(unsigned seed, unsigned variations);
/* dispute_orders.c: likewise, with accept-loss and disks from elsewhere. */
void run_any_disputes(unsigned seed, unsigned variations);
/* witness_stories.c: likewise, with a quorum device and hosts that are paused. */
void run_any_witness_order(unsigned seed, unsigned variations);
/* random_tests.c: the tests that run these sequences. */
extern const struct stories order_tests, lasting_tests, administrator_tests, choice_tests;

#endif
