/* SPDX-License-Identifier: Apache-2.0 */
/* Damaged records: the row stream must agree with jansson, and the row store must either
 * fail with a message or hold rows that survive being stored again.
 *
 *   OVNHA_FUZZ_ROUNDS=N, OVNHA_FUZZ_SEED=N   as for test_fuzz */
#include "damaged_rows.h"

#include <ctype.h>

#include "libovnha/ovsdb/db_json.h"

/* The stream delivers UUIDs in lowercase. */
static bool has_same_rows(json_t *table, json_t *delivered)
{
    bool same = json_object_size(table) == json_object_size(delivered);
    const char *uuid;
    json_t *row;

    json_object_foreach(table, uuid, row)
    {
        char lower[256] = "";

        for (size_t i = 0; uuid[i] && i < sizeof lower - 1; i++) {
            lower[i] = (char)tolower((unsigned char)uuid[i]);
        }
        same = same && json_equal(row, json_object_get(delivered, lower));
    }
    return same;
}

/* Whatever the stream accepts is JSON, and has the rows that jansson sees. */
static bool agrees_with_jansson(const struct ovnha_record_body *body, const char *text)
{
    const struct ovnha_row_visitor visitor = {.row = rebuild, .aux = json_object()};
    json_t *whole = ovnha_db_json_parse(text, body->length, OVNHA_DB_RECORD, NULL),
           *table;
    struct ovnha_record_info info;
    struct ovnha_err err = {""};
    const bool accepted =
        ovnha_row_stream_record(body, &info, &visitor, NO_DEADLINE, &err) == OVNHA_OK;
    bool agrees = accepted ? whole != NULL : err.text[0] != '\0';
    const char *name;

    json_object_foreach(accepted ? whole : NULL, name, table)
    {
        if (name[0] != '_' && json_object_size(table) > 0) {
            agrees = agrees && has_same_rows(table, json_object_get(visitor.aux, name));
        }
    }
    json_decref(visitor.aux);
    json_decref(whole);
    return agrees;
}

static bool store_is_sound(const struct ovnha_record_body *body, size_t *n_accepted)
{
    struct ovnha_row_store *store = store_of(ALL_TYPES), *copy = store_of(ALL_TYPES);
    const struct ovnha_row_visitor visitor = ovnha_row_store_visitor(copy);
    const struct ovnha_record_body first = body_of(quoted(sample), strlen(sample));
    struct ovnha_err err = {""};

    assert_int_equal(ovnha_row_store_apply_record(store, &first, NO_DEADLINE, &err),
                     OVNHA_OK);
    const enum ovnha_result result =
        ovnha_row_store_apply_record(store, body, NO_DEADLINE, &err);

    *n_accepted += result == OVNHA_OK;
    assert_int_equal(ovnha_row_store_visit(store, NULL, &visitor, NULL), OVNHA_OK);
    json_t *rows = rows_of(store), *copied = rows_of(copy);
    const bool sound = json_equal(rows, copied) && (result == OVNHA_OK || err.text[0]);

    json_decref(copied);
    json_decref(rows);
    close(first.fd);
    ovnha_row_store_free(copy);
    ovnha_row_store_free(store);
    return sound;
}

static void damaged_records(void **state)
{
    const char *rounds_text = getenv("OVNHA_FUZZ_ROUNDS"),
               *seed_text = getenv("OVNHA_FUZZ_SEED");
    const long first = seed_text ? strtol(seed_text, NULL, 10) : 1;
    const long rounds = rounds_text ? strtol(rounds_text, NULL, 10) : 2000;
    size_t n_accepted = 0;

    (void)state;
    for (long seed = first; seed < first + rounds; seed++) {
        char text[sizeof sample];

        srand48(seed);
        memcpy(text, quoted(sample), sizeof text);
        const struct ovnha_record_body body =
            body_of(text, damage(text, sizeof text - 1));

        if (!agrees_with_jansson(&body, text) || !store_is_sound(&body, &n_accepted)) {
            fail_msg("OVNHA_FUZZ_SEED=%ld: %.*s", seed, (int)body.length, text);
        }
        close(body.fd);
    }
    assert_true(rounds < 1000 || n_accepted > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(damaged_records)};

    return cmocka_run_group_tests_name("fuzz_rows", tests, NULL, NULL);
}
