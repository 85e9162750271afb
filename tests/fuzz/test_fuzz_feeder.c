/* SPDX-License-Identifier: Apache-2.0 */
/* Records, messages, questions and answers for the feeder. */
#include "records.h"

#include <fcntl.h>

#include <ovnha/text.h>

#include "feeder/adapter.h"
#include "feeder/answer.h"
#include "feeder/kept.h"
#include "feeder/session.h"

#define U3 "b0000000-0000-0000-0000-000000000003"

struct database {
    int fd;
    char path[32];
};

/* `record` may be NULL. */
static struct database database_of(const char *record)
{
    struct database database = {.fd = memfd_create("database", 0)};

    snprintf(database.path, sizeof database.path, "/proc/self/fd/%d", database.fd);
    append_record(database.fd, quoted(ALL_TYPES), strlen(ALL_TYPES));
    if (record) {
        append_record(database.fd, quoted(record), strlen(record));
    }
    return database;
}

/*
 * Records.
 */

/* Damaged kept hashes are refused. */
static void check_kept(const struct feeder_rows *rows, const uint8_t key[FEEDER_KEY_SIZE])
{
    struct feeder_kept kept = {.rows.schema = rows->schema};
    const char *path = fuzz_file("hashes", "", 0);
    char stored[4096], damaged[sizeof stored];

    if (feeder_kept_store(&(struct feeder_kept){.rows = *rows}, path, key) != 0) {
        return; /* the file system has little space */
    }
    assert_true(feeder_kept_load(&kept, path, key));
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const size_t length = (size_t)read(fd, stored, sizeof stored - 1);

    close(fd);
    assert_in_range(length, 1, sizeof stored - 1);
    const size_t n = fuzz_damage(memcpy(damaged, stored, length), length, sizeof damaged);

    fuzz_file("hashes", damaged, n);
    assert_true(!feeder_kept_load(&kept, path, key) ||
                (n == length && memcmp(damaged, stored, n) == 0));
    feeder_kept_free(&kept);
}

/* Closes the database.  Reads it in small pieces, which end at every kind of place. */
static bool sum_rows(struct database database, uint64_t *sum)
{
    static const uint8_t key[FEEDER_KEY_SIZE];
    static struct feeder_file file;
    struct feeder_rows rows = {.schema = &file.schema};
    struct feeder_scan scan;

    assert_true(feeder_file_open(&file, database.path, NULL, key));
    feeder_file_select(&file, file.first, file.log.size);
    file.reader.read_ahead = 1 + fuzz_below(40);
    feeder_scan_init(&scan, &file, &rows, NULL);
    while (feeder_scan_step(&scan)) {
    }
    *sum = 0;
    for (size_t i = 0; i < rows.n; i++) {
        *sum += rows.row[i].is_present ? rows.row[i].hash : 0;
    }
    assert_true(file.result == OVNHA_OK || file.err.text[0]);
    check_kept(&rows, key);
    feeder_scan_free(&scan);
    feeder_rows_free(&rows);
    feeder_file_close(&file);
    close(database.fd);
    return file.result == OVNHA_OK;
}

static bool apply(struct ovnha_row_store *store, const char *text, size_t length)
{
    const struct ovnha_record_body body = body_of(text, length);
    const bool ok =
        ovnha_row_store_apply_record(store, &body, NO_DEADLINE, NULL) == OVNHA_OK;

    close(body.fd);
    return ok;
}

/* Hashes what the row store makes of the sample and `text`, as a compacted file. */
static bool sum_compacted(const char *text, size_t length, uint64_t *sum)
{
    struct ovnha_row_store *store = store_of(ALL_TYPES);
    json_t *plain = json_loadb(text, length, JSON_REJECT_DUPLICATES, NULL);
    const bool ok = plain && apply(store, quoted(sample), strlen(sample)) &&
                    apply(store, text, length);

    if (ok) {
        const struct database database = database_of(NULL);
        const struct ovnha_row_visitor visitor = {.row = rebuild, .aux = json_object()};

        assert_int_equal(ovnha_row_store_visit(store, NULL, &visitor, NULL), OVNHA_OK);
        char *record = feeder_json_to_line(visitor.aux);

        append_record(database.fd, record, strlen(record));
        assert_true(sum_rows(database, sum));
        free(record);
    }
    json_decref(plain);
    ovnha_row_store_free(store);
    return ok;
}

/* A file's hashes are those of the same file after a compaction, or it is refused. */
static bool check_record(const char *bytes, size_t length)
{
    const struct database database = database_of(sample);
    uint64_t sum, expected;

    append_record(database.fd, bytes, length);
    const bool accepted = sum_rows(database, &sum);

    if (accepted && sum_compacted(bytes, length, &expected)) {
        assert_int_equal(sum, expected);
    }
    return accepted;
}

/*
 * Sessions.  An input replaces one line of a script.  Its first byte selects the line,
 * from 'A' on.
 */

#define FIRST_LINE 'A'

/* Questions and answers depend on the session's random key, so they are not in the input.
 * Any other text than this one damages them at random. */
#define INTACT "intact"

enum sender { REPLICA, ACTIVE, QUESTION, ANSWER };

#define ROW "{'_version':['uuid','" U3 "'],'s':'x\\\\','map':['map',[['k',1.5]]]}"

static const struct {
    enum sender sender;
    const char *text;
} script[] = {
    {REPLICA, "{'id':1,'method':'get_server_id','params':[]}"},
    {ACTIVE, "{'id':1,'result':'" U3 "','error':null}"},
    {REPLICA, "{'id':2,'method':'get_schema','params':['D']}"},
    {ACTIVE, "{'id':2,'result':" ALL_TYPES ",'error':null}"},
    {REPLICA, "{'id':3,'method':'monitor','params':['D','D',{}]}"},
    {QUESTION, INTACT},
    {ANSWER, INTACT},
    {ACTIVE, "{'id':'feeder-monitor','result':{},'error':null}"},
    {ACTIVE, "{'id':null,'method':'update','params':['D',{'T':{'" U3
             "':{'old':{},'new':" ROW "}}}]}{'id':'echo','method':'echo','params':[]}"},
    {QUESTION, INTACT},
    {ANSWER, INTACT},
    {ACTIVE, "{'id':'r1','method':'echo','params':[]}"},
    {ACTIVE,
     "{'id':'feeder-select','result':[{'rows':[" ROW "]},{'rows':[]}],'error':null}"},
    {REPLICA, "{'id':'echo','method':'echo','params':[]}"},
};

#define N_LINES (sizeof script / sizeof script[0])

static void deliver(struct feeder_session *session, enum sender sender, const char *text,
                    size_t length)
{
    for (size_t n; length > 0; text += n, length -= n) {
        n = 1 + fuzz_below(length);
        (sender == ACTIVE ? feeder_session_from_active
                          : feeder_session_from_replica)(session, text, n);
        while (feeder_session_work(session)) {
        }
    }
}

/* Replaces the question in `text` with its answer. */
static void answer(const struct database *active, char *text, size_t size)
{
    static struct feeder_question question;
    static struct feeder_file file;

    if (feeder_question_parse(text, &question) == FEEDER_QUESTION_VALID) {
        assert_true(feeder_file_open(&file, active->path, NULL, question.key));
        char *line = feeder_json_to_line(feeder_answer(&question, &file));

        snprintf(text, size, "%s", line);
        free(line);
        feeder_file_close(&file);
    }
}

static void relay(struct feeder_session *session, const struct database *active,
                  enum sender sender, bool is_damaged)
{
    static char text[4096], relayed[sizeof text];
    const char *question = feeder_session_question(session);

    ovnha_text_copy(text, sizeof text,
                    sender == ANSWER ? relayed : (question ? question : "none"));
    if (is_damaged) {
        fuzz_damage(text, strlen(text), sizeof text);
    }
    if (sender == QUESTION) {
        snprintf(relayed, sizeof relayed, "%.4000s ", text);
        answer(active, relayed, sizeof relayed);
    } else {
        feeder_session_answer(session, text);
        while (feeder_session_work(session)) {
        }
    }
}

/* A failure has a reason, and never blames the replica's intact file.  Returns whether
 * the replica gets a reply. */
static bool check_session(const char *bytes, size_t length)
{
    const struct database replica = database_of(sample), active = database_of(sample);
    struct gate_buffer to_active = {0}, to_replica = {0};
    struct feeder_session session = {.config = {.path = replica.path,
                                                .database = "D",
                                                .to_active = &to_active,
                                                .to_replica = &to_replica}};

    for (size_t i = 0; i < N_LINES; i++) {
        const bool is_input = bytes[0] == (char)(FIRST_LINE + i);
        const char *text = is_input ? bytes + 1 : quoted(script[i].text);

        if (script[i].sender == QUESTION || script[i].sender == ANSWER) {
            relay(&session, &active, script[i].sender, strcmp(text, INTACT) != 0);
        } else {
            deliver(&session, script[i].sender, text,
                    is_input ? length - 1 : strlen(text));
        }
    }
    const bool has_replied = session.state == FEEDER_STATE_APPLYING;

    if (session.state == FEEDER_STATE_FAILED) {
        assert_true(session.err.text[0]);
        assert_int_not_equal(session.failure, FEEDER_DAMAGED);
    }
    feeder_session_free(&session);
    gate_buffer_consume(&to_active, to_active.length);
    gate_buffer_consume(&to_replica, to_replica.length);
    assert_int_equal(gate_buffer_total(), 0);
    close(replica.fd);
    close(active.fd);
    return has_replied;
}

static void seed_session(void)
{
    for (size_t i = 0; i < N_LINES; i++) {
        fuzz_seed("%c%s", (char)(FIRST_LINE + i), quoted(script[i].text));
    }
}

/*
 * The adapter.  Its inputs have the same form.
 */

#define UPDATES "{'T':{'" U3 "':{'old':{},'new':" ROW "}}}"
#define UPDATE2(ROW_UPDATE)                                                              \
    "{'id':null,'method':'update2','params':['m',{'T':{'" U3 "':" ROW_UPDATE "}}]}"

/* A line without a text stands for the start of the next session. */
static const struct {
    bool from_relay;
    const char *text;
} adapter_script[] = {
    {false, "{'id':'adapter-schema','result':" ALL_TYPES ",'error':null}"},
    {true, "{'id':1,'method':'get_schema','params':['_Server']}"},
    {true, "{'id':2,'method':'monitor_cond','params':['_Server',['m'],{}]}"},
    {true, "{'id':3,'method':'monitor_cond_since','params':['D',['m','D'],{},'" U3 "']}"},
    {false, "{'id':'adapter-monitor','result':" UPDATES ",'error':null}"},
    {true, "{'id':4,'method':'transact','params':['D']}"},
    {false, NULL},
    {true, "{'id':'echo','method':'echo','params':[]}"},
    {false, "{'id':'adapter-schema','result':" ALL_TYPES ",'error':null}"},
    {false, "{'id':'adapter-monitor','result':{'T':{'" U3 "':{'old':{}}}},'error':null}"},
    {false, "{'id':null,'method':'update','params':['m'," UPDATES "]}"},
    {false, "{'id':'adapter-differences','result':{},'error':null}"},
    {false, UPDATE2("{'delete':null}")},
    {false,
     UPDATE2("{'insert':{'set':['set',['a','b']],'map':['map',[['k',1],['l',2]]]}}")},
    {true, "{'id':'adapter-receipt','result':[],'error':null}"},
    {false, UPDATE2("{'modify':{'i':7,'set':['set',['b','c']],'opt':true,'few':3}}")},
    {false, UPDATE2("{'modify':{'map':['map',[['k',1],['l',3],['m',4]]],'set':'d'}}")},
    {false, "{'id':'echo','method':'echo','params':[]}"},
};

#define N_ADAPTER_LINES (sizeof adapter_script / sizeof adapter_script[0])

/* The digest depends only on the rows, not on the changes that led to them. */
static void check_digest(struct feeder_ledger *ledger)
{
    struct feeder_digest digest;

    feeder_digest_init(&digest, ledger->schema.json);
    for (size_t i = 0; i < ledger->rows.n; i++) {
        const struct feeder_row *row = &ledger->rows.row[i];
        struct feeder_values values =
            feeder_values_of(feeder_rows_table(&ledger->rows, row),
                             feeder_store_load(&ledger->store, row->text));

        if (row->is_present) {
            feeder_digest_toggle(&digest, row->uuid, &values);
        }
        assert_true(feeder_values_free(&values) || !row->is_present);
    }
    assert_memory_equal(&digest.sum, &ledger->digest.sum, sizeof digest.sum);
}

/* Returns whether the relay follows the second session.  It is busy for a random number
 * of lines, whose changes are merged. */
static bool check_adapter(const char *bytes, size_t length)
{
    const ovnha_msec step = (ovnha_msec)fuzz_below(50);
    struct gate_buffer to_relay = {0}, to_session = {0};
    struct feeder_adapter adapter;

    feeder_adapter_init(&adapter, "D", true, &to_relay, &to_session);
    feeder_adapter_begin_session(&adapter);
    for (size_t i = 0; i < N_ADAPTER_LINES; i++) {
        if (!adapter_script[i].text) {
            feeder_adapter_end_session(&adapter);
            feeder_adapter_begin_session(&adapter);
            continue;
        }
        const bool is_input = bytes[0] == (char)(FIRST_LINE + i);
        const char *text = is_input ? bytes + 1 : quoted(adapter_script[i].text);

        gate_buffer_append(adapter_script[i].from_relay ? &adapter.relay.bytes
                                                        : &adapter.session.bytes,
                           text, is_input ? length - 1 : strlen(text));
        feeder_adapter_work(&adapter, step * (ovnha_msec)i);
    }
    const bool is_current = adapter.is_current;

    feeder_adapter_end_session(&adapter);
    feeder_adapter_work(&adapter, 0);
    const bool follows = !adapter.problem && is_current && adapter.ledger.n_present == 1;

    if (follows) {
        check_digest(&adapter.ledger);
    }
    feeder_adapter_free(&adapter);
    gate_buffer_consume(&to_relay, to_relay.length);
    gate_buffer_consume(&to_session, to_session.length);
    assert_int_equal(gate_buffer_total(), 0);
    return follows;
}

static void seed_adapter(void)
{
    for (size_t i = 0; i < N_ADAPTER_LINES; i++) {
        if (adapter_script[i].text) {
            fuzz_seed("%c%s", (char)(FIRST_LINE + i), quoted(adapter_script[i].text));
        }
    }
}

const struct fuzz_target fuzz_targets[] = {
    {"feeder_record", check_record, seed_record, 2000},
    {"feeder_session", check_session, seed_session, 2000},
    {"feeder_adapter", check_adapter, seed_adapter, 2000},
    {0},
};
