/* SPDX-License-Identifier: Apache-2.0 */
/* What Pacemaker does with a promotable clone: start it everywhere, promote the highest
 * score, recover what has failed, fence what cannot be seen, and stop all without quorum.
 */
#include "hosts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/spawn.h>
#include <ovnha/stall.h>
#include <ovnha/text.h>

#include "agent/host/operation/operation.h"
#include "bookkeeping.h"
#include "witness.h"

#define LOOK_MS    50
#define PROGRAM_MS 10 /* for the OCF program to begin */
#define MONITOR_MS 10000
#define STOP_MS    100 /* for the program to stop the servers */
#define FENCE_MS   1000
/* Pacemaker repeats a failed start only when the failure has expired. */
#define EXPIRY_MS 1000

bool has_fencing, is_in_maintenance, keeps_monitors, ignores_negative_scores;
unsigned n_voluntary_moves, n_failed_operations, hosts_with_failed_promotion;
int promoted_max;
bool fencing_fails;

/* Whether the Pacemaker of `viewer` manages `host`.  NULL stands for any Pacemaker. */
static bool is_managed_with(const struct host *viewer, const struct host *host)
{
    if (!is_quorate(host)) {
        return false;
    }
    return !viewer || !has_two_quorums() || is_reached(viewer, host);
}

static struct host *find_promoted(const struct host *viewer)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].managed.role == ROLE_PROMOTED &&
            is_managed_with(viewer, &hosts[i])) {
            return &hosts[i];
        }
    }
    return NULL;
}

struct host *promoted_host(void)
{
    return find_promoted(NULL);
}

unsigned count_role_changes(void)
{
    unsigned n = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        n += hosts[i].managed.role_changes;
    }
    return n;
}

/*
 * What comes of an operation.
 */

static void tell_others(const struct host *promoted)
{
    for (size_t i = 0; i < n_hosts; i++) {
        if (has_two_quorums() && !is_reached(promoted, &hosts[i])) {
            continue;
        }
        if (requires_quorum) {
            continue; /* that site has notify=false */
        }
        if (&hosts[i] != promoted && hosts[i].managed.role == ROLE_STARTED) {
            ovnha_text_copy(hosts[i].managed.notify_of, OVNHA_NODE_SIZE, promoted->name);
        }
    }
}

static bool is_expected(enum resource_role role, enum ovnha_ocf code)
{
    return role == ROLE_PROMOTED
               ? code == OVNHA_OCF_RUNNING_PROMOTED || code == OVNHA_OCF_DEGRADED_PROMOTED
               : code == OVNHA_OCF_SUCCESS || code == OVNHA_OCF_DEGRADED;
}

/* An instance whose probe fails counts as running, and is recovered. */
static void learn_role(struct managed *managed, enum ovnha_ocf code)
{
    const bool is_promoted =
        is_expected(ROLE_PROMOTED, code) || code == OVNHA_OCF_FAILED_PROMOTED;

    managed->is_unknown = false;
    if (code == OVNHA_OCF_NOT_RUNNING) {
        managed->role = ROLE_STOPPED;
        return;
    }
    managed->role = is_promoted ? ROLE_PROMOTED : ROLE_STARTED;
    managed->is_to_recover |= !is_expected(managed->role, code);
}

/* The history keeps the last operation that is no notification or recurring monitor. */
static bool is_kept_in_history(const struct managed *managed)
{
    if (strcmp(managed->calling, "monitor") == 0) {
        return managed->is_unknown;
    }
    return strcmp(managed->calling, "notify") != 0;
}

static bool shows_stopped(const char *action, enum ovnha_ocf code)
{
    if (strcmp(action, "stop") == 0) {
        return code == OVNHA_OCF_SUCCESS;
    }
    return strcmp(action, "monitor") == 0 && code == OVNHA_OCF_NOT_RUNNING;
}

/* To leave while it serves is a voluntary move too. */
static bool is_kept(const struct host *host)
{
    return ignores_negative_scores && host->helper && accepts_writes(host) &&
           ovnha_decision(host->helper)->service == OVNHA_SERVING_LEAVES;
}

static void take_result(struct host *host, enum ovnha_ocf code)
{
    struct managed *managed = &host->managed;
    const char *action = managed->calling;
    const bool worked = code == OVNHA_OCF_SUCCESS;

    if (is_kept_in_history(managed)) {
        record_result(host, shows_stopped(action, code));
    }
    managed->calling = NULL;
    managed->monitor_at = ovnha_now() + MONITOR_MS;
    if (managed->is_unknown) {
        learn_role(managed, code);
    } else if (strcmp(action, "monitor") == 0) {
        managed->is_to_recover |= !is_expected(managed->role, code) && !is_kept(host);
    } else if (strcmp(action, "start") == 0) {
        managed->role = ROLE_STARTED;
        managed->is_to_recover = !worked;
        managed->start_at = worked ? 0 : ovnha_now() + EXPIRY_MS;
    } else if (strcmp(action, "promote") == 0) {
        managed->role = ROLE_PROMOTED;
        managed->rests_on_monitor = false;
        managed->is_to_recover = !worked;
        hosts_with_failed_promotion |= worked ? 0 : 1U << (host - hosts);
        tell_others(host);
    } else if (strcmp(action, "demote") == 0) {
        managed->role = ROLE_STARTED;
        managed->is_to_recover |= !worked;
    } else if (strcmp(action, "stop") == 0 && !worked) {
        managed->has_failed_stop = true;
        managed->start_at = ovnha_now() + EXPIRY_MS;
    } else if (strcmp(action, "stop") == 0) {
        managed->role = ROLE_STOPPED;
        managed->has_failed_stop = false;
        managed->is_to_recover = false;
    } else if (strcmp(action, "reload-agent") == 0) {
        /* It is recorded as a start.  A monitor may correct that in time. */
        managed->rests_on_monitor = true;
        managed->role = managed->is_to_reload && any_of(2) ? ROLE_STARTED : managed->role;
        managed->is_to_reload = false;
    } else {
        managed->notify_of[0] = '\0';
    }
    n_failed_operations += managed->is_to_recover;
}

/*
 * The OCF program (agent/ocf/main.c).
 */

const char *agent_variable(const char *name, void *environment)
{
    return json_string_value(json_object_get(environment, name));
}

static json_t *environment_of(const struct host *host)
{
    const struct managed *managed = &host->managed;
    const struct host *promoted = find_promoted(host);
    json_t *environment = json_copy(host->environment);
    json_t *added = json_pack(
        "{s:s,s:s,s:s,s:s,s:s,s:s,s:s}", "OCF_RESKEY_CRM_meta_timeout", "60000",
        "OCF_RESKEY_CRM_meta_interval", managed->is_unknown ? "0" : "10000",
        "OCF_RESKEY_CRM_meta_role",
        managed->role == ROLE_PROMOTED ? "Promoted" : "Started",
        "OCF_RESKEY_CRM_meta_notify_type", "post", "OCF_RESKEY_CRM_meta_notify_operation",
        "promote", "OCF_RESKEY_CRM_meta_notify_promote_uname", managed->notify_of,
        "OCF_RESKEY_CRM_meta_notify_promoted_uname", promoted ? promoted->name : "");

    json_object_update(environment, added);
    json_object_set_new(environment, OVNHA_ORDER_VARIABLE, json_string("1"));
    json_object_set_new(environment, "OCF_RESKEY_CRM_meta_notify",
                        json_string(requires_quorum ? "false" : "true"));
    json_decref(added);
    return environment;
}

static void run_alone(struct host *host)
{
    struct ovnha_operation *operation = calloc(1, sizeof *operation);
    json_t *environment = environment_of(host);
    char *argv[] = {NULL, (char *)host->managed.calling, NULL};
    struct ovnha_invocation invocation;

    ovnha_invocation_read(2, argv, agent_variable, environment, &invocation);
    if (ovnha_operation_init(operation, &invocation, ovnha_now() + CALL_MS)) {
        ovnha_operation_run(operation, &invocation);
    }
    take_result(host, operation->answer.code);
    ovnha_invocation_clear(&invocation);
    json_decref(environment);
    free(operation);
}

static void answered(bool refused, const char *text, void *aux)
{
    struct host *host = aux;

    host->managed.request = NULL;
    if (host->is_mute) {
        return; /* the connection was lost: it asks another one */
    }
    if (host->managed.is_demoting) {
        retry_call(host);
        return;
    }
    json_t *answer = refused ? NULL : json_loads(text, 0, NULL);

    if (answer) {
        take_result(host,
                    (enum ovnha_ocf)json_integer_value(json_object_get(answer, "code")));
    } else {
        run_alone(host);
    }
    json_decref(answer);
}

static void have_helper_operate(struct host *host)
{
    json_t *asked = json_pack(
        "{s:s,s:I,s:o}", "action",
        host->managed.is_demoting ? "demote" : host->managed.calling, "deadline",
        (json_int_t)ovnha_now() + CALL_MS, "environment", environment_of(host));
    char *text = json_dumps(asked, 0);

    host->managed.request = ovnha_request_new(answered, host);
    host->command(host->managed.request, "ovnha/operate", text, host->helper);
    free(text);
    json_decref(asked);
}

/* Workers would change the servers beside it. */
static void assert_let_go(const struct host *host)
{
    if (host->helper && host->helper->pacemaker->job.worker.pid > 0) {
        fail_msg("%s: a worker goes on beside a stop", host->name);
    }
}

static void stop_instance(void *aux)
{
    struct host *host = aux;

    if (host->managed.calling) {
        here = host;
        assert_let_go(host);
        run_alone(host);
    }
}

static void note_need(bool refused, const char *text, void *needs)
{
    *(bool *)needs = !refused && strcmp(text, "true") == 0;
}

bool needs_demote(struct host *host)
{
    bool needs = false;

    if (host->helper) {
        host->command(ovnha_request_new(note_need, &needs), "ovnha/needs-demote", "",
                      host->helper);
    }
    return needs;
}

static void run_program(void *aux)
{
    struct host *host = aux;
    const char *action = host->managed.calling;

    if (!action || host->managed.request) {
        return;
    }
    here = host;
    host->managed.is_demoting = strcmp(action, "stop") == 0 && needs_demote(host);
    const bool is_start = strcmp(action, "start") == 0;
    const bool probes_nothing =
        host->managed.is_unknown && host->world.server[0].process == GONE;

    if (!host->helper && (is_start || probes_nothing)) {
        run_alone(host);
    } else if (strcmp(action, "stop") == 0 && !host->managed.is_demoting) {
        if (host->helper) {
            host->command(ovnha_request_new(NULL, NULL), "ovnha/let-go", "",
                          host->helper);
        }
        later_on(host, STOP_MS, stop_instance, host);
    } else {
        if (!host->helper) {
            begin_helper(host);
        }
        if (host->helper) {
            have_helper_operate(host);
        } else {
            run_alone(host);
        }
    }
}

/* A server that starts on a hung disk blocks, so the start cannot fail at once.  The
 * agent waits until its timeout; the time to recognize a hang is a lower bound. */
static int blocked_ms(const struct host *host, const char *action)
{
    const struct ovnha_step *failing = host->failing_step;
    const bool cannot_start = failing && failing->kind == OVNHA_STEP_START_SERVER;
    const bool is_hung = cannot_start && host->write_ms >= OVNHA_HUNG_MS;

    return is_hung && strcmp(action, "start") == 0 ? OVNHA_HUNG_MS : 0;
}

static void call(struct host *host, const char *action)
{
    host->managed.calling = action;
    host->managed.called_at = ovnha_now();
    host->managed.role_changes +=
        strcmp(action, "promote") == 0 || strcmp(action, "demote") == 0;
    if (is_kept_in_history(&host->managed)) {
        record_result(host, false); /* as pending */
    }
    later_on(host, PROGRAM_MS + blocked_ms(host, action), run_program, host);
}

void retry_call(struct host *host)
{
    if (host->managed.calling) {
        host->managed.called_at = ovnha_now();
        later_on(host, PROGRAM_MS, run_program, host);
    }
}

void forget_host(struct host *host)
{
    memset(&host->managed, 0, sizeof host->managed);
    drop_bookkeeping(host);
}

void put_off_monitors(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.monitor_at = ovnha_now() + CALL_MS;
    }
}

void restart_pacemaker(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        forget_host(&hosts[i]);
        hosts[i].managed.is_unknown = true;
        hosts[i].world.score = 0;
    }
}

/*
 * What is to be done.
 */

/* Only its own score speaks against the promoted one. */
static bool gives_way(const struct host *host)
{
    return !host->managed.is_banned && host->world.score < 0 &&
           host->world.server[0].process != GONE && host->world.server[1].process != GONE;
}

/* Why the promoted one is not to stay so. */
static bool is_to_be_demoted(const struct host *host)
{
    return gives_way(host) ? !ignores_negative_scores
                           : host->managed.is_banned || host->world.score < 0;
}

/* A daemon whose servers have died is not ending, although a probe finds them stopped. */
static bool has_ending_daemon(const struct host *host)
{
    return host->helper && (host->helper->core->exit.stopped ||
                            ovnha_resident_phase(host->helper) == RESIDENT_LEAVING);
}

static void manage_host(struct host *host)
{
    struct managed *managed = &host->managed;
    const bool is_to_stop =
        managed->is_to_recover || managed->is_standby || !is_quorate(host);

    if (managed->is_unknown) {
        call(host, "monitor");
        return;
    }
    if (managed->role == ROLE_STOPPED && !managed->last_result.id) {
        record_result(host, true); /* the probe after a boot, which is not run here */
    }
    if (host->is_in_maintenance || managed->is_left_alone) {
        return;
    }
    if (managed->has_failed_stop && !is_in_maintenance) {
        /* Without fencing, an administrator has it repeated. */
        if (!has_fencing && ovnha_now() >= managed->start_at) {
            call(host, "stop");
        }
    } else if (is_in_maintenance) {
        if (keeps_monitors && managed->role != ROLE_STOPPED &&
            ovnha_now() >= managed->monitor_at) {
            call(host, "monitor");
        }
    } else if (managed->role == ROLE_PROMOTED && (is_to_stop || is_to_be_demoted(host))) {
        n_voluntary_moves += !is_to_stop && gives_way(host);
        call(host, "demote");
    } else if (managed->role == ROLE_STARTED && is_to_stop) {
        call(host, "stop");
    } else if (managed->role == ROLE_STOPPED && !is_to_stop && !has_ending_daemon(host)) {
        if (ovnha_now() >= managed->start_at) {
            call(host, "start");
        }
    } else if (managed->role == ROLE_STOPPED && !is_to_stop &&
               host->helper->core->exit.stopped) {
        /* A start first ends a daemon that has stayed to vote. */
        here = host;
        host->command(ovnha_request_new(NULL, NULL), "ovnha/exit", "", host->helper);
    } else if (managed->role == ROLE_STARTED && managed->notify_of[0]) {
        call(host, "notify");
    } else if (managed->role != ROLE_STOPPED && managed->is_to_reload) {
        call(host, "reload-agent");
    } else if (managed->role != ROLE_STOPPED && ovnha_now() >= managed->monitor_at) {
        call(host, "monitor");
    }
}

/* If two hosts do not see each other, one fences the other first.  One that has shut down
 * with a running instance is fenced when that is managed again. */
static bool is_unclean(const struct host *host)
{
    if (host->managed.has_failed_stop) {
        return true;
    }
    if (has_witness) {
        return false; /* see run_watchdogs() */
    }
    if (host->is_outside || host->lacks_pacemaker || host->awaits_fencing) {
        return host->awaits_fencing ||
               (host->has_left_running && !host->is_in_maintenance && !is_in_maintenance);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (host->is_on && runs_pacemaker(&hosts[i]) && is_quorate(&hosts[i]) &&
            !is_reached(&hosts[i], host)) {
            return true;
        }
    }
    return false;
}

static void fence(void *aux)
{
    struct host *host = aux;

    if (fencing_fails) {
        return;
    }
    /* The transition that fences begins after the pending operations. */
    for (size_t i = 0; i < n_hosts && host->awaits_fencing; i++) {
        if (hosts[i].managed.calling) {
            return;
        }
    }
    if (is_unclean(host)) {
        host->awaits_fencing = true;
        power_off(host);
        host->awaits_fencing = host->has_left_running = host->is_outside = false;
        host->lacks_pacemaker = false;
        host->fenced_at = ovnha_now();
        record_fencing(host);
    }
}

/* Nobody is promoted beside one that may still serve. */
static bool is_somebody_unclean(void)
{
    bool is = has_witness && has_fencing && run_watchdogs();

    for (size_t i = 0; i < n_hosts && has_fencing; i++) {
        if (is_unclean(&hosts[i])) {
            is = true;
            later(NULL, FENCE_MS, fence, &hosts[i]);
        }
    }
    return is;
}

static void promote_best(const struct host *viewer)
{
    struct host *best = NULL;
    int n_promoted = 0;

    for (size_t i = 0; i < n_hosts; i++) {
        struct host *host = &hosts[i];

        /* A promotion does not wait for the probe of an instance that will not start. */
        if (!runs_pacemaker(host) || !is_managed_with(viewer, host) ||
            (host->managed.is_unknown &&
             (host->is_in_maintenance || host->managed.is_standby))) {
            continue;
        }
        n_promoted += host->managed.role == ROLE_PROMOTED;
        if (host->managed.calling || host->managed.has_failed_stop ||
            n_promoted >= promoted_max) {
            return;
        }
        if (host->managed.role == ROLE_STARTED && !host->managed.is_banned &&
            !host->managed.is_left_alone && !host->is_in_maintenance &&
            host->world.score > (best ? best->world.score : 0)) {
            best = host;
        }
    }
    if (best) {
        call(best, "promote");
    }
}

/* What leaves a host alone is unknown to the scheduler. */
const struct host *forecast_promotion(const struct host *active,
                                      const struct host *target)
{
    const struct host *best = NULL;

    if (is_in_maintenance) {
        return active;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *host = &hosts[i];

        if (host->managed.role != ROLE_STARTED || host == active ||
            host->managed.is_banned || host->managed.is_standby) {
            continue;
        }
        if (host == target) {
            return host;
        }
        if (host->world.score > (best ? best->world.score : 0)) {
            best = host;
        }
    }
    return best;
}

static void look(void *aux)
{
    update_bookkeeping();
    for (size_t i = 0; i < n_hosts; i++) {
        if (runs_pacemaker(&hosts[i]) && !hosts[i].managed.calling) {
            manage_host(&hosts[i]);
        }
    }
    if (!is_in_maintenance && !is_somebody_unclean()) {
        for (size_t i = 0; i < (has_two_quorums() ? n_hosts : 1); i++) {
            promote_best(&hosts[i]);
        }
    }
    later(NULL, LOOK_MS, look, aux);
}

void begin_pacemaker(void)
{
    ignores_negative_scores = keeps_monitors = fencing_fails = false;
    n_failed_operations = 0;
    promoted_max = 1;
    later(NULL, LOOK_MS, look, NULL);
}

/* Apart from crm_attribute, the daemon runs only `ovnha-helper cluster-facts`. */
MOCK(enum ovnha_result, ovnha_spawn_capture, const struct ovnha_spawn *spawn,
     char **output, size_t limit, ovnha_msec deadline, struct ovnha_err *err)
{
    const struct host *promoted = find_promoted(here);

    (void)limit;
    (void)deadline;
    if (strcmp(spawn->argv[0], "crm_attribute") == 0) {
        *output = run_crm_attribute(spawn->argv[1], spawn->argv[4]);
        return *output ? OVNHA_OK
                       : ovnha_fail(err, OVNHA_ERR_MISSING, "no such attribute");
    }
    json_t *facts = json_pack("{s:b,s:s}", "managed", !is_in_maintenance, "promoted",
                              promoted ? promoted->name : "");

    *output = json_dumps(facts, 0);
    json_decref(facts);
    return OVNHA_OK;
}
