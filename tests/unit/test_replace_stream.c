/* SPDX-License-Identifier: Apache-2.0 */
/* What a real server cannot be made to do on cue: lose a row between the comparison and
 * the transaction. */
#include "fake_peer.h"
#include "row_text.h"

#include "libovnha/rules/replace_stream.h"

#define SCHEMA                                                                           \
    "{'tables':{'NB_Global':{},'Connection':{},'T':{'columns':{'i':{'type':'integer'}}}}}"
#define PRESENT                                                                          \
    "{'result':[{'rows':[]},{'rows':[]},{'rows':[{'_uuid':['uuid','" U2 "'],'i':2},"     \
    "{'_uuid':['uuid','" U1 "'],'i':2}]}]}"

static void answer(struct peer *peer, const char *reply)
{
    peer_accept(peer);
    peer_say(peer, quoted(reply));
    (void)!recv(peer->fd, peer->heard, sizeof peer->heard, MSG_WAITALL);
    peer_hang_up(peer);
}

/* The transaction deletes U2 and then updates U1. */
static bool is_complete(struct peer *peer, const char *reply)
{
    struct ovnha_row_store *saved = store_of(SCHEMA);
    json_t *row = parse_quoted("{'i':1}");
    char method[128];
    const struct ovnha_replacement replacement = {.database = ovnha_database_find("nb"),
                                                  .resource = "ovndb",
                                                  .method = method,
                                                  .saved = saved};
    struct ovnha_replacement_outcome outcome;
    const pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        alarm(GENEROUS_MS / 1000);
        answer(peer, PRESENT);
        answer(peer, reply);
        _exit(0);
    }
    snprintf(method, sizeof method, "unix:%s", peer->path);
    assert_int_equal(ovnha_row_store_apply(saved, "T", U1, row, false, NULL), OVNHA_OK);
    assert_int_equal(ovnha_replace_stream(&replacement, &outcome, generous(), NULL),
                     OVNHA_OK);
    assert_int_equal(outcome.n_operations, 2);
    peer_reap(pid);
    json_decref(row);
    ovnha_row_store_free(saved);
    return outcome.complete;
}

static void only_a_missed_update_is_reported(void **state)
{
    assert_true(is_complete(*state, "{'result':[{'count':0},{'count':1}]}"));
    assert_false(is_complete(*state, "{'result':[{'count':1},{'count':0}]}"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_a_missed_update_is_reported, peer_setup,
                                        peer_teardown),
    };

    return cmocka_run_group_tests_name("replace_stream", tests, NULL, NULL);
}
