/* SPDX-License-Identifier: Apache-2.0 */
/* The files that the agent and the daemon read on their host: state files, and the
 * server's log. */
#include "fuzz.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/aside_store.h>
#include <ovnha/text.h>

#include "agent/base/bundle_host.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/checks/tls_note.h"
#include "agent/host/database/damage_report.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/database/served.h"
#include "agent/host/database/start_record.h"
#include "agent/host/listeners/run_relay.h"
#include "agent/host/repair/promotion_ban.h"
#include "agent/host/service/feeder_notes.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/hang_check.h"
#include "agent/host/service/run_northd.h"
#include "agent/host/service/server_log.h"
#include "agent/host/service/start_settings.h"
#include "agent/ocf/fallback.h"
#include "agent/proxy/guest.h"
#include "agent/proxy/outage.h"
#include "agent/state/last_backup.h"
#include "agent/state/record_file.h"
#include "agent/state/role_change.h"
#include "libovnha/base/server_progress.h"
#include "libovnha/copies/preserved_list.h"
#include "libovnha/copies/undo_periods.h"
#include "tests/lib/resident_state.h"

static const char *const names[] = {"nb", "sb"};
static struct ovnha_invocation invocation = {
    .action = "monitor", .resource = ".", .node = "node1", .timeout_ms = 20000};

/* A daemon that keeps all of its files in the temporary directory. */
static struct resident *new_daemon(void)
{
    struct resident *r = ovnha_resident_allocate(NULL);
    struct ovnha_context *context = &r->core->context;
    struct ovnha_settings *settings = &context->params.settings;

    invocation.state_dir = invocation.durable_dir = fuzz_directory();
    context->params.ovn_logdir = fuzz_directory();
    ovnha_text_copy(context->paths.quarantine, OVNHA_PATH_SIZE, fuzz_directory());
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
    ovnha_sync_load_withdrawal(r);
    return true;
}

/* No file gives a standing before Corosync has reported. */
static bool read_standing(void)
{
    ovnha_sync_set_flag(r, OVNHA_STATE_UNBROKEN, true);
    ovnha_instance_attachment_ended(r);
    ovnha_sync_load_standing(r);
    assert_false(ovnha_standing_knows_newest(ovnha_sync_standing(r)));
    return ovnha_sync_standing(r) == OVNHA_STANDING_UNWATCHED;
}

static bool read_lags(void)
{
    ovnha_peers_load_lags(r);
    const bool is_known =
        ovnha_peers_recall_lag(r, ovnha_resident_add_peer(r, "node2"), "t1");

    json_decref(r->peers->earlier_lags);
    r->peers->earlier_lags = NULL;
    return is_known;
}

/* No file makes a node count as running, or as off by the configuration. */
static bool read_liveness(void)
{
    const struct resident_peer *peer = ovnha_resident_add_peer(r, "node2");

    ovnha_peers_load_knowledge(r);
    assert_int_not_equal(peer->knowledge.evidence, OVNHA_EVIDENCE_HEARD);
    assert_true(peer->knowledge.evidence < OVNHA_EVIDENCE_REMOVED);
    return peer->knowledge.evidence != OVNHA_EVIDENCE_NONE;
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

static bool read_periods(void)
{
    struct ovnha_undo_periods periods;

    assert_int_equal(ovnha_undo_periods_read(fuzz_directory(), &periods, &err), OVNHA_OK);
    free(periods.period);
    return periods.n > 0;
}

static bool read_last_change(void)
{
    ovnha_resident_load_change(r);
    const bool ok = r->reporting->change != NULL;

    json_decref(r->reporting->change);
    r->reporting->change = NULL;
    return ok;
}

static bool read_identity(void)
{
    if (strcmp(strrchr(path, '/'), "/machine") == 0) {
        fuzz_file("member", "a", 1);
    }
    ovnha_resident_load_id(r, "another-machine");
    assert_true(r->membership->id[0]);
    return true;
}

static bool read_served(void)
{
    r->core->context.params.settings.guard = true;
    ovnha_text_copy(r->core->context.paths.record, OVNHA_PATH_SIZE, path);
    return fuzz_is_ok(ovnha_served_check(r->context, &err), &err);
}

static bool read_promotion_ban(void)
{
    ovnha_promotion_ban_read(r->context, err.text, sizeof err.text);
    assert_true(err.text[0] && !strchr(err.text, '\n'));
    return true;
}

static bool read_damage_report(void)
{
    json_t *report = ovnha_damage_report_latest(r->context, 0);
    const bool ok = report != NULL;

    json_decref(report);
    return ok;
}

static bool read_feeder_notes(void)
{
    ovnha_feeder_excuse_failure(r->context, 0);
    return ovnha_feeder_read_probe(r->context, 0, 7, err.text) ||
           ovnha_feeder_read_failure(r->context, 0, err.text);
}

static bool read_northd_request(void)
{
    return ovnha_run_northd_is_requested(r->context);
}

/* The position counts only for a log with the noted inode, which replaces "INODE". */
static bool read_log_position(void)
{
    char text[256], table[OVNHA_LOGGED_TABLE_SIZE];
    struct ovnha_server_log log = {0};
    struct stat file;

    (void)ovnha_text_file_read(path, text, sizeof text, NULL);
    assert_int_equal(stat(fuzz_file("ovsdb-server-nb.log", "a\nb\n", 4), &file), 0);
    const char *mark = strstr(text, "INODE");

    if (mark) {
        char note[sizeof text + 32];
        const int n = snprintf(note, sizeof note, "%.*s%ju%s", (int)(mark - text), text,
                               (uintmax_t)file.st_ino, mark + strlen("INODE"));

        fuzz_file("nb-log.position", note, (size_t)n);
    }
    ovnha_server_log_read(r->context, 0, INT32_MAX, &log, table);
    assert_int_equal(log.offset, 4);
    close(log.fd);
    return true;
}

/* Readers of parameters put them into the environment. */
static void unset_parameters(void)
{
    char name[128];

    for (size_t i = 0; i < ovnha_n_params; i++) {
        snprintf(name, sizeof name, "OCF_RESKEY_%s", ovnha_params_table[i].name);
        unsetenv(name);
    }
}

static bool read_start_record(void)
{
    static const char memory[] = "{\"role\":\"backup\",\"remotes\":{\"nb\":[]}}";

    fuzz_file("memory.json", memory, strlen(memory));
    (void)ovnha_start_record_state_has_moved(r->context, 0, 0);
    const bool ok = fuzz_is_ok(ovnha_start_settings_check(&invocation, &err), &err);

    unset_parameters();
    return ok;
}

static enum ovnha_ocf check_parameters(const struct ovnha_invocation *given, bool host,
                                       struct ovnha_err *error)
{
    static struct ovnha_context context;

    (void)host;
    return ovnha_ocf_from_result(ovnha_context_init(&context, given, error));
}

/* The configured values are invalid, so that the stored ones are tried. */
static bool read_parameters(void)
{
    const struct ovnha_metadata metadata = {.param = ovnha_params_table,
                                            .n_params = ovnha_n_params};
    struct ovnha_invocation copy = invocation;
    struct ovnha_fallback fallback;

    setenv("OCF_RESKEY_master_ip", "10.77.0.100", 1);
    setenv("OCF_RESKEY_on_crash", "sometimes", 1);
    ovnha_fallback_apply(&fallback, &copy, &metadata, check_parameters);
    if (ovnha_fallback_has_new_script(&fallback)) {
        ovnha_fallback_use_last_script(&fallback);
    }
    const bool ok = check_parameters(&copy, false, &err) == OVNHA_OCF_SUCCESS;

    ovnha_fallback_finish(&fallback, &copy, OVNHA_OCF_ERR_GENERIC, 0);
    unset_parameters();
    return ok;
}

/* A new container removes pidfiles, which must not be those of this machine. */
static bool read_container(void)
{
    setenv("OCF_RESKEY_ovn_rundir", fuzz_directory(), 1);
    assert_int_equal(ovnha_guest_prepare(&invocation, &err), OVNHA_OCF_SUCCESS);
    unset_parameters();
    return true;
}

/* The note counts only for a pidfile with the noted time. */
static bool read_tls_note(void)
{
    static const struct timespec times[] = {{0}, {1798773021, 291094870}};
    static struct ovnha_tls_note note;
    const char *pidfile = fuzz_file("ovnsb_db.pid", "", 0);

    assert_int_equal(utimensat(AT_FDCWD, pidfile, times, 0), 0);
    return ovnha_tls_note_read(pidfile, &note) && ovnha_tls_note_write(pidfile, &note);
}

static enum ovnha_stall_verdict observe(struct ovnha_stall *stall, pid_t pid)
{
    (void)pid;
    return ovnha_silence_observe(stall, INT32_MAX);
}

static bool read_silence(void)
{
    struct ovnha_hang_check check = {.path = path, .observe = observe};

    ovnha_hang_check_begin(
        &check, &(struct ovnha_service){.paths = {.pidfile = "", .control = ""}});
    (void)ovnha_hang_check_end(&check, INT32_MAX);
    return true;
}

static bool read_relay_progress(void)
{
    static struct ovnha_relay relay;

    ovnha_text_copy(relay.loading, sizeof relay.loading, path);
    (void)ovnha_relay_is_loading(&relay, 0);
    return true;
}

static bool read_places(void)
{
    static struct ovnha_aside_store store;

    return fuzz_is_ok(ovnha_aside_store_load(fuzz_directory(), &store, &err), &err) &&
           store.n_places > 0;
}

#define PRESERVED "nb-91344610-20261226T210145Z"

static bool read_preserved_note(void)
{
    static struct ovnha_aside_store store = {.n_places = 1, .place = {{.db = "nb"}}};
    struct ovnha_preserved_list list = {};

    ovnha_text_copy(store.place[0].file, sizeof store.place[0].file,
                    fuzz_file(PRESERVED ".db", "", 0));
    ovnha_text_copy(store.directory, sizeof store.directory, fuzz_directory());
    assert_int_equal(ovnha_preserved_read(&store, &list, &err), OVNHA_OK);
    assert_int_equal(list.n, 1);
    assert_int_equal(ovnha_aside_note(&store, list.entry, &err), OVNHA_OK);
    const bool is_compared = list.entry[0].rows >= 0;

    free(list.entry);
    return is_compared;
}

/* Without a `seed`, the seeds are the files of that name in tests/released. */
static const struct {
    const char *name;
    bool (*read)(void);
    const char *seed;
} files[] = {
    {"container.json", read_container, NULL},
    {"damaged", read_promotion_ban, "nb is damaged\nsb is damaged\n"},
    {"diverged", read_divergence, NULL},
    {"files.json", read_file_notes, NULL},
    {"final.json", read_final_state, NULL},
    {"history.jsonl", read_history, NULL},
    {"host.json", read_bundle_host, NULL},
    {"last-backup.json", read_last_backup, NULL},
    {"last-change", read_last_change, NULL},
    {"machine", read_identity, NULL},
    {"member", read_identity, NULL},
    {"memory.json", read_memory, NULL},
    {"nb-feeder.failure", read_feeder_notes, "9000000000000 the feeder has crashed"},
    {"nb-feeder.probe", read_feeder_notes, "7 the server is too old"},
    {"nb-log.position", read_log_position, "2147483647 INODE 2"},
    {"nb.started", read_start_record,
     "{\"format\":1,\"pid\":522,\"parameters\":{\"ovn_user\":\"\",\"server_args\":\"-v\"},"
     "\"directories\":{\"ovn_rundir\":\"/none\"},\"state-directory\":[1,2]}"},
    {"nodes.json", read_nodes, NULL},
    {"northd-requested", read_northd_request, "9000000000000\n"},
    {"ovn-northd.silence", read_silence, "[2147483647,100,1000,2000]"},
    {"ovnnb_db.unpreserved.json", read_damage_report,
     "{\"format\":1,\"database\":\"nb\",\"offset\":0,\"problem\":\"checksum mismatch\","
     "\"time\":1798318912,\"preserved\":\"\",\"running\":true}"},
    {"ovnsb_db.pid.tls", read_tls_note, NULL},
    {"liveness.json", read_liveness,
     "{\"format\":1,\"nodes\":{\"node2\":{\"evidence\":\"fenced\",\"recorded-as\":\"\","
     "\"spent-stop\":3,\"spent-time\":7,\"spent-fencing\":5}}}"},
    {"parameters.json", read_parameters, NULL},
    {"periods", read_periods, NULL},
    {"places.json", read_places, NULL},
    {"proxy-outage.json", read_outage, NULL},
    {"reached.json", read_reached_ports, NULL},
    {"record.json", read_record, NULL},
    {"relay.loading", read_relay_progress, "[65536,1000,2000]"},
    {"sb-gate.json", read_gate, NULL},
    {"served", read_served, "nb sb\n"},
    {"standing.json", read_standing,
     "{\"format\":1,\"ring\":8,\"servers\":[7,9],\"id\":\"t1\",\"source\":\"node1\","
     "\"streams\":[\"a\",\"b\"],\"recent\":[\"t0\",\"t1\"],\"lag\":5,\"at\":1000}"},
    {"lag.json", read_lags,
     "{\"format\":1,\"generation\":\"\",\"at\":1000,\"replicas\":{\"node2\":{\"entry\":\"t1\","
     "\"inherited\":false,\"databases\":[{\"stream\":\"a\",\"ms\":5,\"unread\":9,\"file\":0},"
     "{\"stream\":\"b\",\"ms\":0,\"unread\":9,\"file\":3}]}}}"},
    {"withdrawn", read_withdrawal, NULL},
    {PRESERVED ".json", read_preserved_note, NULL},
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
    char line[64], pattern[160];

    for (size_t i = 0; i < N_FILES; i++) {
        snprintf(line, sizeof line, "%s\n", files[i].name);
        snprintf(pattern, sizeof pattern,
                 "released/{.,*}/host/{run,var/lib}/{ovn,ovnha/ovndb}/{.,aside,undo}/%s",
                 files[i].name);
        if (files[i].seed) {
            fuzz_seed("%s%s", line, files[i].seed);
        } else {
            fuzz_seed_files(line, pattern);
        }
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
    {"state_files", check_state_file, seed_state_files, 2000},
    {"server_log", check_server_log, seed_server_log, 200},
    {0},
};
