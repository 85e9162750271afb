/* SPDX-License-Identifier: Apache-2.0 */
/* Has what Pacemaker calls for done, one operation after the other. */
#include "private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <qb/qblog.h>

#include <ovnha/source.h>
#include <ovnha/text.h>

#include "agent/resident/decision.h"
#include "agent/resident/instance.h"
#include "agent/resident/peers.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/synchronous.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/rules/busy_rule.h"

/* The share of its time for which an operation waits for the current job.  A monitor can
 * wait longer, because its own check is quick. */
#define CHANGE_PERCENT  50
#define MONITOR_PERCENT 80

/* Instead, behind a job that connects a replica, which can take several flushes.
 * Pacemaker starts the virtual IP only when the monitors in progress have ended. */
#define CONNECTING_MS 1000

/* For our rows in an active copy, which a look leaves out. */
#define ROWS_MS 500

/* A look that is older is none: this loop has stood still. */
#define FRESH_MS 2000

/* From the start of the daemon to a heartbeat of the active node, at most. */
#define FIRST_BEAT_MS 3000

/* From the end of a demote until the successor has begun its promotion, on a busy host.
 */
#define SUCCESSION_MS 3000

/* The time limit of a demote that another node has asked for. */
#define YIELD_MS 50000

/*
 * Answers.
 */

static void reply(struct ovnha_request *request, enum ovnha_ocf code, const char *reason)
{
    json_auto_t *json = json_pack("{s:i,s:s}", "code", (int)code, "reason", reason);
    OVNHA_AUTO_FREE char *text = json_dumps(json, JSON_COMPACT);

    ovnha_request_reply(request, text);
}

static struct ovnha_request *take_request(struct resident *r, size_t i)
{
    struct resident_calls *calls = &r->pacemaker->calls;
    struct ovnha_request *request = calls->call[i]->request;

    json_decref(calls->call[i]->environment);
    free(calls->call[i]);
    calls->n--;
    for (; i < calls->n; i++) {
        calls->call[i] = calls->call[i + 1];
    }
    return request;
}

/*
 * What the OCF program was called with.
 */

static const char *variable(const char *name, void *aux)
{
    return json_string_value(json_object_get(aux, name));
}

static void read_invocation(char *action, json_t *environment,
                            struct ovnha_invocation *invocation)
{
    char *argv[] = {NULL, action, NULL};

    ovnha_invocation_read(2, argv, variable, environment, invocation);
}

/*
 * Monitors that the last look answers.
 */

static bool is_fresh(const struct resident *r)
{
    return !r->base->woken && r->pacemaker->calls.n == 0 &&
           r->pacemaker->job.kind == RESIDENT_IDLE && !ovnha_resident_is_dying(r) &&
           !ovnha_deadline_passed(ovnha_instance_checked_at(r) + FRESH_MS, ovnha_now());
}

static void take_what_is_known(const struct resident *r,
                               const struct ovnha_invocation *invocation,
                               struct ovnha_facts *facts)
{
    *facts = *ovnha_instance_facts(r);
    facts->action = OVNHA_MONITOR;
    facts->unnotified = invocation->unnotified;
    facts->expected = invocation->expected;
    facts->helper_runs = OVNHA_YES;
    facts->northd = ovnha_resident_northd_status(r);
    ovnha_text_copy(facts->recorded_active, OVNHA_NODE_SIZE,
                    ovnha_sync_record(r)->active);
}

/* False: there is more to it. */
static bool answer_by_last_look(struct resident *r,
                                const struct ovnha_invocation *invocation,
                                struct ovnha_request *request)
{
    struct ovnha_facts facts;
    struct ovnha_plan plan;

    if (invocation->is_probe || !is_fresh(r) || ovnha_storage_has_moved(r)) {
        return false;
    }
    take_what_is_known(r, invocation, &facts);
    ovnha_gather_source(r->context, ovnha_peers_active_listeners(r), &facts);
    ovnha_gather_rows(r->context, ovnha_deadline_after(ovnha_now(), ROWS_MS), &facts);
    ovnha_job_decide(&facts, &plan);
    const bool is_in_order =
        !ovnha_facts_wanted(&facts) && plan.n_steps == 0 && !plan.reason[0];

    if (is_in_order) {
        reply(request, ovnha_ocf_from_outcome(plan.outcome), "");
    }
    return is_in_order;
}

/* While something else is under way, a monitor says how things are.  It puts nothing
 * right: the next one does. */
static void say_how_it_is(const struct resident *r,
                          const struct ovnha_invocation *invocation,
                          struct ovnha_request *request)
{
    struct ovnha_facts facts;
    struct ovnha_plan plan;

    take_what_is_known(r, invocation, &facts);
    if (facts.northd == OVNHA_NORTHD_UNKNOWN && facts.memory.northd_paused) {
        facts.northd = OVNHA_NORTHD_PAUSED; /* it is not asked during a job */
    }
    ovnha_job_decide(&facts, &plan);
    reply(request, ovnha_ocf_from_outcome(plan.outcome), plan.reason);
}

/* Fails a recurring monitor with a hard error if Pacemaker must move this instance. */
static bool answer_with_relocation(const struct resident *r,
                                   struct ovnha_request *request)
{
    const char *target = ovnha_peers_relocation_target(r);
    char reason[OVNHA_ERR_SIZE];

    if (target) {
        snprintf(reason, sizeof reason,
                 "%.64s needs this instance for a promotion (clone-max); clean up once "
                 "a node is active",
                 target);
        qb_log(LOG_WARNING, "%s", reason);
        reply(request, OVNHA_OCF_ERR_INSTALLED, reason);
    }
    return target != NULL;
}

/* Fails an operation if the node must leave.  Once it is stopped or fenced, it counts as
 * off, and the others need no vote from it.  A demote fails after it has been done, or
 * the next promotion would wait for that vote. */
static bool answer_with_departure(struct resident *r, bool is_demote,
                                  struct ovnha_request *request)
{
    const char *failure = ovnha_storage_state_failure(r);
    const char *reason = *failure ? failure : ovnha_storage_state_hang(r);

    if (!*reason) {
        return false;
    }
    if (is_demote) {
        ovnha_resident_look(r);
        ovnha_decision_make(r, NULL);
    }
    if (ovnha_decision(r)->service != OVNHA_SERVING_LEAVES) {
        return false;
    }
    const bool is_active = ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE;

    qb_log(LOG_ERR, "%s", reason);
    reply(request,
          is_active && !is_demote ? OVNHA_OCF_FAILED_PROMOTED : OVNHA_OCF_ERR_GENERIC,
          reason);
    return true;
}

/*
 * Calls.
 */

static void add_call(struct resident *r, const struct ovnha_invocation *invocation,
                     struct ovnha_request *request, json_t *environment,
                     ovnha_msec deadline)
{
    struct resident_call *call =
        r->pacemaker->calls.n < RESIDENT_CALLS_MAX ? calloc(1, sizeof *call) : NULL;

    if (!call) {
        reply(request, OVNHA_OCF_ERR_GENERIC,
              "too many operations are pending on this node: try again");
        return;
    }
    /* Pacemaker also announces the promotion of a node that it has lost meanwhile.  The
     * attempt to connect would delay the next promotion. */
    if (!ovnha_operation_init(&call->operation, invocation, deadline) ||
        (call->operation.action == OVNHA_POST_PROMOTE &&
         invocation->notify.promote.n > 0 &&
         ovnha_peers_has_left(r, invocation->notify.promote.name[0]))) {
        free(call);
        reply(request, OVNHA_OCF_SUCCESS, "");
        return;
    }
    if (call->operation.action == OVNHA_POST_PROMOTE &&
        invocation->notify.promote.n > 0 && ovnha_resident_load_later(r)) {
        call->operation.action = OVNHA_LOAD_LATER;
    }
    call->patience = ovnha_deadline_part(
        deadline, ovnha_now(),
        call->operation.action == OVNHA_MONITOR ? MONITOR_PERCENT : CHANGE_PERCENT);
    if (call->operation.action == OVNHA_MONITOR && !invocation->is_probe &&
        ovnha_pacemaker_connects_replica(r)) {
        call->patience = ovnha_deadline_after(ovnha_now(), CONNECTING_MS);
    }
    /* The agent would take the host name, which need not be the name of the node. */
    call->operation.is_manual =
        environment && !variable(OVNHA_NODE_VARIABLE, environment);
    if (call->operation.is_manual) {
        json_object_set_new(environment, OVNHA_NODE_VARIABLE,
                            json_string(ovnha_instance_node(r)));
    }
    if (variable(OVNHA_ORDER_VARIABLE, environment) &&
        strcmp(invocation->action, "notify") != 0) {
        call->is_order = !invocation->is_probe;
        call->is_probe = invocation->is_probe;
        call->expects_promoted = call->operation.action == OVNHA_MONITOR &&
                                 invocation->expected == OVNHA_ROLE_ACTIVE;
    }
    call->called_at = ovnha_now();
    call->request = request;
    call->environment = json_incref(environment);
    r->pacemaker->calls.call[r->pacemaker->calls.n++] = call;
    ovnha_resident_wake(r);
}

/* While the agent stops all, only a person asks how things are, by a probe.  Anything
 * else is of a resource that is to go on: that stop has failed. */
static void take(struct resident *r, const struct ovnha_invocation *invocation,
                 struct ovnha_request *request, json_t *environment, ovnha_msec deadline)
{
    const bool is_monitor = strcmp(invocation->action, "monitor") == 0;
    const bool is_routine =
        is_monitor && !ovnha_decision_memory(r)->is_mistaken &&
        (invocation->expected == OVNHA_ROLE_ACTIVE) ==
            (ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE);

    if (variable(OVNHA_ORDER_VARIABLE, environment)) {
        r->pacemaker->calls.is_unnotified = invocation->unnotified;
    }
    if (invocation->is_probe ? r->pacemaker->calls.is_stopping
                             : is_routine && ovnha_resident_waits_to_load(r)) {
        say_how_it_is(r, invocation, request);
        return;
    }
    r->pacemaker->calls.is_stopping = false;
    if (is_monitor && !invocation->is_probe &&
        (answer_with_relocation(r, request) ||
         answer_with_departure(r, false, request))) {
        return;
    }
    if (!is_routine || !answer_by_last_look(r, invocation, request)) {
        add_call(r, invocation, request, environment, deadline);
    }
}

void ovnha_resident_take_call(struct resident *r, struct ovnha_request *request,
                              const char *text)
{
    json_t *json = json_loads(text, 0, NULL), *environment;
    struct ovnha_invocation invocation;
    json_int_t deadline;
    char *action;

    if (json_unpack(json, "{s:s,s:I,s:o}", "action", &action, "deadline", &deadline,
                    "environment", &environment) == 0) {
        read_invocation(action, environment, &invocation);
        take(r, &invocation, request, environment, deadline);
        ovnha_invocation_clear(&invocation);
    } else {
        ovnha_request_refuse(
            request, "invalid operation request: expected an action, a deadline and an "
                     "environment");
    }
    json_decref(json);
}

/*
 * What is under way, and what is next.
 */

static void answer_first(struct resident *r, const struct ovnha_operation *operation)
{
    if (operation->begins_again) {
        r->pacemaker->calls.call[0]->operation.helper.has_recovered = true;
        return; /* the next turn sees to what has died, and then begins it again */
    }
    struct ovnha_request *request = take_request(r, 0);

    if (operation->action == OVNHA_PROMOTE) {
        r->pacemaker->calls.was_demoted = r->pacemaker->calls.has_yielded = false;
    }
    r->pacemaker->calls.was_demoted |= operation->action == OVNHA_DEMOTE;
    if (operation->action != OVNHA_DEMOTE ||
        operation->answer.code != OVNHA_OCF_SUCCESS ||
        !answer_with_departure(r, true, request)) {
        reply(request, operation->answer.code, operation->answer.reason);
    }
    if (operation->action != OVNHA_MONITOR || operation->facts.probe) {
        ovnha_resident_publish_anew(r);
    }
}

/* New parameters replace the daemon.  A replica must not leave its source for a port or
 * an address before it knows whether the active node has accepted that. */
static bool waits_for_listeners(const struct resident *r, enum ovnha_action action)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    const bool applies = action == OVNHA_RELOAD ? facts->memory.role == OVNHA_ROLE_BACKUP
                                                : ovnha_source_is_followed(facts);

    return action != OVNHA_PROMOTE && applies &&
           !ovnha_peers_active_listeners(r)->node[0] &&
           !ovnha_deadline_passed(r->pacemaker->calls.since + FIRST_BEAT_MS, ovnha_now());
}

static bool has_offered_peer(const struct resident *r)
{
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        if (ovnha_peers_at(r, p)->state.present && ovnha_peers_at(r, p)->offered) {
            return true;
        }
    }
    return false;
}

/* The monitor that follows the demote of a crashed server fails.  If that aborts the
 * transition, the next one restarts this instance, and loads its databases, before it
 * promotes the successor. */
static bool waits_for_successor(const struct resident *r,
                                const struct resident_call *call)
{
    const bool is_unsucceeded = r->pacemaker->calls.was_demoted &&
                                ovnha_resident_is_recorded(r) &&
                                !ovnha_sync_record(r)->attempt_node[0];

    if (call->operation.action != OVNHA_MONITOR || !call->is_order) {
        return false;
    }
    if (ovnha_deadline_passed(call->called_at + SUCCESSION_MS, ovnha_now())) {
        return false;
    }
    return is_unsucceeded && ovnha_has_dead_server(ovnha_instance_facts(r)) &&
           has_offered_peer(r);
}

/* Returns false if call `i` has been answered, or must wait. */
static bool passes_review(struct resident *r, size_t i)
{
    struct resident_call *call = r->pacemaker->calls.call[i];
    const enum ovnha_response response = ovnha_pacemaker_review(r, call);
    const enum ovnha_ocf code =
        call->expects_promoted ? OVNHA_OCF_RUNNING_PROMOTED : OVNHA_OCF_SUCCESS;

    if (response == OVNHA_RESPONSE_SKIP) {
        reply(take_request(r, i), code, "");
    }
    return response == OVNHA_RESPONSE_RUN || response == OVNHA_RESPONSE_DEMOTE;
}

static void begin_first(struct resident *r)
{
    struct resident_call *call = r->pacemaker->calls.call[0];
    struct ovnha_helper_facts *known = &call->operation.helper;

    if (waits_for_successor(r, call)) {
        return;
    }
    if (waits_for_listeners(r, call->operation.action) ||
        ovnha_pacemaker_waits_for_ports(r, call) || !passes_review(r, 0)) {
        return;
    }
    known->runs = true;
    known->awaits_quorum = ovnha_roles_awaits_quorum(r);
    known->northd_hangs = ovnha_resident_northd_status(r) == OVNHA_NORTHD_SILENT;
    known->northd_waits = ovnha_instance_northd_lacks_lock(r);
    known->controls_northd = ovnha_standby_controls_northd(r);
    known->lineage = ovnha_instance_facts(r)->lineage;
    ovnha_text_copy(known->active, OVNHA_NODE_SIZE, ovnha_sync_record(r)->active);
    if (call->operation.action == OVNHA_PROMOTE) {
        known->active_state = ovnha_decision(r)->active_state;
    } else if (call->operation.action != OVNHA_DEMOTE) {
        known->announces_active = ovnha_decision(r)->holder_serves;
    }
    (void)ovnha_resident_begin_job(r, RESIDENT_OPERATION, &call->operation,
                                   call->environment, answer_first);
}

/* Drops the requests whose callers have disconnected. */
static void forget_abandoned(struct resident *r)
{
    struct resident_calls *calls = &r->pacemaker->calls;
    const size_t first = r->pacemaker->job.kind == RESIDENT_OPERATION;

    if (first && !ovnha_request_is_awaited(calls->call[0]->request)) {
        ovnha_resident_cancel_job(r);
    }
    for (size_t i = first; i < calls->n;) {
        if (ovnha_request_is_awaited(calls->call[i]->request)) {
            i++;
        } else {
            ovnha_request_refuse(take_request(r, i), "the caller has disconnected");
        }
    }
}

/* ovn-northd has nothing to lose, and a replica is told anew whom to follow. */
static bool gives_way(enum resident_job_kind kind, enum ovnha_action to)
{
    return (kind == RESIDENT_NORTHD || kind == RESIDENT_FOLLOW) && to != OVNHA_MONITOR;
}

static void answer_monitor(struct resident *r, size_t i)
{
    struct resident_call *call = r->pacemaker->calls.call[i];
    struct ovnha_invocation invocation;

    if (!passes_review(r, i) || call->operation.action != OVNHA_MONITOR) {
        return;
    }
    read_invocation(call->operation.name, call->environment, &invocation);
    if (ovnha_resident_is_restarting(r)) {
        reply(call->request, OVNHA_OCF_DEGRADED_PROMOTED,
              "a crashed server is being restarted in place");
    } else {
        say_how_it_is(r, &invocation, call->request);
    }
    ovnha_invocation_clear(&invocation);
    (void)take_request(r, i);
}

static void make_way(struct resident *r)
{
    const size_t next = r->pacemaker->job.kind == RESIDENT_OPERATION;
    const enum ovnha_action action = r->pacemaker->calls.call[next]->operation.action;
    const bool is_patient =
        !ovnha_deadline_passed(r->pacemaker->calls.call[next]->patience, ovnha_now());

    if (gives_way(r->pacemaker->job.kind, action) ||
        (!is_patient && action != OVNHA_MONITOR)) {
        ovnha_resident_cancel_job(r);
    } else if (!is_patient) {
        answer_monitor(r, next);
    }
}

static void ignore_answer(bool refused, const char *text, void *aux)
{
    (void)refused;
    (void)text;
    (void)aux;
}

/* Queues the demote that Pacemaker has omitted before another node's promotion. */
static void yield_to_claim(struct resident *r)
{
    struct resident_calls *calls = &r->pacemaker->calls;
    const char *claimant = ovnha_peers_find_claimant(r);
    struct ovnha_invocation demote = *r->context->invocation;
    struct ovnha_request *request = claimant && ovnha_pacemaker_holds_role(r) &&
                                            calls->n == 0 && !calls->is_stopping &&
                                            ovnha_resident_is_recorded(r)
                                        ? ovnha_request_new(ignore_answer, NULL)
                                        : NULL;

    if (request) {
        qb_log(LOG_NOTICE, "demoting: Pacemaker is promoting %s", claimant);
        calls->has_yielded = true;
        demote.action = "demote";
        add_call(r, &demote, request, NULL, ovnha_deadline_after(ovnha_now(), YIELD_MS));
    }
}

void ovnha_resident_keep_calls(struct resident *r)
{
    ovnha_resident_keep_job(r);
    forget_abandoned(r);
    yield_to_claim(r);
    ovnha_pacemaker_remind_of_role(r);
    ovnha_resident_follow_recorded_active(r);
    ovnha_pacemaker_follow_port_change(r);
    if (r->pacemaker->calls.n == (r->pacemaker->job.kind == RESIDENT_OPERATION)) {
        return;
    }
    if (!ovnha_resident_is_idle(r)) {
        make_way(r);
    } else if (!ovnha_resident_is_dying(r)) {
        begin_first(r);
    }
}

void ovnha_resident_let_go(struct resident *r, struct ovnha_request *request)
{
    r->pacemaker->calls.is_stopping = true;
    ovnha_synchronous_yield(r);
    ovnha_resident_abort_job(r);
    while (r->pacemaker->calls.n > 0) {
        reply(take_request(r, 0), OVNHA_OCF_ERR_GENERIC, "the resource is being stopped");
    }
    ovnha_request_reply(request, "");
}

void ovnha_pacemaker_forget_calls(struct resident *r)
{
    while (r->pacemaker->calls.n > 0) {
        (void)take_request(r, 0);
    }
}
