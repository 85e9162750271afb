/* SPDX-License-Identifier: Apache-2.0 */
/* Supervises this replica's feeders, as libovnha/rules/resync_rules.h decides. */
#include "private.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>

#include "agent/host/database/ask.h"
#include "agent/host/database/durable.h"
#include "agent/host/preserve/overwrite.h"
#include "agent/host/preserve/previous_files.h"
#include "agent/host/service/feeder_notes.h"
#include "agent/host/service/feeder_process.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "libovnha/rules/restart_rate.h"

/* A feeder is hung if it is silent for both times.  The second one lets the loop read a
 * reply after the daemon itself has stalled. */
#define SILENT_MS 9000
#define GRACE_MS  1000

/* The pause after a job that connects a server, and its growth with each retry. */
#define ACT_MS   1000
#define RETRY_MS 200

/* The resumes in a row that may be refused.  The rate of restarts does not limit those of
 * a large database, which are slow. */
#define REFUSALS_MAX 3

/* A failure that a bad file has caused can be noted this long after the repair. */
#define EXCUSED_MS 10000

#define FOLLOW_MS 20000
#define APPLY_S   30
#define STOP_MS   500

static const struct ovnha_restart_rate restart_rate = {.max = FEEDER_RESTARTS_MAX,
                                                       .within_ms = 60000};

/*
 * Consent to a resume.
 */

/* The differences were computed from a file, which must be the server's own.  As before a
 * reload, a lack of space for the previous file does not stop replication. */
static enum ovnha_result apply(const struct ovnha_task_call *call)
{
    const struct resident_feeder *feeder = call->aux;
    const struct ovnha_context *context = feeder->r->context;
    struct ovnha_overwrite overwrite = {.action = OVNHA_OVERWRITE_RECONNECT};
    char session[24], control[OVNHA_PATH_SIZE];
    const struct ovnha_unixctl_command command = {"feeder/apply", {session}};
    enum ovnha_result result =
        ovnha_overwrite_prepare(context, feeder->i, &overwrite, call->err);

    if (result != OVNHA_OK) {
        return result;
    }
    if (ovnha_feeder_number(feeder, "discards") &&
        !ovnha_previous_files_mark(context, feeder->i,
                                   (uint64_t)ovnha_feeder_number(feeder, "rows"))) {
        return ovnha_fail(call->err, OVNHA_ERR_SYSTEM,
                          "cannot create a hard link to %s for its previous file",
                          context->paths.file[feeder->i]);
    }
    snprintf(session, sizeof session, "%lld", (long long)feeder->applied);
    ovnha_context_db_path(context, OVNHA_STATE_FEEDER_CONTROL, feeder->i, control);
    return ovnha_ask_daemon(control, &command, 1, NULL,
                            ovnha_deadline_after(ovnha_now(), (ovnha_msec)APPLY_S * 1000),
                            call->err);
}

static const struct ovnha_task_class apply_task = {
    .name = "ovnha-resume", .run = apply, .limit_s = APPLY_S};

static bool is_same_file(const struct resident_feeder *feeder)
{
    struct stat file;

    return stat(feeder->r->context->paths.file[feeder->i], &file) == 0 &&
           (json_int_t)file.st_ino == ovnha_feeder_number(feeder, "inode");
}

/* Returns false if the session cannot go on. */
static bool consent(struct resident_feeder *feeder)
{
    struct ovnha_task_outcome outcome = {.result = OVNHA_OK};
    const json_int_t session = ovnha_feeder_number(feeder, "session");

    if (feeder->applied != session) {
        feeder->applied = session;
        ovnha_task_kill(&feeder->apply);
        outcome.result =
            is_same_file(feeder)
                ? ovnha_task_start(&feeder->apply, &apply_task, feeder, &outcome.err)
                : ovnha_fail(&outcome.err, OVNHA_ERR_CONFLICT,
                             "the file was compacted or replaced during the comparison");
    } else {
        (void)ovnha_task_take(&feeder->apply, &outcome, NULL);
    }
    if (outcome.result != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s: cannot resume: %s", db_name(feeder->r, feeder->i),
               outcome.err.text);
        feeder->refusals += feeder->refused != session;
        feeder->refused = session;
    }
    return outcome.result == OVNHA_OK;
}

/*
 * Facts.
 */

/* The node that this replica was told to follow, while it is active or restarts in place.
 * Nothing is worth doing before another promotion. */
static const struct resident_peer *find_active(const struct resident *r)
{
    const char *node = ovnha_sync_record(r)->active;
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return peer && peer->state.present && (peer->beat.serves || peer->beat.measures) &&
                   strcmp(node, r->instance->facts.memory.promoted) == 0
               ? peer
               : NULL;
}

/* The last sample is up to a second old, and the server reconnects by itself by then. */
static bool lacks_connection(const struct resident *r, size_t i)
{
    const struct ovnha_facts *facts = &r->instance->facts;
    const char *known = ovnha_peers_own_stream(r, i)->name;
    struct ovnha_stream_position position = {.found = false};

    if (!facts->server[i].answered ||
        strcmp(facts->server[i].sync.source, facts->settings.hold) == 0 ||
        (known[0] && ovnha_stream_look(known, false, &position, NULL) != OVNHA_OK)) {
        return false;
    }
    return !position.found && !ovnha_peers_find_own_stream(r, i).name[0];
}

static bool is_hung(struct resident_feeder *feeder)
{
    const bool is_silent =
        feeder->link.ctl &&
        ovnha_deadline_passed(feeder->heard_at + SILENT_MS, ovnha_now());

    return ovnha_resident_lasts(&feeder->silent_since, is_silent, GRACE_MS);
}

/* The parameter has changed, but Pacemaker has not restarted the instance for it. */
static bool lacks_flusher(const struct resident_feeder *feeder)
{
    const struct resident *r = feeder->r;

    if (!ovnha_is_durable(r->context, feeder->i)) {
        return false;
    }
    if (ovnha_feeder_is_wanted(r->context, feeder->i)) {
        return feeder->status && !ovnha_feeder_number(feeder, "durable");
    }
    const bool is_direct =
        r->instance->facts.server[feeder->i].sync.link == OVNHA_LINK_REPLICATING;

    return is_direct && !ovnha_view_is_unmanaged(r);
}

static struct ovnha_feeder_facts gather(struct resident_feeder *feeder)
{
    struct resident *r = feeder->r;
    const struct resident_peer *active = find_active(r);
    struct ovnha_feeder_facts facts = {
        .state = feeder->state,
        .has_failed = is_hung(feeder) || ovnha_feeder_text(feeder, "failure")[0],
        .retries = feeder->retries,
        .active_serves = active && active->beat.serves,
        .lacks_flusher = lacks_flusher(feeder),
    };

    if (feeder->state != OVNHA_FEEDER_REPLICATING) {
        facts.resync = ovnha_instance_resync_facts(r, feeder->i);
    }
    /* A switchover ends the connections too, and its target must not be busy then. */
    facts.lacks_connection = !feeder->link.ctl && active && !active->barrier[0] &&
                             ovnha_resync_uses_feeder(&facts.resync) &&
                             lacks_connection(r, feeder->i) &&
                             ovnha_resident_is_managed(r);
    return facts;
}

/*
 * Actions.
 */

static void note_failure(struct resident_feeder *feeder)
{
    const char *failure = ovnha_feeder_text(feeder, "failure");
    const char *error = ovnha_feeder_text(feeder, "last_error");
    char problem[OVNHA_ERR_SIZE];

    if (strcmp(failure, "reload") == 0) {
        ovnha_feeder_note_reload(feeder->r->context, feeder->i, error);
        return;
    }
    if (strcmp(failure, "damaged") == 0) {
        ovnha_storage_damage_suspected(feeder->r, feeder->i);
    }
    snprintf(problem, sizeof problem, "the feeder has failed: %s",
             feeder->silent_since               ? "it does not respond"
             : feeder->refusals >= REFUSALS_MAX ? "its resumes were refused, see the log"
             : error[0]                         ? error
                                                : "its sessions keep ending");
    ovnha_feeder_note_failure(feeder->r->context, feeder->i, problem);
    feeder->refusals = 0;
}

/* The next check finds that the server has lost its source. */
static void disconnect(struct resident_feeder *feeder)
{
    struct resident *r = feeder->r;

    if (ovnha_instance_reconnect(r, feeder->i, r->instance->facts.settings.hold, "")) {
        ovnha_divergence_session_ended(r, feeder->i);
        ovnha_feeder_link_close(feeder);
        ovnha_resident_wake(r);
    }
}

static void retry(struct resident_feeder *feeder)
{
    char method[OVNHA_PATH_SIZE];

    ovnha_feeder_method(feeder->r->context, feeder->i,
                        ovnha_feeder_text(feeder, "active"), method);
    feeder->retries++;
    feeder->act_at =
        ovnha_deadline_after(ovnha_now(), (ovnha_msec)feeder->retries * RETRY_MS);
    (void)ovnha_instance_reconnect(feeder->r, feeder->i, method, NULL);
}

/* A feeder is restarted in maintenance mode too, where a server would reconnect by
 * itself. */
static void follow_again(struct resident_feeder *feeder)
{
    struct resident *r = feeder->r;
    const bool has_feeder = ovnha_feeder_is_wanted(r->context, feeder->i);

    if (!find_active(r) || !(has_feeder || ovnha_resident_is_managed(r))) {
        return;
    }
    if (has_feeder &&
        !ovnha_restart_rate_allows(&restart_rate, feeder->restarted_at, ovnha_now())) {
        ovnha_feeder_note_failure(r->context, feeder->i,
                                  "the feeder had to be restarted too often");
    }
    if (ovnha_resident_begin_own_job(r, RESIDENT_FOLLOW, OVNHA_FOLLOW, FOLLOW_MS, NULL)) {
        qb_log(LOG_NOTICE, "%s: the server has lost its %s: connecting it again",
               db_name(r, feeder->i), has_feeder ? "feeder" : "source");
        ovnha_restart_rate_note(&restart_rate, feeder->restarted_at, ovnha_now());
        feeder->act_at = ovnha_deadline_after(ovnha_now(), ACT_MS);
    }
}

/* During a restart in place, a retry fails until the new gate listens.  Its clients then
 * wait for this replica, and must not wait for the pause after that retry too. */
static void end_pause_for_gate(struct resident_feeder *feeder)
{
    const int64_t gate = ovnha_peers_waiting_gate(feeder->r);

    if (gate && gate != feeder->waiting_gate) {
        feeder->waiting_gate = gate;
        feeder->act_at = 0;
    }
}

/* Only a job may change a server while it runs. */
static void supervise(struct resident_feeder *feeder)
{
    struct resident *r = feeder->r;
    const bool has_source = !ovnha_resync_has_lost_source(&r->instance->facts, feeder->i);
    const bool may_act = ovnha_instance_condition(r) == OVNHA_COPY_BACKUP &&
                         ovnha_pacemaker_n_calls(r) == 0 && ovnha_resident_may_begin(r) &&
                         ovnha_deadline_passed(feeder->act_at, ovnha_now());

    if (strcmp(ovnha_feeder_text(feeder, "failure"), "mismatch") == 0) {
        ovnha_resident_withdraw(r, OVNHA_WITHDRAWN_FEEDER_MISMATCH);
    }
    if (!has_source) {
        if (may_act) {
            follow_again(feeder);
        }
        return;
    }
    const struct ovnha_feeder_facts facts = gather(feeder);
    enum ovnha_feeder_duty duty = ovnha_feeder_duty(&facts);

    if (facts.active_serves && ovnha_divergence_needs_reload(r, feeder->i) &&
        ovnha_resident_is_managed(r)) {
        duty = OVNHA_FEEDER_DISCONNECT;
    }
    if (duty == OVNHA_FEEDER_APPLY) {
        duty = consent(feeder)                   ? OVNHA_FEEDER_LEAVE
               : feeder->refusals < REFUSALS_MAX ? OVNHA_FEEDER_DISCONNECT
                                                 : OVNHA_FEEDER_GIVE_UP;
        feeder->applied = duty == OVNHA_FEEDER_LEAVE ? feeder->applied : 0;
    } else {
        ovnha_task_abandon(&feeder->apply);
    }
    if (!may_act || duty == OVNHA_FEEDER_LEAVE) {
        return;
    }
    /* The session may have ended because an administrator has changed the server. */
    if (facts.state == OVNHA_FEEDER_IDLE && !ovnha_instance_is_still_fed(r, feeder->i)) {
        feeder->act_at = ovnha_deadline_after(ovnha_now(), RETRY_MS);
        return;
    }
    if (duty == OVNHA_FEEDER_RETRY) {
        retry(feeder);
        return;
    }
    if (duty == OVNHA_FEEDER_GIVE_UP) {
        note_failure(feeder);
    }
    disconnect(feeder);
}

/* A bad file makes a feeder fail in many ways.  Status reports the file and its repair
 * instead, because a warning about the feeder would outlast its cause. */
static void excuse_bad_file(struct resident *r, size_t i)
{
    struct resident_feeder *feeder = &r->instance->feeder[i];

    if (ovnha_storage_needs_repair(r, i)) {
        feeder->excused_until = ovnha_deadline_after(ovnha_now(), EXCUSED_MS);
    }
    if (!ovnha_deadline_passed(feeder->excused_until, ovnha_now())) {
        ovnha_feeder_excuse_failure(r->context, i);
    }
}

void ovnha_feeders_supervise(struct resident *r)
{
    ovnha_feeder_hashes_run(r);
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        ovnha_feeder_links_run(r, i);
        if (r->instance->facts.memory.role != OVNHA_ROLE_ACTIVE &&
            !ovnha_core_is_exiting(r)) {
            end_pause_for_gate(&r->instance->feeder[i]);
            supervise(&r->instance->feeder[i]);
            excuse_bad_file(r, i);
        }
    }
}

/* The stock agent, which may take over (doc/migration.md), knows neither feeders nor
 * exclusions.
 *
 * A job could connect a server to a new feeder afterwards.  A server with a wider schema
 * would make itself active if it connected directly, and only a feeder that replicates
 * knows about that.  The next monitor connects a server that is held. */
void ovnha_feeders_release(struct resident *r)
{
    const struct ovnha_facts *facts = &r->instance->facts;
    struct ovnha_err err;

    ovnha_resident_abort_job(r);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct resident_feeder *feeder = &r->instance->feeder[i];
        const char *source = ovnha_feeder_text(feeder, "active");
        const bool can_replicate = feeder->state == OVNHA_FEEDER_REPLICATING &&
                                   !ovnha_feeder_number(feeder, "widened");

        if (!ovnha_feeder_is_wanted(r->context, i) ||
            facts->memory.role == OVNHA_ROLE_ACTIVE) {
            continue;
        }
        qb_log(LOG_NOTICE, "%s: replicating without a feeder for the next daemon",
               db_name(r, i));
        if (!can_replicate || !ovnha_instance_reconnect(r, i, source, "")) {
            (void)ovnha_instance_reconnect(r, i, facts->settings.hold, "");
        }
        if (ovnha_feeder_stop(r->context, i, ovnha_deadline_after(ovnha_now(), STOP_MS),
                              &err) != OVNHA_OK) {
            qb_log(LOG_WARNING, "%s: cannot stop the feeder: %s", db_name(r, i),
                   err.text);
        }
    }
}

void ovnha_feeders_close(struct resident *r)
{
    ovnha_task_abandon(&r->instance->hasher);
    r->instance->hashing = NULL;
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_feeder_link_close(&r->instance->feeder[i]);
        for (size_t k = 0; k < RELAY_FEEDERS_MAX; k++) {
            ovnha_feeder_link_close(&r->instance->relay_feeder[i][k]);
        }
        ovnha_task_abandon(&r->instance->feeder[i].apply);
    }
}
