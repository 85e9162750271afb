/* SPDX-License-Identifier: Apache-2.0 */

/* Every divided step, from every state of one database, with each of its substeps failing
 * in turn, before or after its effect.  The same for the preparations of a reinit. */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "libovnha/rules/job_plan.h"
#include "libovnha/rules/step_plan.h"
#include "tests/lib/substep_names.h"

#define N(array) (sizeof(array) / sizeof((array)[0]))

/* What ovn-ctl makes of the file. */
static const struct ovnha_conversion_facts conversions[] = {
    {.kind = OVNHA_CONVERSION_NONE},
    {.kind = OVNHA_CONVERSION_UPGRADE},
    {.kind = OVNHA_CONVERSION_OTHER},
    {.kind = OVNHA_CONVERSION_OTHER, .problem = {"loses rows"}},
    {.kind = OVNHA_CONVERSION_UNREADABLE, .problem = {"unreadable"}},
    {.kind = OVNHA_CONVERSION_EMPTIED},
};

#define FIRST_HARMFUL 3

struct database {
    bool synchronous, has_gate, port_open, writable, has_bypass, role_changes;
    bool has_replica_gate;
    bool runs, has_history, skips_record, only_copy;
    enum ovnha_file_state file;
    enum ovnha_misreading misreading;
    enum ovnha_fatal fatal; /* found if the launch fails */
    size_t conversion;      /* what a launch does */
    size_t converted;       /* what has become of the file; 0: it is the original */
    bool has_original, banned, preserved, ranks_lower;
    struct ovnha_resync_facts resync;
};

struct run {
    struct database db;
    struct ovnha_step_facts found;
    struct ovnha_conversion_facts *latest;
    size_t n, fail_at;
    bool has_effect;
    enum ovnha_substep done[OVNHA_SUBSTEPS_MAX];
};

static struct ovnha_facts facts;
static bool has_failed_once[OVNHA_SUBSTEPS_N];

/*
 * The model.  It asserts what must hold before each change.
 */

static void find_conversion(struct run *run, struct ovnha_conversion_facts *into)
{
    run->latest = into;
    *into = conversions[run->db.converted];
    if (into->kind == OVNHA_CONVERSION_OTHER) {
        into->problem.text[0] = '\0';
    }
}

static void check(struct run *run, enum ovnha_substep kind)
{
    const struct database *db = &run->db;
    struct ovnha_step_facts *found = &run->found;

    if (kind == OVNHA_SUB_WRITE_ROWS) {
        found->role_changed = db->role_changes;
    } else if (kind == OVNHA_SUB_CHECK_CLIENTS) {
        found->clients_open = db->port_open || db->has_gate ? OVNHA_YES : OVNHA_NO;
    } else if (kind == OVNHA_SUB_CHECK_LEFTOVER) {
        find_conversion(run, &found->leftover);
    } else if (kind == OVNHA_SUB_CHECK_CONVERSION) {
        find_conversion(run, &found->converted);
    } else if (kind == OVNHA_SUB_MEASURE_LOSS) {
        run->latest->problem = conversions[db->converted].problem;
    } else if (kind == OVNHA_SUB_VERIFY_FILE) {
        found->file = db->file;
        found->misreading = db->misreading;
        found->tail = db->only_copy ? OVNHA_STORED_TAIL_DATA : OVNHA_STORED_TAIL_EMPTY;
        found->has_history = db->has_history;
    } else if (kind == OVNHA_SUB_FIND_FATAL_RECORD) {
        found->fatal = db->fatal;
    } else if (kind == OVNHA_SUB_CHECK_LOG) {
        found->skipped_record = db->skips_record;
    } else if (kind == OVNHA_SUB_CHECK_ONLY_COPY) {
        found->is_only_copy = db->only_copy;
    } else if (kind == OVNHA_SUB_VERIFY_OPEN_FILE) {
        found->lacks_data = db->file != OVNHA_STORED_INTACT;
    }
}

static void change_listeners(struct database *db, enum ovnha_substep kind)
{
    if (kind == OVNHA_SUB_OPEN_PORT) {
        assert_false(db->synchronous || db->has_gate);
        db->port_open = true;
    } else if (kind == OVNHA_SUB_CLOSE_PORT) {
        db->port_open = false;
    } else if (kind == OVNHA_SUB_CLOSE_BYPASSES || kind == OVNHA_SUB_OPEN_BACKENDS) {
        db->has_bypass = db->port_open = false;
    } else if (kind == OVNHA_SUB_ALLOW_WRITES) {
        assert_false(db->synchronous && db->has_bypass);
        db->writable = true;
    } else if (kind == OVNHA_SUB_START_GATE || kind == OVNHA_SUB_RESTART_GATE) {
        assert_true(db->synchronous && !db->has_bypass);
        db->has_gate = true;
    } else if (kind == OVNHA_SUB_STOP_GATE || kind == OVNHA_SUB_STOP_GATE_FIRST) {
        db->has_gate = db->has_replica_gate = false;
    } else if (kind == OVNHA_SUB_DRAIN_GATE) {
        assert_int_equal(facts.action, OVNHA_DEMOTE);
    }
}

static void change_server(struct database *db, enum ovnha_substep kind)
{
    if (kind == OVNHA_SUB_KEEP_ORIGINAL) {
        assert_true(db->converted < FIRST_HARMFUL);
        db->converted = 0;
        db->has_original = true;
    } else if (kind == OVNHA_SUB_LAUNCH) {
        assert_true(db->has_original && !db->has_gate &&
                    db->file <= OVNHA_STORED_REPLACED);
        db->converted = db->conversion;
        db->runs = true;
    } else if (kind == OVNHA_SUB_RESTATE_SETS || kind == OVNHA_SUB_COMPACT_SETS) {
        assert_true(db->file <= OVNHA_STORED_REPLACED);
    } else if (kind == OVNHA_SUB_END_SERVER) {
        db->runs = false;
    } else if (kind == OVNHA_SUB_UNDO_CONVERSION) {
        assert_true(db->has_original && !db->runs);
        db->converted = 0;
        db->has_original = false;
    } else if (kind == OVNHA_SUB_END_CONVERSION) {
        assert_true(db->converted < (facts.action == OVNHA_RESTART ? 1 : FIRST_HARMFUL));
        db->converted = 0;
        db->has_original = false;
    }
}

static void change_file(struct database *db, enum ovnha_substep kind)
{
    if (kind == OVNHA_SUB_NOTE_TORN) {
        db->ranks_lower = true;
    } else if (kind == OVNHA_SUB_TRIM_TAIL || kind == OVNHA_SUB_CUT_TAIL) {
        assert_true(db->ranks_lower && facts.action == OVNHA_START);
        db->file = OVNHA_STORED_INTACT;
    } else if (kind == OVNHA_SUB_BAN) {
        db->banned = true;
    } else if (kind == OVNHA_SUB_CUT_DAMAGE) {
        assert_true(db->banned && db->has_history && facts.action == OVNHA_START);
        assert_int_not_equal(db->file, OVNHA_STORED_UNREADABLE);
        db->file = OVNHA_STORED_INTACT;
        db->skips_record = false;
    } else if (kind == OVNHA_SUB_CUT_FATAL_RECORD) {
        assert_true(db->fatal == OVNHA_FATAL_UNSERVED ||
                    (db->fatal == OVNHA_FATAL_SERVED && db->banned && db->has_history &&
                     facts.action == OVNHA_START));
        db->fatal = OVNHA_FATAL_NONE;
    } else if (kind == OVNHA_SUB_PRESERVE_FILE) {
        db->preserved = true;
    } else if (kind == OVNHA_SUB_REWRITE_FILE) {
        assert_true(db->only_copy && db->runs);
        db->file = OVNHA_STORED_INTACT;
    }
}

static bool has_run(const struct run *run, enum ovnha_substep kind)
{
    for (size_t k = 0; k < run->n; k++) {
        if (run->done[k] == kind) {
            return true;
        }
    }
    return false;
}

static enum ovnha_result run_substep(enum ovnha_substep kind, void *aux,
                                     struct ovnha_err *err)
{
    struct run *run = aux;
    const bool fails = run->n == run->fail_at;

    /* The checks that protect the file (agent/host/preserve/overwrite.h) come first. */
    assert_true(kind != OVNHA_SUB_ALLOW_WRITES ||
                has_run(run, OVNHA_SUB_CHECK_OPEN_FILE));
    assert_true(kind != OVNHA_SUB_LAUNCH || has_run(run, OVNHA_SUB_KEEP_ORIGINAL));
    assert_true(kind != OVNHA_SUB_END_SERVER || has_run(run, OVNHA_SUB_KEEP_OPEN_FILE));
    if (kind == OVNHA_SUB_END_SERVER && facts.action == OVNHA_STOP) {
        /* Replication lasts as long as clients can write. */
        assert_int_equal(run->db.has_replica_gate, run->found.has_replica_gate);
    }
    run->done[run->n++] = kind;
    if (!fails || run->has_effect) {
        check(run, kind);
        change_listeners(&run->db, kind);
        change_server(&run->db, kind);
        change_file(&run->db, kind);
    }
    has_failed_once[kind] |= fails;
    return fails ? ovnha_fail(err, OVNHA_ERR_TIMEOUT, "fault") : OVNHA_OK;
}

/*
 * Runs.
 */

typedef void invariant(const struct database *before, const struct run *run,
                       bool succeeded);

static bool perform(enum ovnha_step_kind kind, struct run *run)
{
    const struct ovnha_step step = {.kind = kind, .text = "tcp:192.0.2.1:6643"};
    struct ovnha_substeps list;
    struct ovnha_err err = {""};

    run->found = (struct ovnha_step_facts){.synchronous = run->db.synchronous,
                                           .has_gate = run->db.has_gate,
                                           .has_replica_gate = run->db.has_replica_gate,
                                           .path = "file",
                                           .resync = run->db.resync,
                                           .damage = {"damage"}};
    const enum ovnha_result result =
        ovnha_step_run(&facts, &step, &run->found, run_substep, run, &err);

    /* A fault fails the step, and no finding has changed the substeps before it. */
    assert_true(result != OVNHA_OK || run->fail_at >= run->n);
    assert_int_equal(result != OVNHA_OK, err.text[0] != '\0');
    ovnha_step_decide(&(struct ovnha_step_input){&facts, &step, &run->found}, &list);
    assert_true(list.n >= run->n);
    for (size_t k = 0; k < run->n; k++) {
        assert_int_equal(list.item[k].kind, run->done[k]);
    }
    return result == OVNHA_OK;
}

static void fail_each(enum ovnha_step_kind kind, const struct database *db,
                      invariant *holds)
{
    for (size_t k = 0;; k++) {
        struct run run = {.db = *db, .fail_at = k / 2, .has_effect = k % 2};

        holds(db, &run, perform(kind, &run));
        if (run.fail_at >= run.n) {
            return;
        }
    }
}

/* Returns the next digit, in base `n`, of a state's number. */
static size_t digit(size_t *number, size_t n)
{
    const size_t value = *number % n;

    *number /= n;
    return value;
}

static void set_action(enum ovnha_action action)
{
    facts.action = action;
    facts.settings.db[0].database = &ovnha_databases[0];
    facts.server[0].presence = OVNHA_PRESENCE_RUNNING;
    facts.server[0].answered = true;
}

/*
 * Servers.
 */

static void check_started(const struct database *before, const struct database *db)
{
    assert_true(db->runs && !db->has_original && db->conversion < FIRST_HARMFUL);
    assert_true(before->file < OVNHA_STORED_DAMAGED || db->banned);
    assert_true(before->file != OVNHA_STORED_TORN || db->ranks_lower);
    if (before->skips_record && before->file <= OVNHA_STORED_REPLACED) {
        assert_true(db->preserved && db->banned == db->has_history);
    }
    if (facts.action == OVNHA_RESTART) {
        assert_true(before->file == OVNHA_STORED_INTACT && !db->skips_record &&
                    !db->conversion);
    }
}

/* What a failed start leaves behind is as safe for the next one. */
static void start_is_safe(const struct database *before, const struct run *run,
                          bool succeeded)
{
    struct run next = {.db = run->db, .fail_at = SIZE_MAX};

    if (succeeded) {
        check_started(before, &run->db);
    } else if (perform(OVNHA_STEP_START_SERVER, &next)) {
        check_started(before, &next.db);
    }
}

static void stop_always_stops(const struct database *before, const struct run *run,
                              bool succeeded)
{
    assert_true(has_run(run, OVNHA_SUB_END_SERVER));
    assert_int_equal(run->done[run->n - 1], before->has_replica_gate
                                                ? OVNHA_SUB_STOP_GATE
                                                : OVNHA_SUB_END_SERVER);
    if (succeeded) {
        assert_false(run->db.runs || run->db.has_gate || run->db.has_replica_gate);
        assert_int_equal(run->db.file,
                         before->only_copy ? OVNHA_STORED_INTACT : before->file);
    }
}

static void servers(void **state)
{
    (void)state;
    for (size_t i = 0;; i++) {
        struct database db = {.runs = false};
        size_t number = i;
        const bool in_place = digit(&number, 2);

        db.file = (enum ovnha_file_state)digit(&number, OVNHA_STORED_UNREADABLE + 1);
        db.conversion = digit(&number, N(conversions));
        db.converted = digit(&number, N(conversions));
        db.has_original = db.converted != 0;
        db.has_gate = digit(&number, 2);
        db.has_replica_gate = digit(&number, 2) && !db.has_gate;
        db.has_history = digit(&number, 2);
        db.skips_record = digit(&number, 2);
        db.only_copy = digit(&number, 2);
        db.fatal = (enum ovnha_fatal)digit(&number, db.skips_record ? 1 : 3);
        db.misreading = (enum ovnha_misreading)digit(&number, db.fatal ? 1 : 3);
        if (number) {
            return;
        }
        set_action(in_place ? OVNHA_RESTART : OVNHA_START);
        fail_each(OVNHA_STEP_START_SERVER, &db, start_is_safe);
        set_action(OVNHA_STOP);
        db.runs = true;
        fail_each(OVNHA_STEP_STOP_SERVER, &db, stop_always_stops);
    }
}

/*
 * Listeners.
 */

static bool is_open(const struct database *db)
{
    return db->port_open || db->has_gate;
}

static void opens_in_its_mode(const struct database *before, const struct run *run,
                              bool succeeded)
{
    if (succeeded) {
        assert_int_equal(run->db.has_gate, before->synchronous);
        assert_int_equal(run->db.port_open, !before->synchronous);
    }
}

static void closes(const struct database *before, const struct run *run, bool succeeded)
{
    assert_false(is_open(&run->db) && (succeeded || !is_open(before)));
}

static void admits_no_new_clients(const struct database *before, const struct run *run,
                                  bool succeeded)
{
    assert_true(is_open(&run->db) == is_open(before) || (!succeeded && is_open(before)));
}

static void switches_mode(const struct database *before, const struct run *run,
                          bool succeeded)
{
    admits_no_new_clients(before, run, succeeded);
    opens_in_its_mode(before, run, succeeded && is_open(before));
}

static void becomes_writable(const struct database *before, const struct run *run,
                             bool succeeded)
{
    (void)before;
    assert_true(run->db.writable || !succeeded);
}

static void listeners(void **state)
{
    (void)state;
    for (size_t i = 0;; i++) {
        struct database db = {.runs = true};
        size_t number = i;
        const size_t listener = digit(&number, 3);

        db.synchronous = digit(&number, 2);
        db.port_open = listener == 1;
        db.has_gate = listener == 2 && db.synchronous;
        db.has_bypass = digit(&number, 2);
        db.role_changes = digit(&number, 2);
        set_action(digit(&number, 2) ? OVNHA_DEMOTE : OVNHA_PROMOTE);
        if (number) {
            return;
        }
        fail_each(OVNHA_STEP_MAKE_WRITABLE, &db, becomes_writable);
        fail_each(OVNHA_STEP_WRITE_ROWS, &db, switches_mode);
        fail_each(OVNHA_STEP_OPEN_REPLICAS, &db, admits_no_new_clients);
        fail_each(OVNHA_STEP_OPEN_CLIENTS, &db, opens_in_its_mode);
        fail_each(OVNHA_STEP_CLOSE_CLIENTS, &db, closes);
    }
}

/* Exclusions need a running feeder, a passed probe and a database that is not suspect. */
static void connects_safely(const struct database *before, const struct run *run,
                            bool succeeded)
{
    const struct ovnha_resync_facts *resync = &before->resync;
    const bool resumes = has_run(run, OVNHA_SUB_CONNECT_FEEDER);
    const bool is_fed = resumes || has_run(run, OVNHA_SUB_RELOAD_BY_FEEDER);
    const bool is_direct = has_run(run, OVNHA_SUB_CONNECT_SOURCE);

    assert_true(!is_fed ||
                (has_run(run, OVNHA_SUB_PROBE_SERVER) &&
                 has_run(run, OVNHA_SUB_START_FEEDER) && !resync->probe_failed));
    assert_false(resumes && resync->is_suspect);
    assert_false(is_direct && resync->is_wider);
    assert_true(!succeeded || is_fed != is_direct);
}

static void ends_feeder(const struct database *before, const struct run *run,
                        bool succeeded)
{
    (void)succeeded;
    assert_int_equal(has_run(run, OVNHA_SUB_STOP_FEEDER), before->resync.has_feeder);
}

static void feeders(void **state)
{
    (void)state;
    for (size_t number = 0; number < 96; number++) {
        struct database db = {.runs = true};
        size_t rest = number;

        db.resync.mode = (enum ovnha_resync_mode)digit(&rest, 3);
        db.resync.is_guarded = digit(&rest, 2);
        db.resync.has_feeder = digit(&rest, 2);
        db.resync.is_wider = digit(&rest, 2);
        db.resync.is_suspect = digit(&rest, 2);
        db.resync.probe_failed = digit(&rest, 2);
        set_action(OVNHA_POST_PROMOTE);
        fail_each(OVNHA_STEP_FOLLOW, &db, connects_safely);
        set_action(OVNHA_STOP);
        fail_each(OVNHA_STEP_STOP_SERVER, &db, ends_feeder);
    }
}

static void every_substep_has_failed(void **state)
{
    (void)state;
    for (size_t kind = 0; kind < OVNHA_SUBSTEPS_N; kind++) {
        if (!has_failed_once[kind]) {
            fail_msg("%s was never run", ovnha_substep_to_str((enum ovnha_substep)kind));
        }
    }
}

/*
 * Preparations.
 */

struct reinit {
    size_t n, fail_at;
    bool has_files, has_request;
};

static enum ovnha_result prepare(enum ovnha_preparation kind, void *aux,
                                 struct ovnha_err *err)
{
    struct reinit *reinit = aux;

    if (reinit->n++ == reinit->fail_at) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "fault");
    }
    reinit->has_files &= kind != OVNHA_PREPARE_MOVE_FILES;
    reinit->has_request &=
        kind != OVNHA_PREPARE_FINISH_REINIT && kind != OVNHA_PREPARE_REFUSE_REINIT;
    return OVNHA_OK;
}

/* A request that remained while the servers run would discard their data again. */
static void a_reinit_takes_effect_once(void **state)
{
    static struct ovnha_facts job = {
        .action = OVNHA_START,
        .self = "node1",
        .promoting = "node2",
        .reinit = {.request = "id",
                   .state = {.is_known = true, .promotion_is_complete = true}}};
    static struct ovnha_plan plan;
    struct ovnha_err err;

    (void)state;
    job.settings.guard = true;
    for (size_t k = 0; k < 6; k++) {
        struct reinit reinit = {.fail_at = k / 2, .has_files = true, .has_request = true};

        job.reinit.state.self_is_in_sync = k % 2;
        ovnha_job_decide(&job, &plan);
        const bool starts = ovnha_job_prepare(&plan, prepare, &reinit, &err) == OVNHA_OK;

        if (job.reinit.state.self_is_in_sync) {
            assert_true(starts && reinit.has_files);
        } else {
            assert_int_equal(starts, reinit.fail_at == 2);
            assert_int_equal(reinit.has_request, !starts);
            assert_true(reinit.has_request || !reinit.has_files);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(servers),
        cmocka_unit_test(listeners),
        cmocka_unit_test(feeders),
        cmocka_unit_test(every_substep_has_failed),
        cmocka_unit_test(a_reinit_takes_effect_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
