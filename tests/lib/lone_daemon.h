/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_LONE_DAEMON_H
#define OVNHA_TESTS_LIB_LONE_DAEMON_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "mock.h"
#include "resident_state.h"

/* The daemon of node b, with its real modules and files, but without its loop.  The test
 * plays the nodes a and c, Corosync, the CIB and the clock, one event at a time.  So it
 * can choose an order of events that is rare in the simulator.
 *
 * Link with $(wrap_lone_daemon) of tests/mocks.mk. */

#define MAX_LAG_MS 5000
#define SERVER_PID 100

extern struct resident *r;

/* Generation g1 of node a, with b and c in sync under the tokens tb and tc.  The voter
 * IDs are id-a, id-b and id-c.  A test may change it. */
extern struct ovnha_repl_state site;

/* At first, all three nodes are Corosync members, and b has just booted with `site` in
 * its file.  It has heard no daemon, and has not read the CIB. */
int set_up_daemon(void **state);
int tear_down_daemon(void **state);
#define DAEMON_TEST(name)                                                                \
    cmocka_unit_test_setup_teardown(name, set_up_daemon, tear_down_daemon)

/*
 * This host.
 */

struct lone_host {
    ovnha_msec now;
    enum { DISK_WORKS, DISK_STALLS, DISK_FAILS } disk; /* of the state directory */
    bool has_full_runtime_directory;
    int64_t written_ms; /* the last write to the database that the daemon has seen */
    bool starts_without_quorum;
    struct ovnha_invocation invocation;
};
extern struct lone_host host;

/* Corosync has not reported its members to the new daemon yet. */
void restart_daemon(void);
/* The same with an empty runtime directory. */
void reboot_host(void);
/* Puts the state into b's file, and restarts the daemon. */
void restart_with(const struct ovnha_repl_state *record);

/* The operations of the cluster, to which a test may add. */
extern struct ovnha_provider_class provider;

/* The result lasts until the next call. */
const char *path_of(enum ovnha_state_file file);
/* The claims of protocol/standing.h whose files exist. */
unsigned stored_claims(void);

/* b reads its token, and hears that a serves `site`. */
void become_current(void);
/* b's server is the active one of its record. */
void make_server_active(void);

/*
 * The other nodes.  `members` adds to the usual members of a message: a JSON object, with
 * apostrophes for quotes.
 */

uint32_t id_of(const char *node);
void hear_state(const char *node, const struct ovnha_repl_state *record,
                const char *members);
void hear_heartbeat(const char *node, const char *members);
void lose_daemon(const char *node, bool has_exited);

/* The last state message of b or NULL, and stored_claims() when it was sent. */
extern json_t *sent;
extern unsigned claims_when_sent;

/* `nodes` is a list such as "ab". */
void report_members(const char *nodes, bool is_quorate, uint64_t ring);

/*
 * The CIB.
 */

struct lone_cib {
    struct ovnha_repl_state record;
    struct ovnha_node_status a, c;
    bool fails;
};
extern struct lone_cib cib;

/* A read shows the CIB as it was at its beginning.  It replaces a pending one. */
void begin_read(void);
void end_read(void);
void read_cib(void);

#endif
