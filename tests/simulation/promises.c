/* SPDX-License-Identifier: Apache-2.0 */
/* Clients, which write all the time, and what they and Pacemaker are promised. */
#include "stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/eligibility.h>

#include "agent/state/record_file.h"
#include "disks.h"
#include "libovnha/base/text_match.h"
#include "lineages.h"
#include "witness.h"

#define WRITE_MS 100

/* For the first start, and for the daemons to repeat their scores once after it.  The
 * default mode takes twice the processor time, so its stories wait no longer than that.
 */
#define FIRST_START_MS 20000

/* For a replica that has gone, or reads nothing, to be struck out: its helper may have to
 * be replaced by a monitor before it says so, which takes 10 s, and an active waits as
 * long for a CIB that does not answer. */
#define UNRECORDED_MS 30000

/* For hosts that were off to hear who serves. */
#define UNKNOWN_MS 1000

/* For an active to turn read-only that has lost quorum; it does so at once. */
#define WITHOUT_QUORUM_MS 1000

/* For a helper to be told that quorum is lost, and to end its worker. */
#define NOTICED_MS 20

/* For a helper that begins beside a successor to find that out. */
#define BESIDE_ANOTHER_MS 100

bool clients_rest;
int write_every_ms;
const struct host *must_serve;

static unsigned story_variations;
static int n_written;
static bool is_to_be_kept[WRITES_MAX];
static bool is_seen[DATABASES][WRITES_MAX]; /* in a durable database */
static ovnha_msec acknowledged_at[WRITES_MAX];
static ovnha_msec recorded_at, alone_at, known_at, quorate_at[HOSTS_MAX],
    may_restart_at[HOSTS_MAX];

/* What the power losses of each host have dropped since its last promotion. */
static struct dropped {
    bool has_any;
    bool write[DATABASES][WRITES_MAX];
} dropped[HOSTS_MAX];
static bool is_forgiven[DATABASES][WRITES_MAX];

/* How new each host's record was at the last moment, and at its last attempt. */
static struct kept {
    uint64_t generation, revision, attempt;
    int lineage;
} kept[HOSTS_MAX], attempted[HOSTS_MAX];

/*
 * Clients.
 */

/* Two hosts that do not see each other both have quorum: what is acknowledged until one
 * is fenced may go with it. */
static bool is_split(void)
{
    return n_hosts == 2 && hosts[0].is_on && hosts[1].is_on &&
           !is_reached(&hosts[0], &hosts[1]);
}

bool is_in_sync(const struct host *active, const struct host *host)
{
    return ovnha_members_find(&active->helper->sync->record.in_sync, host->name) != NULL;
}

static bool is_attached(const struct host *replica)
{
    for (size_t i = 0; i < DATABASES; i++) {
        const struct model_server *server = &replica->world.server[i];

        if (!server->linked || server->process != UP) {
            return false;
        }
    }
    return !replica->is_stuck;
}

/* A stopped replica that has withdrawn cannot be promoted, whatever the record says. This
 * reads the file as the versions up to 1.3.0 do. */
static bool has_withdrawn(const struct host *active, const struct host *host)
{
    const struct ovnha_member *entry =
        ovnha_members_find(&active->helper->sync->record.in_sync, host->name);
    char path[96], withdrawn[OVNHA_UUID_SIZE];

    snprintf(path, sizeof path, "%s/lib/ovndb/withdrawn", host->directory);
    return !host->helper && entry && entry->attachment[0] &&
           ovnha_text_file_read(path, withdrawn, sizeof withdrawn, NULL) == OVNHA_OK &&
           strcmp(withdrawn, entry->attachment) == 0;
}

/* Until it is recorded that a replica lacks something, that may be lost with the active;
 * and while the active's helper is dead nobody records it. */
static bool is_recorded(const struct host *active)
{
    for (size_t i = 0; i < n_hosts && active->helper; i++) {
        if (&hosts[i] != active &&
            !(is_attached(&hosts[i]) &&
              ovnha_repl_is_current(&active->helper->sync->record, hosts[i].name)) &&
            is_in_sync(active, &hosts[i]) && !has_withdrawn(active, &hosts[i])) {
            return false;
        }
    }
    return active->helper && !is_blocked(active);
}

static void write_all(void *aux)
{
    for (size_t i = 0; i < n_hosts && !clients_rest; i++) {
        if (accepts_writes(&hosts[i]) && gate_forwards(&hosts[i], 0) &&
            gate_forwards(&hosts[i], 1) && n_written < WRITES_MAX) {
            /* On a stale quorum, only what a gate acknowledges or reveals must last. */
            is_to_be_kept[n_written] =
                !is_split() && !was_just_away(&hosts[i]) && is_recorded(&hosts[i]);
            acknowledged_at[n_written] = ovnha_now();
            write_row(&hosts[i], n_written++);
        }
    }
    later(NULL, write_every_ms, write_all, aux);
}

void write_before_the_start(struct host *host)
{
    is_to_be_kept[n_written] = true;
    write_row(host, n_written++);
}

ovnha_msec age_of_loss(const struct host *host, ovnha_msec then)
{
    for (int i = 0; i < n_written; i++) {
        if (!(host->copy[0].write[i] && host->copy[1].write[i])) {
            return then - acknowledged_at[i];
        }
    }
    return 0;
}

int count_acknowledged(void)
{
    int n = 0;

    for (int i = 0; i < n_written; i++) {
        n += is_acknowledged[0][i] && (is_acknowledged[1][i] || !is_synchronous(1));
    }
    return n;
}

void accept_all_losses(void)
{
    memset(is_to_be_kept, 0, sizeof is_to_be_kept);
}

/*
 * Durable mode: no power loss takes back a write that a client has seen.
 */

/* Returns the first write from `first` on that a database lacks, or n_written.  This runs
 * after every event, and memchr() is much faster than a loop that sanitizers check. */
static int next_missing_write(const bool *has_write, int first)
{
    const bool *missing = memchr(has_write + first, false, (size_t)(n_written - first));

    return missing ? (int)(missing - has_write) : n_written;
}

/* Whether Pacemaker could promote the host after a power loss of all hosts. */
static bool may_be_promoted(const struct host *active, const struct host *host)
{
    if (host == active) {
        return true;
    }
    return active->helper && is_in_sync(active, host) && !has_withdrawn(active, host);
}

/* The power may fail at once, so the oracle does not wait until it does. */
static void assert_is_flushed(const struct host *active, size_t db, int write)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (!is_on_disk(&hosts[i], db, write) && may_be_promoted(active, &hosts[i])) {
            fail_msg("a client of %s sees write %d, which is not on the disk of %s",
                     active->name, write, hosts[i].name);
        }
    }
}

void note_read(const struct host *active, size_t db, unsigned version)
{
    for (int i = next_missing_write(is_seen[db], 0); i < n_written;
         i = next_missing_write(is_seen[db], i + 1)) {
        if (active->copy[db].write[i] && version_of_write(db, i) <= version) {
            is_seen[db][i] = true;
            assert_is_flushed(active, db, i);
        }
    }
}

void note_power_loss(const struct host *host, size_t db, const struct copy *left)
{
    struct dropped *own = &dropped[host - hosts];

    own->has_any = true;
    for (int i = 0; i < n_written; i++) {
        own->write[db][i] |= host->copy[db].write[i] && !left->write[i];
    }
}

/* A dropped write is lost only if its host is promoted before it has the write again. */
void forgive_dropped_writes(const struct host *host)
{
    struct dropped *own = &dropped[host - hosts];

    if (!own->has_any) {
        return;
    }
    for (size_t db = 0; db < DATABASES; db++) {
        for (int i = 0; i < n_written; i++) {
            is_forgiven[db][i] |= own->write[db][i] && !host->copy[db].write[i];
        }
    }
    memset(own, 0, sizeof *own);
}

/*
 * At every moment.
 */

/* Every write that was acknowledged in the host's lineage. */
void assert_keeps_all(const struct host *host)
{
    for (size_t db = 0; db < DATABASES; db++) {
        const bool *has_write = host->copy[db].write;

        for (int i = next_missing_write(has_write, 0); i < n_written;
             i = next_missing_write(has_write, i + 1)) {
            if (!includes_write(lineage_of(host), i)) {
                continue;
            }
            if (is_seen[db][i]) {
                fail_msg("%s lacks write %d, which a client has seen", host->name, i);
            }
            if (is_to_be_kept[i] && !is_forgiven[db][i]) {
                fail_msg("%s lacks write %d", host->name, i);
            }
            if (is_acknowledged[db][i]) {
                fail_msg("%s lacks write %d, which a gate acknowledged", host->name, i);
            }
        }
    }
}

/* Only an administrator's choice lets one lineage replace another.  So no write after a
 * choice is lost to a lineage that it discarded, and none to a foreign one. */
static bool may_replace(int lineage, const struct copy *copy)
{
    const bool is_empty = copy->version == 0;

    return is_empty || lineage == copy->lineage || discards(lineage, copy->lineage);
}

void assert_may_overwrite(const struct host *replica, const struct host *source, size_t i)
{
    if (!may_replace(source->copy[i].lineage, &replica->copy[i])) {
        fail_msg("%s replicates lineage %d from %s over lineage %d", replica->name,
                 source->copy[i].lineage, source->name, replica->copy[i].lineage);
    }
}

static void watch_service(const struct host *host)
{
    if (host == must_serve && !accepts_writes(host)) {
        fail_msg("%s has stopped serving", host->name);
    }
    if (is_foreign(lineage_of(host)) && accepts_writes(host)) {
        fail_msg("%s serves the databases of a test cluster", host->name);
    }
}

/* The state of another lineage would stop a node that serves. */
static void assert_may_obey(const struct host *host, int lineage)
{
    if (!may_replace(lineage, &host->copy[0])) {
        fail_msg("%s has lineage %d, and obeys lineage %d", host->name, lineage_of(host),
                 lineage);
    }
}

/* What a host has promised by its record it never takes back, whoever tells it what. */
static void watch_record(const struct host *host)
{
    struct kept *before = &kept[host - hosts];
    const struct ovnha_repl_state *record =
        host->helper ? &host->helper->sync->record : NULL;

    if (!record || host->helper->sync->unreadable[0]) {
        return;
    }
    const struct kept now = {record->generation.counter, record->revision,
                             ovnha_repl_counter(record), lineage_of_state(record)};

    if (before->generation && now.generation && now.lineage != before->lineage) {
        assert_may_obey(host, now.lineage);
        *before = now;
    }
    if (ovnha_repl_exists(record) &&
        (now.attempt < before->attempt || now.generation < before->generation ||
         (now.generation == before->generation && now.revision < before->revision))) {
        fail_msg("%s goes back to an older record", host->name);
    }
    *before = now;
}

/* From the very record that its attempt was: a later one may say that it lacks something.
 */
static void watch_opening(const struct host *host)
{
    const struct ovnha_repl_state *record =
        host->helper ? &host->helper->sync->record : NULL;
    const struct kept *before = &kept[host - hosts];
    struct kept *attempt = &attempted[host - hosts];

    if (!record) {
        return;
    }
    const bool is_noted = record->attempt.counter == attempt->attempt &&
                          before->lineage == attempt->lineage;

    if (strcmp(record->attempt_node, host->name) == 0 && !is_noted) {
        *attempt = (struct kept){record->generation.counter, record->revision,
                                 record->attempt.counter, before->lineage};
    }
    if (strcmp(record->active, host->name) != 0 || record->attempt_node[0] ||
        record->generation.counter != attempt->attempt ||
        record->generation.counter == before->generation) {
        return; /* it has opened nothing just now */
    }
    if (before->attempt == 0) {
        return; /* it has found its record again, on a volume that was mounted late */
    }
    if (before->generation != attempt->generation ||
        before->revision != attempt->revision) {
        fail_msg("%s opens a record that has changed since", host->name);
    }
    if (ovnha_resident_quorum(host->helper) != OVNHA_YES) {
        fail_msg("%s opens a record without quorum", host->name);
    }
    *attempt = (struct kept){0}; /* accept-loss on an older disk may reuse its number */
}

/* It has no say until it has stored the state. */
static bool cannot_become_voter(const struct host *active, const struct host *host)
{
    if (can_store_state(host) || !active->helper) {
        return false;
    }
    const struct ovnha_voters *voters = &active->helper->sync->record.voters;

    if (!host->helper) {
        return !ovnha_voters_find(voters, host->name);
    }
    return !ovnha_voters_have(voters, host->name, host->helper->membership->id);
}

/* A voter that cannot store the state keeps its older one.  It still knows the generation
 * from the active node's report, and refuses a promotion. */
static bool knows_without_storing(const struct host *active, const struct host *host)
{
    const bool can_store = can_store_state(host) && host->write_ms < OVNHA_HUNG_MS;

    if (can_store || !host->helper) {
        return false;
    }
    const struct resident_peer *peer = ovnha_resident_peer(host->helper, active->name);

    return peer &&
           peer->state.kept.generation.counter == kept[active - hosts].generation &&
           ovnha_decision(host->helper)->verdict.candidacy == OVNHA_MAY_NOT;
}

/* With a witness, a node can rejoin unfenced, and learns nothing until it has a daemon.
 * That daemon needs its peer's report: an_outvoted_node_rejoins_without_a_daemon. */
static bool has_rejoined_without_daemon(const struct host *host)
{
    return has_witness && requires_quorum && !host->helper && !accepts_writes(host);
}

/* The only node in sync needs no vote of a node without a daemon (protocol.md, Voters).
 * The removal of that node is settled, so it cannot be promoted. */
static bool is_removed_without_daemon(const struct host *active, const struct host *host)
{
    if (host->helper || !active->helper) {
        return false;
    }
    return ovnha_repl_has_only(&active->helper->sync->record, active->name);
}

/* Most hosts know who takes writes, or are off: the others could be promoted without what
 * he has. */
static void watch_knowledge(const struct host *active)
{
    size_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n += hosts[i].managed.role != ROLE_STOPPED &&
             !cannot_become_voter(active, &hosts[i]) &&
             !knows_without_storing(active, &hosts[i]) &&
             !has_rejoined_without_daemon(&hosts[i]) &&
             !is_removed_without_daemon(active, &hosts[i]) &&
             kept[i].lineage == kept[active - hosts].lineage &&
             kept[i].generation < kept[active - hosts].generation;
    }
    if (2 * n < n_hosts || is_split()) {
        known_at = ovnha_now();
    } else if (ovnha_now() > known_at + UNKNOWN_MS) {
        fail_msg("%s takes writes, and others do not know it", active->name);
    }
}

/* The gate waits until the removal of a replica can be recorded, or for the last replica:
 * in strict mode without a limit, and otherwise while that replica is returning. */
static bool is_holding(const struct host *host)
{
    const bool is_patient =
        synchronous_mode == STRICTLY_SYNCHRONOUS ||
        !ovnha_repl_has_current_replica(&host->helper->sync->record, host->name);

    for (size_t i = 0; i < DATABASES; i++) {
        const struct modelled_gate *gate = &host->gate[i];

        if (gate->pid && (!gate->is_open || (is_patient && gate->n_held > 0))) {
            return true;
        }
    }
    return false;
}

/* With synchronous=nb, a replica whose Southbound stalls stays in sync until another one
 * keeps up. */
static bool has_only_stalled_southbounds(const struct host *active)
{
    bool has_one = false;

    if (is_synchronous(1)) {
        return false;
    }
    for (size_t i = 0; i < n_hosts && active->gate[0].pid && active->helper; i++) {
        const struct model_server *server = hosts[i].world.server;

        if (&hosts[i] != active && is_in_sync(active, &hosts[i])) {
            if (server[0].process != UP || server[1].process != HUNG) {
                return false;
            }
            has_one = true;
        }
    }
    return has_one;
}

/* It has every write of a client, or the gate acknowledges none without it. */
static bool lacks_nothing(const struct host *active, const struct host *replica)
{
    const json_int_t session = active->gate[0].session[replica - hosts].id;

    for (size_t k = 0; k < HOSTS_MAX && session; k++) {
        if (active->gate[0].awaited[k] == session) {
            return ovnha_repl_is_lagging(&active->helper->sync->record, replica->name);
        }
    }
    return age_of_loss(replica, ovnha_now()) == 0;
}

static bool replicas_may_stay(const struct host *active)
{
    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *replica = &hosts[i];

        if (replica == active || !is_in_sync(active, replica)) {
            continue;
        }
        if (replica->is_removed || has_withdrawn(active, replica)) {
            continue; /* it cannot be promoted */
        }
        if (!lacks_nothing(active, replica)) {
            return false;
        }
    }
    return true;
}

/* The other of two voters cannot be removed while it has no daemon.  Its next daemon
 * either counts that time as lag, or needs this node's report and then withdraws:
 * lag_without_a_daemon_does_not_outrank_the_active_node. */
static bool has_only_a_replica_without_daemon(const struct host *active)
{
    if (synchronous_mode != ASYNCHRONOUS || n_hosts != 2) {
        return false;
    }
    return !hosts[active == &hosts[0]].helper;
}

/* An unmanaged node serves without quorum unless it knows of a managed replica.  One
 * whose Pacemaker stopped while all nodes were unmanaged cannot learn that this has
 * ended. doc/development/events.md promises nothing for a node whose cluster does not
 * run. */
static bool has_missed_end_of_maintenance(const struct host *host)
{
    return host->lacks_pacemaker && host->are_all_frozen_unmanaged;
}

static bool may_serve_as_to_quorum(const struct host *host)
{
    return is_quorate(host) || is_blocked(host) || is_away(host) ||
           has_missed_end_of_maintenance(host);
}

static void watch_writes(const struct host *host, size_t *n_writable)
{
    const ovnha_msec now = ovnha_now();

    if (!accepts_writes(host) || may_serve_as_to_quorum(host)) {
        quorate_at[host - hosts] = now;
    }
    if (!host->helper || is_in_maintenance) {
        return; /* nobody sees to it */
    }
    if (now > quorate_at[host - hosts] + WITHOUT_QUORUM_MS) {
        fail_msg("%s takes writes without quorum", host->name);
    }
    /* What such a host acknowledges, its successor must have all the same. */
    if (was_just_away(host)) {
        return;
    }
    if (accepts_writes(host) && is_quorate(host)) {
        assert_keeps_all(host);
        if (is_blocked(host)) {
            recorded_at = known_at = now; /* its daemon reacts late */
        }
        recorded_at =
            is_recorded(host) || is_holding(host) || has_only_stalled_southbounds(host) ||
                    has_only_a_replica_without_daemon(host) || replicas_may_stay(host)
                ? now
                : recorded_at;
        watch_knowledge(host);
        (*n_writable)++;
    }
}

static void watch_operation(const struct host *host)
{
    const struct managed *managed = &host->managed;
    /* The agent gives the daemon a deadline that is 5% before Pacemaker's timeout. */
    const int timeout_ms = CALL_MS + CALL_MS / 20;

    if (managed->calling && !is_paused(host) &&
        ovnha_now() > managed->called_at + timeout_ms) {
        fail_msg("%s: a %s takes too long", host->name, managed->calling);
    }
}

/* The server that it starts may be writable. */
static void watch_restart(const struct host *host)
{
    const struct resident *r = host->helper;

    if (!r || !ovnha_resident_is_restarting(r) || is_quorate(host) || is_blocked(host) ||
        is_away(host)) {
        may_restart_at[host - hosts] = ovnha_now();
    } else if (ovnha_now() > may_restart_at[host - hosts] + NOTICED_MS) {
        fail_msg("%s: a restart in place goes on without quorum", host->name);
    }
}

/* Whoever waits for the record is answered: its job would stand still. */
static void watch_recording(const struct host *host)
{
    const struct resident *r = host->helper;

    if (r && r->pacemaker->job.recording && !r->roles->promoting &&
        !r->roles->handover.at_barrier && !r->roles->handover.handing_over) {
        fail_msg("%s: nobody sees to what is to be recorded", host->name);
    }
}

/* "Why is this replica not promoted?" has one answer. */
static void watch_verdict(const struct host *host)
{
    if (!host->helper) {
        return;
    }
    const struct ovnha_role_decision *decision = ovnha_decision(host->helper);
    const bool lacks_writes = decision->code == OVNHA_REASON_MAY_LACK_WRITES ||
                              decision->code == OVNHA_REASON_DIVERGED;

    if (lacks_writes && decision->grounds.standing == OVNHA_STANDING_CURRENT) {
        fail_msg("%s is current, and %s", host->name, decision->verdict.reason);
    }
    if (decision->grounds.withdrawal && decision->verdict.candidacy == OVNHA_MAY) {
        fail_msg("%s has withdrawn, and may be promoted", host->name);
    }
}

static void watch_all(void)
{
    size_t n_writable = 0;

    note_generations();
    for (size_t i = 0; i < n_hosts; i++) {
        if (accepts_writes(&hosts[i])) {
            forgive_dropped_writes(&hosts[i]);
        }
        watch_service(&hosts[i]);
        watch_writes(&hosts[i], &n_writable);
        watch_opening(&hosts[i]);
        watch_record(&hosts[i]);
        watch_restart(&hosts[i]);
        watch_operation(&hosts[i]);
        watch_recording(&hosts[i]);
        watch_verdict(&hosts[i]);
        watch_northd(&hosts[i]);
    }
    if (n_writable <= 1 || is_split() || has_two_quorums()) {
        alone_at = ovnha_now();
    } else if (ovnha_now() > alone_at + BESIDE_ANOTHER_MS) {
        fail_msg("two hosts take writes");
    }
    if (n_writable != 1) {
        recorded_at = known_at = ovnha_now();
    } else if (ovnha_now() > recorded_at + UNRECORDED_MS) {
        fail_msg("it is not recorded that a replica has left");
    }
}

/*
 * In the end.
 */

struct host *the_active(void)
{
    struct host *active = NULL;

    for (size_t i = 0; i < n_hosts; i++) {
        if (accepts_writes(&hosts[i])) {
            assert_null(active);
            active = &hosts[i];
        }
    }
    assert_non_null(active);
    return active;
}

bool somebody_serves(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (accepts_writes(&hosts[i])) {
            return true;
        }
    }
    return false;
}

/* All that run are in sync, say the same, and are offered to Pacemaker. */
static void assert_is_in_order(const struct host *host, const struct host *active)
{
    const struct resident *r = host->helper;
    size_t n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n += hosts[i].managed.role != ROLE_STOPPED;
    }
    assert_keeps_all(host);
    assert_true(host->is_set_back || ovnha_repl_same(&r->sync->record, &host->shared));
    assert_string_equal(r->sync->record.active, active->name);
    assert_string_equal(r->sync->record.attempt_node, "");
    assert_int_equal(r->sync->record.in_sync.n, n);
    assert_int_equal(r->sync->record.leaving.n, 0);
    assert_true(is_in_sync(host, host));
    assert_northd_is_right(host);
    assert_int_equal(ovnha_resident_phase(r),
                     host == active ? RESIDENT_SERVING : RESIDENT_FOLLOWING);
    if (host == active) {
        assert_int_equal(host->world.score, OVNHA_SCORE_ACTIVE);
    } else {
        assert_in_range(host->world.score, OVNHA_SCORE_FOLLOWING, OVNHA_SCORE_PREFERRED);
    }
}

void assert_all_is_well(void)
{
    pass(SETTLE_MS);
    assert_all_is_well_now();
}

void assert_all_is_well_now(void)
{
    const struct host *active = the_active();

    assert_ptr_equal(active, promoted_host());
    assert_gates_are_right(active);
    for (size_t i = 0; i < n_hosts; i++) {
        assert_int_equal(hosts[i].managed.role != ROLE_STOPPED,
                         hosts[i].is_on && !hosts[i].managed.is_standby);
        if (hosts[i].managed.role != ROLE_STOPPED) {
            assert_is_in_order(&hosts[i], active);
        }
    }
}

void assert_serves_again(struct host *active)
{
    const unsigned role_changes = active->managed.role_changes;

    active->managed.monitor_at = ovnha_now() + SETTLE_MS;
    pass(1000);
    assert_ptr_equal(the_active(), active);
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
    assert_int_equal(active->managed.role_changes, role_changes);
}

/*
 * The beginning.
 */

void begin(size_t n, unsigned seed)
{
    begin_hosts(n, seed, watch_all);
    set_varied_mode(story_variations & WITHOUT_GATES ? ASYNCHRONOUS : SYNCHRONOUS,
                    story_variations);
    begin_lineages();
    must_serve = NULL;
    n_written = 0;
    write_every_ms = WRITE_MS;
    memset(is_seen, 0, sizeof is_seen);
    memset(dropped, 0, sizeof dropped);
    memset(is_forgiven, 0, sizeof is_forgiven);
    memset(kept, 0, sizeof kept);
    memset(attempted, 0, sizeof attempted);
    clients_rest = clients_skip_southbound = false;
    later(NULL, WRITE_MS, write_all, NULL);
}

int set_up(void **state)
{
    story_variations = *state ? *(const unsigned *)*state : 0;
    begin(3, 1);
    return 0;
}

/* All groups can run in one process. */
static void unset_parameters(void)
{
    char name[256];

    for (size_t i = 0; environ[i];) {
        if (ovnha_starts_with(environ[i], "OCF_RESKEY_")) {
            snprintf(name, sizeof name, "%.*s", (int)strcspn(environ[i], "="),
                     environ[i]);
            unsetenv(name);
        } else {
            i++;
        }
    }
}

int tear_down(void **state)
{
    (void)state;
    must_serve = NULL;
    story_variations = 0;
    end_hosts();
    unset_parameters();
    return 0;
}

void power_on_all(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (!hosts[i].is_on) {
            power_on(&hosts[i]);
        }
    }
}

void power_off_all(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
}

void set_all_standby(bool is_standby)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_standby = is_standby;
    }
}

void allow_older_record(const struct host *host)
{
    kept[host - hosts] = (struct kept){0};
}

struct host *start_within(int ms, struct host *others[2])
{
    struct host *active;
    size_t n = 0;

    others[0] = others[1] = NULL;
    power_on_all();
    pass(ms);
    assert_all_is_well_now();
    active = the_active();
    for (size_t i = 0; i < n_hosts; i++) {
        if (&hosts[i] != active) {
            others[n++] = &hosts[i];
        }
    }
    return active;
}

struct host *start(struct host *others[2])
{
    return start_within(story_variations ? SETTLE_MS : FIRST_START_MS, others);
}

struct host *start_two(struct host *others[2])
{
    end_hosts();
    begin(2, 1);
    return start(others);
}
