/* SPDX-License-Identifier: Apache-2.0 */
/* Observes role changes, and has a child process write them for `ovnha history`. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/text.h>

#include "agent/host/service/northd_progress.h"
#include "agent/host/service/run_northd.h"
#include "agent/loop/task.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/protocol/lag.h"

#define MESSAGE_KEY "role-change"

/* After a role change, the disk is left to the replication state for this long. */
#define QUIET_MS 1000

#define RETRY_MAX_MS 64000

/* Less free space may be the reserve that the replication state has just released. */
#define MIN_FREE_BYTES (256 * 1024ULL)

/* After a start, an active node has sent a heartbeat within this time. */
#define HEARD_MS 1500

/* Observations are at most a second apart, unless this daemon was stalled. */
#define STALLED_MS 3000

/* While clients wait after a promotion, the next observation comes after 50 ms plus a
 * tenth of the outage so far. */
#define WAIT_STEP_MS 50
#define WAIT_STEPS   10

/* At its exit, the daemon waits this long for a write that is under way. */
#define LAST_WRITE_MS 500

/* The daemon replaces an ovn-northd that computes for this long. */
#define NORTHD_MS 600000

struct ovnha_role_history {
    ovnha_msec started_at, observed_at;

    /* The current generation, and what was observed of its active node. */
    struct ovnha_role_change current;
    ovnha_msec ended_at;   /* when service ended, in this generation or before; or 0 */
    ovnha_msec unheard_at; /* when that node's daemon went away while it served; or 0 */
    enum ovnha_former_state state;
    bool was_lost;               /* that node, when it was last seen not to serve */
    enum ovnha_client_wait wait; /* as last logged by this active node */
    bool are_served;             /* clients could write at the last observation */
    bool awaits_service;         /* they have not been served in this generation yet */

    /* The last promotion attempt that was seen on top of the current generation. */
    char attempt[OVNHA_UUID_SIZE];
    enum ovnha_role_cause own_cause;
    ovnha_msec restore_began_at; /* or 0 */

    /* Only the active node times the recovery, and it sends its entry to the others. */
    bool is_own;             /* this daemon opened the current generation */
    bool is_untold;          /* the others lack the latest version of its entry */
    ovnha_msec timed_from;   /* 0 until that generation is served */
    ovnha_msec northd_until; /* the local ovn-northd is timed until then; or 0 */
    pid_t northd_pid;        /* the last process that a task was started for */
    struct ovnha_task northd_task;

    struct ovnha_role_changes unwritten;
    bool added; /* since the child started */
    struct ovnha_task task;
    ovnha_msec write_at;
    int retry_ms; /* 0: the last write succeeded */
};

/*
 * Observing.
 */

static void add_current(struct ovnha_role_history *h)
{
    (void)ovnha_role_changes_add(&h->unwritten, &h->current);
    h->added = true;
    h->is_untold = h->is_own;
    h->write_at = ovnha_deadline_after(ovnha_now(), QUIET_MS);
}

static void stop_timing_northd(struct ovnha_role_history *h)
{
    ovnha_task_kill(&h->northd_task);
    h->northd_until = h->northd_pid = 0;
}

static void see_attempt(struct ovnha_role_history *h, const char *uuid)
{
    if (strcmp(h->attempt, uuid) != 0) {
        ovnha_text_copy(h->attempt, sizeof h->attempt, uuid);
        h->own_cause = OVNHA_CAUSE_UNKNOWN;
    }
}

/* The cause of the attempt `h->attempt`, by the node `to`. */
static enum ovnha_role_cause
find_cause(const struct resident *r, const struct ovnha_role_history *h, const char *to)
{
    const bool may_have_served = strcmp(to, ovnha_instance_node(r)) != 0 &&
                                 h->state == OVNHA_FORMER_NOT_SERVING &&
                                 h->observed_at - h->started_at < HEARD_MS;
    /* Servers that already ran get their first generation in the way of a restore. */
    const bool is_adoption = h->own_cause == OVNHA_CAUSE_RESTORE && !h->current.to[0];

    if (h->own_cause != OVNHA_CAUSE_UNKNOWN && !is_adoption) {
        return h->own_cause;
    }
    if (h->current.stopped_at_ms) {
        return OVNHA_CAUSE_FULL_RESTART;
    }
    return ovnha_role_cause_classify(
        h->current.to, to, may_have_served ? OVNHA_FORMER_UNOBSERVED : h->state);
}

/* The start of the outage that an observed attempt ends, or 0.  Only the wall clock spans
 * a reboot. */
static ovnha_msec find_outage(const struct ovnha_role_history *h,
                              enum ovnha_role_cause cause)
{
    const int64_t stopped_ms = ovnha_wall_clock_ms() - h->current.stopped_at_ms;

    if (cause == OVNHA_CAUSE_RESTORE) {
        return h->restore_began_at;
    }
    if (h->current.stopped_at_ms) {
        return stopped_ms >= 0 ? h->observed_at - stopped_ms : 0;
    }
    return h->ended_at;
}

static bool begins_chosen_history(const struct ovnha_repl_state *record)
{
    return record->history.origin == OVNHA_ORIGIN_ACCEPT_LOSS &&
           strcmp(record->history.id, record->generation.uuid) == 0;
}

/* Without the attempt, this node may have missed any number of generations. */
static void begin_generation(const struct resident *r, struct ovnha_role_history *h)
{
    struct ovnha_role_change change = {.at = time(NULL),
                                       .generation = ovnha_sync_record(r)->generation,
                                       .ms = {-1, -1, -1}};
    const bool saw_attempt = strcmp(h->attempt, change.generation.uuid) == 0;

    ovnha_text_copy(change.to, sizeof change.to, ovnha_sync_record(r)->active);
    if (saw_attempt) {
        ovnha_text_copy(change.from, sizeof change.from, h->current.to);
        change.cause = find_cause(r, h, change.to);
    }
    if (begins_chosen_history(ovnha_sync_record(r))) {
        change.cause = OVNHA_CAUSE_ACCEPT_LOSS;
    }
    h->ended_at = saw_attempt ? find_outage(h, change.cause) : 0;
    h->are_served = false;
    h->awaits_service = saw_attempt;
    h->is_own = saw_attempt && strcmp(change.to, ovnha_instance_node(r)) == 0;
    h->restore_began_at = h->timed_from = 0;
    stop_timing_northd(h);
    h->current = change;
    h->state = OVNHA_FORMER_NOT_SERVING;
    add_current(h);
}

static void set_time(struct ovnha_role_history *h, enum ovnha_role_time which, int64_t ms)
{
    if (h->current.ms[which] < 0) {
        h->current.ms[which] = ms;
        add_current(h);
    }
}

/* For `ovnha timeline`: each promotion ends with one of these lines. */
static void log_wait(struct ovnha_role_history *h, enum ovnha_client_wait wait)
{
    static const char *const awaited[] = {[OVNHA_CLIENTS_LACK_SERVER] =
                                              "the restart of a server",
                                          [OVNHA_CLIENTS_LACK_ADDRESS] = "the virtual IP",
                                          [OVNHA_CLIENTS_LACK_REPLICA] = "a replica"};
    const bool is_promotion = h->state == OVNHA_FORMER_NOT_SERVING;

    if (wait == h->wait && !is_promotion) {
        return;
    }
    h->wait = wait;
    if (wait == OVNHA_CLIENTS_DO_NOT_WAIT) {
        qb_log(LOG_NOTICE, OVNHA_LINE_CLIENTS_SERVED);
    } else {
        qb_log(LOG_NOTICE, OVNHA_LINE_CLIENTS_WAIT, awaited[wait]);
    }
}

static void begin_outage(struct ovnha_role_history *h, ovnha_msec at)
{
    if (h->are_served) {
        h->ended_at = at;
    }
    h->are_served = false;
}

static void end_outage(struct ovnha_role_history *h)
{
    if (h->awaits_service && h->ended_at) {
        set_time(h, OVNHA_TIME_DURATION, h->observed_at - h->ended_at);
    }
    h->is_untold |= h->awaits_service && h->is_own;
    h->awaits_service = false;
    h->are_served = true;
    h->ended_at = 0;
}

/* `peer` is the active node, which serves; NULL if that is this node. */
static void watch_clients(const struct resident *r, struct ovnha_role_history *h,
                          const struct resident_peer *peer)
{
    if (!peer) {
        log_wait(h, ovnha_clients_wait(r));
    }
    if (peer ? peer->beat.clients_wait : h->wait != OVNHA_CLIENTS_DO_NOT_WAIT) {
        begin_outage(h, h->observed_at);
    } else {
        end_outage(h);
    }
}

static void see_service(const struct resident *r, struct ovnha_role_history *h,
                        const struct resident_peer *peer)
{
    if (h->state == OVNHA_FORMER_NOT_SERVING && h->is_own) {
        h->timed_from = h->ended_at ? h->ended_at : h->observed_at;
        if (ovnha_instance_settings(r)->manage_northd) {
            h->northd_until = ovnha_deadline_after(ovnha_now(), NORTHD_MS);
        }
    }
    if (h->timed_from &&
        ovnha_repl_has_current_replica(ovnha_sync_record(r), h->current.to)) {
        set_time(h, OVNHA_TIME_IN_SYNC, h->observed_at - h->timed_from);
    }
    watch_clients(r, h, peer);
    h->state = OVNHA_FORMER_SERVING;
}

static void lose_sight(struct ovnha_role_history *h)
{
    h->state = OVNHA_FORMER_UNOBSERVED;
    h->ended_at = 0;
}

/* When a lost node stopped serving, or 0.  Corosync reports the loss only seconds later.
 * Servers also continue without their daemon and, if unmanaged, without the cluster. */
static ovnha_msec date_loss(const struct ovnha_role_history *h,
                            const struct resident_peer *lost)
{
    const ovnha_msec between_beats = lost->beat.at + BEAT_MS / 2;

    if (lost->beat.is_unmanaged) {
        return 0;
    }
    /* A lost node's daemon leaves its group just before the node leaves the cluster. */
    if (h->unheard_at && h->observed_at - h->unheard_at > BEAT_MS) {
        return 0;
    }
    return between_beats < h->observed_at ? between_beats : h->observed_at;
}

/* `peer` is the active node, which does not serve; NULL if that is this node.  An active
 * node goes on reporting its replicas' lag only during a restart in place. */
static void see_outage(const struct resident *r, struct ovnha_role_history *h,
                       const struct resident_peer *peer)
{
    const bool is_lost = peer && !ovnha_resident_is_cluster_member(r, peer->nodeid);
    const bool has_barrier = peer ? peer->barrier[0] : ovnha_roles_barrier(r)[0];
    const bool is_lost_again = h->state == OVNHA_FORMER_LOST && is_lost && !h->was_lost;

    /* It may have served between the losses, for less than the time to a heartbeat. */
    if (is_lost_again) {
        h->ended_at = 0;
    }
    h->was_lost = is_lost;
    if (h->state == OVNHA_FORMER_SERVING) {
        begin_outage(h, is_lost ? date_loss(h, peer) : h->observed_at);
        h->state = is_lost ? OVNHA_FORMER_LOST : OVNHA_FORMER_RESTARTING;
        if (h->unheard_at && !is_lost) {
            lose_sight(h);
        }
    }
    if (h->state == OVNHA_FORMER_RESTARTING &&
        (has_barrier || !peer || !peer->state.present || !peer->beat.measures)) {
        h->state = OVNHA_FORMER_STOPPED;
    }
    if (h->state == OVNHA_FORMER_STOPPED &&
        (strcmp(ovnha_roles_completed_in(r), h->current.generation.uuid) == 0 ||
         (peer && peer->tails.known))) {
        h->state = OVNHA_FORMER_HANDED_OVER;
    }
}

static void watch_active(const struct resident *r, struct ovnha_role_history *h)
{
    const bool is_self = strcmp(h->current.to, ovnha_instance_node(r)) == 0;
    const struct resident_peer *peer = ovnha_resident_peer(r, h->current.to);
    const bool serves =
        is_self ? ovnha_resident_may_acknowledge(r) : peer && peer->beat.serves;

    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        /* Another partition may be serving; only the local outage is known. */
        if (is_self && h->state == OVNHA_FORMER_SERVING && !serves) {
            begin_outage(h, h->observed_at);
        }
        if (h->state != OVNHA_FORMER_NOT_SERVING && !(is_self && serves)) {
            h->state = OVNHA_FORMER_UNOBSERVED;
        }
        h->ended_at = is_self ? h->ended_at : 0;
    } else if (!serves) {
        see_outage(r, h, is_self ? NULL : peer);
    } else if (!ovnha_sync_record(r)->attempt_node[0]) {
        /* Servers that are being promoted again answer before their generation opens. */
        see_service(r, h, is_self ? NULL : peer);
        (void)ovnha_resident_lasts(&h->unheard_at, !is_self && !peer->state.present, 0);
    }
}

void ovnha_role_history_observe(struct resident *r)
{
    struct ovnha_role_history *h = r->reporting->role_history;

    if (!h) {
        return;
    }
    const ovnha_msec now = ovnha_now();
    const bool was_stalled = now - h->observed_at > STALLED_MS;

    h->observed_at = now;
    if (was_stalled && h->state == OVNHA_FORMER_NOT_SERVING) {
        h->ended_at = 0;
    }
    if (ovnha_sync_record(r)->generation.uuid[0] &&
        strcmp(ovnha_sync_record(r)->generation.uuid, h->current.generation.uuid) != 0) {
        begin_generation(r, h);
    }
    if (ovnha_sync_record(r)->attempt_node[0]) {
        see_attempt(h, ovnha_sync_record(r)->attempt.uuid);
    }
    if (h->current.to[0]) {
        watch_active(r, h);
    }
    if (was_stalled) {
        h->ended_at = 0;
    }
}

void ovnha_role_history_expect(struct resident *r, const char *uuid,
                               enum ovnha_role_cause cause)
{
    struct ovnha_role_history *h = r->reporting->role_history;

    if (h) {
        ovnha_role_history_observe(r);
        see_attempt(h, uuid);
        h->own_cause = h->own_cause == OVNHA_CAUSE_UNKNOWN ? cause : h->own_cause;
    }
}

enum ovnha_role_cause ovnha_role_history_expected_cause(const struct resident *r)
{
    const struct ovnha_role_history *h = r->reporting->role_history;

    return h ? find_cause(r, h, ovnha_instance_node(r)) : OVNHA_CAUSE_UNKNOWN;
}

void ovnha_role_history_note_restore(struct resident *r, struct ovnha_request *request)
{
    if (r->reporting->role_history) {
        r->reporting->role_history->restore_began_at = ovnha_now();
    }
    ovnha_request_reply(request, "");
}

static enum ovnha_result await_northd(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    const struct ovnha_role_history *h = r->reporting->role_history;

    return ovnha_northd_await_progress(r->context, h->northd_pid, h->northd_until,
                                       call->data, call->err);
}

/* Finds out in a task when the local ovn-northd has caught up.  If ovn-northd is
 * restarted meanwhile, the new process counts. */
static void time_northd(struct resident *r, struct ovnha_role_history *h)
{
    static const struct ovnha_task_class class = {
        .name = "ovnha-catch-up", .run = await_northd, .data_size = sizeof(ovnha_msec)};
    const pid_t pid = ovnha_instance_northd_pid(r);
    char control[OVNHA_PATH_SIZE];
    struct ovnha_task_outcome outcome;
    ovnha_msec at;

    if (h->state != OVNHA_FORMER_SERVING) {
        stop_timing_northd(h);
    } else if (ovnha_task_take(&h->northd_task, &outcome, &at) &&
               outcome.result == OVNHA_OK) {
        stop_timing_northd(h);
        set_time(h, OVNHA_TIME_NORTHD, at - h->timed_from);
    } else if (!ovnha_deadline_passed(h->northd_until, ovnha_now()) && pid > 0 &&
               pid != h->northd_pid) {
        ovnha_run_northd_control(r->context, pid, control);
        if (access(control, F_OK) == 0) {
            ovnha_task_kill(&h->northd_task);
            h->northd_pid = pid;
            (void)ovnha_task_start(&h->northd_task, &class, r, NULL);
        }
    }
}

/*
 * Sharing.
 */

json_t *ovnha_role_history_to_json(const struct resident *r)
{
    const struct ovnha_role_history *h = r->reporting->role_history;

    if (!h || strcmp(h->current.to, ovnha_instance_node(r)) != 0) {
        return NULL;
    }
    json_t *json = ovnha_role_change_to_json(&h->current);

    json_object_set_new(json, "awaits_northd",
                        json_boolean(ovnha_task_is_pending(&h->northd_task)));
    return json;
}

/* Without a duration, the active node has counted from the promotion. */
static void count_from_outage(struct ovnha_role_change *news, int64_t own_duration_ms)
{
    if (news->ms[OVNHA_TIME_DURATION] >= 0 || own_duration_ms < 0) {
        return;
    }
    for (size_t i = 0; i < OVNHA_N_TIMES; i++) {
        news->ms[i] += news->ms[i] >= 0 ? own_duration_ms : 0;
    }
}

bool ovnha_role_history_hear(struct resident *r, json_t *message)
{
    struct ovnha_role_history *h = r->reporting->role_history;
    json_t *json = json_object_get(message, MESSAGE_KEY);
    struct ovnha_role_change news;

    if (h && json && ovnha_role_change_parse(json, &news)) {
        ovnha_role_history_observe(r);
        count_from_outage(&news, h->current.ms[OVNHA_TIME_DURATION]);
        if (!h->is_own && strcmp(news.generation.uuid, h->current.generation.uuid) == 0 &&
            ovnha_role_change_update(&h->current, &news)) {
            add_current(h);
        }
    }
    return json != NULL;
}

/*
 * Writing.
 */

/* The data is the number of damaged lines that were removed. */
static enum ovnha_result write_entries(const struct ovnha_task_call *call)
{
    const struct resident *r = call->aux;
    char path[OVNHA_PATH_SIZE];
    struct statvfs disk;

    ovnha_context_path(r->context, OVNHA_STATE_HISTORY, path);
    if (statvfs(r->context->paths.record, &disk) == 0 &&
        disk.f_bfree * disk.f_frsize < MIN_FREE_BYTES) {
        return ovnha_fail(call->err, OVNHA_ERR_SYSTEM, "the disk is full");
    }
    return ovnha_role_changes_merge(path, &r->reporting->role_history->unwritten,
                                    call->data, call->err);
}

static const struct ovnha_task_class write_task = {.name = "ovnha-history",
                                                   .run = write_entries,
                                                   .data_size = sizeof(size_t),
                                                   .lost =
                                                       "the writing process was killed"};

static void retry_later(struct ovnha_role_history *h, const char *why)
{
    if (!h->retry_ms) {
        qb_log(LOG_WARNING, "cannot save the role history, will retry: %s", why);
        h->retry_ms = QUIET_MS;
    } else if (h->retry_ms < RETRY_MAX_MS) {
        h->retry_ms *= 2;
    }
    h->write_at = ovnha_deadline_after(ovnha_now(), h->retry_ms);
}

static void take_outcome(struct ovnha_role_history *h)
{
    struct ovnha_task_outcome outcome;
    size_t n_damaged;

    if (!ovnha_task_take(&h->task, &outcome, &n_damaged)) {
        return;
    }
    if (outcome.result != OVNHA_OK) {
        retry_later(h, outcome.err.text);
        return;
    }
    if (n_damaged) {
        qb_log(LOG_WARNING, "removed %zu damaged line%s from the role history", n_damaged,
               n_damaged == 1 ? "" : "s");
    }
    h->retry_ms = 0;
    h->unwritten.n = h->added ? h->unwritten.n : 0;
}

/* On a full disk, any free space is left to the databases and the replication state. */
static void start_writing(struct resident *r)
{
    struct ovnha_role_history *h = r->reporting->role_history;
    struct ovnha_err err;

    if (ovnha_task_is_pending(&h->task) || h->unwritten.n == 0 ||
        *ovnha_resident_write_trouble(r)) {
        return;
    }
    h->added = false;
    if (ovnha_task_start(&h->task, &write_task, r, &err) != OVNHA_OK) {
        retry_later(h, err.text);
    }
}

void ovnha_role_history_run(struct resident *r)
{
    struct ovnha_role_history *h = r->reporting->role_history;

    if (!h) {
        return;
    }
    ovnha_role_history_observe(r);
    time_northd(r, h);
    take_outcome(h);
    if (ovnha_deadline_passed(h->write_at, ovnha_now()) &&
        !ovnha_sync_record(r)->attempt_node[0] && ovnha_resident_is_steady(r)) {
        start_writing(r);
    }
    if (h->is_untold && h->state == OVNHA_FORMER_SERVING) {
        h->is_untold = false;
        ovnha_resident_beat_with(r, MESSAGE_KEY, ovnha_role_change_to_json(&h->current));
    }
    if (h->awaits_service && h->timed_from) {
        ovnha_resident_turn_by(r, h->observed_at + WAIT_STEP_MS +
                                      (h->observed_at - h->timed_from) / WAIT_STEPS);
    }
}

/* Continues the entry that an earlier daemon wrote for the current generation. */
static void load_current(const struct resident *r, struct ovnha_role_history *h)
{
    const char *generation = ovnha_sync_record(r)->generation.uuid;
    struct ovnha_role_changes *list = &h->unwritten;
    char path[OVNHA_PATH_SIZE];
    size_t n_damaged;

    ovnha_context_path(r->context, OVNHA_STATE_HISTORY, path);
    if (ovnha_role_changes_read(path, list, &n_damaged, NULL) == OVNHA_OK) {
        for (size_t i = 0; i < list->n; i++) {
            if (strcmp(list->change[i].generation.uuid, generation) == 0) {
                h->current = list->change[i];
            }
        }
    }
    list->n = 0;
}

/* Tells the next daemon that the outage began with a clean stop, and when.  If another
 * node is being promoted, the outage ends before that daemon starts. */
static void note_stop(const struct resident *r, struct ovnha_role_history *h)
{
    if (h->state == OVNHA_FORMER_HANDED_OVER && h->ended_at &&
        !ovnha_sync_record(r)->attempt_node[0] &&
        ovnha_instance_condition(r) == OVNHA_COPY_STOPPED) {
        h->current.stopped_at_ms = ovnha_wall_clock_ms() - (ovnha_now() - h->ended_at);
        add_current(h);
    }
}

void ovnha_role_history_create(struct resident *r)
{
    struct ovnha_role_history *h = calloc(1, sizeof *h);

    if (h) {
        h->started_at = h->observed_at = ovnha_now();
        h->state = OVNHA_FORMER_NOT_SERVING;
        load_current(r, h);
    }
    r->reporting->role_history = h;
}

void ovnha_role_history_destroy(struct resident *r)
{
    struct ovnha_role_history *h = r->reporting->role_history;

    if (!h) {
        return;
    }
    stop_timing_northd(h);
    note_stop(r, h);
    (void)ovnha_task_wait(&h->task, LAST_WRITE_MS);
    take_outcome(h);
    start_writing(r);
    ovnha_task_abandon(&h->task);
    free(h);
    r->reporting->role_history = NULL;
}
