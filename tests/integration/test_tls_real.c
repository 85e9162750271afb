/* SPDX-License-Identifier: Apache-2.0 */
/* Judges real certificates, and the errors that ovsdb-client logs with them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include <ovnha/daemon.h>
#include <ovnha/spawn.h>

#include "agent/host/checks/tls_check.h"
#include "agent/host/checks/tls_renewal.h"
#include "agent/host/listeners/client_probe.h"
#include "tests/lib/mock.h"

#define DAY 86400

static char directory[] = "/tmp/ovnha-tls.XXXXXX";

static ovnha_msec later(void)
{
    return ovnha_deadline_after(ovnha_now(), 120000);
}

static void shell(const char *script)
{
    const char *const argv[] = {
        "bash", "-ec", ". \"$OVNHA_SRCDIR/tests/lib/certificates.sh\"; eval \"$0\"",
        script, NULL};
    struct ovnha_spawn_result ran;

    if (ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran, later(), NULL) !=
        OVNHA_OK) {
        fail_msg("%s: %s", script, ran.output);
    }
}

static int make_certificates(void **state)
{
    (void)state;
    assert_non_null(mkdtemp(directory));
    assert_int_equal(chdir(directory), 0);
    shell("ca=basicConstraints=CA:TRUE past='9 days ago'\n"
          "sign_for root root root.pem \"$past\" '400 days' $ca\n"
          "sign_for root root root-10.pem \"$past\" '10 days' $ca\n"
          "sign_for root root root-over.pem \"$past\" '2 days ago' $ca\n"
          "sign_for other other other.pem \"$past\" '5 days' $ca\n"
          "sign_for middle root middle.pem \"$past\" '20 days' $ca\n"
          "sign_for a root a.pem \"$past\" '100 days'\n"
          "sign_for a middle deep.pem \"$past\" '100 days'\n"
          "sign_for a root server.pem \"$past\" '100 days' extendedKeyUsage=serverAuth\n"
          "cat deep.pem middle.pem >chain.pem\n"
          "cat root.pem other.pem >root+other.pem\n"
          "cat root-10.pem root-over.pem root.pem >renewed.pem\n"
          "cat other.pem middle.pem root.pem >all.pem\n"
          "cat other.pem middle.pem root-10.pem >all-10.pem");
    return 0;
}

static int remove_certificates(void **state)
{
    (void)state;
    assert_int_equal(chdir(directory), 0);
    shell("rm -r \"$PWD\"");
    return 0;
}

static struct ovnha_tls_verdict verify(const char *cert, const char *cacert)
{
    return ovnha_tls_verify(&(struct ovnha_tls_files){NULL, cert, cacert});
}

static void the_chain_ends_with_its_first_link(void **state)
{
    static const struct {
        const char *cert, *cacert, *file;
        int days;
    } cases[] = {
        {"a.pem", "root.pem", "a.pem", 100},
        {"a.pem", "root-10.pem", "root-10.pem", 10},
        {"a.pem", "root-over.pem", "root-over.pem", -2},
        {"a.pem", "root+other.pem", "a.pem", 100},
        {"a.pem", "renewed.pem", "a.pem", 100},
        {"a.pem", "other.pem", "a.pem", 100},
        {"deep.pem", "all.pem", "all.pem", 20},
        {"deep.pem", "all-10.pem", "all-10.pem", 10},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct ovnha_tls_end end = verify(cases[i].cert, cases[i].cacert).chain;

        assert_string_equal(end.file, cases[i].file);
        assert_int_equal((end.until - end.from + DAY / 2) / DAY, 9 + cases[i].days);
    }
}

static void defects_are_those_that_a_peer_finds(void **state)
{
    static const struct {
        const char *cert, *cacert;
        unsigned defects;
    } cases[] = {
        {"a.pem", "renewed.pem", 0},
        {"chain.pem", "all.pem", 0},
        {"a.pem", "a.key", OVNHA_TLS_UNLOADABLE},
        {"a.pem", "root-over.pem", OVNHA_TLS_OUT_OF_DATE},
        {"server.pem", "root.pem", OVNHA_TLS_NO_CLIENT},
        {"server.pem", "other.pem", OVNHA_TLS_UNTRUSTED | OVNHA_TLS_NO_CLIENT},
        {"chain.pem", "middle.pem", OVNHA_TLS_UNTRUSTED},
        {"chain.pem", "root.pem", OVNHA_TLS_UNTRUSTED | OVNHA_TLS_LACKS_CHAIN},
    };

    (void)state;
    /* Open vSwitch ignores the CAs of the system. */
    shell("mkdir system; cp root.pem system; openssl rehash system");
    setenv("SSL_CERT_DIR", "system", 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct ovnha_tls_verdict verdict = verify(cases[i].cert, cases[i].cacert);

        assert_true(verdict.is_known);
        assert_int_equal(verdict.defects, cases[i].defects);
    }
}

static void use_files(struct ovnha_params *params, const char *cert, const char *cacert)
{
    *params = (struct ovnha_params){
        .settings = {.n_dbs = 1,
                     .db = {{.database = &ovnha_databases[0], .protocol = OVNHA_SSL}}},
        .tls = {{"a.key", cert, cacert}},
        .ovn_rundir = "."};
}

static void expiry_is_that_of_the_certificate_in_use(void **state)
{
    static struct ovnha_params params;
    static struct ovnha_tls_note note;

    (void)state;
    use_files(&params, "a.pem", "all.pem");
    shell("touch -d yesterday ovnnb_db.pid");
    assert_false(ovnha_tls_note_read("ovnnb_db.pid", &note));
    ovnha_tls_read_pem("chain.pem", note.held);
    assert_true(ovnha_tls_note_write("ovnnb_db.pid", &note));
    assert_string_equal(ovnha_tls_first_end(&params).file, "all.pem");

    /* A new server loads the file. */
    shell("touch ovnnb_db.pid");
    assert_string_equal(ovnha_tls_first_end(&params).file, "a.pem");
}

/* The server has a loopback port that it has chosen itself, in $PORT. */
static int start_server(void **state)
{
    char port[8] = "";

    (void)state;
    shell("export OVS_RUNDIR=$PWD ssl=db:OVN_Northbound,SSL\n"
          "ovsdb-tool create nb.db /usr/share/ovn/ovn-nb.ovsschema\n"
          "PATH=$PATH:/usr/sbin ovsdb-server nb.db --detach --no-chdir --pidfile=nb.pid "
          "--log-file=nb.log -vsyslog:off --remote=punix:nb.sock "
          "--remote=db:OVN_Northbound,NB_Global,connections "
          "--private-key=$ssl,private_key --certificate=$ssl,certificate "
          "--ca-cert=$ssl,ca_cert\n"
          "ovn-nbctl --db=unix:$PWD/nb.sock set-connection ptcp:0:127.0.0.1 -- "
          "set NB_Global . external_ids:ovnha-ovndb-generation=g\n"
          "until grep -oP 'listening on port \\K.*' nb.log >port; do sleep 0.1; done");
    FILE *file = fopen("port", "r");

    assert_non_null(file);
    assert_int_equal(fscanf(file, "%7s", port), 1);
    fclose(file);
    return setenv("PORT", port, 1);
}

static int stop_server(void **state)
{
    (void)state;
    shell("kill -KILL $(<nb.pid)");
    return 0;
}

#define PLAIN  " ptcp:$PORT:127.0.0.1"
#define SECURE " pssl:$PORT:127.0.0.1"

static void a_probe_follows_the_rows(void **state)
{
    static const struct {
        const char *command;
        enum ovnha_protocol tried, found;
        enum ovnha_attempt attempt;
        bool is_faulty;
    } steps[] = {
        {"set-connection" PLAIN, OVNHA_TCP, OVNHA_TCP, OVNHA_ATTEMPT_SERVED, false},
        {"set-connection" SECURE, OVNHA_SSL, OVNHA_SSL, OVNHA_ATTEMPT_TLS_FAILED, false},
        {"set-ssl $PWD/{a.key,a.pem,root.pem}", OVNHA_TCP, OVNHA_SSL, OVNHA_ATTEMPT_NONE,
         false},
        {"show", OVNHA_SSL, OVNHA_SSL, OVNHA_ATTEMPT_SERVED, false},
        {"set-connection" PLAIN SECURE, OVNHA_SSL, OVNHA_TCP, OVNHA_ATTEMPT_NONE, true},
        {"set-connection" PLAIN, OVNHA_SSL, OVNHA_TCP, OVNHA_ATTEMPT_NONE, false},
        {"set-connection ptcp:$PORT:127.0.0.2", OVNHA_TCP, OVNHA_TCP,
         OVNHA_ATTEMPT_FAILED, true},
        {"del-connection", OVNHA_TCP, OVNHA_TCP, OVNHA_ATTEMPT_FAILED, true},
    };
    static const struct ovnha_params params = {
        .settings = {.resource = "ovndb",
                     .master_ip = "127.0.0.1",
                     .n_dbs = 1,
                     .db = {{.database = &ovnha_databases[0], .protocol = OVNHA_TCP}}}};
    char method[OVNHA_METHOD_SIZE], local[64];
    const char *port = getenv("PORT");
    const struct ovnha_client_probe probe = {
        .params = &params,
        .method = method,
        .port = port ? (uint16_t)strtoul(port, NULL, 10) : 0,
        .local = {local},
        .generation = "g"};

    (void)state;
    snprintf(local, sizeof local, "unix:%s/nb.sock", directory);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct ovnha_probe_result result = {.rows.is_known = false};

        setenv("COMMAND", steps[i].command, 1);
        shell("eval ovn-nbctl --db=unix:$PWD/nb.sock $COMMAND");
        ovnha_method_active(method, steps[i].tried, "127.0.0.1", probe.port);
        /* A busy machine can exceed the time limit for the rows. */
        for (int n = 0; n < 20 && !result.rows.is_known; n++) {
            ovnha_client_probe(&probe, later(), &result);
        }
        assert_int_equal(result.rows.protocol, steps[i].found);
        assert_int_equal(result.attempt, steps[i].attempt);
        assert_int_equal(result.rows.is_faulty, steps[i].is_faulty);
    }
}

/* Which line a rejected client logs depends on a race with the server, so a script
 * repeats each of them. */
static void a_rejection_is_recognized_without_its_alert(void **state)
{
    static const struct {
        const char *cert, *line;
        enum ovnha_attempt attempt;
        bool is_own_fault, distrusts_itself;
    } cases[] = {
        {"server.pem",
         "SSL_read: error:0A000413:SSL routines::sslv3 alert unsupported certificate",
         OVNHA_ATTEMPT_TLS_FAILED, true, false},
        {"server.pem", "SSL_write: system error (Broken pipe)", OVNHA_ATTEMPT_TLS_FAILED,
         true, false},
        {"server.pem", "SSL_connect: system error (Connection reset by peer)",
         OVNHA_ATTEMPT_FAILED, false, false},
        {"a.pem", "SSL_write: system error (Broken pipe)", OVNHA_ATTEMPT_FAILED, false,
         false},
        {"a.pem", "TLSv1.1 protocol is deprecated", OVNHA_ATTEMPT_FAILED, false, false},
        {"a.pem",
         "TLSv1.1 protocol is deprecated\nTIME|00002|stream_ssl|WARN|"
         "SSL_connect: error:0A000086:SSL routines::certificate verify failed",
         OVNHA_ATTEMPT_TLS_FAILED, false, false},
        {"a.pem",
         "TLSv1.1 protocol is deprecated\nTIME|00002|stream_ssl|ERR|"
         "Private key must be configured to use SSL",
         OVNHA_ATTEMPT_TLS_FAILED, true, false},
        {"chain.pem",
         "SSL_connect: error:0A000086:SSL routines::certificate verify failed",
         OVNHA_ATTEMPT_TLS_FAILED, false, true},
    };
    static struct ovnha_params params;
    const struct ovnha_client_probe probe = {
        .params = &params, .method = "ssl:127.0.0.1:6641", .generation = ""};
    struct ovnha_probe_result result;
    char path[4096];

    (void)state;
    shell(
        "printf '%s\\n' '#!/bin/sh' 'echo \"TIME|00001|stream_ssl|WARN|$LINE\" >&2' 'exit 1' "
        ">ovsdb-client; chmod +x ovsdb-client");
    snprintf(path, sizeof path, "%s:%s", directory, getenv("PATH"));
    setenv("PATH", path, 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        use_files(&params, cases[i].cert, "root.pem");
        setenv("LINE", cases[i].line, 1);
        ovnha_client_probe(&probe, later(), &result);
        assert_int_equal(result.attempt, cases[i].attempt);
        assert_int_equal(result.is_own_fault, cases[i].is_own_fault);
        assert_int_equal(result.distrusts_itself, cases[i].distrusts_itself);
    }
}

/*
 * Renewal.  A process loads a file when that gets a new modification time.
 */

static const char *during_check; /* a script that runs once, or NULL */

MOCK(enum ovnha_result, ovnha_daemon_look, const struct ovnha_daemon_paths *paths,
     struct ovnha_daemon *daemon, struct ovnha_err *err)
{
    (void)paths;
    (void)err;
    *daemon = (struct ovnha_daemon){.pid = getpid()};
    return OVNHA_OK;
}

MOCK(struct ovnha_tls_verdict, ovnha_tls_verify, const struct ovnha_tls_files *tls)
{
    const struct ovnha_tls_verdict verdict = real_ovnha_tls_verify(tls);

    if (during_check) {
        shell(during_check);
        during_check = NULL;
    }
    return verdict;
}

static bool renewal_touches(const char *path)
{
    static const struct ovnha_tls_files tls = {"used.key", "used.pem", "used-ca.pem"};
    const struct ovnha_tls_process process = {
        .pidfile = "./used.pid", .tls = &tls, .concerns = OVNHA_TLS_ANY_DEFECT};
    const int64_t before = ovnha_tls_modified_at(path);

    ovnha_tls_renew(&process);
    return ovnha_tls_modified_at(path) != before;
}

static int start_process(void **state)
{
    (void)state;
    shell("cp a.key used.key; cp a.pem used.pem; cp all.pem used-ca.pem; touch used.pid");
    assert_false(renewal_touches("used.key"));
    return 0;
}

static void a_certificate_that_arrives_during_the_check_is_not_loaded(void **state)
{
    (void)state;
    shell("cp deep.pem used.pem");
    during_check = "cp server.pem used.pem";
    assert_false(renewal_touches("used.key"));
    shell("cp deep.pem used.pem");
    assert_true(renewal_touches("used.key"));
}

static void a_truncated_ca_file_is_not_loaded(void **state)
{
    (void)state;
    shell("truncate -s 100 used-ca.pem");
    assert_false(renewal_touches("used-ca.pem"));
    shell("cp -p root.pem used-ca.pem");
    assert_true(renewal_touches("used-ca.pem"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_chain_ends_with_its_first_link),
        cmocka_unit_test(defects_are_those_that_a_peer_finds),
        cmocka_unit_test(expiry_is_that_of_the_certificate_in_use),
        cmocka_unit_test_setup_teardown(a_probe_follows_the_rows, start_server,
                                        stop_server),
        cmocka_unit_test(a_rejection_is_recognized_without_its_alert),
        cmocka_unit_test_setup(a_certificate_that_arrives_during_the_check_is_not_loaded,
                               start_process),
        cmocka_unit_test_setup(a_truncated_ca_file_is_not_loaded, start_process),
    };

    return cmocka_run_group_tests(tests, make_certificates, remove_certificates);
}
