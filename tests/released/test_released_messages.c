/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the messages of the last release's daemons to the present daemon. */
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "agent/host/listeners/client_sessions.h"
#include "agent/state/role_change.h"
#include "libovnha/base/json_member.h"
#include "tests/lib/joined_daemon.h"

/*
 * What the daemon must have read.  An absent member is false, 0 or empty.
 */

#define assert_flag(VALUE, JSON, KEY)                                                    \
    assert_int_equal(!!(VALUE), json_is_true(json_object_get(JSON, KEY)))
#define assert_number(VALUE, JSON, KEY)                                                  \
    assert_int_equal(VALUE, json_integer_value(json_object_get(JSON, KEY)))
#define assert_text(VALUE, JSON, KEY)                                                    \
    assert_string_equal(VALUE, ovnha_json_string_or_empty(JSON, KEY))

static void check_state(const struct resident_peer *peer, const json_t *state)
{
    assert_text(peer->state.node, state, "node");
    assert_flag(peer->stopped, state, "stopped");
    assert_flag(peer->report.unbroken, state, "unbroken");
    assert_flag(peer->looked, state, "looked");
    assert_flag(peer->report.populated, state, "populated");
    assert_text(peer->report.content, state, "content");
    assert_text(peer->state.attachment, state, "attachment");
    assert_text(peer->state.confirmed, state, "confirmed");
    assert_text(peer->barrier, state, "barrier");
    assert_text(peer->barrier_seen, state, "barrier-seen");
    assert_text(peer->completed, state, "completed");
    assert_int_equal(peer->tails.known,
                     json_array_size(json_object_get(state, "tails")) > 0);
    assert_flag(peer->report.candidate, state, "candidate");
    assert_text(peer->version, state, "version");
    assert_text(peer->report.unreadable, state, "unreadable");
    assert_text(peer->state.id, state, "member");
    assert_flag(peer->state.leaves, state, peer->stopped ? "stopped" : "leaving");
    assert_flag(peer->offered, state, "offered");
    assert_flag(peer->impediments & OVNHA_IS_UNWRITABLE, state, "unwritable");
    assert_flag(peer->report.kept_power, state, "kept-power");
    assert_flag(peer->impediments & OVNHA_LACKS_CARRIER, state, "no-carrier");
    assert_flag(peer->impediments & OVNHA_IS_NOT_READY, state, "not-ready");
    assert_text(peer->drained.barrier, json_object_get(state, "drained"), "barrier");
    assert_flag(peer->state.has_failed_disk, state, "state-failed");
    assert_text(peer->report.final_barrier, state, "final-barrier");
    assert_flag(peer->report.was_barrier_missed, state, "final-barrier-missed");
    assert_text(peer->report.marker, state, "marker");
    assert_number(peer->report.written_at_ms, state, "written-at");
    assert_flag(peer->votes, state, "votes");
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        const json_t *schema = json_array_get(json_object_get(state, "schemas"), i);

        assert_string_equal(peer->schema[i], schema ? json_string_value(schema) : "");
    }
}

static void check_removal(const struct resident_peer *peer, const json_t *removal)
{
    const char *generation = json_string_value(json_array_get(removal, 0));

    assert_string_equal(peer->state.removal.generation, generation ? generation : "");
    assert_int_equal(peer->state.removal.revision,
                     json_integer_value(json_array_get(removal, 1)));
}

static void check_beat(const struct resident_peer_beat *read, const json_t *beat)
{
    const json_t *lag = json_object_get(beat, "lag");
    const json_t *stream = json_array_get(json_object_get(beat, "streams"), 0);

    assert_flag(read->serves, beat, "serves");
    assert_string_equal(read->stream[0].name,
                        json_string_value(json_array_get(stream, 0)));
    assert_int_equal(read->stream[0].read, json_integer_value(json_array_get(stream, 1)));
    assert_int_equal(read->measures, json_object_get(lag, SELF) != NULL);
    assert_number(read->lag_ms, lag, SELF);
    assert_flag(read->ineligible, beat, "ineligible");
    assert_number(read->failed_turn, beat, "failed");
    assert_flag(read->gated, beat, "gated");
    assert_flag(read->northd_cold, beat, "northd-cold");
    assert_int_equal(
        read->listeners.port[0] != 0,
        json_string_length(json_array_get(json_object_get(beat, "listeners"), 0)) > 0);
    assert_flag(read->busy_at, beat, "busy");
    assert_flag(read->outdated, json_object_get(beat, "outdated"), SELF);
    assert_number(read->failure, beat, "failure");
    assert_flag(read->storing_until, beat, "storing");
    assert_int_equal(read->holds_role,
                     json_is_true(json_object_get(beat, "serves")) ||
                         json_is_true(json_object_get(beat, "forgotten-role")));
    assert_flag(read->changes_ports, beat, "changes-ports");
    assert_number(read->claim, beat, "claim");
    assert_flag(read->is_unmanaged, beat, "unmanaged");
    assert_flag(read->has_rival, beat, "rival");
    assert_number(read->waiting_gate, json_object_get(beat, "missing"), SELF);
    assert_flag(read->clients_wait, beat, "clients-wait");
    assert_flag(read->stays_away, beat, "stays-away");
    assert_flag(read->asks_for_proofs, beat, "asks-proof");
    assert_flag(!read->lacks_proof, beat, "proof");
}

/* The daemon remembers a key when later heartbeats omit it. */
static void check_relay_key(uint32_t nodeid, size_t i, const json_t *keys)
{
    const char *key = "";

    for (size_t k = 0; k < HASHES_MAX; k++) {
        if (r->instance->hashes[i][k].nodeid == nodeid) {
            key = r->instance->hashes[i][k].key;
        }
    }
    if (json_object_size(keys) > 0) {
        assert_true(key[0]);
        assert_text(key, keys, r->instance->facts.settings.db[i].database->name);
    }
}

static void check_clients(const json_t *list)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        struct ovnha_client client;

        assert_true(ovnha_client_from_json(json_array_get(list, i), &client));
        json_t *written = ovnha_client_to_json(&client);

        assert_true(json_equal(written, json_array_get(list, i)));
        json_decref(written);
    }
}

static void check_reach(size_t p, const json_t *reach)
{
    static const struct resident_port port = {.method = "tcp:192.0.2.10:6642"};
    const json_t *entry = json_object_get(json_object_get(reach, "ports"), port.method);
    struct ovnha_witness witness;
    const char *error;

    assert_int_equal(ovnha_reports_witness(r, p, &port, &witness, &error), entry != NULL);
    assert_text(entry ? ovnha_reach_names[witness.reach] : "", entry, "reach");
    assert_number(ovnha_reachability_peer_trial(r, p).turn, reach, "turn");
    assert_flag(ovnha_reports_doubts_tls(r, p), reach, "tls-doubt");
    assert_flag(ovnha_reports_has_diagnosed_trial(r, p), reach, "diagnosed");
    if (json_object_get(reach, "path")) {
        assert_text(ovnha_client_path_name(ovnha_reports_path(r, p)), reach, "path");
    }
}

/*
 * The replay.
 */

static size_t find_peer(uint32_t nodeid)
{
    size_t p = 0;

    while (p < ovnha_peers_count(r) && ovnha_peers_at(r, p)->nodeid != nodeid) {
        p++;
    }
    assert_true(p < ovnha_peers_count(r));
    return p;
}

static void replay_state(uint32_t nodeid, json_t *message)
{
    n_obeyed = 0;
    callbacks->message(nodeid, message, r);
    assert_int_equal(n_obeyed, 1);
    check_state(ovnha_peers_at(r, find_peer(nodeid)), message);
    check_removal(ovnha_peers_at(r, find_peer(nodeid)),
                  json_object_get(message, "removal"));
}

static void replay_beat(uint32_t nodeid, json_t *message)
{
    const json_t *beat = json_object_get(message, "beat");
    const size_t p = find_peer(nodeid);

    r->peers->peer[p].beat = (struct resident_peer_beat){.serves = false};
    r->peers->peer[p].lag = (struct resident_lag){.unflushed = {1}};
    callbacks->message(nodeid, message, r);
    assert_flag(r->peers->peer[p].lag.db[0].held, beat, "flushed");
    check_beat(&r->peers->peer[p].beat, beat);
    check_reach(p, json_object_get(beat, "reach"));
    assert_flag(ovnha_membership_witness(r)->peer_follows,
                json_object_get(beat, "witness"), "follows");
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        check_relay_key(nodeid, i, json_object_get(beat, "relay-keys"));
    }
}

static void replay_clients(json_t *message)
{
    const char *address;
    json_t *list;

    check_clients(json_object_get(message, "clients"));
    json_object_foreach(json_object_get(message, "relay-clients"), address, list)
    {
        check_clients(list);
    }
}

static void replay_ask(uint32_t nodeid, json_t *message)
{
    json_int_t number;

    callbacks->message(nodeid, message, r);
    assert_int_equal(json_unpack(sent, "{s:{s:I}}", "answer", "number", &number), 0);
    assert_number(number, json_object_get(message, "ask"), "number");
}

/* These need real servers, so tests/upgrade checks their effects. */
static bool is_about_databases(const json_t *message)
{
    return json_object_get(message, "answer") || json_object_get(message, "verify") ||
           json_object_get(message, "verified");
}

static void replay_line(const char *line)
{
    char *text;
    const uint32_t nodeid = (uint32_t)strtoul(line, &text, 10);
    json_auto_t *message = json_loads(text, 0, nullptr);
    json_t *news = json_object_get(message, "role-change");
    struct ovnha_role_change change;

    if (news) {
        assert_true(ovnha_role_change_parse(news, &change));
    } else if (json_object_get(message, "ask")) {
        replay_ask(nodeid, message);
    } else if (is_about_databases(message)) {
        assert_true(ovnha_resident_hear_inquiry(r, nodeid, message));
    } else if (json_object_get(message, "clients") ||
               json_object_get(message, "relay-clients")) {
        replay_clients(message);
    } else if (json_object_get(message, "beat")) {
        replay_beat(nodeid, message);
    } else {
        replay_state(nodeid, message);
    }
}

static void replay(const char *name, void (*take_line)(const char *line))
{
    char path[PATH_MAX], line[8192];

    snprintf(path, sizeof path, "%s/%s", getenv("OVNHA_SRCDIR"), name);
    FILE *file = fopen(path, "re");

    assert_non_null(file);
    r->instance->facts.settings.db[0].database = ovnha_database_find("nb");
    r->instance->facts.settings.db[1].database = ovnha_database_find("sb");
    r->instance->facts.settings.n_dbs = 2;
    r->viewer->view.read_at = 0; /* the recording does not include the CIB */
    while (fgets(line, sizeof line, file)) {
        if (line[0] != '#') {
            take_line(line);
        }
    }
    fclose(file);
    assert_int_equal(ovnha_peers_count(r), 2);
}

static void test_messages(void **state)
{
    (void)state;
    replay("tests/released/1.4.0/daemon-messages", replay_line);
}

static void deliver_line(const char *line)
{
    char *text;
    const uint32_t nodeid = (uint32_t)strtoul(line, &text, 10);
    json_auto_t *message = json_loads(text, 0, nullptr);

    assert_non_null(message);
    callbacks->message(nodeid, message, r);
}

static void test_older_daemons_are_refused(void **state)
{
    (void)state;
    n_obeyed = 0;
    replay("tests/data/unsupported-messages", deliver_line);
    assert_int_equal(n_obeyed, 0);
    for (size_t p = 0; p < ovnha_peers_count(r); p++) {
        const struct resident_peer *peer = ovnha_peers_at(r, p);

        assert_int_equal(peer->state.evidence, OVNHA_EVIDENCE_UNSUPPORTED);
        assert_false(peer->state.present);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_messages, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_older_daemons_are_refused, set_up,
                                        tear_down),
    };

    return cmocka_run_group_tests_name("released messages", tests, NULL, NULL);
}
