/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios for the journal.  Each compares the incidents in every host's file with the
 * pause that the clients have had. */
#include "stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "agent/resident/reporting/journal.h"
#include "cli/timeline/timeline_print.h"
#include "commands.h"
#include "libovnha/base/wall_clock.h"
#include "witness.h"

#define STEP_MS 100

static struct host *active, *others[2];
static struct ovnha_journal journal;
static struct ovnha_chronicle chronicle;

/* Since the faults began. */
static int64_t began_at, pause_ms, longest_pause_ms;

static const char *file_of(const struct host *host)
{
    static char path[128];

    snprintf(path, sizeof path, "%s/lib/ovndb/" OVNHA_JOURNAL_FILE, host->directory);
    return path;
}

static void forget_journal(void)
{
    if (chronicle.json) {
        ovnha_chronicle_clear(&chronicle);
    }
    chronicle.json = nullptr;
    ovnha_journal_clear(&journal);
}

static int end_story(void **state)
{
    forget_journal();
    return tear_down(state);
}

static void read_journal(const struct host *host)
{
    forget_journal();
    assert_int_equal(ovnha_journal_read(&journal, file_of(host), nullptr), OVNHA_OK);
    assert_int_equal(journal.n_damaged, 0);
    ovnha_chronicle_init(&chronicle, &journal);
}

static void begin_faults(void)
{
    began_at = ovnha_wall_clock_ms();
    pause_ms = longest_pause_ms = 0;
}

static void start_three(void)
{
    active = start(others);
    begin_faults();
}

static void start_pair(bool with_witness)
{
    end_hosts();
    begin(2, 1);
    has_witness = requires_quorum = with_witness;
    active = start(others);
    begin_faults();
}

/* Like pass(), and measures the pauses of the clients. */
static void observe(int ms)
{
    for (int i = 0; i < ms / STEP_MS; i++) {
        const int before = count_acknowledged();

        pass(STEP_MS);
        pause_ms = count_acknowledged() == before ? pause_ms + STEP_MS : 0;
        longest_pause_ms = MAX(longest_pause_ms, pause_ms);
    }
}

static void assert_all_have_one_journal(void)
{
    read_journal(the_active());
    const int64_t digest = ovnha_journal_digest(&journal);

    for (size_t i = 0; i < n_hosts; i++) {
        if (hosts[i].is_on) {
            read_journal(&hosts[i]);
            assert_int_equal(ovnha_journal_digest(&journal), digest);
        }
    }
}

static char *print_incident(const struct ovnha_incident *incident)
{
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    ovnha_timeline_text(out, incident, true);
    fclose(out);
    return text;
}

/* The faults have caused `n` incidents.  Returns the last one. */
static const struct ovnha_incident *find_incidents(size_t n)
{
    const GPtrArray *incidents = chronicle.incidents;
    g_autoptr(GString) texts = g_string_new("");
    size_t n_found = 0;

    for (size_t i = 0; i < incidents->len; i++) {
        const struct ovnha_incident *incident = incidents->pdata[i];
        g_autofree char *text = print_incident(incident);

        n_found += incident->begin > began_at - 1000;
        g_string_append(texts, text);
    }
    if (n_found != n || getenv("OVNHA_TEST_LOG")) {
        fputs(texts->str, stderr);
    }
    assert_int_equal(n_found, n);
    return incidents->pdata[incidents->len - 1];
}

/* In the pattern, '*' stands for any text. */
[[gnu::format(printf, 2, 3)]]
static void assert_tells(const struct ovnha_incident *incident, const char *format, ...)
{
    g_autofree char *text = print_incident(incident);
    va_list values;

    va_start(values, format);
    g_autofree char *pattern = g_strdup_vprintf(format, values);

    va_end(values);
    if (!g_pattern_match_simple(pattern, text)) {
        fputs(text, stderr);
        fail_msg("the timeline does not match %s", pattern);
    }
}

static void assert_has_pause(const struct ovnha_incident *incident)
{
    const int64_t tolerance = MAX(longest_pause_ms / 5, 1000);
    const int64_t ms = ovnha_incident_outage_ms(incident);

    if (ms < 0 || llabs(ms - longest_pause_ms) > tolerance) {
        ovnha_timeline_text(stderr, incident, true);
        fail_msg("the clients have paused for %lld ms", (long long)longest_pause_ms);
    }
}

/* Waits for the recovery, and returns the last of `n` incidents. */
static const struct ovnha_incident *conclude(size_t n)
{
    observe(SETTLE_MS);
    assert_all_is_well_now();
    assert_all_have_one_journal();
    const struct ovnha_incident *incident = find_incidents(n);

    assert_has_pause(incident);
    return incident;
}

static void journal_has_a_replica_that_is_lost_fenced_and_back(void **)
{
    start_pair(false);
    const char *name = others[0]->name;

    fencing_fails = true;
    lose_host(others[0]);
    observe(12000);
    fencing_fails = false;
    observe(20000);
    power_on(others[0]);
    assert_tells(
        conclude(1),
        "*  %s was lost\noutage    1?.??? s*clients wait for a replica*%s was fenced*"
        "clients can write*%s joined the cluster*%s is in sync\n",
        name, name, name, name);
}

static void journal_has_a_lost_replica_that_no_client_has_waited_for(void **)
{
    start_three();
    power_off(others[0]);
    pass(20000);
    power_on(others[0]);
    assert_all_is_well();
    assert_all_have_one_journal();
    assert_tells(find_incidents(1),
                 "*  %s was lost\noutage    none*was fenced*is in sync\n",
                 others[0]->name);
}

static void journal_has_a_replica_that_stalls(void **)
{
    start_pair(false);
    others[0]->is_stuck = true;
    observe(20000);
    others[0]->is_stuck = false;
    assert_tells(conclude(1),
                 "*  %s was removed from the in-sync set\n*wait for a replica*",
                 others[0]->name);
}

static void journal_has_the_witness_and_then_the_replica(void **)
{
    start_pair(true);
    set_witness_power(false);
    observe(20000);
    power_off(others[0]);
    observe(79000);
    set_witness_power(true);
    power_on_all();
    const struct ovnha_incident *incident = conclude(2);
    const struct ovnha_role_change *change = incident->changes->pdata[0];

    assert_in_range(longest_pause_ms, 79000, 100000);
    assert_tells(incident,
                 "*  %s was lost, %s lost quorum (after the witness was lost)\n*",
                 others[0]->name, active->name);
    assert_int_equal(change->ms[OVNHA_TIME_DURATION], ovnha_incident_outage_ms(incident));
}

/* The node that has seen the start of the outage is reset too. */
static void journal_measures_an_outage_across_a_power_loss(void **)
{
    start_pair(true);
    set_witness_power(false);
    observe(20000);
    power_off(others[0]);
    observe(3000);
    active->has_full_disk = true; /* a power loss leaves no time for a last write */
    power_off(active);
    active->has_full_disk = false;
    observe(30000);
    read_journal(active);
    assert_tells(find_incidents(2), "*\noutage    open*");
    set_witness_power(true);
    power_on_all();
    assert_tells(conclude(2), "*(after the witness was lost)\n*");
}

static void journal_has_the_witness_and_then_the_active_node(void **)
{
    start_pair(true);
    set_witness_power(false);
    observe(20000);
    power_off(active);
    observe(40000);
    set_witness_power(true);
    power_on_all();
    assert_tells(conclude(2), "*  %s was lost*(after the witness was lost)\n*",
                 active->name);
}

static void journal_has_a_witness_that_returns(void **)
{
    start_pair(true);
    set_witness_power(false);
    observe(30000);
    set_witness_power(true);
    assert_tells(conclude(1),
                 "*  the witness was lost\noutage    none*the witness is back\n");
}

static void journal_measures_a_slow_fencing(void **)
{
    start_pair(false);
    fencing_fails = true;
    lose_host(active);
    observe(110000);
    fencing_fails = false;
    observe(10000);
    power_on(active);
    assert_tells(
        conclude(1),
        "*  %s was lost\noutage    1 min 5? s*failover after host loss*was fenced*"
        "promote*clients can write*%s is in sync*",
        active->name, active->name);
}

/* As in the tutorial, whose failover follows the switchover within seconds. */
static void journal_measures_a_loss_right_after_a_switchover(void **)
{
    start_pair(true);
    active->managed.is_banned = true;
    observe(3000);
    active->managed.is_banned = false;
    longest_pause_ms = 0;
    power_off(others[0]);
    observe(20000);
    power_on(others[0]);
    assert_tells(conclude(2), "*  %s was lost\n*moved from %s to %s*", others[0]->name,
                 others[0]->name, active->name);
    assert_tells(chronicle.incidents->pdata[chronicle.incidents->len - 2],
                 "*  switchover\noutage    0.*demote*promote*");
}

static void journal_has_both_sides_of_a_partition(void **)
{
    start_three();
    has_fencing = false;
    cut_off(active);
    observe(20000);
    heal();
    assert_tells(conclude(1), "*  %s was lost\n*%s lost quorum*%s is in sync\n",
                 active->name, active->name, active->name);
}

static void journal_has_a_crash(void **)
{
    start_three();
    kill_server(active, 1);
    assert_tells(conclude(1), "*  the sb server died on %s (*restart in place*",
                 active->name);
}

static void journal_has_a_crash_on_a_replica(void **)
{
    start_three();
    kill_server(others[1], 0);
    assert_tells(conclude(1), "*  the nb server died on %s (*is in sync\n",
                 others[1]->name);
}

static void journal_has_a_server_that_pauses(void **)
{
    start_three();
    silence_server(active, 0, true, 6000);
    assert_tells(conclude(1), "*  clients wait for a server that does not respond\n*");
}

static void journal_has_a_failed_gate(void **)
{
    start_three();
    kill_gate(active, 0);
    assert_tells(conclude(1), "*  the gate of nb on %s is not running\n*", active->name);
}

static void journal_has_no_figure_without_a_daemon(void **)
{
    start_three();
    kill_helper(active);
    assert_all_is_well();
    assert_all_have_one_journal();
    assert_tells(find_incidents(1), "*  the daemon on %s exited\noutage    unknown*",
                 active->name);
}

static void journal_has_no_figure_after_a_power_loss_of_all(void **)
{
    start_three();
    power_off_all();
    pass(30000);
    power_on_all();
    assert_all_is_well();
    assert_all_have_one_journal();
    assert_tells(find_incidents(1),
                 "*  promotion while no node was active\noutage    unknown*");
}

static void fill_journal(struct host *host)
{
    here = host;
    for (int i = 0; i < OVNHA_JOURNAL_MAX + 100; i++) {
        ovnha_journal_note(host->helper,
                           (struct ovnha_event){.kind = OVNHA_EVENT_ATTEMPT});
    }
    here = nullptr;
}

static void journal_is_bounded_and_returns_to_a_node_that_has_lost_it(void **)
{
    start_pair(false);
    power_off(others[0]);
    pass(10000);
    assert_int_equal(unlink(file_of(others[0])), 0);
    fill_journal(active);
    pass(2000);
    power_on(others[0]);
    assert_all_is_well();
    pass(10000);
    assert_all_have_one_journal();
    assert_int_equal(journal.n, OVNHA_JOURNAL_MAX);
}

#define JOURNAL_STORY(name) VARIED_STORY(name, 0, end_story)

static const struct CMUnitTest stories[] = {
    JOURNAL_STORY(journal_has_a_replica_that_is_lost_fenced_and_back),
    VARIED_STORY(journal_has_a_lost_replica_that_no_client_has_waited_for, ASYNC,
                 end_story),
    JOURNAL_STORY(journal_has_a_replica_that_stalls),
    JOURNAL_STORY(journal_has_the_witness_and_then_the_replica),
    JOURNAL_STORY(journal_measures_an_outage_across_a_power_loss),
    JOURNAL_STORY(journal_has_the_witness_and_then_the_active_node),
    JOURNAL_STORY(journal_has_a_witness_that_returns),
    JOURNAL_STORY(journal_measures_a_slow_fencing),
    JOURNAL_STORY(journal_measures_a_loss_right_after_a_switchover),
    JOURNAL_STORY(journal_has_both_sides_of_a_partition),
    JOURNAL_STORY(journal_has_a_crash),
    JOURNAL_STORY(journal_has_a_crash_on_a_replica),
    JOURNAL_STORY(journal_has_a_server_that_pauses),
    JOURNAL_STORY(journal_has_a_failed_gate),
    JOURNAL_STORY(journal_has_no_figure_without_a_daemon),
    JOURNAL_STORY(journal_has_no_figure_after_a_power_loss_of_all),
    JOURNAL_STORY(journal_is_bounded_and_returns_to_a_node_that_has_lost_it),
};

const struct stories journal_stories = {stories, sizeof stories / sizeof stories[0]};
