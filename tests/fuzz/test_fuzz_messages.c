/* SPDX-License-Identifier: Apache-2.0 */
/* The messages of other daemons, and the replication record that they contain. */
#include "fuzz.h"

#include <ovnha/text.h>

#include "agent/host/listeners/client_sessions.h"
#include "agent/state/role_change.h"
#include "tests/lib/joined_daemon.h"

/* A record that was understood is written as one with the same meaning. */
static bool check_record(const char *bytes, size_t length)
{
    struct ovnha_repl_state record, again;
    struct ovnha_err err = {""};

    (void)length;
    if (!fuzz_is_ok(ovnha_repl_parse(bytes, &record, &err), &err)) {
        return false;
    }
    char *written = ovnha_repl_format(&record);

    assert_non_null(written);
    assert_int_equal(ovnha_repl_parse(written, &again, &err), OVNHA_OK);
    assert_true(ovnha_repl_same(&record, &again));
    free(written);
    return true;
}

static void seed_record(void)
{
    struct ovnha_repl_state full = {.voters = {.n = 0}};

    ovnha_repl_attempt(&full, "node1", "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11");
    ovnha_repl_open(&full);
    ovnha_repl_join(&full, "node2", "t2");
    ovnha_voters_put(&full.voters, "node1", "a");
    ovnha_voters_put(&full.voters, "node2", "b");
    char *text = ovnha_repl_format(&full);

    fuzz_seed("%s", text);
    free(text);
}

/* Without a running daemon, the callback does not reach the parsers of these members. */
static void parse_members(json_t *message)
{
    const json_t *clients = json_object_get(message, "clients");
    struct ovnha_role_change change;
    struct ovnha_client client;

    (void)ovnha_role_change_parse(json_object_get(message, "role-change"), &change);
    for (size_t i = 0; i < json_array_size(clients); i++) {
        (void)ovnha_client_from_json(json_array_get(clients, i), &client);
    }
}

#define ACTIVE "active\n"

/* Both peers are in sync. */
static void become_active(void)
{
    struct ovnha_repl_state *record = &r->sync->record;

    begin_serving(r);
    ovnha_repl_join(record, "node1", "t1");
    ovnha_repl_join(record, "node2", "t2");
    ovnha_voters_put(&record->voters, "node1", "a");
    ovnha_voters_put(&record->voters, "node2", "b");
    ovnha_voters_put(&record->voters, SELF, "c");
    ovnha_text_copy(r->membership->id, sizeof r->membership->id, "c");
    r->viewer->view.record = *record;
    assert_true(ovnha_resident_is_serving(r));
}

/* The parts of a turn in which the active node acts on the reports of its peers.  They
 * leave a valid record. */
static void act_on_reports(void)
{
    r->base->turn_at = 1; /* there is no timer to set */
    r->peers->beat.due = 0;
    ovnha_resident_beat(r);
    (void)ovnha_resident_keep_up(r);
    ovnha_resident_update_gates(r);
    char *record = ovnha_repl_format(&r->sync->record);

    assert_non_null(record);
    assert_true(check_record(record, strlen(record)));
    free(record);
}

/* Each line has the sender's node ID and a message.  The receiver is a replica, unless
 * the first line is ACTIVE.  Returns whether both peers became known, or sent only
 * heartbeats. */
static bool check_messages(const char *bytes, size_t length)
{
    const bool is_active = strncmp(bytes, ACTIVE, strlen(ACTIVE)) == 0;
    void *state;

    set_up(&state);
    r->instance->facts.settings.db[0].database = ovnha_database_find("sb");
    if (is_active) {
        become_active();
    }
    for (size_t at = 0; at < length; at += strcspn(bytes + at, "\n") + 1) {
        char *text;
        const uint32_t nodeid = (uint32_t)strtoul(bytes + at, &text, 10);
        json_t *message = json_loadb(text, strcspn(text, "\n"), 0, NULL);

        if (nodeid && json_is_object(message)) {
            callbacks->message(nodeid, message, r);
            parse_members(message);
        }
        if (is_active) {
            act_on_reports();
        }
        json_decref(message);
    }
    const size_t n_peers = ovnha_peers_count(r);
    const bool has_states = memmem(bytes, length, "\"protocol\"", strlen("\"protocol\""));

    assert_true(n_peers <= OVNHA_NODES_MAX);
    tear_down(&state);
    return n_peers == 2 || (!has_states && memmem(bytes, length, "beat", strlen("beat")));
}

/* The replicas of become_active() report their state and their positions. */
static void seed_own_replicas(void)
{
    static const char format[] =
        "%d {'protocol':5,'node':'node%d','record':%s,'member':'%c','serving':false,"
        "'stopped':false,'unbroken':true,'looked':true,'populated':true,'candidate':true,"
        "'content':'','attachment':'t%d','confirmed':'t%d','barrier':'','barrier-seen':'',"
        "'tails':[],'completed':'','version':'1.1.0','ranks-lagging':true}\n"
        "%d {'beat':{'at':900,'serves':false,'streams':[['',5]],'late':{},'claim':0}}\n";
    char text[2][2048];
    void *state;

    set_up(&state);
    become_active();
    char *record = ovnha_repl_format(&r->sync->record);
    json_t *string = json_string(record);
    char *escaped = json_dumps(string, JSON_ENCODE_ANY);

    for (int id = 1; id <= 2; id++) {
        snprintf(text[id - 1], sizeof text[0], format, id, id, escaped, 'a' + id - 1, id,
                 id, id);
        for (char *c = text[id - 1]; (c = strchr(c, '\''));) {
            *c = '"';
        }
    }
    fuzz_seed(ACTIVE "%s%s", text[0], text[1]);
    free(escaped);
    json_decref(string);
    free(record);
    tear_down(&state);
}

static void seed_messages(void)
{
    seed_own_replicas();
    fuzz_seed_files(ACTIVE, "released/{.,*}/daemon-messages");
    fuzz_seed_files("", "released/{.,*}/daemon-messages");
}

const struct fuzz_target fuzz_targets[] = {
    {"replication_record", check_record, seed_record, 2000},
    {"daemon_messages", check_messages, seed_messages, 1000},
    {0},
};
