/* SPDX-License-Identifier: Apache-2.0 */
#include "real_server.h"

#include <ovnha/database.h>

#include "cli/view/cluster.h"
#include "cli/move/outage.h"

/* The client that measures an outage, over TCP and over TLS: what a server that serves,
 * one that is read-only, and one of another authority are to it. */

/* A key and a certificate of its own, by which it is also an authority. */
struct identity {
    char key[96], certificate[96];
};

static struct identity make_identity(const struct place *place, const char *name)
{
    struct identity identity;

    snprintf(identity.key, sizeof identity.key, "%s/%s.key", place->dir, name);
    snprintf(identity.certificate, sizeof identity.certificate, "%s/%s.pem", place->dir,
             name);
    const char *const argv[] = {"openssl",  "req",
                                "-x509",    "-newkey",
                                "rsa:2048", "-nodes",
                                "-days",    "2",
                                "-subj",    "/CN=ovn",
                                "-keyout",  identity.key,
                                "-out",     identity.certificate,
                                NULL};

    run_program(argv);
    return identity;
}

/* Listens with TLS beside its socket; the port. */
static uint16_t start_with_tls(struct server *server, const struct identity *own,
                               const struct identity *authority)
{
    const uint16_t port = free_port();
    char remote[64], key[128], certificate[128], ca[128];
    const char *const more[] = {remote, key, certificate, ca, NULL};

    snprintf(remote, sizeof remote, "--remote=pssl:%u:127.0.0.1", port);
    snprintf(key, sizeof key, "--private-key=%s", own->key);
    snprintf(certificate, sizeof certificate, "--certificate=%s", own->certificate);
    snprintf(ca, sizeof ca, "--ca-cert=%s", authority->certificate);
    start_server_with(server, more);
    return port;
}

/* `params`: nvpair elements.  Its local sockets are in the test's directory. */
static void parse_cluster(struct ovnha_cli_cluster *cluster, const struct place *place,
                          const char *params)
{
    struct ovnha_err err = {""};
    char text[4096];

    snprintf(text, sizeof text,
             "<cib><configuration><resources><primitive id='ovndb' class='ocf' "
             "provider='ovnha' type='ovndb-servers'><instance_attributes>"
             "<nvpair name='master_ip' value='127.0.0.1'/>"
             "<nvpair name='ovn_rundir' value='%s'/>%s"
             "</instance_attributes></primitive></resources></configuration></cib>",
             place->dir, params);
    if (ovnha_cli_cluster_parse("<pacemaker-result/>", text, NULL, cluster, &err) !=
        OVNHA_OK) {
        fail_msg("%s", err.text);
    }
}

#define PARAM(name) "<nvpair name='" name "' value='%s'/>"

/* A resource with these files; NULL: over TCP. */
static void make_cluster(struct ovnha_cli_cluster *cluster, const struct place *place,
                         uint16_t port, const struct identity *own,
                         const struct identity *authority)
{
    char params[1024], number[8];

    snprintf(number, sizeof number, "%u", port);
    snprintf(params, sizeof params,
             PARAM("nb_master_port") PARAM("nb_master_protocol")
                 PARAM("ovn_nb_db_privkey") PARAM("ovn_nb_db_cert")
                     PARAM("ovn_nb_db_cacert"),
             number, own ? "ssl" : "tcp", own ? own->key : "",
             own ? own->certificate : "", own ? authority->certificate : "");
    parse_cluster(cluster, place, params);
}

static const char *measured = "nb";

static void begin(const struct ovnha_cli_cluster *cluster,
                  struct ovnha_cli_outage *outage)
{
    struct ovnha_err err = {""};

    if (!ovnha_cli_outage_begin(cluster, ovnha_database_find(measured), outage, &err)) {
        fail_msg("%s", err.text);
    }
}

/* One measurement, which lasts that long, or until the first success after it. */
static struct ovnha_cli_outage_result measure(const struct ovnha_cli_cluster *cluster,
                                              int ms, int patience_ms)
{
    struct ovnha_cli_outage outage;
    struct ovnha_cli_outage_result result;

    begin(cluster, &outage);
    poll(NULL, 0, ms);
    ovnha_cli_outage_end(&outage, patience_ms, 0, &result);
    return result;
}

/* A machine that is busy may be too slow for the first measurements. */
static void expect_writes(const struct ovnha_cli_cluster *cluster)
{
    const ovnha_msec deadline = generous();
    struct ovnha_cli_outage_result result;

    do {
        assert_false(ovnha_deadline_passed(deadline, ovnha_now()));
        result = measure(cluster, 500, GENEROUS_MS);
    } while (result.successes < 2);
    assert_true(result.at_last);
    assert_true(result.longest_ms >= 0);
}

/* It is reported before the move.  On a busy machine the first write may time out, which
 * is no refusal. */
static void expect_refusal(const struct ovnha_cli_cluster *cluster, const char *reason)
{
    const ovnha_msec deadline = generous();
    struct ovnha_cli_outage outage;
    struct ovnha_cli_outage_result result;
    struct ovnha_err err = {""};

    while (ovnha_cli_outage_begin(cluster, ovnha_database_find(measured), &outage,
                                  &err)) {
        ovnha_cli_outage_end(&outage, 0, 0, &result);
        assert_int_equal(result.successes, 0);
        assert_false(ovnha_deadline_passed(deadline, ovnha_now()));
    }
    if (!strstr(err.text, reason)) {
        fail_msg("no '%s' in '%s'", reason, err.text);
    }
}

static void expect_no_writes(const struct ovnha_cli_cluster *cluster)
{
    expect_refusal(cluster, "a test write to ");
}

static void turn_read_only(const struct server *server)
{
    tell(server, "ovsdb-server/set-active-ovsdb-server", "unix:/nowhere/at/all");
    tell(server, "ovsdb-server/connect-active-ovsdb-server", NULL);
}

static void test_over_tcp(void **state)
{
    struct place *place = *state;
    struct server *server = &place->servers[0];
    struct ovnha_cli_cluster cluster;
    const uint16_t port = free_port();
    char remote[64];

    SKIP_WITHOUT_SERVERS();
    snprintf(remote, sizeof remote, "--remote=ptcp:%u:127.0.0.1", port);
    start_server_with(server, (const char *const[]){remote, NULL});
    make_cluster(&cluster, place, port, NULL, NULL);
    expect_writes(&cluster);

    /* An outage that has begun before the measurement counts from its first attempt. */
    struct ovnha_cli_outage outage;
    struct ovnha_cli_outage_result result;
    const ovnha_msec deadline = generous();

    do { /* a measurement without any success does not wait for one */
        assert_false(ovnha_deadline_passed(deadline, ovnha_now()));
        assert_int_equal(kill(server->pid, SIGSTOP), 0);
        assert_int_equal(waitpid(server->pid, NULL, WUNTRACED), server->pid);
        begin(&cluster, &outage);
        poll(NULL, 0, 1000);
        assert_int_equal(kill(server->pid, SIGCONT), 0);
        poll(NULL, 0, 500);
        ovnha_cli_outage_end(&outage, GENEROUS_MS, 0, &result);
    } while (result.successes == 0);
    assert_true(result.longest_ms >= 1000);

    turn_read_only(server);
    expect_no_writes(&cluster);
    tell(server, "ovsdb-server/disconnect-active-ovsdb-server", NULL);
    expect_writes(&cluster);
    kill_server(server);
    expect_no_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
}

static void test_over_tls(void **state)
{
    struct place *place = *state;
    struct server *server = &place->servers[0];
    struct ovnha_cli_cluster cluster;

    SKIP_WITHOUT_SERVERS();
    const struct identity own = make_identity(place, "own");
    const uint16_t port = start_with_tls(server, &own, &own);

    make_cluster(&cluster, place, port, &own, &own);
    expect_writes(&cluster);
    turn_read_only(server);
    expect_no_writes(&cluster);
    tell(server, "ovsdb-server/disconnect-active-ovsdb-server", NULL);
    expect_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
}

/* Neither side takes the other for what it is not. */
static void test_another_authority(void **state)
{
    struct place *place = *state;
    struct ovnha_cli_cluster cluster;

    SKIP_WITHOUT_SERVERS();
    const struct identity own = make_identity(place, "own");
    const struct identity other = make_identity(place, "other");
    const uint16_t port = start_with_tls(&place->servers[0], &own, &own);

    make_cluster(&cluster, place, port, &own, &other);
    expect_no_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
    make_cluster(&cluster, place, port, &other, &own);
    expect_no_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
    make_cluster(&cluster, place, port, NULL, NULL);
    expect_no_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
    make_cluster(&cluster, place, port, &own, &own);
    expect_writes(&cluster);
    ovnha_cli_cluster_free(&cluster);
}

/* A Southbound server as ovn-ctl starts it, set up as in OVN's RBAC tutorial. */
static uint16_t start_with_rbac(struct place *place, const struct identity *own)
{
    struct server *server = &place->servers[0];
    const uint16_t port = free_port();
    char db[160], target[64], link[128];

    snprintf(db, sizeof db, "--db=%s", server->method);
    snprintf(target, sizeof target, "pssl:%u:127.0.0.1", port);
    snprintf(link, sizeof link, "%s/ovnsb_db.sock", place->dir);
    run_program((const char *const[]){"ovsdb-tool", "create", server->database,
                                      "/usr/share/ovn/ovn-sb.ovsschema", NULL});
    start_server_with(
        server, (const char *const[]){"--remote=db:OVN_Southbound,SB_Global,connections",
                                      "--private-key=db:OVN_Southbound,SSL,private_key",
                                      "--certificate=db:OVN_Southbound,SSL,certificate",
                                      "--ca-cert=db:OVN_Southbound,SSL,ca_cert", NULL});
    assert_int_equal(symlink(server->socket, link), 0);
    run_program((const char *const[]){"ovn-sbctl", db, "set-ssl", own->key,
                                      own->certificate, own->certificate, NULL});
    run_program((const char *const[]){"ovn-sbctl", db, "set-connection",
                                      "role=ovn-controller", target, NULL});
    /* A later request is served after the listener has been opened. */
    run_program((const char *const[]){"ovn-sbctl", db, "get-connection", NULL});
    return port;
}

/* A read-only phase is an outage, also for a client that RBAC restricts. */
static void expect_outage(const struct ovnha_cli_cluster *cluster,
                          const struct server *server)
{
    struct ovnha_cli_outage outage;
    struct ovnha_cli_outage_result result;

    expect_writes(cluster);
    begin(cluster, &outage);
    assert_memory_equal(outage.method, "ssl:", 4);
    turn_read_only(server);
    ovnha_cli_outage_end(&outage, 0, 0, &result);
    assert_false(result.at_last);
    expect_refusal(cluster, "read only mode");
    tell(server, "ovsdb-server/disconnect-active-ovsdb-server", NULL);
    expect_writes(cluster);
}

static void test_rbac(void **state)
{
    struct place *place = *state;
    struct ovnha_cli_cluster cluster;
    char params[1024], port[8];

    SKIP_WITHOUT_SERVERS();
    const struct identity own = make_identity(place, "own");

    measured = "sb";
    snprintf(port, sizeof port, "%u", start_with_rbac(place, &own));
    snprintf(params, sizeof params,
             PARAM("sb_master_port") PARAM("sb_master_protocol") PARAM("sb_rbac_role")
                 PARAM("ovn_sb_db_privkey") PARAM("ovn_sb_db_cert")
                     PARAM("ovn_sb_db_cacert"),
             port, "ssl", "ovn-controller", own.key, own.certificate, own.certificate);
    parse_cluster(&cluster, place, params);
    expect_outage(&cluster, &place->servers[0]);
    ovnha_cli_cluster_free(&cluster);
}

static void test_rbac_of_a_users_row(void **state)
{
    struct place *place = *state;
    struct ovnha_cli_cluster cluster;
    char params[128], port[8], db[160];

    SKIP_WITHOUT_SERVERS();
    const struct identity own = make_identity(place, "own");

    measured = "sb";
    snprintf(port, sizeof port, "%u", start_with_rbac(place, &own));
    snprintf(params, sizeof params, PARAM("sb_master_port"), port);
    parse_cluster(&cluster, place, params);
    expect_outage(&cluster, &place->servers[0]);
    assert_int_equal(unlink(own.key), 0);
    expect_refusal(&cluster, "own.key, which cannot be read");
    snprintf(db, sizeof db, "--db=%s", place->servers[0].method);
    run_program((const char *const[]){"ovn-sbctl", db, "del-ssl", NULL});
    expect_refusal(&cluster, "requires a certificate");
    ovnha_cli_cluster_free(&cluster);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_over_tcp, setup, teardown),
        cmocka_unit_test_setup_teardown(test_over_tls, setup, teardown),
        cmocka_unit_test_setup_teardown(test_another_authority, setup, teardown),
        cmocka_unit_test_setup_teardown(test_rbac, setup, teardown),
        cmocka_unit_test_setup_teardown(test_rbac_of_a_users_row, setup, teardown),
    };

    return cmocka_run_group_tests_name("outage", tests, NULL, NULL);
}
