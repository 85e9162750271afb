/* SPDX-License-Identifier: Apache-2.0 */
/* Observes role changes and outages. */
#include "private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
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
#include "client_wait.h"
#include "journal.h"
#include "libovnha/base/wall_clock.h"
#include "libovnha/protocol/lag.h"

#define MESSAGE_KEY "role-change"

/* A shorter wait without a role change is not recorded. */
#define SHORTEST_WAIT_MS 1000

/* Nor is the usual wait for the gates after a promotion. */
#define GATES_MS 250

/* After a start, an active node has sent a heartbeat within this time. */
#define HEARD_MS 1500

/* Observations are at most a second apart, unless this daemon was stalled. */
#define STALLED_MS 3000

/* While clients wait after a promotion, the next observation comes after 50 ms plus a
 * tenth of the outage so far. */
#define WAIT_STEP_MS 50
#define WAIT_STEPS   10

/* Likewise during another wait, if its end does not wake the loop. */
#define POLL_MS 250

/* The daemon replaces an ovn-northd that computes for this long. */
#define NORTHD_MS 600000

struct ovnha_role_history {
    ovnha_msec started_at, observed_at;

    /* The current generation, and what was observed of its active node. */
    struct ovnha_role_change current;
    ovnha_msec ended_at;   /* when service ended, in this generation or before; or 0 */
    ovnha_msec unheard_at; /* when that node's daemon went away while it served; or 0 */
    enum ovnha_former_state state;
    bool was_lost;       /* that node, when it was last seen not to serve */
    bool are_served;     /* clients could write at the last observation */
    bool awaits_service; /* they have not been served in this generation yet */
    ovnha_msec opened_at, served_since;
    ovnha_msec peer_waited_ms; /* by the last heartbeat of another active node */

    /* The clients of this active node. */
    struct ovnha_client_wait wait;
    const char *noted_wait; /* as last recorded in this outage, or NULL */
    bool has_gap;           /* this observation is the first after a stall */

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
};

/*
 * Observing.
 */

static void add_current(struct resident *r, struct ovnha_role_history *h)
{
    ovnha_journal_note_change(r, &h->current);
    h->is_untold = h->is_own;
}

/* The entry of the node that has opened a generation counts on all nodes. */
static void note_step(struct resident *r, const struct ovnha_role_history *h,
                      enum ovnha_event_kind kind)
{
    json_auto_t *change = ovnha_role_change_to_json(&h->current);

    ovnha_journal_note(r, (struct ovnha_event){.kind = kind, .change = change});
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
    if (cause == OVNHA_CAUSE_ABANDONED_ATTEMPT && h->are_served) {
        return h->observed_at;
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
static void begin_generation(struct resident *r, struct ovnha_role_history *h)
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
    h->opened_at = h->observed_at;
    h->peer_waited_ms = 0;
    h->noted_wait = nullptr;
    add_current(r, h);
    if (h->is_own) {
        note_step(r, h, OVNHA_EVENT_PROMOTED);
    }
}

/* Returns false if that time is known already. */
static bool set_time(struct resident *r, struct ovnha_role_history *h,
                     enum ovnha_role_time which, int64_t ms)
{
    if (h->current.ms[which] >= 0) {
        return false;
    }
    h->current.ms[which] = ms;
    add_current(r, h);
    return true;
}

/* The first wait of an outage has the time of its start. */
static void note_wait(struct resident *r, struct ovnha_role_history *h,
                      const char *awaited)
{
    const bool is_first = !h->noted_wait && !h->awaits_service && h->ended_at;
    const int64_t age = is_first ? ovnha_now() - h->ended_at : 0;

    if (awaited == h->noted_wait) {
        return;
    }
    h->noted_wait = awaited;
    qb_log(LOG_NOTICE, "clients wait for %s", awaited);
    ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_CLIENTS_WAIT,
                                               .at = ovnha_wall_clock_ms() - age,
                                               .detail = awaited});
}

/* Call before the outage is ended. */
static void note_service(struct resident *r, struct ovnha_role_history *h)
{
    const bool is_recorded = h->awaits_service || h->noted_wait;
    const int64_t ms = h->ended_at ? h->observed_at - h->ended_at : 0;

    if (h->has_gap || (!is_recorded && !h->are_served && !h->ended_at)) {
        ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_FOUND_SERVING});
    } else if (is_recorded) {
        qb_log(LOG_NOTICE, "clients can write");
        ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_CLIENTS_SERVED,
                                                   .ms = h->ended_at && !ms ? 1 : ms});
    }
    h->noted_wait = nullptr;
}

/* `at` is 0 if it is unknown. */
static void begin_outage(struct ovnha_role_history *h, ovnha_msec at)
{
    if (h->are_served) {
        h->ended_at = at && at < h->served_since ? h->served_since : at;
    }
    h->are_served = false;
}

static void end_outage(struct resident *r, struct ovnha_role_history *h)
{
    if (h->awaits_service && h->ended_at) {
        (void)set_time(r, h, OVNHA_TIME_DURATION, h->observed_at - h->ended_at);
    }
    if (!h->are_served) {
        h->served_since = h->observed_at;
    }
    h->is_untold |= h->awaits_service && h->is_own;
    h->awaits_service = false;
    h->are_served = true;
    h->ended_at = 0;
}

/* A wait can become long enough to be recorded at the observation that ends it. */
static void watch_own_clients(struct resident *r, struct ovnha_role_history *h)
{
    const char *before = h->wait.awaited;

    h->wait = ovnha_clients_wait(r);
    if (h->wait.awaited) {
        begin_outage(h, h->wait.since);
    }
    const char *awaited = h->wait.awaited ? h->wait.awaited : before;
    const bool is_long = h->awaits_service
                             ? h->observed_at - h->opened_at >= GATES_MS
                             : h->observed_at - h->ended_at >= SHORTEST_WAIT_MS;

    if (awaited && (is_long || h->noted_wait)) {
        note_wait(r, h, awaited);
    }
    if (!h->wait.awaited) {
        note_service(r, h);
        end_outage(r, h);
    }
}

/* `peer` is the active node, which serves; NULL if that is this node. */
static void see_service(struct resident *r, struct ovnha_role_history *h,
                        const struct resident_peer *peer)
{
    if (h->state == OVNHA_FORMER_NOT_SERVING && h->is_own) {
        h->timed_from = h->ended_at ? h->ended_at : h->observed_at;
        if (ovnha_instance_settings(r)->manage_northd) {
            h->northd_until = ovnha_deadline_after(ovnha_now(), NORTHD_MS);
        }
    }
    const bool has_replica = h->timed_from && ovnha_repl_has_current_replica(
                                                  ovnha_sync_record(r), h->current.to);

    if (has_replica &&
        set_time(r, h, OVNHA_TIME_IN_SYNC, h->observed_at - h->timed_from)) {
        note_step(r, h, OVNHA_EVENT_REDUNDANT);
    }
    if (!peer) {
        watch_own_clients(r, h);
    } else if (peer->beat.clients_wait) {
        begin_outage(h, peer->beat.at - h->peer_waited_ms);
    } else {
        end_outage(r, h);
    }
    h->state = OVNHA_FORMER_SERVING;
}

/* This node has stopped serving. */
static void end_own_service(struct resident *r, struct ovnha_role_history *h)
{
    begin_outage(h, h->observed_at);
    note_wait(r, h, "an active node");
    h->wait = (struct ovnha_client_wait){};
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

static void watch_active(struct resident *r, struct ovnha_role_history *h)
{
    const bool is_self = strcmp(h->current.to, ovnha_instance_node(r)) == 0;
    const struct resident_peer *peer = ovnha_resident_peer(r, h->current.to);
    const bool serves =
        is_self ? ovnha_resident_may_acknowledge(r) : peer && peer->beat.serves;

    if (is_self && h->state == OVNHA_FORMER_SERVING && !serves) {
        end_own_service(r, h);
    }
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        /* Another partition may be serving; only the local outage is known. */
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

    if (was_stalled && h->observed_at != h->started_at) {
        ovnha_journal_note(r, (struct ovnha_event){.kind = OVNHA_EVENT_DAEMON_STALLED,
                                                   .ms = now - h->observed_at});
    }
    h->has_gap = was_stalled;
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
        (void)set_time(r, h, OVNHA_TIME_NORTHD, at - h->timed_from);
        note_step(r, h, OVNHA_EVENT_NORTHD_READY);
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

bool ovnha_role_history_hear(struct resident *r, json_t *message)
{
    struct ovnha_role_history *h = r->reporting->role_history;
    json_t *json = json_object_get(message, MESSAGE_KEY);
    const json_t *waited = json_object_get(json_object_get(message, "beat"), "waited-ms");
    struct ovnha_role_change news;

    if (h && waited) {
        h->peer_waited_ms = MIN(MAX(json_integer_value(waited), 0), ovnha_now());
    }
    if (h && json && ovnha_role_change_parse(json, &news)) {
        ovnha_role_history_observe(r);
        ovnha_role_change_count_from_outage(&news, h->current.ms[OVNHA_TIME_DURATION]);
        if (!h->is_own && strcmp(news.generation.uuid, h->current.generation.uuid) == 0 &&
            ovnha_role_change_update(&h->current, &news)) {
            add_current(r, h);
        }
    }
    return json != NULL;
}

/*
 * The daemon's life.
 */

void ovnha_role_history_run(struct resident *r)
{
    struct ovnha_role_history *h = r->reporting->role_history;

    if (!h) {
        return;
    }
    ovnha_role_history_observe(r);
    time_northd(r, h);
    if (h->is_untold && h->state == OVNHA_FORMER_SERVING) {
        h->is_untold = false;
        ovnha_resident_beat_with(r, MESSAGE_KEY, ovnha_role_change_to_json(&h->current));
    }
    if (h->awaits_service && h->timed_from) {
        ovnha_resident_turn_by(r, h->observed_at + WAIT_STEP_MS +
                                      (h->observed_at - h->timed_from) / WAIT_STEPS);
    } else if (h->wait.needs_polling) {
        ovnha_resident_turn_by(r, h->observed_at + POLL_MS);
    }
}

/* Continues the entry that an earlier daemon wrote for the current generation. */
static void load_current(const struct resident *r, struct ovnha_role_history *h)
{
    const char *generation = ovnha_sync_record(r)->generation.uuid;
    struct ovnha_role_changes list;
    char path[OVNHA_PATH_SIZE];
    size_t n_damaged;

    ovnha_context_path(r->context, OVNHA_STATE_HISTORY, path);
    if (ovnha_role_changes_read(path, &list, &n_damaged, NULL) == OVNHA_OK) {
        for (size_t i = 0; i < list.n; i++) {
            if (strcmp(list.change[i].generation.uuid, generation) == 0) {
                h->current = list.change[i];
            }
        }
    }
}

/* Tells the next daemon that the outage began with a clean stop, and when.  If another
 * node is being promoted, the outage ends before that daemon starts. */
static void note_stop(struct resident *r, struct ovnha_role_history *h)
{
    if (h->state == OVNHA_FORMER_HANDED_OVER && h->ended_at &&
        !ovnha_sync_record(r)->attempt_node[0] &&
        ovnha_instance_condition(r) == OVNHA_COPY_STOPPED) {
        h->current.stopped_at_ms = ovnha_wall_clock_ms() - (ovnha_now() - h->ended_at);
        add_current(r, h);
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
    free(h);
    r->reporting->role_history = NULL;
}
