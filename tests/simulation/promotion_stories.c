/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios in which a promotion fails, and in which strict mode holds all clients.  The
 * replicas must stay promotable.  promises.c checks that no acknowledged write is lost.
 */
#include "stories.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "agent/state/record_file.h"

#define NB 0
#define SB 1

/* Longer than max_lag and every wait that depends on it. */
#define STALL_MS 12000

static struct host *active, *others[2];

static void start_in(enum synchronous_mode mode, size_t n)
{
    end_hosts();
    begin(n, 1);
    set_synchronous_mode(mode);
    active = start(others);
}

static const struct ovnha_repl_state *record_of(const struct host *host)
{
    return &host->helper->sync->record;
}

static void assert_serves_within(int ms)
{
    for (int passed = 0; passed < ms && !somebody_serves(); passed += 10) {
        pass(10);
    }
    assert_true(somebody_serves());
}

#define PASS_UNTIL(condition)                                                            \
    for (int waited = 0; !(condition); waited++) {                                       \
        assert_in_range(waited, 0, SETTLE_MS);                                           \
        pass(1);                                                                         \
    }

/*
 * Failed promotions.
 */

/* Returns the replica that Pacemaker has begun to promote. */
static struct host *begin_promotion(bool is_failover)
{
    if (is_failover) {
        power_off(active);
    } else {
        active->managed.is_banned = true;
    }
    PASS_UNTIL(others[0]->managed.role_changes > 0);
    active->managed.is_banned = false;
    return others[0];
}

static void fail_step(enum synchronous_mode mode, size_t n, bool is_failover,
                      enum ovnha_step_kind kind, size_t db)
{
    start_in(mode, n);
    others[0]->failing_step = &(const struct ovnha_step){.kind = kind, .db = db};
    struct host *chosen = begin_promotion(is_failover);

    assert_serves_within(5000);
    assert_ptr_not_equal(the_active(), chosen);
    chosen->failing_step = NULL;
    power_on_all();
    assert_all_is_well();
}

static void promotion_failure_at_any_step_lets_another_node_serve(void **state)
{
    static const enum ovnha_step_kind kinds[] = {
        OVNHA_STEP_MAKE_WRITABLE, OVNHA_STEP_WRITE_MARKER, OVNHA_STEP_OPEN_REPLICAS,
        OVNHA_STEP_OPEN_CLIENTS};

    (void)state;
    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        fail_step(ASYNCHRONOUS, 3, true, kinds[k], SB);
        fail_step(SYNCHRONOUS, 2, false, kinds[k], NB);
    }
    fail_step(ASYNCHRONOUS, 2, false, OVNHA_STEP_OPEN_CLIENTS, NB);
    fail_step(SYNCHRONOUS, 3, true, OVNHA_STEP_OPEN_CLIENTS, SB);
    fail_step(STRICTLY_SYNCHRONOUS, 3, true, OVNHA_STEP_OPEN_CLIENTS, NB);
}

static bool has_opened(const struct host *host)
{
    return strcmp(record_of(host)->active, host->name) == 0;
}

/* The generation is open, and either committed or not yet. */
static struct host *await_opening(enum synchronous_mode mode, bool is_committed)
{
    start_in(mode, 3);
    struct host *chosen = begin_promotion(false);

    PASS_UNTIL(has_opened(chosen) && !(is_committed && chosen->helper->roles->promoting));
    assert_false(accepts_writes(chosen));
    return chosen;
}

static void promotion_survives_the_loss_of_its_host_or_daemon(void **state)
{
    (void)state;
    for (int k = 0; k < 2; k++) {
        power_off(await_opening(SYNCHRONOUS, k));
        assert_serves_within(5000);
        assert_all_is_well();
    }
    struct host *chosen = await_opening(SYNCHRONOUS, true);

    chosen->failing_step = &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS};
    kill_helper(chosen);
    assert_serves_within(5000);
    assert_ptr_not_equal(the_active(), chosen);
    chosen->failing_step = NULL;
    assert_all_is_well();
}

static void promotion_after_a_failover_survives_the_loss_of_its_host(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    struct host *chosen = begin_promotion(true);

    PASS_UNTIL(has_opened(chosen) && !chosen->helper->roles->promoting);
    power_on(active);
    power_off(chosen);
    assert_serves_within(5000);
    assert_ptr_equal(the_active(), others[1]);
    assert_all_is_well();
}

static void assert_keeps_a_score(const struct host *host, int ms)
{
    for (int passed = 0; passed < ms; passed += 100) {
        pass(100);
        assert_true(host->world.score > OVNHA_SCORE_NEVER);
    }
}

/* Clients may occupy a server as soon as its port is open.  If that caused a demote, they
 * would do the same after the next promotion. */
static void promotion_stands_if_a_server_becomes_busy(void **state)
{
    (void)state;
    for (int is_failover = 0; is_failover < 2; is_failover++) {
        start_in(ASYNCHRONOUS, 3);
        struct host *chosen = begin_promotion(is_failover);

        PASS_UNTIL(has_opened(chosen));
        silence_server(chosen, SB, true, 8000);
        assert_keeps_a_score(chosen, 10000);
        power_on_all();
        assert_all_is_well();
        assert_ptr_equal(the_active(), chosen);
        assert_int_equal(chosen->managed.role_changes, 1);
    }
}

static void occupy_when_promoted(struct host *host)
{
    if (host->world.memory.role == OVNHA_ROLE_ACTIVE) {
        host->after_work = NULL;
        silence_server(host, NB, true, 10000);
        silence_server(host, SB, true, 10000);
    }
}

static void promotion_counts_before_the_daemon_has_seen_the_servers(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    struct host *chosen = begin_promotion(true);

    chosen->after_work = occupy_when_promoted;
    PASS_UNTIL(chosen->world.memory.role == OVNHA_ROLE_ACTIVE);
    pass(3000);
    assert_int_equal(chosen->world.server[SB].process, HUNG);
    assert_int_equal(chosen->world.score, OVNHA_SCORE_ACTIVE);
    assert_true(ovnha_resident_may_acknowledge(chosen->helper));
    power_on_all();
    assert_all_is_well();
    assert_ptr_equal(the_active(), chosen);
}

static bool is_promote_called(const struct host *host)
{
    return host->managed.calling && strcmp(host->managed.calling, "promote") == 0;
}

static void promotion_waits_for_a_server_that_is_busy_at_any_moment(void **state)
{
    (void)state;
    for (int ms = 0; ms < 60; ms += 4) {
        start_in(ASYNCHRONOUS, 2);
        active->managed.is_banned = true;
        PASS_UNTIL(is_promote_called(others[0]));
        pass(ms);
        silence_server(others[0], SB, true, 4000);
        assert_keeps_a_score(others[0], 6000);
        assert_ptr_equal(the_active(), others[0]);
        assert_int_equal(others[0]->managed.role_changes, 1);
    }
}

static void occupy_when_restarted(struct host *host)
{
    if (host->world.server[NB].process == UP) {
        host->after_work = NULL;
        silence_server(host, SB, true, 3000);
    }
}

/* The restart waits at its attempt, and Pacemaker's demote cancels it. */
static void promotion_in_place_can_be_cancelled_while_a_server_is_busy(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    kill_server(active, NB);
    active->after_work = occupy_when_restarted;
    PASS_UNTIL(active->helper->pacemaker->job.awaits_server);
    here = active;
    ovnha_resident_cancel_job(active->helper);
    here = NULL;
    PASS_UNTIL(!ovnha_resident_is_restarting(active->helper));
    assert_int_not_equal(active->world.server[NB].process, UP); /* it was undone */
    assert_all_is_well();
}

/* It must still take a lost replica out of the in-sync set. */
static void promotion_is_known_to_a_new_daemon_beside_a_busy_server(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    silence_server(active, SB, true, 40000);
    kill_helper(active);
    begin_helper(active);
    power_off(others[1]);
    pass(20000);
    assert_true(ovnha_resident_may_acknowledge(active->helper));
    assert_false(is_in_sync(active, others[1]));
    power_on_all();
    assert_all_is_well();
}

/* Only the first active node knew how far the remaining replica was behind. */
static void promotion_that_serves_leaves_no_replica_with_an_unknown_lag(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    others[1]->is_refused[SB] = others[0]->is_refused[SB] = true;
    struct host *chosen = begin_promotion(true);

    PASS_UNTIL(accepts_writes(chosen));
    pass(50);
    assert_false(is_in_sync(chosen, others[1]));
}

/* A local client needs no listener. */
static void promotion_that_has_acknowledged_a_write_keeps_it(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    others[0]->failing_step =
        &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS, .db = SB};
    struct host *chosen = begin_promotion(true);

    PASS_UNTIL(has_opened(chosen) && !chosen->helper->roles->promoting);
    write_before_the_start(chosen);
    pass(10000);
    assert_false(somebody_serves());
    chosen->failing_step = NULL;
    assert_all_is_well();
}

/* The lagging replicas of a switchover are not provisional, and neither is any entry for
 * a new daemon.  They stay promotable, so the node must not give way to them. */
static void promotion_that_has_acknowledged_a_write_does_not_give_way(void **state)
{
    (void)state;
    for (int is_failover = 0; is_failover < 2; is_failover++) {
        start_in(ASYNCHRONOUS, 3);
        others[0]->failing_step =
            &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS, .db = SB};
        struct host *chosen = begin_promotion(is_failover);

        PASS_UNTIL(has_opened(chosen) && !chosen->helper->roles->promoting);
        write_before_the_start(chosen);
        if (is_failover) {
            kill_helper(chosen);
        }
        pass(10000);
        assert_false(somebody_serves());
        chosen->failing_step = NULL;
        assert_serves_within(SETTLE_MS);
        assert_ptr_equal(the_active(), chosen);
        assert_all_is_well();
    }
}

static void promotion_is_tried_on_every_node_until_one_is_repaired(void **state)
{
    static const struct ovnha_step step = {.kind = OVNHA_STEP_OPEN_CLIENTS};

    (void)state;
    for (size_t repaired = 0; repaired < 3; repaired++) {
        start_in(SYNCHRONOUS, 3);
        for (size_t i = 0; i < n_hosts; i++) {
            hosts[i].failing_step = &step;
        }
        (void)begin_promotion(false);
        pass(10000);
        assert_false(somebody_serves());
        hosts[repaired].failing_step = NULL;
        assert_serves_within(SETTLE_MS);
    }
}

static void promotion_is_repeated_at_once_if_no_other_node_can_take_over(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 2);
    others[0]->failing_step = &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS};
    struct host *chosen = begin_promotion(false);

    active->managed.is_banned = true;
    PASS_UNTIL(chosen->managed.is_to_recover);
    chosen->failing_step = NULL;
    assert_serves_within(5000);
}

/* The former active node has lost acknowledged writes, and both others are lagging. */
static void promotion_failure_does_not_let_a_rebooted_replica_win(void **state)
{
    (void)state;
    start_in(SYNCHRONOUS, 3);
    others[0]->failing_step = &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS};
    others[1]->managed.is_left_alone = true;
    lose_power(active);
    PASS_UNTIL(others[0]->managed.is_to_recover);
    others[0]->managed.is_left_alone = true;
    power_on(active);
    pass(5000);
    power_off(others[0]);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    others[1]->managed.is_left_alone = false;
    assert_serves_within(5000);
    assert_ptr_equal(the_active(), others[1]);
    others[0]->failing_step = NULL;
}

static void refuse_sessions(size_t db, bool refused)
{
    for (size_t i = 0; i + 1 < n_hosts; i++) {
        others[i]->is_refused[db] = refused;
    }
    replicate();
}

/* Only the crashed node has the last writes, so it gets a second promotion. */
static void promotion_that_fails_once_does_not_yield_to_a_lagging_replica(void **state)
{
    (void)state;
    setenv("OCF_RESKEY_on_crash", "move", 1);
    start_in(ASYNCHRONOUS, 3);
    unsetenv("OCF_RESKEY_on_crash");
    refuse_sessions(SB, true);
    pass(2500);
    active->failing_step = &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS};
    const uint64_t counter = record_of(active)->generation.counter;

    kill_server(active, SB);
    PASS_UNTIL(record_of(others[0])->generation.counter > counter &&
               active->managed.is_to_recover);
    active->failing_step = NULL;
    assert_serves_within(5000);
    assert_ptr_equal(the_active(), active);
}

/* A directory in the note's place can be neither read nor replaced. */
static void forbid_note(const struct host *host)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(host->helper->context, OVNHA_STATE_PROMOTION, path);
    assert_int_equal(mkdir(path, 0700), 0);
}

static void promotion_failure_needs_no_file_to_give_way(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        start_in(ASYNCHRONOUS, n);
        forbid_note(others[0]);
        others[0]->failing_step =
            &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_REPLICAS};
        struct host *chosen = begin_promotion(n == 3);

        assert_serves_within(5000);
        assert_ptr_not_equal(the_active(), chosen);
        chosen->failing_step = NULL;
        power_on_all();
        assert_all_is_well();
    }
}

static void promotion_that_has_acknowledged_a_write_needs_no_file_to_keep_it(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    forbid_note(others[0]);
    others[0]->failing_step =
        &(const struct ovnha_step){.kind = OVNHA_STEP_OPEN_CLIENTS, .db = SB};
    struct host *chosen = begin_promotion(false);

    PASS_UNTIL(has_opened(chosen) && !chosen->helper->roles->promoting);
    write_before_the_start(chosen);
    pass(10000);
    assert_false(somebody_serves());
    chosen->failing_step = NULL;
    assert_all_is_well();
}

/*
 * A node is not ready to serve.
 */

/* The host is lost before or after the periodic check. */
static void a_replica_that_is_not_ready_is_passed_over(void **state)
{
    (void)state;
    for (int k = 0; k < 4; k++) {
        start_in(ASYNCHRONOUS, 3);
        others[k % 2]->has_taken_port = true;
        pass(k < 2 ? 0 : 7000);
        power_off(active);
        assert_serves_within(5000);
        assert_ptr_equal(the_active(), others[1 - k % 2]);
        pass(SETTLE_MS);
        assert_int_equal(others[k % 2]->world.score, 10);
        others[k % 2]->has_taken_port = false;
        pass(7000);
        assert_int_equal(others[k % 2]->world.score, 50);
    }
}

static void a_replica_that_is_not_ready_refuses_a_switchover(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    others[0]->has_taken_port = true;
    others[0]->helper->takeover->readiness.due_at = ovnha_now() + SETTLE_MS;
    (void)begin_promotion(false);
    assert_serves_within(5000);
    assert_ptr_not_equal(the_active(), others[0]);
}

static void a_replica_that_is_not_ready_is_better_than_nothing(void **state)
{
    (void)state;
    for (int is_banned = 0; is_banned < 2; is_banned++) {
        start_in(ASYNCHRONOUS, 3);
        others[0]->has_taken_port = true;
        others[1]->has_taken_port = !is_banned;
        others[1]->managed.is_banned = is_banned;
        pass(7000);
        power_off(active);
        assert_serves_within(5000);
        assert_int_equal(the_active()->managed.role_changes, 1);
    }
}

static void a_promotion_that_must_fail_waits_for_the_end_of_the_cause(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 2);
    others[0]->has_full_run = true;
    pass(7000);
    active->managed.is_standby = true;
    pass(SETTLE_MS);
    assert_int_equal(others[0]->managed.role_changes, 0);
    others[0]->has_full_run = false;
    assert_serves_within(7000);
}

static void a_lagging_replica_does_not_wait_for_a_promotion_that_must_fail(void **state)
{
    (void)state;
    start_in(ASYNCHRONOUS, 3);
    active->has_full_run = true;
    refuse_sessions(SB, true);
    pass(2500);
    const unsigned before = active->managed.role_changes;

    accept_all_losses();
    active->failing_step =
        &(const struct ovnha_step){.kind = OVNHA_STEP_START_SERVER, .db = SB};
    kill_server(active, SB);
    PASS_UNTIL(active->managed.is_to_recover);
    active->failing_step = NULL;
    assert_serves_within(10000);
    assert_ptr_not_equal(the_active(), active);
    assert_int_equal(active->managed.role_changes, before + 1);
}

static void a_server_that_could_not_serve_is_not_restarted_in_place(void **state)
{
    (void)state;
    for (int are_all_alike = 0; are_all_alike < 2; are_all_alike++) {
        start_in(ASYNCHRONOUS, 3);
        others[0]->has_unusable_key = others[1]->has_unusable_key = are_all_alike;
        pass(7000);
        active->has_unusable_key = true;
        kill_server(active, SB);
        pass(SETTLE_MS);
        assert_int_equal(the_active() == active, are_all_alike);
    }
}

/*
 * An attempt is outbid.
 */

static void promotion_that_is_outbid_leaves_lagging_replicas_promotable(void **state)
{
    (void)state;
    setenv("OCF_RESKEY_max_lag", "60s", 1);
    start_in(ASYNCHRONOUS, 3);
    unsetenv("OCF_RESKEY_max_lag");
    refuse_sessions(SB, true);
    pass(3000);
    struct ovnha_repl_state attempt = *record_of(active);

    ovnha_repl_attempt(&attempt, others[0]->name, "aaaaaaaa-0000-4000-8000-000000000000");
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].shared = hosts[i].helper->sync->record = attempt;
        assert_int_equal(ovnha_record_file_write(
                             hosts[i].helper->core->context.paths.record, &attempt, NULL),
                         OVNHA_OK);
        here = &hosts[i];
        ovnha_resident_tell(here->helper);
    }
    pass(STALL_MS);
    assert_true(record_of(active)->generation.counter > attempt.attempt.counter);
    power_off(active);
    assert_serves_within(5000);
}

/*
 * Strict mode.
 */

static void start_strict(size_t n)
{
    start_in(STRICTLY_SYNCHRONOUS, n);
    clients_skip_southbound = true;
    pass(3000);
}

static void stall_replicas(bool stalled)
{
    for (size_t i = 0; i + 1 < n_hosts; i++) {
        others[i]->is_stuck = stalled;
    }
}

static void assert_fails_over(void)
{
    power_off(active);
    accept_all_losses(); /* of writes that no gate has acknowledged */
    stall_replicas(false);
    refuse_sessions(NB, false);
    refuse_sessions(SB, false);
    assert_serves_within(5000);
    power_on(active);
    assert_all_is_well();
}

static void strict_replicas_stay_promotable_during_a_stall(void **state)
{
    (void)state;
    for (size_t n = 2; n <= 3; n++) {
        start_strict(n);
        stall_replicas(true);
        pass(SETTLE_MS);
        assert_fails_over();
    }
}

static void strict_replicas_stay_promotable_after_a_crash(void **state)
{
    (void)state;
    for (int k = 0; k < 3; k++) {
        start_strict(k ? 3 : 2);
        refuse_sessions(NB, true);
        refuse_sessions(SB, true);
        if (k == 2) {
            kill_gates(active);
        } else {
            kill_server(active, NB);
        }
        pass(STALL_MS);
        assert_true(accepts_writes(active));
        assert_fails_over();
    }
}

static void strict_replicas_rejoin_and_release_the_clients(void **state)
{
    (void)state;
    start_strict(3);
    refuse_sessions(NB, true);
    pass(STALL_MS);
    const int before = count_acknowledged();

    others[1]->is_refused[NB] = false;
    pass(3000);
    assert_true(count_acknowledged() > before);
    assert_false(is_in_sync(active, others[0]));
}

static void strict_replica_with_an_outdated_southbound_takes_over(void **state)
{
    (void)state;
    for (int is_stall = 0; is_stall < 2; is_stall++) {
        start_in(STRICTLY_SYNCHRONOUS, 2);
        stall_replicas(is_stall);
        refuse_sessions(SB, !is_stall);
        pass(12000);
        assert_int_equal(others[0]->world.score, 40);
        assert_fails_over();
    }
}

static void an_outdated_southbound_lowers_the_score_until_it_catches_up(void **state)
{
    (void)state;
    for (enum synchronous_mode mode = SYNCHRONOUS; mode <= STRICTLY_SYNCHRONOUS; mode++) {
        start_in(mode, 3);
        others[0]->has_stuck_southbound = others[1]->has_stuck_southbound = true;
        pass(12000);
        const int before = count_acknowledged();

        pass(2000);
        assert_true(count_acknowledged() > before);
        assert_int_equal(others[0]->world.score, 40);
        assert_int_equal(others[1]->world.score, 40);
        others[1]->has_stuck_southbound = false;
        pass(5000);
        assert_true(others[0]->world.score < 0);
        assert_int_equal(others[1]->world.score, 50);
    }
}

/* The rebooted node outranks the lagging replica, so its disk must have every write. */
static void strict_active_node_syncs_before_its_last_replica_lags(void **state)
{
    (void)state;
    start_strict(2);
    refuse_sessions(NB, true);
    PASS_UNTIL(ovnha_repl_is_lagging(record_of(active), others[0]->name));
    accept_all_losses();
    lose_power(active);
    power_on(active);
    refuse_sessions(NB, false);
    assert_all_is_well();
}

static void strict_slow_replica_returns_when_the_last_one_stalls(void **state)
{
    (void)state;
    start_strict(3);
    others[0]->confirm_ms = 800;
    pass(10000);
    assert_false(is_in_sync(active, others[0]));
    others[1]->is_stuck = true;
    pass(STALL_MS);
    const int before = count_acknowledged();

    pass(5000);
    assert_true(count_acknowledged() > before);
}

static void no_replica_connects_to_a_lost_target(void **state)
{
    (void)state;
    start(others);
    power_off(others[0]);
    pass(SETTLE_MS);
    memcpy(others[1]->managed.notify_of, others[0]->name, strlen(others[0]->name) + 1);
    for (int i = 0; i < 500; i++) {
        pass(10);
        assert_null(strstr(others[1]->world.server[0].source, others[0]->addr));
    }
    assert_string_equal(others[1]->managed.notify_of, "");
}

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, no_replica_connects_to_a_lost_target),
    STORY_IN(NONDURABLE, promotion_failure_at_any_step_lets_another_node_serve),
    STORY_IN(NONDURABLE, promotion_survives_the_loss_of_its_host_or_daemon),
    STORY_IN(ASYNC, promotion_after_a_failover_survives_the_loss_of_its_host),
    STORY_IN(ASYNC, promotion_that_serves_leaves_no_replica_with_an_unknown_lag),
    STORY_IN(ASYNC, promotion_that_has_acknowledged_a_write_keeps_it),
    STORY_IN(ASYNC, promotion_that_has_acknowledged_a_write_does_not_give_way),
    STORY_IN(NONDURABLE, promotion_is_tried_on_every_node_until_one_is_repaired),
    STORY_IN(NONDURABLE, promotion_is_repeated_at_once_if_no_other_node_can_take_over),
    STORY_IN(NONDURABLE, promotion_failure_does_not_let_a_rebooted_replica_win),
    STORY_IN(ASYNC, promotion_that_fails_once_does_not_yield_to_a_lagging_replica),
    STORY_IN(ASYNC, promotion_stands_if_a_server_becomes_busy),
    STORY_IN(ASYNC, promotion_counts_before_the_daemon_has_seen_the_servers),
    STORY_IN(ASYNC, promotion_waits_for_a_server_that_is_busy_at_any_moment),
    STORY_IN(ASYNC, promotion_is_known_to_a_new_daemon_beside_a_busy_server),
    STORY_IN(ASYNC, promotion_in_place_can_be_cancelled_while_a_server_is_busy),
    STORY_IN(ASYNC, promotion_failure_needs_no_file_to_give_way),
    STORY_IN(ASYNC, promotion_that_has_acknowledged_a_write_needs_no_file_to_keep_it),
    STORY_IN(ASYNC, a_replica_that_is_not_ready_is_passed_over),
    STORY_IN(ASYNC, a_replica_that_is_not_ready_refuses_a_switchover),
    STORY_IN(ASYNC, a_replica_that_is_not_ready_is_better_than_nothing),
    STORY_IN(ASYNC, a_promotion_that_must_fail_waits_for_the_end_of_the_cause),
    STORY_IN(ASYNC, a_lagging_replica_does_not_wait_for_a_promotion_that_must_fail),
    STORY_IN(ASYNC, a_server_that_could_not_serve_is_not_restarted_in_place),
    STORY_IN(ASYNC, promotion_that_is_outbid_leaves_lagging_replicas_promotable),
    STORY_IN(ASYNC, strict_replicas_stay_promotable_during_a_stall),
    STORY_IN(ASYNC, strict_replicas_stay_promotable_after_a_crash),
    STORY_IN(ASYNC, strict_replicas_rejoin_and_release_the_clients),
    STORY_IN(NONDURABLE, strict_replica_with_an_outdated_southbound_takes_over),
    STORY_IN(NONDURABLE, an_outdated_southbound_lowers_the_score_until_it_catches_up),
    STORY_IN(ASYNC, strict_active_node_syncs_before_its_last_replica_lags),
    STORY_IN(ASYNC, strict_slow_replica_returns_when_the_last_one_stalls),
};

const struct stories promotion_stories = {stories, sizeof stories / sizeof stories[0]};
