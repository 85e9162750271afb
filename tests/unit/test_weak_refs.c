/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the search for dangling weak references. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "libovnha/ovsdb/row_replay.h"
#include "libovnha/ovsdb/weak_refs.h"
#include "row_text.h"

#define PRESENT "00000000-0000-4000-8000-000000000001"
#define MISSING "00000000-0000-4000-8000-000000000002"

/* One row, whose map refers to itself and to a missing row. */
static struct ovnha_row_store *make_rows(void)
{
    json_t *schema = json_loads(
        "{\"name\":\"db\",\"tables\":{\"Item\":{\"columns\":{\"links\":{\"type\":{"
        "\"min\":0,\"max\":\"unlimited\",\"key\":\"string\",\"value\":"
        "{\"type\":\"uuid\",\"refTable\":\"Item\",\"refType\":\"weak\"}}}}}}}",
        0, NULL);
    json_t *row = json_pack("{s:[s,[[s,[s,s]],[s,[s,s]]]]}", "links", "map", "kept",
                            "uuid", PRESENT, "gone", "uuid", MISSING);
    struct ovnha_row_store *rows;

    assert_int_equal(ovnha_row_store_new(schema, &rows, NULL), OVNHA_OK);
    assert_int_equal(ovnha_row_store_apply(rows, "Item", PRESENT, row, false, NULL),
                     OVNHA_OK);
    json_decref(schema);
    json_decref(row);
    return rows;
}

static void a_value_of_a_map_can_dangle(void **state)
{
    struct ovnha_row_store *rows = make_rows();
    const char *tag, *gone, *kept;
    json_t *dangling;

    (void)state;
    assert_int_equal(ovnha_weak_refs_find(rows, &dangling, NULL), OVNHA_OK);
    assert_int_equal(json_unpack(dangling, "[{s:[s,[[s]!]],s:[s,[[s]!]]}!]", "value",
                                 &tag, &gone, "rest", &tag, &kept),
                     0);
    assert_string_equal(gone, "gone");
    assert_string_equal(kept, "kept");
    json_decref(dangling);
    ovnha_row_store_free(rows);
}

static size_t n_allocations;

static void *count_allocation(size_t size)
{
    n_allocations++;
    return malloc(size);
}

/* Inserts, deletes and inserts `n` rows, each in a record of its own. */
static size_t allocations_to_replay(int n)
{
    struct ovnha_row_store *rows = make_rows();
    struct ovnha_row_replay replay = {0};
    char text[128];

    n_allocations = 0;
    json_set_alloc_funcs(count_allocation, free);
    for (int i = 0; i < 3 * n; i++) {
        snprintf(text, sizeof text, "{'Item':{'10000000-0000-4000-8000-%012d':%s}}",
                 i % n, i / n == 1 ? "null" : "{}");
        const struct ovnha_record_body body = body_of(quoted(text), strlen(text));

        assert_int_equal(ovnha_row_replay_apply(&replay, rows, &body, NO_DEADLINE, NULL),
                         OVNHA_OK);
        close(body.fd);
    }
    json_set_alloc_funcs(malloc, free);
    ovnha_row_replay_clear(&replay);
    ovnha_row_store_free(rows);
    return n_allocations;
}

static void returning_rows_take_linear_work(void **state)
{
    (void)state;
    assert_true(allocations_to_replay(200) < 11 * allocations_to_replay(20));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_value_of_a_map_can_dangle),
        cmocka_unit_test(returning_rows_take_linear_work),
    };

    return cmocka_run_group_tests_name("weak refs", tests, NULL, NULL);
}
