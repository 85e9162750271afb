/* SPDX-License-Identifier: Apache-2.0 */
/* What other programs read of the answers: ovnha of another version, metrics, and whoever
 * waits for a change. */
#include "person_stories.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <ovnha/unixctl.h>

#include "libovnha/base/wall_clock.h"

/*
 * What daemons say of themselves.
 */

MOCK(enum ovnha_result, ovnha_unixctl_open, const char *path, ovnha_msec deadline,
     struct ovnha_unixctl **ctl, struct ovnha_err *err)
{
    (void)path;
    (void)deadline;
    (void)err;
    *ctl = NULL;
    return OVNHA_OK;
}

MOCK(void, ovnha_unixctl_close, struct ovnha_unixctl *ctl)
{
    (void)ctl;
}

MOCK(enum ovnha_result, ovnha_unixctl_run, struct ovnha_unixctl *ctl,
     const struct ovnha_unixctl_command *commands, size_t n, char **replies,
     ovnha_msec deadline, struct ovnha_err *err)
{
    (void)ctl;
    (void)deadline;
    (void)err;
    for (size_t i = 0; i < n; i++) {
        replies[i] = strdup(strcmp(commands[i].method, "version") == 0
                                ? "ovsdb-server (Open vSwitch) 3.1.0\nand more"
                                : "cells:1 monitors:2 sessions:3");
    }
    return OVNHA_OK;
}

/*
 * To compare with.
 */

/* Members may be added; none may go, or say something else. */
static void assert_has(json_t *said, json_t *expected, const char *name)
{
    json_t *member;
    const char *key;
    size_t i;

    if (json_is_object(expected)) {
        json_object_foreach(expected, key, member)
        {
            assert_has(json_object_get(said, key), member, key);
        }
    } else if (json_is_array(expected)) {
        assert_int_equal(json_array_size(said), json_array_size(expected));
        json_array_foreach(expected, i, member)
        {
            assert_has(json_array_get(said, i), member, name);
        }
    } else if (!json_equal(said, expected)) {
        char *text = json_dumps(said, JSON_ENCODE_ANY);

        fail_msg("%s is %s", name, text ? text : "missing");
    }
}

/* The expected text has ' for ".  Takes what was said. */
static void assert_says(json_t *said, const char *format, ...) OVNHA_PRINTF(2, 3);

static void assert_says(json_t *said, const char *format, ...)
{
    char text[2048];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    for (char *quote = strchr(text, '\''); quote; quote = strchr(quote, '\'')) {
        *quote = '"';
    }
    json_t *expected = json_loads(text, 0, NULL);

    assert_non_null(expected);
    assert_has(said, expected, "the answer");
    json_decref(expected);
    json_decref(said);
}

/* What `asked` says of the other one. */
static json_t *status_of(const struct host *host, struct host *asked)
{
    json_t *status = ask_helper(asked, "ovnha/status", "");
    json_t *node = json_object_get(json_object_get(status, "nodes"), host->name);

    json_incref(node);
    json_decref(status);
    return node;
}

/*
 * ovnha status.
 */

/* Where all hosts look for theirs, until the next story begins. */
static void write_database_file(const char *directory)
{
    char path[96];

    snprintf(path, sizeof path, "%s/ovnnb_db.db", directory);
    FILE *file = fopen(path, "w");

    if (!file || fputs("12345", file) == EOF || fclose(file) != 0) {
        fail_msg("%s cannot be written", path);
    }
    setenv("OCF_RESKEY_ovn_dbdir", directory, 1);
}

/* The active knows what it has sent, the replica what it has read, and both of which
 * connection. */
static json_int_t lag(const struct host *replica, struct host *active, json_int_t *ms)
{
    json_t *of_active = status_of(active, active);
    json_t *of_replica = status_of(replica, active);
    json_t *nb = json_array_get(json_object_get(of_replica, "databases"), 0);
    json_t *sent = NULL, *one;
    size_t i;

    json_array_foreach(json_object_get(of_active, "replicas"), i, one)
    {
        if (json_equal(json_object_get(one, "stream"), json_object_get(nb, "stream"))) {
            sent = one;
        }
    }
    assert_string_equal(json_string_value(json_object_get(sent, "node")), replica->name);
    assert_string_equal(json_string_value(json_object_get(sent, "database")), "nb");
    *ms = json_integer_value(json_object_get(sent, "late-ms"));
    const json_int_t bytes = json_integer_value(json_object_get(sent, "sent")) -
                             json_integer_value(json_object_get(nb, "read"));

    json_decref(of_active);
    json_decref(of_replica);
    return bytes;
}

static void assert_active_says_how_it_is(const struct host *active, struct host *asked)
{
    assert_says(
        status_of(active, asked),
        "{'version': '" PACKAGE_VERSION "', 'copy': 'active', 'trouble': '', "
        "'serving': true, 'quorate': 'yes', 'restarting': false, 'set-aside': 0, "
        "'master-ip': '', 'candidacy': 'may be promoted', 'score': 100, "
        "'northd': {'managed': true, 'status': 'active', 'costly': false, "
        "'version': '3.1.0'}, "
        "'databases': [{'name': 'nb', 'presence': 'running', 'pid': %d, "
        "'answered': true, 'stalled': 'not stalled', 'state': 'active', 'link': 'none', "
        "'source': '', 'clients': 'ptcp:6641:0.0.0.0', 'replicas': 'ptcp:6643:%s', "
        "'trouble': '', 'sessions': 3, 'bytes': 5, 'version': '3.1.0', "
        "'file': {'compactions': 0, 'trouble': '', 'writable': true}}, "
        "{'name': 'sb', 'clients': 'ptcp:6642:0.0.0.0', 'replicas': 'ptcp:6644:%s'}]}",
        active->pid[0], active->addr, active->addr);
}

static void assert_replica_says_whom_it_follows(const struct host *replica,
                                                struct host *active)
{
    assert_says(status_of(replica, active),
                "{'copy': 'backup', 'serving': false, 'replicas': [], 'score': 50, "
                "'databases': [{'state': 'backup', 'link': 'replicating', "
                "'source': 'tcp:%s:6643', 'clients': '', 'replicas': ''}, "
                "{'state': 'backup', 'source': 'tcp:%s:6644'}]}",
                active->addr, active->addr);
}

/* time(2) is late by up to a tick. */
static void assert_is_now(json_int_t seconds, json_int_t before)
{
    assert_in_range(seconds, before - 1, time(NULL) + 1);
}

static void assert_says_what_time_it_is(struct host *active, json_int_t before)
{
    /* The daemon may repeat an answer that it has just given. */
    const int64_t earliest_ms = ovnha_wall_clock_ms() - 1000;
    json_t *status = status_of(active, active);
    const json_t *change = json_object_get(status, "change");

    assert_in_range(json_integer_value(json_object_get(status, "time")), earliest_ms,
                    ovnha_wall_clock_ms());
    assert_is_now(json_integer_value(json_object_get(change, "at")), before);
    json_decref(status);
}

void each_node_says_how_it_is(void **state)
{
    const json_int_t before = time(NULL);
    struct host *others[2], *active;
    json_int_t ms;

    (void)state;
    write_database_file(hosts[0].directory);
    active = start(others);
    assert_active_says_how_it_is(active, others[0]);
    assert_replica_says_whom_it_follows(others[0], active);
    assert_says_what_time_it_is(active, before);
    assert_int_equal(lag(others[1], active, &ms), 0);
    assert_int_equal(ms, 0);
    others[1]->is_stuck = true;
    pass(5000);
    assert_true(lag(others[1], active, &ms) > 0);
    assert_in_range(ms, 2000, 6000);
}

void trouble_has_a_name(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[0]->has_full_disk = true;
    others[1]->managed.is_left_alone = true;
    silence_server(others[1], 0, false, SETTLE_MS);
    pass(3000);
    assert_says(status_of(others[0], active),
                "{'databases': [{'file': {'trouble': 'No space left on device', "
                "'writable': false}}, {}]}");
    assert_says(
        status_of(others[1], active),
        "{'copy': 'silent', 'trouble': 'nb is running but not responding, sb is a replica', "
        "'databases': [{'presence': 'running', 'answered': false, 'stalled': 'still'}, "
        "{'answered': true}]}");
    pass(1000);
    kill_server(active, 0);
    while (active->helper->pacemaker->job.kind != RESIDENT_RESTART) {
        pass(1);
    }
    assert_says(status_of(active, others[0]), "{'restarting': true}");
}

void status_has_the_rows_that_decided(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    assert_says(status_of(active, others[0]),
                "{'decision': {'verdict': {'row': 'promotable'}, "
                "'score': {'row': 'active', 'value': '100', 'reason': 'is active'}, "
                "'publication': {'row': 'not-due'}}}");
    active->is_in_maintenance = true;
    pass(5000);
    assert_says(status_of(others[0], active),
                "{'decision': {'verdict': {'row': 'promotable'}, "
                "'score': {'row': 'holder-stays', 'value': '-INFINITY'}}}");
    active->is_in_maintenance = false;
    active->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_says(status_of(active, others[0]),
                "{'decision': {'score': {'row': 'replica'}, "
                "'response': {'row': 'as-ordered', 'operation': 'demote'}}}");
    assert_says(status_of(the_active(), active),
                "{'decision': {'response': {'row': 'attempt-allowed', "
                "'operation': 'promote'}}}");
}

/* In a second at most, whoever else does.  Of the others nothing is said: one is of a
 * version that cannot be asked, the other one is off. */
void only_who_can_answer_is_waited_for(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    others[1]->is_mute = true;
    assert_says(ask_helper(active, "ovnha/status", ""),
                "{'format': 1, 'version': '" PACKAGE_VERSION "', 'resource': 'ovndb', "
                "'node': '%s', 'judged': {'node': '%s'}, "
                "'nodes': {'%s': {'copy': 'active'}, '%s': {'copy': 'backup'}, "
                "'%s': null}}",
                active->name, active->name, active->name, others[0]->name,
                others[1]->name);
}

static void keep_reply(bool refused, const char *text, void *reply)
{
    assert_false(refused);
    *(json_t **)reply = json_loads(text, 0, NULL);
}

void a_host_that_dies_during_the_question_is_unreachable(void **state)
{
    struct host *others[2], *active = start(others);
    json_t *reply = NULL;

    (void)state;
    active->is_mute = true;
    here = others[0];
    here->command(ovnha_request_new(keep_reply, &reply), "ovnha/status", "",
                  here->helper);
    here = NULL;
    power_off(active);
    pass(2000);
    assert_says(reply,
                "{'judged': {'nodes': {'%s': false, '%s': true}}, 'unreachable': ['%s']}",
                active->name, others[1]->name, active->name);
}

/* A start asks for it, and `ovnha`, also of other versions. */
void a_copy_that_waits_says_for_whom(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    pass(5000);
    power_off(active);
    power_off(others[1]);
    replace_disk(active);
    active->managed.is_banned = true;
    power_on(active);
    power_on(others[0]);
    pass(5000);
    assert_says(ask_helper(others[0], "ovnha/judge", ""),
                "{'candidacy': 'waits', 'preferred': false, 'first': false, "
                "'attachment': '', 'confirmed': false, 'serving': false, "
                "'node': 'node2', 'nodes': {'node1': true, 'node3': false}, "
                "'awaited': ['node1', 'node3'], 'banned': {'node1': 'ban'}, "
                "'record-file': '%s/lib/ovndb/record.json', "
                "'databases': [{'name': 'nb', 'socket': 'unix:/none/ovnnb_db.sock'}, "
                "{'name': 'sb', 'socket': 'unix:/none/ovnsb_db.sock'}]}",
                others[0]->directory);
    pass(WRITTEN_MS);
    assert_shows(others[0], "awaits", "node1 node3");
    power_on(others[1]);
    assert_all_is_well();
    assert_shows(others[0], "awaits", "none");
}

/*
 * What the agent asks for.
 */

static void assert_answers(struct host *host, const char *method, const char *argument,
                           const char *expected)
{
    json_t *answer = ask_helper(host, method, argument);

    assert_string_equal(json_string_value(answer), expected);
    json_decref(answer);
}

/* One of another version is replaced, or with other parameters.  What a Pacemaker that
 * has begun anew does not know is published again. */
void an_agent_is_answered(void **state)
{
    char parameters[OVNHA_PARAMS_TEXT_SIZE];
    struct host *others[2], *active = start(others);

    (void)state;
    ovnha_params_format(ovnha_env_parameter, NULL, parameters);
    assert_answers(active, "ovnha/version", parameters, PACKAGE_VERSION);
    assert_answers(active, "ovnha/version", "", PACKAGE_VERSION " with other parameters");
    assert_null(ask_helper(active, "ovnha/what-a-later-version-asks", ""));
    active->world.score = 0;
    assert_answers(active, "ovnha/look", "", "");
    pass(100);
    assert_int_not_equal(active->world.score, 0);
}

/* Or it would take the helper for one that hangs, and end it before its copy is
 * read-only. */
void also_without_corosync(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    active->managed.is_left_alone = true;
    silence_server(active, 0, true, SETTLE_MS);
    end_corosync(active);
    pass(100);
    assert_answers(active, "ovnha/look", "", "");
    assert_answers(active, "ovnha/let-go", "", "");
    assert_answers(active, "ovnha/version", "", PACKAGE_VERSION " with other parameters");
    assert_null(ask_helper(active, "ovnha/status", ""));
    assert_null(ask_helper(active, "ovnha/operate", "{}"));
}

/*
 * Who serves, and where clients find it.
 */

int set_up_address(void **state)
{
    setenv("OCF_RESKEY_master_ip", "192.0.2.10", 1);
    setenv("OCF_RESKEY_wake_clients", "no", 1);
    return set_up(state);
}

void clients_are_led_to_an_address_that_moves(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    assert_says(
        ask_helper(active, "ovnha/where", ""),
        "{'addresses': {'nb': 'tcp:192.0.2.10:6641', 'sb': 'tcp:192.0.2.10:6642'}}");
    assert_says(status_of(active, active), "{'master-ip': '192.0.2.10'}");
}

/* What there is to know after `known`. */
static char *next_news(struct host *host, char *known)
{
    json_t *where = ask_helper(host, "ovnha/where", known);
    char *text = json_dumps(where, 0);

    assert_non_null(where);
    assert_string_not_equal(text, known);
    json_decref(where);
    free(known);
    return text;
}

void without_one_they_are_led_to_the_active(void **state)
{
    struct host *others[2], *active = start(others);
    char *known = next_news(others[0], strdup(""));

    (void)state;
    assert_says(json_loads(known, 0, NULL),
                "{'schema': 1, 'resource': 'ovndb', 'node': '%s', 'active': '%s', "
                "'addresses': {'nb': 'tcp:%s:6641', 'sb': 'tcp:%s:6642'}}",
                others[0]->name, active->name, active->addr, active->addr);
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = true;
    }
    known = next_news(others[0], known);
    assert_says(json_loads(known, 0, NULL),
                "{'active': null, 'addresses': {'nb': null, 'sb': null}}");
    active->managed.is_banned = others[0]->managed.is_banned = false;
    known = next_news(others[0], known);
    assert_says(json_loads(known, 0, NULL), "{'active': '%s'}", the_active()->name);
    free(known);
}

/* A daemon that has heard from no peer yet does not claim that no node serves. */
void who_asks_is_told_when_that_is_known(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    kill_helper(others[0]);
    begin_helper(others[0]);
    char *known = next_news(others[0], strdup(""));

    assert_says(json_loads(known, 0, NULL), "{'active': '%s'}", active->name);
    pass(5000);
    power_off(active);
    known = next_news(others[0], known);
    assert_says(json_loads(known, 0, NULL), "{'active': null}");
    free(known);
}

struct waiter {
    struct ovnha_request *request;
    unsigned n_told, n_refused;
};

static void tell(bool refused, const char *text, void *aux)
{
    struct waiter *waiter = aux;

    (void)text;
    waiter->n_told += !refused;
    waiter->n_refused += refused;
}

static void ask_later(struct host *host, const char *method, const char *argument,
                      struct waiter *waiter)
{
    waiter->request = ovnha_request_new(tell, waiter);
    here = host;
    host->command(waiter->request, method, argument, host->helper);
    here = NULL;
}

/* More than there is room for are told to try again. */
void many_ask_at_once(void **state)
{
    struct host *others[2], *active = start(others);
    struct waiter status = {.n_told = 0}, where = {.n_told = 0};
    char *known = next_news(active, strdup(""));

    (void)state;
    others[0]->is_mute = true;
    for (int i = 0; i < 2 * RESIDENT_INQUIRERS_MAX; i++) {
        ask_later(active, "ovnha/status", "", &status);
    }
    for (int i = 0; i < 2 * RESIDENT_WAITERS_MAX; i++) {
        ask_later(active, "ovnha/where", known, &where);
    }
    pass(2000);
    assert_int_equal(status.n_told, RESIDENT_INQUIRERS_MAX);
    assert_int_equal(status.n_refused, RESIDENT_INQUIRERS_MAX);
    assert_int_equal(where.n_refused, RESIDENT_WAITERS_MAX);
    kill_helper(active);
    free(known);
}

/* A program that is started again and again leaves room for others, and who still waits
 * when the helper ends is told. */
void who_has_hung_up_is_forgotten(void **state)
{
    struct host *others[2];
    struct waiter gone = {.n_told = 0}, left = {.n_told = 0};

    (void)state;
    (void)start(others);
    char *known = next_news(others[0], strdup(""));

    for (int i = 0; i < 2 * RESIDENT_WAITERS_MAX; i++) {
        ask_later(others[0], "ovnha/where", known, &gone);
        ovnha_request_abandon(gone.request);
        pass(1000);
    }
    ask_later(others[0], "ovnha/where", known, &left);
    others[0]->managed.is_standby = true;
    pass(5000);
    assert_int_equal(gone.n_refused, 0);
    assert_int_equal(left.n_refused, 1);
    free(known);
}
