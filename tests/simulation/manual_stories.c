/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which an administrator runs promote and demote without Pacemaker. */
#include "person_stories.h"

#include "bookkeeping.h"

#include <stdio.h>
#include <stdlib.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "agent/host/listeners/listener_probe.h"

#define ACTION_MS 5000

unsigned n_unanswered_probes;
int probe_held_ms;

static const struct host *find_host(const char *method)
{
    for (size_t i = 0; i < n_hosts; i++) {
        char addr[OVNHA_ADDR_SIZE + 2];

        snprintf(addr, sizeof addr, ":%s:", hosts[i].addr);
        if (strstr(method, addr) && is_routed(here, &hosts[i])) {
            return &hosts[i];
        }
    }
    return NULL;
}

const struct model_server *find_listener(const char *method)
{
    const struct host *host = find_host(method);
    const struct model_server *server =
        host ? &host->world.server[strstr(method, ":6644") != NULL] : NULL;

    return server && server->process != GONE && server->replicas[0] ? server : NULL;
}

enum ovnha_listener ovnha_listener_probe(const char *method, int connect_ms, int hold_ms)
{
    (void)connect_ms;
    probe_held_ms += find_listener(method) ? hold_ms : 0;
    if (!find_host(method)) {
        n_unanswered_probes++;
        return OVNHA_LISTENER_UNREACHABLE;
    }
    return find_listener(method) ? OVNHA_LISTENER_OPEN : OVNHA_LISTENER_CLOSED;
}

struct outcome {
    int code; /* -1: no answer yet */
    char reason[OVNHA_ERR_SIZE];
};

static void take_answer(bool refused, const char *text, void *aux)
{
    struct outcome *outcome = aux;
    json_t *answer = json_loads(text, 0, NULL);

    assert_false(refused);
    outcome->code = (int)json_integer_value(json_object_get(answer, "code"));
    ovnha_text_copy(outcome->reason, sizeof outcome->reason,
                    json_string_value(json_object_get(answer, "reason")));
    json_decref(answer);
}

/* Without notification variables; with the node's name only if it imitates Pacemaker. */
static void begin_action(struct host *host, const char *action, bool imitates,
                         struct outcome *outcome)
{
    json_t *environment = json_copy(host->environment);

    if (!imitates) {
        json_object_del(environment, OVNHA_NODE_VARIABLE);
    }
    json_t *call =
        json_pack("{s:s,s:I,s:o}", "action", action, "deadline",
                  (json_int_t)ovnha_now() + CALL_MS, "environment", environment);
    char *text = json_dumps(call, 0);

    outcome->code = -1;
    here = host;
    host->command(ovnha_request_new(take_answer, outcome), "ovnha/operate", text,
                  host->helper);
    free(text);
    json_decref(call);
}

static void assert_succeeds(struct host *host, const char *action)
{
    static struct outcome outcome;

    begin_action(host, action, false, &outcome);
    pass(ACTION_MS);
    assert_string_equal(outcome.reason, "");
    assert_int_equal(outcome.code, OVNHA_OCF_SUCCESS);
}

static void assert_refused(struct host *replica, const struct host *active)
{
    static struct outcome outcome;
    const unsigned session = replica->session[0];

    for (int imitates = 0; imitates < 2; imitates++) {
        begin_action(replica, "promote", imitates, &outcome);
        pass(1000);
        assert_int_equal(outcome.code, OVNHA_OCF_ERR_GENERIC);
        assert_non_null(strstr(outcome.reason, active->name));
        assert_non_null(strstr(outcome.reason, "ovnha switchover"));
        assert_true(replica->world.server[0].linked);
        assert_int_equal(replica->session[0], session);
        assert_true(replica->world.score > 0);
    }
}

void a_forced_promote_beside_the_active_is_refused(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    assert_refused(others[0], active);
    is_in_maintenance = true;
    assert_refused(others[0], active);
    silence_server(active, 0, true, 2500);
    assert_refused(others[0], active);
    pass(1000);
    kill_helper(active);
    assert_refused(others[0], active);
    is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

static void assert_replicas_follow_without_pacemaker(struct host *active)
{
    assert_true(accepts_writes(active));
    assert_keeps_all(active);
    assert_int_equal(active->helper->sync->record.in_sync.n, n_hosts);
    restart_pacemaker();
    is_in_maintenance = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

void a_manual_move_loses_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    assert_succeeds(active, "demote");
    assert_succeeds(others[0], "promote");
    assert_last_change(others[0], OVNHA_CAUSE_MANUAL, active, others[0]);
    assert_last_change(others[1], OVNHA_CAUSE_MANUAL, active, others[0]);
    assert_refused(others[1], others[0]);
    assert_replicas_follow_without_pacemaker(others[0]);
}

void one_of_two_forced_promotes_wins(void **state)
{
    static struct outcome outcome[2];

    for (unsigned lead_ms = 0; lead_ms < 60; lead_ms += 3) {
        struct host *others[2], *active = start(others);

        is_in_maintenance = true;
        assert_succeeds(active, "demote");
        begin_action(others[0], "promote", false, &outcome[0]);
        pass(lead_ms);
        begin_action(others[1], "promote", false, &outcome[1]);
        pass(ACTION_MS);
        if (outcome[0].code < 0 || outcome[1].code < 0) {
            pass(SETTLE_MS); /* the loser has the higher attempt, as in the next story */
        }
        assert_int_equal(outcome[0].code + outcome[1].code, OVNHA_OCF_ERR_GENERIC);
        assert_replicas_follow_without_pacemaker(others[outcome[1].code == 0]);
        tear_down(state);
        set_up(state);
    }
}

/* The loser outbid the winner's attempt just after the winner had committed its
 * generation with the third node, and so it refuses that generation. */
void a_loser_with_a_higher_attempt_rejoins(void **state)
{
    for (int is_managed = 0; is_managed < 2; is_managed++) {
        struct host *others[2], *active = start(others);
        struct resident *winner = others[0]->helper, *loser = others[1]->helper;

        is_in_maintenance = true;
        assert_succeeds(active, "demote");
        struct ovnha_repl_state *outbid = &loser->sync->record;

        here = others[1];
        here->is_mute = true;
        ovnha_repl_attempt(outbid, here->name, "outbid");
        ovnha_repl_attempt_above(outbid, outbid->generation.counter + 1);
        assert_int_equal(
            ovnha_record_file_write(loser->context->paths.record, outbid, NULL),
            OVNHA_OK);
        assert_succeeds(others[0], "promote");
        assert_true(winner->sync->record.generation.counter < outbid->attempt.counter);
        here = others[1];
        here->is_mute = false;
        ovnha_resident_tell(loser);
        if (is_managed) {
            restart_pacemaker();
            is_in_maintenance = false;
        }
        pass(SETTLE_MS);
        assert_true(ovnha_repl_same(&loser->sync->record, &winner->sync->record));
        assert_replicas_follow_without_pacemaker(others[0]);
        tear_down(state);
        set_up(state);
    }
}

void a_lost_active_can_be_replaced_manually(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    power_off(active);
    pass(ACTION_MS);
    /* Pacemaker fences no node in maintenance, so the administrator confirms it. */
    record_fencing(active);
    pass(ACTION_MS);
    assert_succeeds(others[0], "promote");
    assert_true(is_in_sync(others[0], others[1]));
}

void a_failover_waits_for_no_probe(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    n_unanswered_probes = 0;
    power_off(active);
    pass(PROBE_TIMEOUT_MS / 2);
    assert_true(somebody_serves());
    assert_all_is_well();
    assert_int_equal(n_unanswered_probes, 0);
}

/* The demote has closed the port, whatever the daemon said last. */
void an_outdated_message_refuses_no_promotion(void **state)
{
    static struct outcome outcome;
    struct host *others[2], *active = start(others);

    (void)state;
    is_in_maintenance = true;
    assert_succeeds(active, "demote");
    active->is_mute = true;
    ovnha_resident_add_peer(others[0]->helper, active->name)->beat.serves = true;
    begin_action(others[0], "promote", true, &outcome);
    pass(ACTION_MS);
    assert_int_equal(outcome.code, OVNHA_OCF_SUCCESS);
}
