/* SPDX-License-Identifier: Apache-2.0 */
/* Tests the search for dangling weak references. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "libovnha/ovsdb/weak_refs.h"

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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_value_of_a_map_can_dangle),
    };

    return cmocka_run_group_tests_name("weak refs", tests, NULL, NULL);
}
