/* SPDX-License-Identifier: Apache-2.0 */
#include "fake_peer.h"
#include "row_text.h"

#include <sys/stat.h>

#include "libovnha/base/spool.h"

static struct ovnha_err err;

static enum ovnha_result read_record(const char *text, bool skip_columns,
                                     struct ovnha_record_info *info, json_t **rows)
{
    const struct ovnha_record_body body = body_of(quoted(text), strlen(text));
    const struct ovnha_row_visitor visitor = {
        .row = collect, .aux = *rows = json_array(), .skip_columns = skip_columns};
    const enum ovnha_result result =
        ovnha_row_stream_record(&body, info, &visitor, NO_DEADLINE, &err);

    close(body.fd);
    return result;
}

static void a_record_has_rows_and_annotations(void **state)
{
    const char *text =
        " { 'T' : {'1':{'s':'}\\'\\\\'} , '2':null},'E':{},'_date':1700000000123,"
        "'\\u0055':{'3':{}},'_comment':'by me','_is_diff':true}\n";
    struct ovnha_record_info info;
    json_t *rows;

    (void)state;
    assert_int_equal(read_record(text, false, &info, &rows), OVNHA_OK);
    assert_json(rows, "[['T','1',{'s':'}\\'\\\\'}],['T','2',null],['U','3',{}]]");
    assert_true(info.is_diff);
    assert_int_equal(info.date, 1700000000123);
    assert_string_equal(info.comment, "by me");

    assert_int_equal(read_record(text, true, NULL, &rows), OVNHA_OK);
    assert_json(rows, "[['T','1',{}],['T','2',null],['U','3',{}]]");

    assert_int_equal(read_record("{}", false, &info, &rows), OVNHA_OK);
    assert_json(rows, "[]");
    assert_false(info.is_diff || info.date || info.comment[0]);
}

static void tokens_may_span_reads(void **state)
{
    static char text[40000];
    struct ovnha_record_info info;
    json_t *rows;

    (void)state;
    for (int indent = 32700; indent < 32770; indent++) {
        snprintf(text, sizeof text, "%*s%s", indent, "",
                 "{'Table':{'1':{'s':'\\\\\\'é'},'2':null},'_is_diff':true}");
        assert_int_equal(read_record(text, false, &info, &rows), OVNHA_OK);
        assert_json(rows, "[['Table','1',{'s':'\\\\\\'é'}],['Table','2',null]]");
        assert_true(info.is_diff);
    }
}

/* A skipped value does not stay in memory, but a backslash at the end of one read still
 * escapes the first byte of the next. */
static void escapes_in_a_skipped_value_may_span_reads(void **state)
{
    static char text[80000];
    json_t *rows;

    (void)state;
    for (int width = 65500; width < 65530; width++) {
        snprintf(text, sizeof text, "{'T':{'1':{'s':'%*s%s", width, "",
                 "\\\\\\'}\\\\\\\\'},'2':null}}");
        assert_int_equal(read_record(text, true, NULL, &rows), OVNHA_OK);
        assert_json(rows, "[['T','1',{}],['T','2',null]]");
    }
}

static void malformed_records_are_errors(void **state)
{
    static const char *const texts[] = {
        "",
        "[]",
        "{",
        "{'T':{'1':{}}",
        "{'T':{'1':{}},}",
        "{'T':[]}",
        "{'T':{'1':2}}",
        "{'T'{}}",
        "{'T':{'1':{'a':}}}",
        "{}{}",
        "{'_x':true}",
        "{'_is_diff':1}",
        "{T:{}}",
        "{'T':{'1':nul}}",
        "{'T':{'1':null?}}",
        "{'T\t':{}}",
        "{'T':{'1':{'a':'b",
    };
    struct ovnha_record_info info;
    json_t *rows;

    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (read_record(texts[i], false, &info, &rows) != OVNHA_ERR_PROTOCOL) {
            fail_msg("accepted: %s", texts[i]);
        }
        json_decref(rows);
    }
}

static enum ovnha_result refuse(void *calls, const char *table, const char *uuid,
                                json_t *row, struct ovnha_err *why)
{
    (void)table, (void)uuid, (void)row;
    ++*(int *)calls;
    return ovnha_fail(why, OVNHA_ERR_CONFLICT, "enough");
}

static void the_visitor_and_the_deadline_end_a_record(void **state)
{
    const char *text = quoted("{'T':{'1':{},'2':{}},'U':{'3':{}}}");
    const struct ovnha_record_body body = body_of(text, strlen(text));
    int calls = 0;
    const struct ovnha_row_visitor visitor = {.row = refuse, .aux = &calls};

    (void)state;
    assert_int_equal(ovnha_row_stream_record(&body, NULL, &visitor, NO_DEADLINE, &err),
                     OVNHA_ERR_CONFLICT);
    assert_string_equal(err.text, "enough");
    assert_int_equal(ovnha_row_stream_record(&body, NULL, &visitor, 0, &err),
                     OVNHA_ERR_TIMEOUT);
    assert_int_equal(calls, 1);
    close(body.fd);
}

/*
 * Replies.
 */

#define OPERATIONS "{'op':'wait'},{'op':'select','table':'T'}"
#define REQUEST    "{'id':0,'method':'transact','params':['D'," OPERATIONS "]}"

/* A server that sends `reply`, and succeeds if it receives exactly `expected`. */
static pid_t serve(struct peer *peer, const char *reply, const char *expected)
{
    const pid_t pid = fork();

    assert_true(pid >= 0);
    if (pid == 0) {
        peer_accept(peer);
        peer_say(peer, quoted(reply));
        shutdown(peer->fd, SHUT_WR);
        const ssize_t n =
            recv(peer->fd, peer->heard, sizeof peer->heard - 1, MSG_WAITALL);

        _exit(n < 0 || strcmp(peer->heard, quoted(expected)) != 0);
    }
    return pid;
}

static const char *method_of(const struct peer *peer)
{
    static char method[128];

    snprintf(method, sizeof method, "unix:%s", peer->path);
    return method;
}

static enum ovnha_result transact(struct peer *peer, ovnha_msec deadline, json_t **rows)
{
    const struct ovnha_row_visitor visitor = {.row = collect,
                                              .aux = *rows = json_array()};
    json_t *operations = parse_quoted("[" OPERATIONS "]");
    const enum ovnha_result result = ovnha_row_stream_transact(
        method_of(peer), "D", operations, &visitor, deadline, &err);

    json_decref(operations);
    return result;
}

static void a_reply_has_rows_and_an_echo_is_answered(void **state)
{
    const pid_t pid = serve(*state,
                            "{'params':[1],'id':'echo','method':'echo'}"
                            "{'result':[{},{'rows':[{'_uuid':['uuid','1']},{'a':2}]}],"
                            "'error':null,'id':0}",
                            REQUEST "{'id':'echo','result':[1],'error':null}");
    json_t *rows;

    assert_int_equal(transact(*state, generous(), &rows), OVNHA_OK);
    assert_json(rows, "[['T','1',{'_uuid':['uuid','1']}],['T',null,{'a':2}]]");
    peer_reap(pid);
}

static void an_incomplete_reply_is_never_a_success(void **state)
{
    static const struct {
        const char *reply, *text;
        enum ovnha_result result;
    } cases[] = {
        {"{'result':null,'error':{'error':'a','details':'b'}}", "a: b",
         OVNHA_ERR_REFUSED},
        {"{'result':[{'error':'timed out'},null]}", "timed out", OVNHA_ERR_REFUSED},
        {"{'result':[{},{'rows':[]},{'error':'commit'}]}", "commit", OVNHA_ERR_REFUSED},
        {"{'result':[{},{'rows':[]}],'error':'late'}", "late", OVNHA_ERR_REFUSED},
        {"{'result':[{}]}", "the number of results differs", OVNHA_ERR_PROTOCOL},
        {"{'result':[{},{}]}", "no rows", OVNHA_ERR_PROTOCOL},
        {"{'result':[{'rows':[{}]},{'rows':[]}]}", "unexpected", OVNHA_ERR_PROTOCOL},
        {"{'id':0}", "without results", OVNHA_ERR_PROTOCOL},
        {"{'result':[{},{'rows':[{}", "closed the connection", OVNHA_ERR_LOST},
    };
    json_t *rows;

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const pid_t pid = serve(*state, cases[i].reply, REQUEST);

        if (transact(*state, generous(), &rows) != cases[i].result ||
            !strstr(err.text, cases[i].text)) {
            fail_msg("%s: %s", cases[i].reply, err.text);
        }
        json_decref(rows);
        peer_reap(pid);
    }
    assert_int_equal(transact(*state, shortly(), &rows), OVNHA_ERR_TIMEOUT);
    json_decref(rows);
}

static enum ovnha_result collect_result(void *results, size_t index, json_t *result,
                                        struct ovnha_err *why)
{
    (void)why;
    assert_int_equal(index, json_array_size(results));
    json_array_append(results, result);
    return OVNHA_OK;
}

static void a_transaction_is_sent_from_a_spool(void **state)
{
    const pid_t pid = serve(*state, "{'result':[{},{'count':1}],'error':null}", REQUEST);
    const struct ovnha_row_visitor visitor = {.result = collect_result,
                                              .aux = json_array()};
    struct stat status;
    FILE *spool;

    assert_int_equal(ovnha_spool_open(&spool, &err), OVNHA_OK);
    assert_int_equal(fstat(fileno(spool), &status), 0);
    assert_int_equal(status.st_nlink, 0); /* a killed process leaves nothing behind */
    fputs(quoted("," OPERATIONS), spool);
    assert_int_equal(ovnha_row_stream_transact_after(method_of(*state), "D", NULL, spool,
                                                     2, &visitor, generous(), &err),
                     OVNHA_OK);
    assert_json(visitor.aux, "[{},{'count':1}]");
    fclose(spool);
    peer_reap(pid);
}

static void a_spool_that_could_not_be_written_is_not_sent(void **state)
{
    FILE *spool = fopen("/dev/full", "w+");

    assert_non_null(spool);
    fputs(quoted("," OPERATIONS), spool);
    assert_int_equal(ovnha_row_stream_transact_after(method_of(*state), "D", NULL, spool,
                                                     2, NULL, shortly(), &err),
                     OVNHA_ERR_SYSTEM);
    fclose(spool);
}

#define WITH_PEER(TEST) cmocka_unit_test_setup_teardown(TEST, peer_setup, peer_teardown)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_record_has_rows_and_annotations),
        cmocka_unit_test(tokens_may_span_reads),
        cmocka_unit_test(escapes_in_a_skipped_value_may_span_reads),
        cmocka_unit_test(malformed_records_are_errors),
        cmocka_unit_test(the_visitor_and_the_deadline_end_a_record),
        WITH_PEER(a_reply_has_rows_and_an_echo_is_answered),
        WITH_PEER(an_incomplete_reply_is_never_a_success),
        WITH_PEER(a_transaction_is_sent_from_a_spool),
        WITH_PEER(a_spool_that_could_not_be_written_is_not_sent),
    };

    return cmocka_run_group_tests_name("row_stream", tests, NULL, NULL);
}
