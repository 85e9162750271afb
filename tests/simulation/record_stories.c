/* SPDX-License-Identifier: Apache-2.0 */
/* The record on disk and in the CIB. */
#include "stories.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"

static const struct host *broken; /* whose disk takes no file any more; NULL: nobody's */

static void (*meanwhile)(void); /* once, while somebody writes his record's file */

static int mend(void **state)
{
    meanwhile = NULL;
    broken = NULL;
    is_address_here = true;
    return tear_down(state);
}

int rename(const char *from, const char *to)
{
    void (*const happens)(void) = meanwhile;

    if (happens && strstr(to, "/lib/ovndb/record.json")) {
        meanwhile = NULL;
        happens();
    }
    if (broken && strstr(to, broken->name) && strstr(to, "/lib/")) {
        errno = EIO;
        return -1;
    }
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

/* libqb cuts lines at 512, and hosts have longer names elsewhere. */
#define LOGGED_MAX 400

/* By a pointer: it is the caller's compiler that has checked the format. */
static int (*const format_line)(char *line, size_t size, const char *format,
                                va_list values) = vsnprintf;

/* A record must be logged whole.  libqb makes lines only once it has
 * begun. */
void qb_log_real_(struct qb_log_callsite *site, ...)
{
    va_list values;

    if (!site) {
        qb_log_init("test", LOG_USER, LOG_EMERG);
        qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
        return;
    }
    va_start(values, site);
    if (format_line(NULL, 0, site->format, values) > LOGGED_MAX) {
        fail_msg("a line is too long for libqb: %s", site->format);
    }
    va_end(values);
    va_start(values, site);
    qb_log_real_va_(site, values);
    va_end(values);
}

/* Replicas are struck out nevertheless, or the active would have to stop. */
static void the_cib_is_silent_for_a_while(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->has_silent_cib = true;
    power_off(others[0]);
    pass(5000);
    assert_ptr_equal(the_active(), active);
    active->has_silent_cib = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* The stopped replica has withdrawn, but the other could be promoted without the writes.
 */
static void a_failing_dismissal_hides_no_lost_replica(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->has_hung_cib = others[0]->managed.is_standby = true;
    pass(20000);
    assert_true(accepts_writes(active));
    power_off(others[1]);
    pass(20000);
    assert_false(accepts_writes(active));
}

static void stopped_replicas_do_not_end_the_service_without_the_cib(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->has_hung_cib = true;
    others[0]->managed.is_standby = others[1]->managed.is_standby = true;
    pass(SETTLE_MS);
    assert_true(accepts_writes(active));
}

/* pcs reads the configuration, changes it, and puts all of it back. */
static void an_older_record_comes_back_into_the_cib(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(SETTLE_MS);
    set_back_cib(active);
    assert_false(ovnha_repl_same(&active->shared, &active->helper->sync->record));
    power_on(others[0]);
    assert_all_is_well();
    set_back_cib(active);
    active->managed.is_banned = true;
    assert_all_is_well();
    assert_ptr_not_equal(the_active(), active);
}

/* Another agent has run the servers until now.  All copies have to be the same once. */
static void who_serves_without_a_record_begins_one(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        forget_record(&hosts[i]);
    }
    clients_rest = true;
    pass(SETTLE_MS);
    clients_rest = false;
    assert_all_is_well();
    assert_ptr_equal(the_active(), active);
}

/* The one that is opened is cut off before anybody hears of that.  When it is back, the
 * others have promised to keep nothing older than the next attempt. */
static void a_promise_holds_when_an_older_promotion_comes_back(void **state)
{
    struct host *others[2], *active = start(others), *first, *second;

    (void)state;
    has_fencing = false;
    active->managed.is_banned = true;
    while (strcmp(others[0]->helper->sync->record.active, others[0]->name) != 0 &&
           strcmp(others[1]->helper->sync->record.active, others[1]->name) != 0) {
        pass(1);
    }
    first = strcmp(others[0]->helper->sync->record.active, others[0]->name) == 0
                ? others[0]
                : others[1];
    second = first == others[0] ? others[1] : others[0];
    first->managed.is_left_alone = true;
    cut_off(first);
    while (strcmp(second->helper->sync->record.attempt_node, second->name) != 0) {
        pass(1);
    }
    heal();
    pass(1000);
    assert_ptr_equal(the_active(), second);
    first->managed.is_left_alone = false;
    assert_all_is_well();
}

/* What a replica misses could be lost with the active, and nobody would know. */
static void who_can_record_nothing_does_not_go_on(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    broken = active;
    others[0]->is_stuck = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
    broken = NULL;
    others[0]->is_stuck = false;
    assert_all_is_well();
}

/* Each change has Pacemaker compute anew what it is to do next, and that is to start the
 * address. */
static void the_cib_is_left_alone_until_the_address_is_there(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    for (size_t i = 0; i < n_hosts; i++) {
        ovnha_text_copy(hosts[i].helper->core->context.params.settings.master_ip,
                        OVNHA_ADDR_SIZE, "192.0.2.10");
    }
    is_address_here = false;
    active->managed.is_banned = true;
    while (accepts_writes(active) || !somebody_serves()) {
        pass(1);
    }
    const uint64_t epoch = active->epoch;

    pass(2000);
    assert_int_equal(active->epoch, epoch);
    is_address_here = true;
    pass(1000);
    assert_int_equal(active->epoch, epoch + 1);
    assert_all_is_well();
}

static struct ovnha_repl_state attempt_of(const struct host *host)
{
    struct ovnha_repl_state record = host->helper->sync->record;

    ovnha_repl_attempt(&record, host->name, "0e7a4f5c-6a0f-4c53-9d0a-2f4e3b1d8c77");
    return record;
}

/* It begins a promotion, and loses power before it can say so. */
static void attempt_in_silence(struct host *host)
{
    struct host *const before = here;

    here = host;
    assert_int_equal(ovnha_resident_read_shared(host->helper, NULL), OVNHA_OK);
    const struct ovnha_repl_state fresh = attempt_of(host);

    assert_int_equal(ovnha_resident_replace_record(host->helper, &fresh, NULL), OVNHA_OK);
    power_off(host);
    here = before;
}

static void a_promotion_that_only_the_cib_knows_is_heeded(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    attempt_in_silence(others[0]);
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), active);
    power_on(others[0]);
    pass(SETTLE_MS);
    active->managed.is_banned = true; /* what it has begun is named until the next one */
    assert_all_is_well();
}

static struct host *rival;

static void rival_is_quicker(void)
{
    attempt_in_silence(rival);
}

static void of_two_that_begin_a_promotion_the_cib_takes_one(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[1]->managed.is_left_alone = active->managed.is_banned = true;
    while (!others[0]->managed.calling || accepts_writes(active) ||
           strcmp(others[0]->managed.calling, "promote") != 0) {
        pass(1);
    }
    rival = others[1];
    meanwhile = rival_is_quicker;
    pass(SETTLE_MS);
    assert_null(meanwhile);
    assert_ptr_equal(the_active(), others[0]);
    power_on(others[1]);
    assert_all_is_well();
}

/* It keeps what it has promised itself, though nobody has heard of it. */
static void an_attempt_is_above_all_that_others_have_made(void **state)
{
    struct host *others[2], *active = start(others);
    struct ovnha_repl_state attempt = attempt_of(others[0]);
    char path[OVNHA_PATH_SIZE];

    (void)state;
    ovnha_text_copy(path, sizeof path, others[0]->helper->core->context.paths.record);
    ovnha_repl_attempt_above(&attempt, 100);
    power_off(others[0]);
    assert_int_equal(ovnha_record_file_write(path, &attempt, NULL), OVNHA_OK);
    pass(5000);
    power_off(active);
    power_on(others[0]);
    pass(5000);
    assert_ptr_equal(the_active(), others[1]);
    assert_all_is_well();
}

/* Pacemaker takes it for stopped, and promotes another one beside it. */
static void what_the_active_still_records_ends_a_promotion(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.role = ROLE_STOPPED;
    active->managed.is_left_alone = true;
    while (strcmp(active->helper->sync->record.attempt_node, "") == 0) {
        pass(1);
    }
    for (size_t i = 0; i < 2; i++) {
        if (strcmp(active->helper->sync->record.attempt_node, others[i]->name) != 0) {
            power_off(others[i]);
        }
    }
    pass(1000);
    active->managed.is_left_alone = false;
    active->managed.is_unknown = true;
    power_on_all();
    pass(SETTLE_MS);
    active->managed.is_banned = true;
    assert_all_is_well();
}

/* It has begun while there was some. */
static void without_quorum_a_promotion_is_not_opened(void **state)
{
    struct host *others[2], *active = start(others), *next = others[0];

    (void)state;
    has_fencing = false;
    others[1]->managed.is_left_alone = active->managed.is_banned = true;
    while (!next->helper->roles->promotion.attempt_node[0] ||
           next->helper->roles->promoting) {
        pass(1);
    }
    cut_off(next);
    pass(1000);
    heal();
    others[1]->managed.is_left_alone = false;
    assert_all_is_well();
}

/* Its host counts for nothing until a person has looked; the others go on. */
static void a_record_that_cannot_be_read_promotes_nobody(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    damage_record(others[0]);
    pass(SETTLE_MS);
    kill_helper(others[0]);
    assert_ptr_equal(the_active(), active);
    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[1]);
    assert_keeps_all(others[1]);
    assert_false(is_in_sync(others[1], others[0]));
}

/*
 * The saved configuration of another cluster.
 */

static struct ovnha_repl_state saved;

static void save_configuration(uint64_t counter, bool has_same_names)
{
    static const char *const ids[HOSTS_MAX] = {"x", "y", "z"};

    memset(&saved, 0, sizeof saved);
    ovnha_repl_attempt(&saved, has_same_names ? hosts[0].name : ids[0], "foreign");
    ovnha_repl_open(&saved);
    saved.generation.counter = counter;
    for (size_t i = 0; i < n_hosts && i < HOSTS_MAX; i++) {
        const char *node = has_same_names ? hosts[i].name : ids[i];

        ovnha_voters_put(&saved.voters, node, ids[i]);
        ovnha_repl_join(&saved, node, "");
    }
}

/* Two and three hosts, the same and other names, and a lower, equal and higher number. */
static void with_each_configuration(void (*scenario)(struct host *active))
{
    for (unsigned i = 0; i < 12; i++) {
        struct host *others[2];

        end_hosts();
        begin(2 + i % 2, 1);
        write_every_ms = 1000;
        struct host *active = start(others);

        save_configuration(active->shared.generation.counter - 1 + i / 4, i / 2 % 2);
        scenario(active);
        assert_all_is_well();
    }
}

static void push_while_serving(struct host *active)
{
    push_foreign_cib(active, &saved);
    assert_serves_again(active);
}

static void push_before_failover(struct host *active)
{
    push_foreign_cib(active, &saved);
    power_off(active);
}

static void push_while_stopped(struct host *active)
{
    set_all_standby(true);
    pass(SETTLE_MS);
    push_foreign_cib(active, &saved);
    set_all_standby(false);
}

static void a_foreign_record_does_not_disturb_the_service(void **state)
{
    (void)state;
    with_each_configuration(push_while_serving);
}

static void a_foreign_record_does_not_prevent_a_failover(void **state)
{
    (void)state;
    with_each_configuration(push_before_failover);
}

static void a_foreign_record_does_not_prevent_a_restart(void **state)
{
    (void)state;
    with_each_configuration(push_while_stopped);
}

/* The same happens if no host has mounted its volume. */
static void a_foreign_record_keeps_empty_hosts_waiting(void **state)
{
    (void)state;
    save_configuration(2, true);
    power_on_all();
    push_foreign_cib(&hosts[0], &saved);
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    json_decref(ask_helper(&hosts[1], "ovnha/accept-loss", ""));
    assert_all_is_well();
}

#undef STORY
#undef STORY_IN
#define STORY(name)                VARIED_STORY(name, 0, mend)
#define STORY_IN(variations, name) VARIED_STORY(name, variations, mend)

static const struct CMUnitTest stories[] = {
    STORY_IN(ASYNC, the_cib_is_silent_for_a_while),
    STORY_IN(ASYNC, a_failing_dismissal_hides_no_lost_replica),
    STORY_IN(ASYNC, stopped_replicas_do_not_end_the_service_without_the_cib),
    STORY_IN(ASYNC, an_older_record_comes_back_into_the_cib),
    STORY_IN(ASYNC, who_serves_without_a_record_begins_one),
    STORY_IN(ASYNC, a_promise_holds_when_an_older_promotion_comes_back),
    STORY_IN(ASYNC, who_can_record_nothing_does_not_go_on),
    STORY_IN(ASYNC, the_cib_is_left_alone_until_the_address_is_there),
    STORY_IN(ASYNC, a_promotion_that_only_the_cib_knows_is_heeded),
    STORY_IN(ASYNC, of_two_that_begin_a_promotion_the_cib_takes_one),
    STORY_IN(ASYNC, an_attempt_is_above_all_that_others_have_made),
    STORY_IN(ASYNC, what_the_active_still_records_ends_a_promotion),
    STORY_IN(ASYNC, without_quorum_a_promotion_is_not_opened),
    STORY_IN(ASYNC, a_record_that_cannot_be_read_promotes_nobody),
    STORY_IN(ASYNC, a_foreign_record_does_not_disturb_the_service),
    STORY_IN(ASYNC, a_foreign_record_does_not_prevent_a_failover),
    STORY_IN(ASYNC, a_foreign_record_does_not_prevent_a_restart),
    STORY_IN(ASYNC, a_foreign_record_keeps_empty_hosts_waiting),
};

const struct stories record_stories = {stories, sizeof stories / sizeof stories[0]};
