/* SPDX-License-Identifier: Apache-2.0 */
/* The files that the agent and the daemon read on their host: state files, and the
 * server's log. */
#include "fuzz.h"

#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/bundle_host.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/operation/mixed_guard.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/server_log.h"
#include "agent/proxy/outage.h"
#include "agent/state/last_backup.h"
#include "agent/state/record_file.h"
#include "agent/state/role_change.h"
#include "libovnha/copies/undo_periods.h"
#include "tests/lib/resident_state.h"

static const char *const names[] = {"nb", "sb"};

/* A daemon that keeps all of its files in the temporary directory. */
static struct resident *new_daemon(void)
{
    static struct ovnha_invocation invocation;
    struct resident *r = ovnha_resident_allocate(NULL);
    struct ovnha_context *context = &r->core->context;
    struct ovnha_settings *settings = &context->params.settings;

    invocation.state_dir = context->params.ovn_logdir = fuzz_directory();
    context->invocation = &invocation;
    ovnha_text_copy(context->paths.state_dir, OVNHA_PATH_SIZE, fuzz_directory());
    ovnha_text_copy(context->paths.durable_dir, OVNHA_PATH_SIZE, fuzz_directory());
    ovnha_context_path(context, OVNHA_STATE_MEMORY, context->paths.memory);
    ovnha_context_path(context, OVNHA_STATE_NODES, context->paths.nodes);
    ovnha_text_copy(settings->master_ip, sizeof settings->master_ip, "10.77.0.100");
    settings->n_dbs = 2;
    for (size_t i = 0; i < 2; i++) {
        settings->db[i].database = ovnha_database_find(names[i]);
    }
    r->instance->facts.settings = *settings;
    return r;
}

/*
 * State files.  These functions return false if the file is reported as invalid.
 */

static struct resident *r;
static const char *path;
static struct ovnha_err err;

static bool read_record(void)
{
    struct ovnha_repl_state record;

    return fuzz_is_ok(ovnha_record_file_read(path, &record, &err), &err);
}

static bool read_memory(void)
{
    struct ovnha_memory memory;

    ovnha_memory_load(r->context, &memory);
    return true;
}

static bool read_nodes(void)
{
    static struct ovnha_cluster_nodes nodes;

    return fuzz_is_ok(ovnha_nodes_read(r->context, &nodes, &err), &err);
}

static bool read_file_notes(void)
{
    struct ovnha_file_identity identities[2];
    struct ovnha_file_note notes[2];

    return fuzz_is_ok(ovnha_file_notes_read(path, names, notes, identities, 2, &err),
                      &err);
}

static bool read_history(void)
{
    static struct ovnha_role_changes list;
    size_t n_damaged;

    return fuzz_is_ok(ovnha_role_changes_read(path, &list, &n_damaged, &err), &err) &&
           n_damaged == 0;
}

static bool read_last_backup(void)
{
    return ovnha_last_backup_read(path) >= 0;
}

static bool read_divergence(void)
{
    ovnha_divergence_load(r);
    const bool excludes = ovnha_divergence_excludes(r);

    ovnha_divergence_free(r);
    return excludes;
}

static bool read_final_state(void)
{
    ovnha_final_state_load(r);
    return true;
}

static bool read_withdrawal(void)
{
    ovnha_resident_load_withdrawal(r);
    return true;
}

static bool read_reached_ports(void)
{
    ovnha_ports_load(r);
    ovnha_ports_add(r, 0, OVNHA_TCP, 6641, false);
    json_decref(r->reachability->reached);
    r->reachability->reached = NULL;
    return r->reachability->port[0].reach == OVNHA_REACH_REMOTE;
}

static bool read_gate(void)
{
    json_t *gate = ovnha_gate_load(r->context, 1);
    const bool ok = gate != NULL;

    json_decref(gate);
    return ok;
}

static bool read_bundle_host(void)
{
    struct ovnha_bundle_host host;

    return ovnha_bundle_host_read(fuzz_directory(), ".", &host);
}

static bool read_outage(void)
{
    (void)ovnha_outage_begin(r->context);
    return true;
}

static bool read_guarded_peer(void)
{
    static struct ovnha_job_facts facts;

    facts = (struct ovnha_job_facts){.base.action = OVNHA_DEMOTE};
    ovnha_mixed_guard_gather(r->context, 0, &facts);
    return true;
}

static bool read_periods(void)
{
    struct ovnha_undo_periods periods;

    assert_int_equal(ovnha_undo_periods_read(fuzz_directory(), &periods, &err), OVNHA_OK);
    free(periods.period);
    return periods.n > 0;
}

static const struct {
    const char *name;
    bool (*read)(void);
} files[] = {
    {"diverged", read_divergence},
    {"files.json", read_file_notes},
    {"final.json", read_final_state},
    {"guarded-peer.json", read_guarded_peer},
    {"history.jsonl", read_history},
    {"host.json", read_bundle_host},
    {"last-backup.json", read_last_backup},
    {"memory.json", read_memory},
    {"nodes.json", read_nodes},
    {"periods", read_periods},
    {"proxy-outage.json", read_outage},
    {"reached.json", read_reached_ports},
    {"record.json", read_record},
    {"sb-gate.json", read_gate},
    {"withdrawn", read_withdrawal},
};

#define N_FILES (sizeof files / sizeof files[0])

/* The first line of the input names the file, and the rest is its content. */
static bool check_state_file(const char *bytes, size_t length)
{
    bool ok = false;

    for (size_t i = 0; i < N_FILES; i++) {
        const size_t n = strlen(files[i].name);

        if (strncmp(bytes, files[i].name, n) == 0 && bytes[n] == '\n') {
            r = new_daemon();
            path = fuzz_file(files[i].name, bytes + n + 1, length - n - 1);
            err.text[0] = '\0';
            ok = files[i].read();
            ovnha_resident_deallocate(r);
        }
    }
    return ok;
}

static void seed_state_files(void)
{
    char line[64], pattern[128];

    for (size_t i = 0; i < N_FILES; i++) {
        snprintf(line, sizeof line, "%s\n", files[i].name);
        snprintf(pattern, sizeof pattern,
                 "released/{.,*}/host/{run,var/lib}/ovnha/ovndb/{.,undo}/%s",
                 files[i].name);
        fuzz_seed_files(line, pattern);
    }
}

/*
 * The server's log.
 */

/* The log grows in two steps, which may divide a line. */
static bool check_server_log(const char *bytes, size_t length)
{
    const size_t lengths[] = {0, fuzz_below(length + 1), length};
    char table[OVNHA_LOGGED_TABLE_SIZE];
    struct ovnha_server_log log = {0};
    bool has_violation = false;

    r = new_daemon();
    for (size_t i = 0; i < 3; i++) {
        fuzz_file("ovsdb-server-nb.log", bytes, lengths[i]);
        has_violation |= ovnha_server_log_read(r->context, 0, 0, &log, table);
        assert_in_range(log.offset, 0, lengths[i]);
        assert_null(strpbrk(table, " \n\033\"\\"));
    }
    assert_true(!has_violation || memmem(bytes, length, "violation", 9));
    close(log.fd);
    ovnha_resident_deallocate(r);
    return has_violation;
}

static void seed_server_log(void)
{
    fuzz_seed("2026-11-21T16:58:40.123Z|00001|vlog|INFO|opened log file\n"
              "2026-11-21T16:58:41.123Z|00002|ovsdb_error|ERR|unexpected ovsdb error: "
              "consistency violation: cannot delete missing row 1 from table ACL\n");
}

const struct fuzz_target fuzz_targets[] = {
    {"state_files", check_state_file, seed_state_files, 1000},
    {"server_log", check_server_log, seed_server_log, 200},
    {0},
};
