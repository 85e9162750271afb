/* SPDX-License-Identifier: Apache-2.0 */
/* After random transactions, the replay of a server's file, the server and ovsdb-tool
 * must have the same rows.  OVNHA_FUZZ_SEED=N chooses other transactions. */
#include "real_server.h"

#include <ovnha/replace.h>

#include "libovnha/rules/replace_stream.h"
#include "libovnha/ovsdb/row_replay.h"
#include "tests/unit/row_text.h"

#define NB "OVN_Northbound"

/* In each, # stands for one random digit from 0 to 3, and ? for any.  They cover sets,
 * maps, optional values, garbage collection and weak references. */
static const char *const transactions[] = {
    "[{'op':'insert','table':'Logical_Switch','row':{'name':'s#'}}]",
    "[{'op':'insert','table':'Port_Group','row':{'name':'g#'}}]",
    "[{'op':'insert','table':'Address_Set','row':{'name':'a#','addresses':'?'}}]",
    "[{'op':'insert','table':'Logical_Switch_Port','uuid-name':'p','row':{'name':'p?'}},"
    "{'op':'mutate','table':'Logical_Switch','where':[['name','!=','s#']],"
    "'mutations':[['ports','insert',['named-uuid','p']]]},"
    "{'op':'mutate','table':'Port_Group','where':[],"
    "'mutations':[['ports','insert',['named-uuid','p']]]}]",
    "[{'op':'update','table':'Logical_Switch','where':[['name','!=','s#']],"
    "'row':{'ports':['set',[]]}}]",
    "[{'op':'delete','table':'Logical_Switch','where':[['name','==','s#']]}]",
    "[{'op':'update','table':'Logical_Switch_Port','where':[['name','!=','p?']],"
    "'row':{'enabled':false,'tag_request':#,'type':'t#'}}]",
    "[{'op':'update','table':'Logical_Switch_Port','where':[['name','!=','p?']],"
    "'row':{'enabled':['set',[]],'tag_request':['set',[]],'type':''}}]",
    "[{'op':'update','table':'Address_Set','where':[['name','==','a#']],"
    "'row':{'addresses':['set',['?','é?','\\'?']]}}]",
    "[{'op':'update','table':'Logical_Switch','where':[['name','==','s#']],"
    "'row':{'other_config':['map',[['a#','#'],['b#','#']]]}}]",
};

static void write_randomly(struct ovnha_ovsdb *db, int n)
{
    while (n-- > 0) {
        const size_t which =
            (size_t)lrand48() % (sizeof transactions / sizeof *transactions);
        char text[1024];
        json_t *results;

        snprintf(text, sizeof text, "%s", transactions[which]);
        for (char *c = text; (c = strpbrk(c, "#?"));) {
            *c = (char)('0' + lrand48() % (*c == '#' ? 4 : 10));
        }
        json_t *operations = parse_quoted(text);
        const enum ovnha_result result =
            ovnha_ovsdb_transact(db, NB, operations, &results, generous(), NULL);

        assert_true(result == OVNHA_OK ||
                    result == OVNHA_ERR_REFUSED); /* a duplicate name */
        json_decref(results);
        json_decref(operations);
    }
}

/* Compares the JSON itself, so the store's canonical form is checked as well. */
static enum ovnha_result expect_stored(void *store, const char *table, const char *uuid,
                                       json_t *row, struct ovnha_err *err)
{
    json_t *stored;

    assert_int_equal(ovnha_row_store_get(store, table, uuid, &stored, err), OVNHA_OK);
    if (!json_equal(stored, row)) {
        fail_msg("%s is stored as %s", json_dumps(row, 0), json_dumps(stored, 0));
    }
    json_decref(stored);
    return OVNHA_OK;
}

static void expect_contents(const struct server *server, struct ovnha_row_store *store)
{
    json_t *query = ovnha_replace_query(ovnha_row_store_schema(store));
    json_t *stored = rows_of(store);
    const struct ovnha_row_visitor compare = {.row = expect_stored, .aux = store};
    const struct ovnha_row_visitor all = {.row = collect, .aux = json_array()};

    assert_int_equal(
        ovnha_row_stream_transact(server->method, NB, query, &compare, generous(), NULL),
        OVNHA_OK);
    assert_int_equal(
        ovnha_row_stream_transact(server->method, NB, query, &all, generous(), NULL),
        OVNHA_OK);
    assert_int_equal(json_array_size(all.aux), json_array_size(stored));
    assert_int_equal(ovnha_row_stream_query(NULL, server->database, NB, query, &compare,
                                            generous(), NULL),
                     OVNHA_OK);
    json_decref(all.aux);
    json_decref(stored);
    json_decref(query);
}

static struct ovnha_row_store *load(const struct server *server)
{
    struct ovnha_db_log_report report;
    struct ovnha_row_store *store;
    struct ovnha_err err;

    if (ovnha_row_store_load(server->database, NULL, &store, &report, generous(), &err)) {
        fail_msg("%s", err.text);
    }
    return store;
}

static void restore(const struct server *server, struct ovnha_row_store *saved)
{
    const struct ovnha_replacement replacement = {
        .database = ovnha_database_find("nb"),
        .resource = "ovndb",
        .method = server->method,
        .saved = saved,
    };
    struct ovnha_replacement_outcome outcome;
    struct ovnha_err err;

    if (ovnha_replace_stream(&replacement, &outcome, generous(), &err)) {
        fail_msg("%s", err.text);
    }
    assert_true(outcome.complete);
}

static void replay_and_restore_agree_with_the_server(void **state)
{
    struct server *server = &((struct place *)*state)->servers[0];
    const char *seed = getenv("OVNHA_FUZZ_SEED");
    struct ovnha_ovsdb *db;

    SKIP_WITHOUT_SERVERS();
    srand48(seed ? strtol(seed, NULL, 10) : 1);
    start_server(server);
    assert_int_equal(ovnha_ovsdb_open(server->method, generous(), &db, NULL), OVNHA_OK);
    for (int round = 0; round < 10; round++) {
        write_randomly(db, 40);
        struct ovnha_row_store *store = load(server);

        expect_contents(server, store);
        write_randomly(db, 20);
        restore(server, store);
        expect_contents(server, store);
        ovnha_row_store_free(store);
    }
    ovnha_ovsdb_close(db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(replay_and_restore_agree_with_the_server, setup,
                                        teardown),
    };

    return cmocka_run_group_tests_name("row_store_real", tests, NULL, NULL);
}
