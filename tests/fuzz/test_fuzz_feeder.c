/* SPDX-License-Identifier: Apache-2.0 */
/* Damaged records, messages, questions and answers for the feeder.
 *
 *   OVNHA_FUZZ_ROUNDS=N, OVNHA_FUZZ_SEED=N   as for test_fuzz */
#include "damaged_rows.h"

#include <nettle/base16.h>

#include <ovnha/text.h>

#include "feeder/adapter.h"
#include "feeder/answer.h"
#include "feeder/session.h"
#include "libovnha/base/digest.h"

#define U3 "b0000000-0000-0000-0000-000000000003"

struct database {
    int fd;
    char path[32];
};

static void append_record(const struct database *database, const char *text,
                          size_t length)
{
    uint8_t digest[SHA1_DIGEST_SIZE];
    char hex[2 * SHA1_DIGEST_SIZE + 1] = "";
    struct sha1_ctx sha1;

    sha1_init(&sha1);
    sha1_update(&sha1, length, (const uint8_t *)text);
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    assert_true(dprintf(database->fd, "OVSDB JSON %zu %s\n", length, hex) > 0);
    assert_int_equal(write(database->fd, text, length), length);
}

/* `record` may be NULL. */
static struct database database_of(const char *record)
{
    struct database database = {.fd = memfd_create("database", 0)};

    snprintf(database.path, sizeof database.path, "/proc/self/fd/%d", database.fd);
    append_record(&database, quoted(ALL_TYPES), strlen(ALL_TYPES));
    if (record) {
        append_record(&database, quoted(record), strlen(record));
    }
    return database;
}

/* Runs `round` with each seed.  It returns whether its input was accepted. */
static void run_rounds(bool (*round)(long seed))
{
    const char *rounds_text = getenv("OVNHA_FUZZ_ROUNDS"),
               *seed_text = getenv("OVNHA_FUZZ_SEED");
    const long first = seed_text ? strtol(seed_text, NULL, 10) : 1;
    const long rounds = rounds_text ? strtol(rounds_text, NULL, 10) : 2000;
    long n_accepted = 0;

    for (long seed = first; seed < first + rounds; seed++) {
        srand48(seed);
        n_accepted += round(seed);
    }
    assert_true(rounds < 1000 || (n_accepted > 0 && n_accepted < rounds));
}

/*
 * Records.
 */

/* Closes the database.  Reads it in small pieces, which end at every kind of place. */
static bool sum_rows(struct database database, uint64_t *sum)
{
    static const uint8_t key[FEEDER_KEY_SIZE];
    static struct feeder_file file;
    struct feeder_rows rows = {.schema = &file.schema};
    struct feeder_scan scan;

    assert_true(feeder_file_open(&file, database.path, NULL, key));
    feeder_file_select(&file, file.first, file.log.size);
    file.reader.read_ahead = 1 + (size_t)lrand48() % 40;
    feeder_scan_init(&scan, &file, &rows, NULL);
    while (feeder_scan_step(&scan)) {
    }
    *sum = 0;
    for (size_t i = 0; i < rows.n; i++) {
        *sum += rows.row[i].is_present ? rows.row[i].hash : 0;
    }
    assert_true(file.result == OVNHA_OK || file.err.text[0]);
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

        append_record(&database, record, strlen(record));
        assert_true(sum_rows(database, sum));
        free(record);
    }
    json_decref(plain);
    ovnha_row_store_free(store);
    return ok;
}

static bool record_round(long seed)
{
    const struct database database = database_of(sample);
    char text[sizeof sample];
    uint64_t sum, expected;

    memcpy(text, quoted(sample), sizeof text);
    const size_t length = damage(text, sizeof text - 1);

    append_record(&database, text, length);
    const bool accepted = sum_rows(database, &sum);

    if (accepted && sum_compacted(text, length, &expected) && sum != expected) {
        fail_msg("OVNHA_FUZZ_SEED=%ld: %.*s", seed, (int)length, text);
    }
    return accepted;
}

/* A file's hashes are those of the same file after a compaction, or it is refused. */
static void damaged_records(void **state)
{
    (void)state;
    run_rounds(record_round);
}

/*
 * Sessions.
 */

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
    {QUESTION, NULL},
    {ANSWER, NULL},
    {ACTIVE, "{'id':'feeder-monitor','result':{},'error':null}"},
    {ACTIVE, "{'id':null,'method':'update','params':['D',{'T':{'" U3
             "':{'old':{},'new':" ROW "}}}]}{'id':'echo','method':'echo','params':[]}"},
    {QUESTION, NULL},
    {ANSWER, NULL},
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
        n = 1 + (size_t)lrand48() % length;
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

    if (feeder_question_parse(text, &question)) {
        assert_true(feeder_file_open(&file, active->path, NULL, question.key));
        char *line = feeder_json_to_line(feeder_answer(&question, &file));

        snprintf(text, size, "%s", line);
        free(line);
        feeder_file_close(&file);
    }
}

static void play_line(struct feeder_session *session, const struct database *active,
                      size_t i, bool is_damaged)
{
    static char text[4096], relayed[sizeof text];
    const enum sender sender = script[i].sender;
    const char *question = feeder_session_question(session);

    ovnha_text_copy(text, sizeof text,
                    sender == ANSWER     ? relayed
                    : sender == QUESTION ? (question ? question : "none")
                                         : quoted(script[i].text));
    const size_t length = is_damaged ? damage(text, strlen(text)) : strlen(text);

    text[length] = '\0';
    if (sender == QUESTION) {
        snprintf(relayed, sizeof relayed, "%.4000s ", text);
        answer(active, relayed, sizeof relayed);
    } else if (sender == ANSWER) {
        feeder_session_answer(session, text);
        while (feeder_session_work(session)) {
        }
    } else {
        deliver(session, sender, text, length);
    }
}

/* Returns whether the replica gets a reply. */
static bool play(size_t damaged_line, long seed)
{
    const struct database replica = database_of(sample), active = database_of(sample);
    struct gate_buffer to_active = {0}, to_replica = {0};
    struct feeder_session session = {.config = {.path = replica.path,
                                                .database = "D",
                                                .to_active = &to_active,
                                                .to_replica = &to_replica}};

    for (size_t i = 0; i < N_LINES; i++) {
        play_line(&session, &active, i, i == damaged_line);
    }
    const bool has_replied = session.state == FEEDER_STATE_APPLYING;

    if (session.state == FEEDER_STATE_FAILED &&
        (!session.err.text[0] || session.failure == FEEDER_DAMAGED)) {
        fail_msg("OVNHA_FUZZ_SEED=%ld: line %zu: %s", seed, damaged_line,
                 session.err.text);
    }
    feeder_session_free(&session);
    gate_buffer_consume(&to_active, to_active.length);
    gate_buffer_consume(&to_replica, to_replica.length);
    assert_int_equal(gate_buffer_total(), 0);
    close(replica.fd);
    close(active.fd);
    return has_replied;
}

static bool session_round(long seed)
{
    return play((size_t)lrand48() % N_LINES, seed);
}

/* A failure has a reason, and never blames the replica's intact file. */
static void damaged_sessions(void **state)
{
    (void)state;
    assert_true(play(N_LINES, 0));
    run_rounds(session_round);
}

/*
 * The adapter.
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
static bool play_adapter(size_t damaged_line)
{
    const ovnha_msec step = lrand48() % 50;
    struct gate_buffer to_relay = {0}, to_session = {0};
    struct feeder_adapter adapter;
    char text[4096];

    feeder_adapter_init(&adapter, "D", true, &to_relay, &to_session);
    feeder_adapter_begin_session(&adapter);
    for (size_t i = 0; i < N_ADAPTER_LINES; i++) {
        if (!adapter_script[i].text) {
            feeder_adapter_end_session(&adapter);
            feeder_adapter_begin_session(&adapter);
            continue;
        }
        ovnha_text_copy(text, sizeof text, quoted(adapter_script[i].text));
        gate_buffer_append(
            adapter_script[i].from_relay ? &adapter.relay.bytes : &adapter.session.bytes,
            text, i == damaged_line ? damage(text, strlen(text)) : strlen(text));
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

static bool adapter_round(long seed)
{
    (void)seed;
    return play_adapter((size_t)lrand48() % N_ADAPTER_LINES);
}

static void damaged_adapter_input(void **state)
{
    (void)state;
    assert_true(play_adapter(N_ADAPTER_LINES));
    run_rounds(adapter_round);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(damaged_records),
                                       cmocka_unit_test(damaged_sessions),
                                       cmocka_unit_test(damaged_adapter_input)};

    return cmocka_run_group_tests_name("fuzz_feeder", tests, NULL, NULL);
}
