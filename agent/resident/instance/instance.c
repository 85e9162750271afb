/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the instance module, and access to it. */
#include "private.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/database/database_file.h"
#include "agent/host/service/feeder_notes.h"
#include "libovnha/rules/busy_rule.h"

void ovnha_instance_destroy(struct resident_instance *instance)
{
    ovnha_task_kill(&instance->content_reader.task);
    ovnha_task_kill(&instance->schema_reader);
    ovnha_task_abandon(&instance->certificate.task);
}

ovnha_msec ovnha_instance_checked_at(const struct resident *r)
{
    return r->instance->looked_at;
}

const char *ovnha_instance_hung_disk(const struct resident *r)
{
    return r->instance->hung_disk;
}

bool ovnha_instance_waits_for_disk(const struct resident *r)
{
    return r->instance->waits_for_disk;
}

bool ovnha_instance_marks_known(const struct resident *r)
{
    return r->instance->marks_known;
}

const struct ovnha_copy_marks *ovnha_instance_marks(const struct resident *r)
{
    return r->instance->marks;
}

const char *ovnha_instance_barrier_seen(const struct resident *r)
{
    return r->instance->barrier_seen;
}

bool ovnha_instance_content_known(const struct resident *r)
{
    return r->instance->content_known;
}

const char *ovnha_instance_schema(const struct resident *r, size_t i)
{
    return r->instance->schema[i];
}

const char *ovnha_instance_content(const struct resident *r)
{
    return r->instance->content;
}

bool ovnha_instance_is_populated(const struct resident *r)
{
    return r->instance->populated;
}

uint64_t ovnha_instance_database_bytes(const struct resident *r)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        bytes += ovnha_database_file_size(r->context->paths.file[i]);
    }
    return bytes;
}

bool ovnha_instance_has_diverged(const struct resident *r)
{
    return r->instance->divergence.databases != NULL;
}

pid_t ovnha_instance_northd_pid(const struct resident *r)
{
    return r->instance->northd.pid;
}

bool ovnha_instance_northd_lacks_lock(const struct resident *r)
{
    return !ovnha_deadline_passed(r->instance->northd.standby_until, ovnha_now());
}

enum ovnha_northd_status ovnha_instance_northd_reply(const struct resident *r)
{
    return r->instance->northd.status;
}

bool ovnha_instance_northd_unanswered(const struct resident *r)
{
    return r->instance->northd.unanswered;
}

void ovnha_instance_ask_northd_again(struct resident *r)
{
    ovnha_control_link_close(&r->instance->northd.link);
    r->instance->northd.unanswered = false;
    r->instance->northd.ask_at = 0;
}

/* After a recompute that was in vain, only the reply to the pause shows its end. */
static bool has_to_compute(const struct resident_standby *standby)
{
    if (standby->lock.state == OVNHA_LOCK_CLOSED) {
        return false;
    }
    return standby->pause != PAUSE_NONE ||
           (!standby->has_computed &&
            ovnha_deadline_passed(standby->lend_at, ovnha_now()));
}

bool ovnha_instance_northd_is_cold(const struct resident *r)
{
    return r->instance->facts.settings.manage_northd &&
           r->instance->facts.memory.role == OVNHA_ROLE_BACKUP &&
           (!r->instance->northd.has_loaded || has_to_compute(&r->instance->standby));
}

static const json_t *member(const struct resident_feeder *feeder, const char *key)
{
    const json_t *value = json_object_get(feeder->status, key);

    return value ? value
                 : json_object_get(json_object_get(feeder->status, "resume"), key);
}

const char *ovnha_feeder_text(const struct resident_feeder *feeder, const char *key)
{
    const char *text = json_string_value(member(feeder, key));

    return text ? text : "";
}

json_int_t ovnha_feeder_number(const struct resident_feeder *feeder, const char *key)
{
    return json_is_true(member(feeder, key)) + json_integer_value(member(feeder, key));
}

bool ovnha_feeders_stream(const struct resident *r, size_t i,
                          char name[OVNHA_STREAM_SIZE], uint64_t *read)
{
    const struct resident_feeder *feeder = &r->instance->feeder[i];

    if (feeder->state != OVNHA_FEEDER_REPLICATING) {
        return false;
    }
    ovnha_text_copy(name, OVNHA_STREAM_SIZE, ovnha_feeder_text(feeder, "stream"));
    *read = (uint64_t)ovnha_feeder_number(feeder, "read");
    return true;
}

bool ovnha_feeders_has_resumed(const struct resident *r, size_t i)
{
    const struct resident_feeder *feeder = &r->instance->feeder[i];

    return feeder->state == OVNHA_FEEDER_REPLICATING &&
           ovnha_feeder_text(feeder, "method")[0];
}

struct ovnha_resync_facts ovnha_instance_resync_facts(const struct resident *r, size_t i)
{
    struct ovnha_resync_facts facts =
        ovnha_feeder_gather(r->context, &r->instance->facts, i);

    facts.is_wider = ovnha_feeder_number(&r->instance->feeder[i], "widened") != 0;
    return facts;
}

json_t *ovnha_feeders_to_json(const struct resident *r, size_t i)
{
    const struct resident_feeder *feeder = &r->instance->feeder[i];
    const pid_t server = r->instance->facts.server[i].pid;
    char problem[OVNHA_ERR_SIZE] = "";

    if (r->context->params.resync != OVNHA_RESYNC_FULL) {
        (void)ovnha_feeder_read_probe(r->context, i, server, problem);
        /* A feeder that replicates again leaves nothing to correct. */
        const bool reports_failure =
            !problem[0] && feeder->state != OVNHA_FEEDER_REPLICATING;

        if (reports_failure) {
            (void)ovnha_feeder_read_failure(r->context, i, problem);
        }
    }
    return json_pack("{s:s,s:s,s:b}", "feeder", ovnha_feeder_text(feeder, "state"),
                     "problem", problem, "no-log",
                     server > 0 && r->instance->log[i].is_missing);
}

void ovnha_instance_service_observed(struct resident *r, bool serving)
{
    /* A crash ends the service, and with it the removal of replicas that lose their
     * connections. */
    const bool may_still_serve = ovnha_instance_condition(r) == OVNHA_COPY_SILENT &&
                                 !ovnha_busy_hides_crash(&r->instance->facts);

    if (serving || !may_still_serve) {
        r->instance->served = serving;
    }
}

void ovnha_instance_service_ended(struct resident *r)
{
    r->instance->served = false;
}

void ovnha_instance_check_outdated(struct resident *r)
{
    r->instance->looked_at = 0;
}

void ovnha_instance_judged(struct resident *r,
                           const struct ovnha_candidacy_verdict *verdict)
{
    struct ovnha_lineage_facts *lineage = &r->instance->facts.lineage;

    r->instance->facts.memory.guarded = OVNHA_YES;
    lineage->known = true;
    lineage->candidacy = verdict->candidacy;
    lineage->preferred = verdict->preferred;
    lineage->first = verdict->first;
    ovnha_text_copy(lineage->reason, sizeof lineage->reason, verdict->reason);
}

const struct resident_feeder *ovnha_feeders_find_relay(const struct resident *r)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        for (size_t k = 0; k < RELAY_FEEDERS_MAX; k++) {
            if (ovnha_feeder_text(&r->instance->relay_feeder[i][k], "relay")[0]) {
                return &r->instance->relay_feeder[i][k];
            }
        }
    }
    return NULL;
}

const char *ovnha_feeders_relay_state(const struct resident *r)
{
    static const int silent_ms = 5000;
    const struct resident_feeder *feeder = ovnha_feeders_find_relay(r);

    return feeder && ovnha_now() - feeder->heard_at < silent_ms
               ? ovnha_feeder_text(feeder, "relay")
               : "cut-off";
}

enum ovnha_tristate ovnha_feeders_relay_resumed(const struct resident *r,
                                                ovnha_msec since)
{
    const struct resident_feeder *feeder = ovnha_feeders_find_relay(r);

    if (!feeder) {
        return OVNHA_UNKNOWN;
    }
    return feeder->state == OVNHA_FEEDER_REPLICATING && feeder->replicating_at >= since
               ? OVNHA_YES
               : OVNHA_NO;
}

bool ovnha_instance_can_replicate(const struct resident *r)
{
    const bool lacks_server = ovnha_has_dead_server(&r->instance->facts);
    const bool restarts = r->instance->replica_restart.was_running ||
                          ovnha_pacemaker_job(r) == RESIDENT_RESTART_REPLICA;

    return !r->instance->hung_disk[0] && (!lacks_server || restarts);
}
