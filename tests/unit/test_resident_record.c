/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>
#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "tests/lib/mock.h"
#include "tests/lib/resident_state.h"

#include "fake_cluster.h"

/* The record of node a, in a real file and in a CIB that is made of these. */
static struct resident *r;
static char base[64];
static struct ovnha_repl_state cib, file_at_swap;
static enum ovnha_result cib_says, reading;
static bool takes_it_all_the_same;
static unsigned told;

/*
 * The neighbours.
 */

static enum ovnha_result read_record(const struct ovnha_provider *p,
                                     struct ovnha_repl_state *record,
                                     struct ovnha_err *err)
{
    (void)p;
    memset(record, 0, sizeof *record);
    if (reading != OVNHA_OK) {
        return ovnha_fail(err, reading, "cannot read");
    }
    *record = cib;
    return OVNHA_OK;
}

static struct ovnha_repl_state in_file(void)
{
    struct ovnha_repl_state record;

    assert_int_equal(ovnha_record_file_read(r->core->context.paths.record, &record, NULL),
                     OVNHA_OK);
    return record;
}

static enum ovnha_result swap_record(const struct ovnha_provider *p,
                                     const struct ovnha_repl_state *old,
                                     const struct ovnha_repl_state *fresh,
                                     struct ovnha_err *err)
{
    (void)p;
    file_at_swap = in_file();
    if (cib_says == OVNHA_OK && !ovnha_repl_same(&cib, old)) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT, "something else is there");
    }
    if (cib_says == OVNHA_OK || takes_it_all_the_same) {
        cib = *fresh;
    }
    return cib_says == OVNHA_OK ? OVNHA_OK : ovnha_fail(err, cib_says, "the CIB says so");
}

static struct ovnha_provider_class provider = {FAKE_CLUSTER_CIB};
static const struct ovnha_invocation invocation;

MOCK(void, ovnha_resident_wake, struct resident *resident)
{
    (void)resident;
}

MOCK(void, ovnha_resident_hasten, struct resident *resident)
{
    (void)resident;
}

/* A failed swap leaves the view unknown. */
static void read_view(void)
{
    r->viewer->retry_ms = 0;
    ovnha_view_start(r);
}

/* A turn of the loop, with a view that has just been read. */
static void share_record(void)
{
    read_view();
    r->viewer->asked_at = r->viewer->view.read_at;
    ovnha_resident_share_record(r);
    if (r->viewer->sent_at) { /* the next turn takes the result of the swap */
        ovnha_view_keep(r);
        ovnha_resident_share_record(r);
    }
}

void ovnha_resident_tell(struct resident *resident)
{
    assert_ptr_equal(resident, r);
    told++;
}

/*
 * What there is at first: generation g1 of a, in which b is in sync as t1.
 */

static int set_up(void **state)
{
    (void)state;
    snprintf(base, sizeof base, "/tmp/ovnha-record-XXXXXX");
    r = ovnha_resident_allocate(NULL);
    if (!r || !mkdtemp(base)) {
        return -1;
    }
    provider.read_record = read_record;
    provider.swap_record = swap_record;
    r->core->context.invocation = &invocation;
    r->core->cluster = (struct ovnha_provider){.ops = &provider, .context = r->context};
    r->viewer->view.is_known = true;
    r->viewer->view.read_at = 1;
    r->instance->facts.settings.db[0].database = &ovnha_databases[0];
    snprintf(r->core->context.paths.record, OVNHA_PATH_SIZE, "%s/ovndb/record.json",
             base);
    ovnha_text_copy(r->instance->facts.self, sizeof r->instance->facts.self, "a");
    r->membership->quorate = OVNHA_YES;
    r->instance->facts.settings.n_dbs = 1;
    r->instance->facts.server[0].presence = OVNHA_PRESENCE_RUNNING;
    r->instance->facts.server[0].answered = true;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_ACTIVE;
    r->instance->facts.memory.role = OVNHA_ROLE_ACTIVE;
    ovnha_repl_attempt(&r->sync->record, "a", "g1");
    ovnha_repl_open(&r->sync->record);
    ovnha_repl_join(&r->sync->record, "b", "t1");
    cib = r->viewer->view.record = r->sync->record;
    cib_says = reading = OVNHA_OK;
    takes_it_all_the_same = false;
    told = 0;
    return ovnha_record_file_write(r->core->context.paths.record, &r->sync->record, NULL);
}

static int tear_down(void **state)
{
    char path[OVNHA_PATH_SIZE + 8];

    (void)state;
    (void)unlink(r->core->context.paths.record);
    snprintf(path, sizeof path, "%s.room", r->core->context.paths.record);
    (void)unlink(path);
    snprintf(path, sizeof path, "%s/ovndb", base);
    (void)rmdir(path);
    ovnha_resident_deallocate(r);
    return rmdir(base);
}

static struct ovnha_repl_state without_b(void)
{
    struct ovnha_repl_state fresh = r->sync->record;

    ovnha_repl_leave(&fresh, "b");
    return fresh;
}

static void assert_everywhere(const struct ovnha_repl_state *record)
{
    const struct ovnha_repl_state file = in_file();

    assert_true(ovnha_repl_same(&file, record));
    assert_true(ovnha_repl_same(&r->sync->record, record));
    assert_true(ovnha_repl_same(&cib, record));
    assert_true(ovnha_repl_same(&r->viewer->view.record, record));
}

static void assert_only_here(const struct ovnha_repl_state *record)
{
    const struct ovnha_repl_state file = in_file();

    assert_true(ovnha_repl_same(&file, record));
    assert_true(ovnha_repl_same(&r->sync->record, record));
    assert_false(ovnha_repl_same(&cib, record));
}

/*
 * Making a record.
 */

static void test_what_the_cib_surely_refused_is_put_back(void **state)
{
    static const enum ovnha_result sure[] = {OVNHA_ERR_CONFLICT, OVNHA_ERR_UNAVAILABLE};
    const struct ovnha_repl_state before = r->sync->record, fresh = without_b();

    (void)state;
    for (size_t i = 0; i < sizeof sure / sizeof sure[0]; i++) {
        cib_says = sure[i];
        assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), sure[i]);
        assert_true(ovnha_repl_same(&file_at_swap, &fresh));
        assert_everywhere(&before);
        assert_int_equal(told, 0);
        assert_false(r->sync->unshared);
        read_view();
    }
    cib_says = OVNHA_OK;
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
}

/* Put back, the CIB might have what its maker does not remember. */
static void test_what_the_cib_may_have_taken_stays(void **state)
{
    static const enum ovnha_result unknown[] = {OVNHA_ERR_TIMEOUT, OVNHA_ERR_LOST,
                                                OVNHA_ERR_REFUSED};
    struct ovnha_repl_state fresh = r->sync->record;

    (void)state;
    for (size_t i = 0; i < sizeof unknown / sizeof unknown[0]; i++) {
        ovnha_repl_join(&fresh, "c", "t2");
        cib_says = unknown[i];
        assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), unknown[i]);
        assert_only_here(&fresh);
        assert_int_equal(told, i + 1);
        assert_true(r->sync->unshared);
        read_view();
    }
    /* the active puts it right */
    cib_says = OVNHA_OK;
    share_record();
    assert_everywhere(&fresh);
    assert_false(r->sync->unshared);
}

static void test_the_cib_is_asked_what_became_of_it(void **state)
{
    const struct ovnha_repl_state fresh = without_b();

    (void)state;
    cib_says = OVNHA_ERR_TIMEOUT;
    takes_it_all_the_same = true;
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
    assert_false(r->sync->unshared);
}

static void test_an_older_record_in_the_cib_is_replaced(void **state)
{
    const struct ovnha_repl_state fresh = without_b();

    (void)state;
    cib.revision--;
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
}

static void test_a_promotion_takes_the_place_of_what_was_judged(void **state)
{
    struct ovnha_repl_state fresh = r->sync->record, other = r->sync->record;
    const struct ovnha_repl_state before = r->sync->record;

    (void)state;
    ovnha_repl_attempt(&fresh, "a", "g2");
    ovnha_repl_attempt(&other, "b", "g3");
    cib = other;
    assert_int_equal(ovnha_resident_replace_record(r, &fresh, NULL), OVNHA_ERR_CONFLICT);
    assert_only_here(&before);
    r->viewer->view.record = other;
    assert_int_equal(ovnha_resident_replace_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
}

/* pcs reads the configuration, changes it, and puts all of it back. */
static void test_what_replaces_the_whole_configuration_sets_it_back(void **state)
{
    struct ovnha_repl_state fresh = r->sync->record;

    (void)state;
    ovnha_repl_attempt(&fresh, "a", "g2");
    cib.revision--;
    assert_int_equal(ovnha_resident_replace_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
}

static void test_it_may_even_take_it_away(void **state)
{
    struct ovnha_repl_state fresh = r->sync->record;

    (void)state;
    ovnha_repl_attempt(&fresh, "a", "g2");
    memset(&cib, 0, sizeof cib);
    assert_int_equal(ovnha_resident_replace_record(r, &fresh, NULL), OVNHA_OK);
    assert_everywhere(&fresh);
}

static void test_the_own_promise_is_kept(void **state)
{
    struct ovnha_repl_state fresh = without_b();
    struct ovnha_err err;

    (void)state;
    ovnha_repl_attempt(&r->sync->record, "b", "g2");
    const struct ovnha_repl_state before = r->sync->record;

    assert_int_equal(ovnha_resident_change_record(r, &fresh, &err), OVNHA_ERR_CONFLICT);
    assert_non_null(strstr(err.text, "number 2, by b"));
    assert_true(ovnha_repl_same(&r->sync->record, &before));
}

static void assert_promotion_of_b_is_not_replaced(void (*read)(struct resident *resident))
{
    const struct ovnha_repl_state fresh = without_b();

    ovnha_repl_attempt(&cib, "b", "g2");
    const struct ovnha_repl_state newer = cib;

    read(r);
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_ERR_CONFLICT);
    assert_true(ovnha_repl_same(&cib, &newer));
}

static void test_a_newer_record_in_the_view_is_not_replaced(void **state)
{
    (void)state;
    assert_promotion_of_b_is_not_replaced(ovnha_view_start);
}

/* The swap takes the result of that read, after the older view has been judged. */
static void test_a_newer_record_in_a_pending_read_is_not_replaced(void **state)
{
    (void)state;
    assert_promotion_of_b_is_not_replaced(ovnha_view_refresh);
}

static void test_not_without_quorum(void **state)
{
    const struct ovnha_repl_state before = r->sync->record, fresh = without_b();

    (void)state;
    r->membership->quorate = OVNHA_NO;
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_ERR_REFUSED);
    assert_everywhere(&before);
    r->membership->quorate = OVNHA_YES;
    ovnha_text_copy(r->sync->unreadable, sizeof r->sync->unreadable,
                    r->core->context.paths.record);
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_ERR_REFUSED);
    assert_everywhere(&before);
}

/*
 * What is logged.
 */

static void log_to(const char *path)
{
    int32_t target;

    qb_log_init("test", LOG_DAEMON, LOG_EMERG);
    target = qb_log_file_open(path);
    assert_true(target >= 0);
    qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_DEBUG);
    qb_log_format_set(target, "%b");
    qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

/* libqb cuts long lines. */
static void test_a_record_is_logged_whole(void **state)
{
    static const char *const nodes[] = {"controller-0.example", "controller-1.example",
                                        "controller-2.example"};
    struct ovnha_repl_state fresh = r->sync->record;
    char path[OVNHA_PATH_SIZE], logged[1024];
    struct ovnha_repl_state read;

    (void)state;
    for (size_t i = 0; i < 3; i++) {
        ovnha_repl_join(&fresh, nodes[i], "f29a5710-3be8-4c46-8cbf-ebece90ca636");
        ovnha_voters_put(&fresh.voters, nodes[i], "0123456789abcdef");
    }
    fresh.before = fresh.voters;
    snprintf(path, sizeof path, "%s/log", base);
    log_to(path);
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_OK);
    qb_log_fini();
    assert_int_equal(ovnha_text_file_read(path, logged, sizeof logged, NULL), OVNHA_OK);
    assert_int_equal(unlink(path), 0);
    assert_non_null(strchr(logged, '{'));
    assert_int_equal(ovnha_repl_parse_brief(strchr(logged, '{'), &read, NULL), OVNHA_OK);
    fresh.voters.n = fresh.before.n = 0;
    assert_true(ovnha_repl_same(&read, &fresh));
}

/*
 * A full disk.
 */

static void let_files_grow_to(rlim_t size)
{
    struct rlimit limit;

    assert_int_equal(getrlimit(RLIMIT_FSIZE, &limit), 0);
    limit.rlim_cur = size;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
}

static void test_a_full_disk_refuses_changes_and_nothing_after_it(void **state)
{
    const struct ovnha_repl_state before = r->sync->record, fresh = without_b();
    struct ovnha_err err;

    (void)state;
    signal(SIGXFSZ, SIG_IGN);
    let_files_grow_to(8);
    const enum ovnha_result result = ovnha_resident_change_record(r, &fresh, &err);

    let_files_grow_to(RLIM_INFINITY);
    assert_int_equal(result, OVNHA_ERR_SYSTEM);
    assert_non_null(strstr(err.text, "cannot save the replication state"));
    assert_non_null(strstr(err.text, r->core->context.paths.record));
    assert_everywhere(&before);
    assert_int_equal(told, 0);

    assert_int_equal(ovnha_resident_change_record(r, &fresh, &err), OVNHA_OK);
    assert_everywhere(&fresh);
}

/* It would be made from a state that this node has already agreed to replace. */
static void test_no_revision_is_made_before_a_received_one_is_saved(void **state)
{
    const struct ovnha_repl_state before = r->sync->record, fresh = without_b();

    (void)state;
    r->sync->store.has_received = true;
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_ERR_CONFLICT);
    assert_everywhere(&before);
}

/*
 * Obeying.
 */

static void test_what_supersedes_is_obeyed(void **state)
{
    struct ovnha_repl_state theirs = r->sync->record;

    (void)state;
    r->sync->standing.state = OVNHA_STANDING_CURRENT;
    ovnha_resident_obey_record(r, &theirs, true);
    ovnha_sync_await_storing(r);
    assert_int_equal(told, 0);
    ovnha_repl_leave(&theirs, "b");
    ovnha_resident_obey_record(r, &theirs, false);
    ovnha_sync_await_storing(r);
    assert_only_here(&theirs);
    assert_int_equal(told, 1);
    assert_int_equal(r->sync->standing.state, OVNHA_STANDING_CURRENT);
    ovnha_repl_attempt(&theirs, "b", "g2");
    ovnha_repl_open(&theirs);
    ovnha_resident_obey_record(r, &theirs, false);
    ovnha_sync_await_storing(r);
    assert_only_here(&theirs);
    assert_int_equal(r->sync->standing.state, OVNHA_STANDING_INTACT);
}

static void test_a_promise_is_not_broken_by_what_is_told(void **state)
{
    struct ovnha_repl_state theirs = r->sync->record, before;

    (void)state;
    ovnha_repl_attempt(&theirs, "b", "g2");
    ovnha_repl_open(&theirs);
    ovnha_repl_attempt(&r->sync->record, "c", "g3");
    ovnha_repl_attempt_above(&r->sync->record, 2);
    before = r->sync->record;
    ovnha_resident_obey_record(r, &theirs, true);
    ovnha_sync_await_storing(r);
    assert_true(ovnha_repl_same(&r->sync->record, &before));
}

static void test_a_blank_node_obeys_only_who_serves(void **state)
{
    const struct ovnha_repl_state none = {.revision = 0};
    const struct ovnha_repl_state theirs = r->sync->record;

    (void)state;
    r->sync->record = none;
    assert_int_equal(ovnha_resident_read_shared(r, NULL), OVNHA_OK);
    ovnha_sync_await_storing(r);
    assert_false(ovnha_repl_exists(&r->sync->record));
    assert_true(ovnha_repl_same(&r->viewer->view.record, &theirs));
    ovnha_resident_obey_record(r, &theirs, false);
    ovnha_sync_await_storing(r);
    assert_false(ovnha_repl_exists(&r->sync->record));
    ovnha_resident_obey_record(r, &theirs, true);
    ovnha_sync_await_storing(r);
    assert_everywhere(&theirs);
}

static void test_a_broken_file_is_left_as_it_is(void **state)
{
    const struct ovnha_repl_state none = {.revision = 0};
    const struct ovnha_repl_state theirs = r->sync->record, file = in_file();

    (void)state;
    r->sync->record = none;
    ovnha_text_copy(r->sync->unreadable, sizeof r->sync->unreadable,
                    r->core->context.paths.record);
    ovnha_resident_obey_record(r, &theirs, true);
    ovnha_sync_await_storing(r);
    assert_false(ovnha_repl_exists(&r->sync->record));
    const struct ovnha_repl_state after = in_file();

    assert_true(ovnha_repl_same(&file, &after));
}

static void write_file(const char *text)
{
    FILE *file = fopen(r->core->context.paths.record, "w");

    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

/* None is an empty one only where there is no file. */
static void test_a_file_that_cannot_be_understood_is_named(void **state)
{
    static const char *const texts[] = {"", "{}", "{\"format\": 3}", "\377"};

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        write_file(texts[i]);
        ovnha_resident_load_record(r);
        assert_string_equal(r->sync->unreadable, r->core->context.paths.record);
        assert_false(ovnha_repl_exists(&r->sync->record)); /* nor is the CIB's obeyed */
    }
    assert_int_equal(unlink(r->core->context.paths.record), 0);
    ovnha_resident_load_record(r);
    assert_string_equal(r->sync->unreadable, "");
}

static void test_a_cib_that_cannot_be_read_changes_nothing(void **state)
{
    const struct ovnha_repl_state before = r->sync->record, fresh = without_b();

    (void)state;
    reading = OVNHA_ERR_TIMEOUT;
    ovnha_view_start(r);
    assert_int_equal(ovnha_resident_read_shared(r, NULL), OVNHA_ERR_UNAVAILABLE);
    assert_true(ovnha_repl_same(&r->viewer->view.record, &before));
    assert_int_equal(ovnha_resident_change_record(r, &fresh, NULL), OVNHA_ERR_UNAVAILABLE);
    assert_everywhere(&before);
}

static void test_only_the_active_asserts_its_record(void **state)
{
    const struct ovnha_repl_state fresh = without_b(), before = r->sync->record;

    (void)state;
    r->sync->record = fresh;
    r->instance->facts.memory.role = OVNHA_ROLE_BACKUP;
    share_record();
    assert_true(ovnha_repl_same(&cib, &before));
    r->instance->facts.memory.role = OVNHA_ROLE_ACTIVE;
    r->membership->quorate = OVNHA_NO;
    share_record();
    assert_true(ovnha_repl_same(&cib, &before));
    r->membership->quorate = OVNHA_YES;
    share_record();
    assert_true(ovnha_repl_same(&cib, &fresh));
}

/* By the node that has opened it, also before its promotion is over. */
static void test_that_a_promotion_is_open_comes_to_the_cib_later(void **state)
{
    struct ovnha_repl_state fresh = r->sync->record;
    const struct ovnha_repl_state before = r->sync->record;

    (void)state;
    ovnha_repl_attempt(&fresh, "a", "g2");
    ovnha_repl_open(&fresh);
    cib_says = OVNHA_ERR_TIMEOUT;
    assert_int_equal(ovnha_resident_open_record(r, &fresh, NULL), OVNHA_OK);
    assert_only_here(&fresh);
    assert_int_equal(told, 1);

    cib_says = OVNHA_OK;
    share_record();
    assert_true(ovnha_repl_same(&cib, &before));
    r->sync->share_at = 0;
    r->instance->facts.memory.role = OVNHA_ROLE_BACKUP;
    share_record();
    assert_true(r->sync->unshared);
    r->roles->promotion = fresh; /* which still sees to ovn-northd */
    share_record();
    assert_everywhere(&fresh);
    assert_false(r->sync->unshared);
}

/* One change of the CIB for both. */
static void test_who_joins_then_comes_to_the_cib_with_that(void **state)
{
    struct ovnha_repl_state fresh = r->sync->record;
    const struct ovnha_repl_state before = r->sync->record;

    (void)state;
    ovnha_repl_attempt(&fresh, "a", "g2");
    ovnha_repl_open(&fresh);
    assert_int_equal(ovnha_resident_open_record(r, &fresh, NULL), OVNHA_OK);
    ovnha_repl_join(&fresh, "b", "t2");
    assert_int_equal(ovnha_resident_add_to_record(r, &fresh, NULL), OVNHA_OK);
    assert_only_here(&fresh);
    assert_true(ovnha_repl_same(&cib, &before));

    r->sync->share_at = 0;
    share_record();
    assert_everywhere(&fresh);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_a_record_is_logged_whole), /* before libqb has seen a line */
        TEST(test_what_the_cib_surely_refused_is_put_back),
        TEST(test_what_the_cib_may_have_taken_stays),
        TEST(test_the_cib_is_asked_what_became_of_it),
        TEST(test_an_older_record_in_the_cib_is_replaced),
        TEST(test_a_promotion_takes_the_place_of_what_was_judged),
        TEST(test_that_a_promotion_is_open_comes_to_the_cib_later),
        TEST(test_who_joins_then_comes_to_the_cib_with_that),
        TEST(test_what_replaces_the_whole_configuration_sets_it_back),
        TEST(test_it_may_even_take_it_away),
        TEST(test_the_own_promise_is_kept),
        TEST(test_a_newer_record_in_the_view_is_not_replaced),
        TEST(test_a_newer_record_in_a_pending_read_is_not_replaced),
        TEST(test_not_without_quorum),
        TEST(test_a_full_disk_refuses_changes_and_nothing_after_it),
        TEST(test_no_revision_is_made_before_a_received_one_is_saved),
        TEST(test_what_supersedes_is_obeyed),
        TEST(test_a_promise_is_not_broken_by_what_is_told),
        TEST(test_a_blank_node_obeys_only_who_serves),
        TEST(test_a_broken_file_is_left_as_it_is),
        TEST(test_a_file_that_cannot_be_understood_is_named),
        TEST(test_a_cib_that_cannot_be_read_changes_nothing),
        TEST(test_only_the_active_asserts_its_record),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
