/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the feeder that need no server. */
#include "row_text.h"

#include <sys/statvfs.h>

#include "feeder/position.h"
#include "feeder/row_hash.h"
#include "feeder/store.h"
#include "libovnha/ovsdb/schema_bridge.h"

#define N_OF(array) (sizeof(array) / sizeof(array)[0])

static void a_position_counts_once_its_output_is_read(void **state)
{
    struct feeder_position position = {0};

    (void)state;
    feeder_position_mark(&position, 100, 1000);
    feeder_position_mark(&position, 150, 1020);
    feeder_position_advance(&position, 999);
    assert_int_equal(position.read, 0);
    feeder_position_advance(&position, 1019);
    assert_int_equal(position.read, 100);
    for (uint64_t i = 1; i <= 1000; i++) {
        feeder_position_mark(&position, 150 + i, 1020 + i);
    }
    for (uint64_t i = 0; i <= 1000; i++) {
        feeder_position_advance(&position, 1020 + i);
        assert_true(position.read >= 150 && position.read <= 150 + i);
    }
    assert_int_equal(position.read, 1150);
}

/* The expected value is from `openssl mac`.  Another one needs a new FEEDER_FORMAT. */
static void fields_are_chained_with_cmac(void **)
{
    const uint8_t key[FEEDER_KEY_SIZE] = {0, 1, 2,  3,  4,  5,  6,  7,
                                          8, 9, 10, 11, 12, 13, 14, 15};
    struct cmac_aes128_ctx cmac;
    struct feeder_mac mac = {0};

    cmac_aes128_set_key(&cmac, key);
    mac = feeder_mac_add(&cmac, mac, "table", strlen("table"));
    mac =
        feeder_mac_add(&cmac, mac, "Logical_Switch_Port", strlen("Logical_Switch_Port"));
    assert_int_equal(feeder_mac_value(mac), UINT64_C(0x76e3896ad35588cb));
}

static uint64_t hash_of(const char *row, uint8_t key_byte, uint8_t uuid_byte)
{
    const uint8_t key[FEEDER_KEY_SIZE] = {key_byte}, uuid[DATUM_UUID_SIZE] = {uuid_byte};
    json_t *json = parse_quoted(ALL_TYPES);
    struct feeder_schema schema;
    struct feeder_row_hash hash = {.schema = &schema};

    assert_true(feeder_schema_init(&schema, json, json, key));
    feeder_row_hash_begin(&hash, &schema.tables[0]);
    assert_true(
        feeder_row_hash_add(&hash, (struct json_text){quoted(row), strlen(row)}, false));
    const uint64_t value = feeder_row_hash_end(&hash, uuid);

    feeder_row_hash_free(&hash);
    feeder_schema_free(&schema);
    json_decref(json);
    return value;
}

static void different_rows_have_different_hashes(void **state)
{
    static const char *const rows[] = {
        "{}",
        "{'i':1}",
        "{'r':1}",
        "{'few':1}",
        "{'few':['set',[0,1]]}",
        "{'b':true}",
        "{'opt':true}",
        "{'opt':false}",
        "{'u':['uuid','10000000-0000-0000-0000-000000000000']}",
        "{'u':['uuid','00000000-0000-0000-0000-000000000001']}",
        "{'s':'a'}",
        "{'s':'a\\u0000'}",
        "{'s':'0123456789abcdef0123456789abcdef'}",
        "{'s':'0123456789abcdef0123456789abcdeg'}",
        "{'set':''}",
        "{'set':'a'}",
        "{'set':'ab'}",
        "{'set':['set',['a','b']]}",
        "{'map':['map',[['a',1],['b',2]]]}",
        "{'map':['map',[['a',2],['b',1]]]}",
    };

    (void)state;
    for (size_t i = 0; i < N_OF(rows); i++) {
        const uint64_t hash = hash_of(rows[i], 0, 0);

        assert_true(hash != hash_of(rows[i], 1, 0) && hash != hash_of(rows[i], 0, 1));
        for (size_t j = 0; j < i; j++) {
            assert_true(hash != hash_of(rows[j], 0, 0));
        }
    }
    assert_true(hash_of("{}", 0, 0) == hash_of("{'i':0,'few':0,'gone':'x'}", 0, 0));
}

enum fit { REFUSED, DIRECT, BRIDGED };

static json_t *schema_of(const char *type, const char *constraints)
{
    char text[512];

    snprintf(text, sizeof text,
             "{'name':'D','version':'1.0.0','tables':{'T':{%s'columns':{"
             "'b':{'type':'string'},'c':{'type':%s}}}}}",
             constraints, type);
    return parse_quoted(text);
}

/* Takes over the schemas. */
static enum fit fit(json_t *replica, json_t *active)
{
    struct ovnha_err err = {""};
    json_t *presented, *before = json_deep_copy(active);
    const enum ovnha_result result =
        ovnha_schema_bridge(replica, active, &presented, &err);
    const enum fit found = result != OVNHA_OK ? REFUSED : presented ? BRIDGED : DIRECT;

    assert_true(found == REFUSED ? result == OVNHA_ERR_REFUSED && err.text[0] == 'T'
                                 : !presented || json_equal(presented, replica));
    assert_true(json_equal(before, active));
    json_decref(before);
    json_decref(presented);
    json_decref(replica);
    json_decref(active);
    return found;
}

static void assert_fit(const char *replica, const char *active, enum fit expected)
{
    if (fit(schema_of(replica, ""), schema_of(active, "")) != expected) {
        fail_msg("replica %s, active %s", replica, active);
    }
}

#define STRING(more)  "{'key':{'type':'string'," more "}}"
#define INTEGER(more) "{'key':{'type':'integer'," more "}}"

static void only_wider_types_are_bridged(void **state)
{
    static const char *const wider[][2] = {
        {"{'key':'string','min':0}", "'string'"},
        {"{'key':'string','max':2}", "'string'"},
        {"{'key':'string','max':'unlimited'}", "{'key':'string','max':9}"},
        {"'string'", STRING("'enum':'a'")},
        {"'string'", STRING("'minLength':1,'maxLength':5")},
        {STRING("'enum':['set',['a','b']]"), STRING("'enum':'a'")},
        {STRING("'enum':['set',['a','b','c']]"), STRING("'enum':['set',['a','c']]")},
        {INTEGER("'minInteger':0,'maxInteger':33"),
         INTEGER("'minInteger':0,'maxInteger':32")},
        {INTEGER("'minInteger':-1"), INTEGER("'minInteger':0")},
        {INTEGER("'maxInteger':9007199254740993"),
         INTEGER("'maxInteger':9007199254740992")},
        {"{'key':'string','value':'real'}",
         "{'key':'string','value':{'type':'real','maxReal':0.5}}"},
    };
    static const char *const unrelated[][2] = {
        {"'real'", "'integer'"},
        {"{'key':'string','value':'string'}", "'string'"},
        {STRING("'enum':['set',['a','b']]"), STRING("'enum':['set',['a','c']]")},
        {STRING("'enum':'a'"), STRING("'enum':'b'")},
        {INTEGER("'minInteger':1"), INTEGER("'minInteger':0,'maxInteger':5")},
        {"'uuid'", "{'key':{'type':'uuid','refTable':'T'}}"},
        {"{'key':{'type':'uuid','refTable':'T','refType':'weak'}}",
         "{'key':{'type':'uuid','refTable':'T'}}"},
    };

    (void)state;
    for (size_t i = 0; i < N_OF(wider); i++) {
        assert_fit(wider[i][0], wider[i][1], BRIDGED);
        assert_fit(wider[i][1], wider[i][0], REFUSED);
        assert_fit(wider[i][1], wider[i][1], DIRECT);
    }
    for (size_t i = 0; i < N_OF(unrelated); i++) {
        assert_fit(unrelated[i][0], unrelated[i][1], REFUSED);
        assert_fit(unrelated[i][1], unrelated[i][0], REFUSED);
    }
}

static void added_constraints_are_refused(void **state)
{
    static const char *const looser[][2] = {
        {"", "'indexes':[['c']],"},
        {"'indexes':[['b','c']],", "'indexes':[['c']],"},
        {"'indexes':[['c']],", "'maxRows':1,"},
        {"'maxRows':3,", "'maxRows':2,"},
    };

    (void)state;
    for (size_t i = 0; i < N_OF(looser); i++) {
        assert_int_equal(
            fit(schema_of("'real'", looser[i][0]), schema_of("'real'", looser[i][1])),
            DIRECT);
        assert_int_equal(
            fit(schema_of("'real'", looser[i][1]), schema_of("'real'", looser[i][0])),
            REFUSED);
    }
}

static unsigned long free_mb;

int fstatvfs(int fd, struct statvfs *status)
{
    (void)fd;
    *status = (struct statvfs){.f_bavail = free_mb, .f_frsize = 1024UL * 1024};
    return 0;
}

static void a_store_leaves_room_for_the_databases(void **state)
{
    static char bytes[2][2 * 1024 * 1024];
    struct feeder_store store = {0};
    struct json_extent extent[2];

    (void)state;
    for (int i = 0; i < 2; i++) {
        free_mb = i == 0 ? 1000 : 257;
        memset(bytes[i], 'a' + i, sizeof bytes[i]);
        extent[i] =
            feeder_store_append(&store, (struct json_text){bytes[i], sizeof bytes[i]});
    }
    assert_int_equal(lseek(fileno(store.file), 0, SEEK_END), sizeof bytes[0]);
    for (int i = 0; i < 2; i++) {
        assert_memory_equal(feeder_store_load(&store, extent[i]).bytes, bytes[i],
                            sizeof bytes[i]);
    }
    feeder_store_free(&store);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_position_counts_once_its_output_is_read),
        cmocka_unit_test(fields_are_chained_with_cmac),
        cmocka_unit_test(different_rows_have_different_hashes),
        cmocka_unit_test(a_store_leaves_room_for_the_databases),
        cmocka_unit_test(only_wider_types_are_bridged),
        cmocka_unit_test(added_constraints_are_refused),
    };

    return cmocka_run_group_tests_name("feeder", tests, NULL, NULL);
}
