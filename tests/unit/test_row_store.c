/* SPDX-License-Identifier: Apache-2.0 */
#include "row_text.h"

#define ROW(COLUMNS)  "{'T':{'" U1 "':" COLUMNS "}}"
#define DIFF(COLUMNS) "{'T':{'" U1 "':" COLUMNS "},'_is_diff':true}"

static struct ovnha_err err;

static int setup(void **state)
{
    *state = store_of(ALL_TYPES);
    return 0;
}

static int teardown(void **state)
{
    ovnha_row_store_free(*state);
    return 0;
}

static enum ovnha_result apply(struct ovnha_row_store *store, const char *record)
{
    const struct ovnha_record_body body = body_of(quoted(record), strlen(record));
    const enum ovnha_result result =
        ovnha_row_store_apply_record(store, &body, NO_DEADLINE, &err);

    close(body.fd);
    return result;
}

static void expect(struct ovnha_row_store *store, const char *record, const char *column,
                   const char *value)
{
    json_t *row;

    assert_int_equal(apply(store, record), OVNHA_OK);
    assert_int_equal(ovnha_row_store_get(store, "T", U1, &row, &err), OVNHA_OK);
    assert_json(json_incref(column ? json_object_get(row, column) : row), value);
    json_decref(row);
}

static void a_row_has_defaults_and_no_ephemeral_columns(void **state)
{
    expect(*state, ROW("{'gone':'x'}"), NULL,
           "{'_uuid':['uuid','" U1 "'],'i':0,'r':0.0,'b':false,'s':'',"
           "'u':['uuid','00000000-0000-0000-0000-000000000000'],"
           "'opt':['set',[]],'few':0,'set':['set',[]],'map':['map',[]]}");
}

static void values_come_out_in_canonical_form(void **state)
{
    expect(*state,
           ROW("{'i':-9223372036854775808,'r':2,'b':['set',[true]],'s':'é\\n',"
               "'u':['uuid','A0000000-0000-0000-0000-000000000002'],'opt':false,"
               "'few':['set',[256,-1,2]],'set':['set',['é','b','']],"
               "'map':['map',[['z',0.5],['a',-1]]]}"),
           NULL,
           "{'_uuid':['uuid','" U1 "'],'i':-9223372036854775808,'r':2.0,'b':true,"
           "'s':'é\\n','u':['uuid','" U2 "'],'opt':false,'few':['set',[-1,2,256]],"
           "'set':['set',['','b','é']],'map':['map',[['a',-1.0],['z',0.5]]]}");
}

static void differences_are_applied(void **state)
{
    expect(*state, DIFF("{'few':['set',[1,2,3]],'opt':true,'i':4}"), "few",
           "['set',[1,2,3]]");
    expect(*state, DIFF("{'few':['set',[1,2,4,5]]}"), "few", "['set',[3,4,5]]");
    expect(*state, DIFF("{'opt':false}"), "opt", "false");
    expect(*state, DIFF("{'opt':['set',[]]}"), "opt", "['set',[]]");
    expect(*state, DIFF("{'map':['map',[['a',1],['b',2],['d',4]]]}"), "i", "4");
    expect(*state, DIFF("{'map':['map',[['a',1],['b',3],['c',0]]]}"), "map",
           "['map',[['b',3.0],['c',0.0],['d',4.0]]]");
    expect(*state, DIFF("{'set':'x'}"), "set", "'x'");
    expect(*state, DIFF("{'set':'x'}"), "set", "['set',[]]");
    expect(*state, ROW("{'few':['set',[3,9]]}"), "few", "['set',[3,9]]");
}

static void rows_are_deleted_and_visited_in_order(void **state)
{
    const struct ovnha_row_visitor visitor = {
        .row = collect, .aux = json_array(), .skip_columns = true};

    assert_int_equal(apply(*state, "{'T':{'" U2 "':{},'" U1 "':{'i':1}}}"), OVNHA_OK);
    assert_int_equal(ovnha_row_store_visit(*state, "T", &visitor, &err), OVNHA_OK);
    assert_json(visitor.aux, "[['T','" U1 "',{}],['T','" U2 "',{}]]");
    assert_int_equal(apply(*state, ROW("null")), OVNHA_OK);
    assert_int_equal(ovnha_row_store_count(*state, "T"), 1);
    assert_false(ovnha_row_store_has(*state, "T", U1));
    assert_true(ovnha_row_store_has(*state, "T", U2));
    expect(*state, DIFF("{}"), "i", "0");
}

static void only_differing_columns_are_reported(void **state)
{
    json_t *row = parse_quoted("{'i':1,'s':'new','set':['set',['b','a']],'r':1}"),
           *columns;

    expect(*state, ROW("{'i':1,'opt':false,'set':['set',['a','b']],'r':1.0}"), "i", "1");
    assert_int_equal(ovnha_row_store_differences(*state, "T", U1, row, &columns, &err),
                     OVNHA_OK);
    assert_json(columns, "{'s':'','opt':false}");
    assert_int_equal(ovnha_row_store_differences(*state, "T", U2, row, &columns, &err),
                     OVNHA_OK);
    assert_null(columns);
    json_decref(row);
}

static void what_violates_the_schema_is_an_error(void **state)
{
    static const char *const records[] = {
        ROW("null"),
        "{'X':{'" U1 "':{}}}",
        "{'T':{'1':{}}}",
        ROW("{'x':1}"),
        ROW("{'i':'1'}"),
        ROW("{'i':['set',[]]}"),
        ROW("{'u':['uuid','1']}"),
        ROW("{'few':['set',[1,2,3,4]]}"),
        ROW("{'set':['set',['a','b','a']]}"),
        ROW("{'map':'a'}"),
        ROW("{'map':['map',[['a',1],['a',2]]]}"),
    };

    for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
        if (apply(*state, records[i]) != OVNHA_ERR_PROTOCOL) {
            fail_msg("accepted: %s", records[i]);
        }
    }
    assert_int_equal(ovnha_row_store_count(*state, "T"), 0);
}

#define WITH_STORE(TEST) cmocka_unit_test_setup_teardown(TEST, setup, teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_STORE(a_row_has_defaults_and_no_ephemeral_columns),
        WITH_STORE(values_come_out_in_canonical_form),
        WITH_STORE(differences_are_applied),
        WITH_STORE(rows_are_deleted_and_visited_in_order),
        WITH_STORE(only_differing_columns_are_reported),
        WITH_STORE(what_violates_the_schema_is_an_error),
    };

    return cmocka_run_group_tests_name("row_store", tests, NULL, NULL);
}
