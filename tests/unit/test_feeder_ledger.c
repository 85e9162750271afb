/* SPDX-License-Identifier: Apache-2.0 */
/* Tests what a ledger writes for changes of a large row, and the row that results. */
#include "row_text.h"

#include "feeder/ledger.h"

#define N_KEYS 10000

/* The expected row.  A value of 0 means that the key is absent. */
static struct {
    int set[N_KEYS], map[N_KEYS], number;
} row;

static json_t *schema;
static struct feeder_ledger ledger, relay;

static void update(struct feeder_ledger *target, json_t *row_update)
{
    json_t *updates = json_pack("{s:{s:o}}", "T", U1, row_update);
    char *text = json_dumps(updates, JSON_COMPACT);
    struct json_pull reader = json_pull_of_text((struct json_text){text, strlen(text)});

    feeder_ledger_update(target, &reader);
    assert_null(target->problem);
    free(text);
    json_decref(updates);
}

static json_t *address(int key)
{
    return json_sprintf("10.0.%d.%d", key / 256, key % 256);
}

static void begin_with_row(struct feeder_ledger *target)
{
    json_t *set = json_array(), *map = json_array();

    for (int key = 0; key < N_KEYS; key++) {
        if (row.set[key]) {
            json_array_append_new(set, address(key));
        }
        if (row.map[key]) {
            json_array_append_new(map, json_pack("[o,i]", address(key), row.map[key]));
        }
    }
    assert_true(feeder_ledger_init(target, schema, true));
    update(target, json_pack("{s:{s:i,s:[s,o],s:[s,o]}}", "insert", "i", row.number,
                             "set", "set", set, "map", "map", map));
}

static void send_to_relay(void)
{
    struct gate_buffer text = {0};

    feeder_ledger_seal(&ledger);
    feeder_ledger_format(&ledger, &ledger.changes[0], &text);
    feeder_ledger_forget_changes(&ledger);
    update(&relay, json_loadb(gate_buffer_data(&text), text.length, 0, NULL));
    gate_buffer_consume(&text, text.length);
}

/* Replacing a row removes its stored values from the digest, so this checks them too. */
static void check_and_free(struct feeder_ledger *actual)
{
    struct feeder_ledger expected = {0};

    begin_with_row(&expected);
    for (int i = 0; i < 2; i++) {
        assert_memory_equal(&actual->digest.sum, &expected.digest.sum,
                            sizeof expected.digest.sum);
        update(actual, json_pack("{s:{}}", "new"));
        update(&expected, json_pack("{s:{}}", "new"));
    }
    feeder_ledger_free(&expected);
    feeder_ledger_free(actual);
}

static void begin(int n_in_set, int n_in_map)
{
    for (int key = 0; key < N_KEYS; key++) {
        row.set[key] = key < n_in_set;
        row.map[key] = key < n_in_map;
    }
    schema = parse_quoted(ALL_TYPES);
    assert_true(feeder_ledger_init(&relay, schema, true));
    begin_with_row(&ledger);
}

static void end(void)
{
    check_and_free(&ledger);
    check_and_free(&relay);
    json_decref(schema);
    assert_int_equal(gate_buffer_total(), 0);
}

static void change_set(int key)
{
    row.set[key] = !row.set[key];
    update(&ledger, json_pack("{s:{s:o}}", "modify", "set", address(key)));
}

static void change_map(int key)
{
    const int value = 1 + (int)(lrand48() % 2);

    row.map[key] = row.map[key] == value ? 0 : value;
    update(&ledger,
           json_pack("{s:{s:[s,[[o,i]]]}}", "modify", "map", "map", address(key), value));
}

static void change_number(int number)
{
    row.number = number;
    update(&ledger, json_pack("{s:{s:i}}", "modify", "i", number));
}

static void (*const changes[])(int) = {change_set, change_map, change_number};

static void only_the_changes_of_a_large_row_are_written(void **state)
{
    (void)state;
    for (size_t kind = 0; kind < 3; kind++) {
        const int n_in_map = changes[kind] == change_map ? N_KEYS : 0;

        begin(N_KEYS - n_in_map, n_in_map);
        send_to_relay();
        const size_t before = feeder_store_size(&ledger.store);

        for (int i = 0; i < 60; i++) {
            changes[kind](i % 20 * 500);
            send_to_relay();
        }
        assert_in_range(feeder_store_size(&ledger.store) - before, 0, 60 * 40);
        end();
    }
}

static void merged_and_repeated_changes_give_the_right_row(void **state)
{
    (void)state;
    for (long seed = 0; seed < 40; seed++) {
        srand48(seed);
        begin((int)seed * 30, 2);
        for (int i = 0; i < 200; i++) {
            const int key = (int)(lrand48() % 5);

            if (lrand48() % 3 == 0) {
                send_to_relay();
            }
            changes[lrand48() % 3](key);
        }
        send_to_relay();
        end();
    }
}

static void endless_changes_take_bounded_space(void **state)
{
    size_t size = 0;

    (void)state;
    begin(1000, 0);
    for (int i = 0; feeder_store_size(&ledger.store) >= size; i++) {
        size = feeder_store_size(&ledger.store);
        assert_in_range(size, 0, 9 * 1024 * 1024);
        assert_in_range(ledger.n_patches * sizeof *ledger.patches, 0, size / 16);
        change_set(i % 1500);
        send_to_relay();
    }
    assert_int_equal(ledger.n_patches, 0);
    end();
}

static void a_compaction_keeps_the_changes(void **state)
{
    (void)state;
    begin(1000, 0);
    change_set(7);
    while (!feeder_ledger_is_wasteful(&ledger)) {
        feeder_store_append(&ledger.store, (struct json_text){U1, sizeof U1});
    }
    send_to_relay();
    assert_int_equal(feeder_store_size(&ledger.store), ledger.n_bytes);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_changes_of_a_large_row_are_written),
        cmocka_unit_test(merged_and_repeated_changes_give_the_right_row),
        cmocka_unit_test(endless_changes_take_bounded_space),
        cmocka_unit_test(a_compaction_keeps_the_changes),
    };

    return cmocka_run_group_tests_name("feeder ledger", tests, NULL, NULL);
}
