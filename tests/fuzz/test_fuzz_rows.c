/* SPDX-License-Identifier: Apache-2.0 */
/* Records and database files, and what salvage and undo make of them. */
#include "records.h"

#include <fcntl.h>
#include <limits.h>

#include <ovnha/ovsdb.h>
#include <ovnha/text.h>

#include "agent/host/database/database_file.h"
#include "agent/state/record_file.h"
#include "libovnha/base/json_member.h"
#include "libovnha/copies/resync.h"
#include "libovnha/copies/undo_plan.h"
#include "libovnha/ovsdb/row_replay.h"
#include "tests/lib/db_text.h"
#include "tests/lib/mock.h"

/*
 * Records.
 */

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

/* The rows survive being stored again. */
static void check_store(const struct ovnha_row_store *store)
{
    struct ovnha_row_store *copy;

    assert_int_equal(ovnha_row_store_new(ovnha_row_store_schema(store), &copy, NULL),
                     OVNHA_OK);
    const struct ovnha_row_visitor visitor = ovnha_row_store_visitor(copy);

    assert_int_equal(ovnha_row_store_visit(store, NULL, &visitor, NULL), OVNHA_OK);
    json_t *rows = rows_of(store), *copied = rows_of(copy);

    assert_true(json_equal(rows, copied));
    json_decref(copied);
    json_decref(rows);
    ovnha_row_store_free(copy);
}

static bool check_record(const char *bytes, size_t length)
{
    struct ovnha_row_store *store = store_of(ALL_TYPES);
    const struct ovnha_record_body first = body_of(quoted(sample), strlen(sample));
    const struct ovnha_record_body body = body_of(bytes, length);
    struct ovnha_err err = {""};

    assert_true(agrees_with_jansson(&body, bytes));
    assert_int_equal(ovnha_row_store_apply_record(store, &first, NO_DEADLINE, &err),
                     OVNHA_OK);
    const bool ok =
        fuzz_is_ok(ovnha_row_store_apply_record(store, &body, NO_DEADLINE, &err), &err);

    check_store(store);
    close(first.fd);
    close(body.fd);
    ovnha_row_store_free(store);
    return ok;
}

/*
 * A small Northbound database.
 */

#define SET(KEY) "{'type':{'key':" KEY ",'min':0,'max':'unlimited'}}"
#define PORTS(TYPE)                                                                      \
    SET("{'type':'uuid','refTable':'Logical_Switch_Port','refType':'" TYPE "'}")
#define STRINGS SET("'string'")
#define COMMON "'name':{'type':'string'},'external_ids':" SET("'string','value':'string'")

#define ID(N)      "'0000000" #N "-0000-0000-0000-000000000000'"
#define UUID(N)    "['uuid'," ID(N) "]"
#define GENERATION "11111111-0000-0000-0000-000000000000"

/* clang-format off */
static const char schema[] =
    "{'name':'OVN_Northbound','version':'7.0.0','tables':{"
    "'NB_Global':{'isRoot':true,'maxRows':1,'columns':{" COMMON "}},"
    "'Logical_Switch':{'isRoot':true,'columns':{" COMMON ",'ports':" PORTS("strong") "}},"
    "'Port_Group':{'isRoot':true,'indexes':[['name']],'columns':{" COMMON ",'ports':" PORTS("weak") "}},"
    "'Logical_Switch_Port':{'indexes':[['name']],'columns':{" COMMON ",'addresses':" STRINGS ","
    "'dynamic_addresses':{'type':{'key':'string','min':0}},"
    "'tag_request':{'type':{'key':'integer','min':0}},"
    "'enabled':{'type':{'key':'boolean','min':0}}}}}}\n";

static const char shared[] =
    "{'_date':1800000001000,'NB_Global':{" ID(1) ":{'external_ids':['map',["
    "['ovnha-ovndb-generation','" GENERATION "'],"
    "['ovnha-ovndb-inherited','" GENERATION ":open=ca4ebc720723327a@1']]]}}}\n"
    "{'_date':1800000002000,'_comment':'add','Logical_Switch':{" ID(2) ":{'name':'s','ports':" UUID(3) "}},"
    "'Logical_Switch_Port':{" ID(3) ":{'name':'p','addresses':'dynamic','tag_request':7}},"
    "'Port_Group':{" ID(4) ":{'name':'g','ports':" UUID(3) "}}}\n";

/* Only a preserved file has these records. */
static const char lost[] =
    "{'_date':1800000003000,'_is_diff':true,'Logical_Switch':{" ID(2) ":{'ports':" UUID(5) ","
    "'external_ids':['map',[['k','v']]]}},'Port_Group':{" ID(4) ":{'ports':" UUID(5) "}},"
    "'Logical_Switch_Port':{" ID(5) ":{'name':'q','addresses':['set',['a','b']]}}}\n"
    "{'_date':1800000004000,'Logical_Switch_Port':{" ID(3) ":{'enabled':false,"
    "'addresses':['set',['10.0.0.1']]}},'Port_Group':{" ID(4) ":null}}\n";

/* The server has these instead. */
static const char later[] =
    "{'_date':1800000005000,'_is_diff':true,'Logical_Switch':{" ID(2) ":{'name':'t','ports':" UUID(6) "}},"
    "'Logical_Switch_Port':{" ID(6) ":{'name':'r','addresses':'c'}}}\n";

static const char resync[] =
    "{'_date':1800000006000,'NB_Global':{" ID(1) ":null},'Logical_Switch':{" ID(2) ":null},"
    "'Logical_Switch_Port':{" ID(3) ":null},'Port_Group':{" ID(4) ":null}}\n"
    "{'_date':1800000006001,'NB_Global':{" ID(1) ":{}},'Logical_Switch':{" ID(2) ":{'name':'s'}}}\n";
/* clang-format on */

/* Valid until the next call of quoted(). */
static const char *history(const char *first, const char *last)
{
    char text[4096];

    snprintf(text, sizeof text, "%s%s%s", first, shared, last);
    return quoted(text);
}

static void seed_histories(void)
{
    fuzz_seed("%s", history("", lost));
    fuzz_seed("%s", history("", later));
    fuzz_seed("%s", history("", resync));
    fuzz_seed("%s", history(schema, lost));
}

/* Writes a file with a record for each line, and returns its path.  The file gets the
 * schema above unless the input begins like a schema. */
static const char *file_of(const char *bytes, size_t length)
{
    const char *path = fuzz_file("nb.db", "", 0);
    const int fd = open(path, O_WRONLY | O_CLOEXEC);

    assert_true(fd >= 0);
    if (strncmp(bytes, "{\"name\"", 7) != 0) {
        append_record(fd, quoted(schema), strlen(schema));
    }
    for (size_t at = 0, n; at < length; at += n) {
        const char *end = memchr(bytes + at, '\n', length - at);

        n = end ? (size_t)(end - bytes) + 1 - at : length - at;
        append_record(fd, bytes + at, n);
    }
    close(fd);
    return path;
}

/*
 * Files.
 */

static void check_resyncs(int fd, off_t size)
{
    struct ovnha_db_log log = {.fd = fd, .size = size};
    struct ovnha_db_record last = {0};
    struct ovnha_resync found;
    char generation[OVNHA_UUID_SIZE];
    off_t begin, end;

    while (ovnha_resync_next(&log, "NB_Global", &last, &found)) {
        ovnha_resync_find_obsolete(&log, "NB_Global", &found, &begin, &end);
        assert_true(begin <= end && end <= found.offset && found.offset < size);
        ovnha_resync_generation(&log, &found, "ovndb", generation);
    }
}

static void check_scan(int fd, off_t size)
{
    struct ovnha_database_file file;
    struct ovnha_err err = {""};

    if (fuzz_is_ok(ovnha_database_file_read(fd, size, "", &file, &err), &err)) {
        assert_true(file.end <= size);
    }
    assert_int_equal(file.report.end, file.end);
    assert_int_equal(file.report.status == OVNHA_DB_LOG_END, file.end == size);
}

static bool check_file(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct ovnha_row_store *store;
    struct ovnha_db_log_report report;
    struct ovnha_err err = {""};

    assert_true(fd >= 0);
    check_scan(fd, lseek(fd, 0, SEEK_END));
    check_resyncs(fd, lseek(fd, 0, SEEK_END));
    close(fd);
    if (!fuzz_is_ok(ovnha_row_store_load(path, NULL, &store, &report, NO_DEADLINE, &err),
                    &err)) {
        return false;
    }
    check_store(store);
    ovnha_row_store_free(store);
    return true;
}

/* The input is the file itself, with its headers. */
static bool check_framing(const char *bytes, size_t length)
{
    return check_file(fuzz_file("nb.db", bytes, length));
}

static void seed_framing(void)
{
    char text[1024] = "";

    db_text_append(
        text, sizeof text,
        "{\"name\":\"D\",\"tables\":{\"T\":{\"columns\":{\"i\":{\"type\":\"integer\"}}}}}\n");
    db_text_append(text, sizeof text, "{\"_date\":1797634018617}\n\n");
    db_text_append(text, sizeof text, "{}\n");
    fuzz_seed("%s", text);
}

static bool check_database(const char *bytes, size_t length)
{
    return check_file(file_of(bytes, length));
}

static void seed_database(void)
{
    seed_histories();
    fuzz_seed("%s",
              quoted(ALL_TYPES "\n{'T':{'" U1 "':{'r':0.5,'map':['map',[['z',1]]]}}}"));
}

/*
 * Salvage and undo.  The input is the file, and the server is always the same.
 */

static struct ovnha_row_store *server;

MOCK(enum ovnha_result, ovnha_ovsdb_open, const char *method, ovnha_msec deadline,
     struct ovnha_ovsdb **db, struct ovnha_err *err)
{
    (void)method;
    (void)deadline;
    (void)err;
    *db = NULL;
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_ovsdb_get_schema, struct ovnha_ovsdb *db, const char *name,
     json_t **json, ovnha_msec deadline, struct ovnha_err *err)
{
    (void)db;
    (void)name;
    (void)deadline;
    (void)err;
    *json = json_incref(ovnha_row_store_schema(server));
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_row_stream_transact, const char *method,
     const char *database, json_t *operations, const struct ovnha_row_visitor *visitor,
     ovnha_msec deadline, struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    (void)method;
    (void)database;
    (void)deadline;
    for (size_t i = 0; i < json_array_size(operations) && result == OVNHA_OK; i++) {
        const char *table = ovnha_json_string(json_array_get(operations, i), "table");

        result = ovnha_row_store_visit(server, table, visitor, err);
    }
    return result;
}

static void seed_server(void)
{
    char *text = strdup(history("", later));
    struct ovnha_db_log_report report;

    ovnha_row_store_free(server);
    assert_int_equal(ovnha_row_store_load(file_of(text, strlen(text)), NULL, &server,
                                          &report, NO_DEADLINE, NULL),
                     OVNHA_OK);
    free(text);
    seed_histories();
}

/* Every form of a plan can be printed, and the JSON is valid. */
static void check_plan(struct salvage *plan)
{
    json_t *head = json_object();
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    ovnha_salvage_print_json(plan, head, out);
    assert_int_equal(fflush(out), 0);
    json_t *json = json_loadb(text, size, JSON_ALLOW_NUL, NULL);

    assert_non_null(json);
    ovnha_salvage_print_preview(plan, out);
    ovnha_salvage_print_script(plan, NULL, out);
    assert_int_equal(ovnha_salvage_status(plan, NULL), OVNHA_OK);
    fclose(out);
    free(text);
    json_decref(json);
    json_decref(head);
}

/* A later comparison reads the notes of an earlier one, of which one is damaged. */
static void check_notes(const struct ovnha_salvage_request *request, struct salvage *plan)
{
    const char *name = fuzz_below(2) ? "nb" OVNHA_ASIDE_LOST : "nb" OVNHA_SALVAGE_APPLIED;
    char path[PATH_MAX], text[8192];
    struct ovnha_err err = {""};
    struct salvage *again;

    assert_int_equal(ovnha_salvage_remember(plan, &err), OVNHA_OK);
    assert_int_equal(ovnha_salvage_note_applied(plan, &err), OVNHA_OK);
    snprintf(path, sizeof path, "%s/%s", fuzz_directory(), name);
    (void)ovnha_text_file_read(path, text, sizeof text, NULL);
    fuzz_file(name, text, fuzz_damage(text, strlen(text), sizeof text));
    (void)ovnha_salvage_is_in_doubt(request->store, request->entry);
    assert_int_equal(ovnha_salvage_plan(request, &again, &err), OVNHA_OK);
    check_plan(again);
    ovnha_salvage_free(again);
}

static bool check_salvage(const char *bytes, size_t length)
{
    struct ovnha_aside_store store = {.n_places = 1, .place = {{.db = "nb"}}};
    struct ovnha_aside_entry entry = {
        .mark = {.db = "nb", .generation = GENERATION}, .name = "nb", .copied = true};
    struct ovnha_salvage_request request = {
        .store = &store, .entry = &entry, .confirmed = true, .deadline = NO_DEADLINE};
    struct ovnha_err err = {""};
    struct salvage *plan;

    request.all = fuzz_below(2);
    request.force = fuzz_below(2);
    request.is_backup = fuzz_below(4) == 0;
    ovnha_text_copy(store.directory, sizeof store.directory, fuzz_directory());
    ovnha_text_copy(entry.path, sizeof entry.path, file_of(bytes, length));
    if (!fuzz_is_ok(ovnha_salvage_plan(&request, &plan, &err), &err)) {
        return false;
    }
    check_plan(plan);
    if (!request.is_backup) {
        entry.rows = 1;
        check_notes(&request, plan);
    }
    ovnha_salvage_free(plan);
    return true;
}

static bool check_undo(const char *bytes, size_t length)
{
    struct ovnha_undo_request request = {.database = ovnha_database_find("nb"),
                                         .socket = "",
                                         .file = file_of(bytes, length),
                                         .directory = fuzz_directory(),
                                         .node = "node1",
                                         .generation = GENERATION,
                                         .until = 1800000009000,
                                         .deadline = NO_DEADLINE};
    struct ovnha_err err = {""};
    struct ovnha_undo undo;

    request.since = fuzz_below(2) ? 1800000001500 : 1800000002500;
    request.force = fuzz_below(2);
    const bool ok = fuzz_is_ok(ovnha_undo_plan(&request, &undo, &err), &err);

    if (ok && undo.earliest <= request.since) {
        check_plan(undo.changes);
    }
    ovnha_undo_free(&undo);
    return ok;
}

const struct fuzz_target fuzz_targets[] = {
    {"database_record", check_record, seed_record, 2000},
    {"database_framing", check_framing, seed_framing, 2000},
    {"database_file", check_database, seed_database, 1000},
    {"salvage", check_salvage, seed_server, 1000},
    {"undo", check_undo, seed_server, 1000},
    {0},
};
