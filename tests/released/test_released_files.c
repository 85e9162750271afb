/* SPDX-License-Identifier: Apache-2.0 */
/* What a host of a released version has on its disk is read whole: written again by
 * this version, each file has all that was in it, as the released version wrote it.  So
 * that one reads it, too, while a cluster is upgraded, or if a host goes back. */

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cmocka.h>
#include <jansson.h>

#include <ovnha/text.h>

#include "agent/base/bundle_host.h"
#include "agent/host/checks/tie_rank.h"
#include "agent/host/checks/tls_note.h"
#include "agent/host/database/damage_report.h"
#include "agent/host/database/database_file.h"
#include "agent/host/database/file_notes.h"
#include "agent/host/database/file_origin.h"
#include "agent/base/memory.h"
#include "agent/cluster/nodes.h"
#include "agent/host/service/gate_process.h"
#include "agent/host/service/server_log.h"
#include "agent/host/listeners/replica_listeners.h"
#include "agent/host/database/served.h"
#include "agent/proxy/outage.h"
#include "agent/state/last_backup.h"
#include "agent/state/record_file.h"
#include "agent/state/role_change.h"
#include "agent/state/writer.h"
#include "libovnha/base/flush_state.h"
#include "libovnha/copies/inheritance.h"
#include "libovnha/copies/kept_files.h"
#include "tests/lib/resident_state.h"

#define DURABLE "var/lib/ovnha/ovndb"

static const char *const names[] = {"nb", "sb"};
static const char *host;   /* below tests/released */
static char directory[64]; /* where this version writes */

static char *path_of(const char *file)
{
    static char path[4096];
    const char *srcdir = getenv("OVNHA_SRCDIR");

    snprintf(path, sizeof path, "%s/tests/released/%s/%s", srcdir ? srcdir : ".", host,
             file);
    return path;
}

static char *new_path(void)
{
    static char path[128];

    snprintf(path, sizeof path, "%s/written", directory);
    return path;
}

static int set_up(void **state)
{
    host = *state;
    snprintf(directory, sizeof directory, "/tmp/ovnha-released-XXXXXX");
    return mkdtemp(directory) ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    DIR *dir = opendir(directory);

    if (!dir) {
        return -1;
    }
    for (const struct dirent *entry = readdir(dir); entry; entry = readdir(dir)) {
        (void)unlinkat(dirfd(dir), entry->d_name, 0);
    }
    closedir(dir);
    return rmdir(directory);
}

/* Each key of the released one is there and says the same; there may be more. */
static void assert_has_all(json_t *released, json_t *written, const char *key)
{
    const char *inner;
    json_t *value;

    if (json_is_object(released)) {
        json_object_foreach(released, inner, value)
        {
            assert_has_all(value, json_object_get(written, inner), inner);
        }
    } else if (!json_equal(released, written)) {
        fail_msg("%s is lost, or has changed", key);
    }
}

static void assert_written_whole(const char *file)
{
    json_t *released = json_load_file(path_of(file), 0, NULL);
    json_t *written = json_load_file(new_path(), 0, NULL);

    assert_true(json_object_size(released) > 0);
    assert_has_all(released, written, file);
    json_decref(released);
    json_decref(written);
}

static void test_record(void **state)
{
    struct ovnha_repl_state record;
    struct ovnha_err err;

    (void)state;
    assert_int_equal(
        ovnha_record_file_read(path_of(DURABLE "/record.json"), &record, &err), OVNHA_OK);
    assert_int_equal(ovnha_record_file_write(new_path(), &record, &err), OVNHA_OK);
    assert_written_whole(DURABLE "/record.json");
}

static void test_memory(void **state)
{
    struct ovnha_invocation invocation = {.state_dir = directory};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_memory memory;
    struct ovnha_err err;

    (void)state;
    context.params.settings.n_dbs = 2;
    for (size_t i = 0; i < 2; i++) {
        context.params.settings.db[i].database = ovnha_database_find(names[i]);
    }
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s", directory);
    assert_true(ovnha_text_copy(context.paths.memory, OVNHA_PATH_SIZE,
                                path_of("run/ovnha/ovndb/memory.json")));
    ovnha_memory_load(&context, &memory);
    snprintf(context.paths.memory, OVNHA_PATH_SIZE, "%s", new_path());
    assert_int_equal(ovnha_memory_save(&context, &memory, &err), OVNHA_OK);
    assert_written_whole("run/ovnha/ovndb/memory.json");
}

static void test_notes_of_the_databases(void **state)
{
    struct ovnha_file_note notes[2];
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_file_notes_read(path_of(DURABLE "/files.json"), names, notes,
                                           NULL, 2, &err),
                     OVNHA_OK);
    assert_int_equal(ovnha_file_notes_write(new_path(), names, notes, NULL, 2, &err),
                     OVNHA_OK);
    assert_written_whole(DURABLE "/files.json");
    assert_false(
        ovnha_database_file_was_replaced(path_of("var/lib/ovn/ovnnb_db.db"), &notes[0]));
    assert_false(
        ovnha_database_file_was_replaced(path_of("var/lib/ovn/ovnsb_db.db"), &notes[1]));
}

/*
 * Files that 0.2.0 added.
 */

static void test_nodes(void **state)
{
    static struct ovnha_cluster_nodes nodes;
    struct ovnha_invocation invocation = {.state_dir = directory};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_err err;

    (void)state;
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s", directory);
    assert_true(ovnha_text_copy(context.paths.nodes, OVNHA_PATH_SIZE,
                                path_of("run/ovnha/ovndb/nodes.json")));
    assert_int_equal(ovnha_nodes_read(&context, &nodes, &err), OVNHA_OK);
    snprintf(context.paths.nodes, OVNHA_PATH_SIZE, "%s", new_path());
    assert_int_equal(ovnha_nodes_write(&context, &nodes, &err), OVNHA_OK);
    assert_written_whole("run/ovnha/ovndb/nodes.json");
}

/* The daemon may write to these files, so it gets a copy. */
static void copy_text(const char *file, char path[OVNHA_PATH_SIZE])
{
    char text[4096];

    snprintf(path, OVNHA_PATH_SIZE, "%s/%s", directory, strrchr(file, '/') + 1);
    assert_int_equal(ovnha_text_file_read(path_of(file), text, sizeof text, NULL),
                     OVNHA_OK);
    assert_true(text[0]);
    assert_int_equal(ovnha_state_write(OVNHA_STATE_RECORD, path, text, NULL), OVNHA_OK);
}

/* Gives the daemon a released file. */
static void install(struct resident *r, const char *released, enum ovnha_state_file file)
{
    char path[OVNHA_PATH_SIZE];

    copy_text(released, path);
    ovnha_text_copy(r->core->context.paths.durable_dir, OVNHA_PATH_SIZE, directory);
    assert_string_equal(
        ovnha_context_path(&r->core->context, file, (char[OVNHA_PATH_SIZE]){0}), path);
}

static void test_identity_and_withdrawal(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    (void)state;
    install(r, DURABLE "/member", OVNHA_STATE_VOTER_ID);
    install(r, DURABLE "/machine", OVNHA_STATE_MACHINE);
    install(r, DURABLE "/withdrawn", OVNHA_STATE_WITHDRAWN);
    ovnha_sync_load_withdrawal(r);
    assert_string_equal(r->sync->standing.withdrawn,
                        "ff4c955f-39df-4cb8-a30a-626d762484c7");
    assert_int_equal(r->sync->standing.cause, OVNHA_WITHDRAWN_UNKNOWN);

    r->membership->configured.n = 1;
    strcpy(r->membership->configured.node[0].name, "node3");
    strcpy(r->instance->facts.self, "node3");
    ovnha_resident_load_id(r, "4c4c4544-0042-3510-8052-b4c04f563233");
    assert_string_equal(r->membership->id, "3a7ab225bca145c7");

    /* The same disk in another machine, under another name, is a clone. */
    install(r, DURABLE "/machine", OVNHA_STATE_MACHINE);
    strcpy(r->instance->facts.self, "node4");
    ovnha_resident_load_id(r, "00000000-0000-0000-0000-000000000004");
    assert_string_not_equal(r->membership->id, "3a7ab225bca145c7");
    ovnha_resident_deallocate(r);
}

static void test_served_databases(void **state)
{
    struct ovnha_invocation invocation = {.durable_dir = directory, .resource = "."};
    struct ovnha_context context = {.invocation = &invocation};
    struct ovnha_settings *settings = &context.params.settings;
    char served[OVNHA_PATH_SIZE];
    struct ovnha_err err;

    (void)state;
    copy_text("var/lib/ovnha/ovnic/served", served);
    ovnha_text_copy(context.paths.durable_dir, OVNHA_PATH_SIZE, directory);
    assert_true(ovnha_text_copy(context.paths.record, OVNHA_PATH_SIZE,
                                path_of(DURABLE "/record.json")));
    settings->guard = true;
    settings->n_dbs = 2;
    settings->db[0].database = ovnha_database_find("ic-nb");
    settings->db[1].database = ovnha_database_find("ic-sb");
    assert_int_equal(ovnha_served_note(&context, &err), OVNHA_OK);
    settings->n_dbs = 1;
    assert_int_equal(ovnha_served_note(&context, &err), OVNHA_ERR_INVALID);
}

/*
 * Files that 0.3.0 added.
 */

#define RUNTIME "run/ovnha/ovndb"

static void serve_both(struct ovnha_settings *settings)
{
    settings->n_dbs = 2;
    for (size_t i = 0; i < 2; i++) {
        settings->db[i].database = ovnha_database_find(names[i]);
    }
}

/* Its state directory is the test's own, with a copy of `file`. */
static struct ovnha_context *context_with(const char *file)
{
    static const struct ovnha_invocation invocation = {.state_dir = directory};
    static struct ovnha_context context;
    char copy[OVNHA_PATH_SIZE];

    context = (struct ovnha_context){.invocation = &invocation};
    serve_both(&context.params.settings);
    snprintf(context.paths.state_dir, OVNHA_PATH_SIZE, "%s", directory);
    copy_text(file, copy);
    return &context;
}

static void assert_has_file(const char *file, const char *key, json_t *read)
{
    json_t *released = json_load_file(path_of(file), 0, NULL);
    json_t *part = key ? json_object_get(released, key) : released;

    assert_true(json_object_size(part) > 0);
    assert_has_all(part, read, file);
    json_decref(released);
}

static void test_identities_of_the_databases(void **state)
{
    struct ovnha_file_identity identities[2];
    struct ovnha_database_file file;
    struct ovnha_file_note notes[2];
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_file_notes_read(path_of(DURABLE "/files.json"), names, notes,
                                           identities, 2, &err),
                     OVNHA_OK);
    assert_int_equal(
        ovnha_file_notes_write(new_path(), names, notes, identities, 2, &err), OVNHA_OK);
    assert_written_whole(DURABLE "/files.json");
    assert_int_equal(ovnha_database_file_read_named(path_of("var/lib/ovn/ovnnb_db.db"),
                                                    notes[0].last, &file, &err),
                     OVNHA_OK);
    assert_true(file.chain == identities[0].chain);
}

static void test_history(void **state)
{
    static struct ovnha_role_changes list;
    char released[2048], written[2048];
    struct ovnha_err err;
    size_t n_damaged;

    (void)state;
    const char *path = path_of(DURABLE "/history.jsonl");

    assert_int_equal(ovnha_role_changes_read(path, &list, &n_damaged, &err), OVNHA_OK);
    assert_int_equal(ovnha_role_changes_merge(new_path(), &list, &n_damaged, &err),
                     OVNHA_OK);
    assert_int_equal(ovnha_text_file_read(path, released, sizeof released, &err),
                     OVNHA_OK);
    assert_int_equal(ovnha_text_file_read(new_path(), written, sizeof written, &err),
                     OVNHA_OK);
    assert_string_equal(written, released);
}

static void test_previous_files(void **state)
{
    struct ovnha_kept_list list = {0};
    struct ovnha_err err;

    (void)state;
    assert_int_equal(ovnha_kept_list_store(OVNHA_KEPT_PREVIOUS,
                                           path_of(DURABLE "/previous"), NULL, &list,
                                           &err),
                     OVNHA_OK);
    assert_int_equal(list.n, 2);
    assert_string_equal(list.file[0].database->name, "nb");
    assert_int_equal(list.file[0].series, 1);
    assert_int_equal(list.file[0].number, 2);
    assert_int_equal(list.file[0].rows, 6);
    assert_int_equal(list.file[0].time, 1798318914);
    assert_string_equal(list.file[0].generation, "9570c343-7a49-462c-a220-07006746dab8");
    assert_string_equal(list.file[1].database->name, "sb");
    free(list.file);
}

/* A report counts only while its file exists, and names that by an absolute path. */
static void test_damage_report(void **state)
{
    const char *name = DURABLE "/quarantine/ovnnb_db.20261226T210152Z.db.json";
    struct ovnha_context *context = context_with(name);
    json_t *released = json_load_file(path_of(name), 0, NULL);
    char path[OVNHA_PATH_SIZE];

    (void)state;
    snprintf(path, sizeof path, "%s%s", directory, strrchr(name, '/'));
    json_object_set_new(released, "preserved",
                        json_stringn(path, strlen(path) - strlen(".json")));
    assert_int_equal(json_dump_file(released, path, 0), 0);
    *strrchr(path, '.') = '\0';
    assert_int_equal(ovnha_state_write(OVNHA_STATE_RECORD, path, "damaged", NULL),
                     OVNHA_OK);
    snprintf(context->paths.quarantine, OVNHA_PATH_SIZE, "%s", directory);
    json_t *report = ovnha_damage_report_latest(context, 0);

    assert_has_all(released, report, name);
    json_decref(report);
    json_decref(released);
}

static void test_divergence(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    (void)state;
    serve_both(&r->instance->facts.settings);
    install(r, DURABLE "/diverged", OVNHA_STATE_DIVERGED);
    ovnha_divergence_load(r);
    assert_true(ovnha_divergence_excludes(r));
    assert_has_file(DURABLE "/diverged", "databases", ovnha_divergence_to_json(r));
    ovnha_divergence_free(r);
    ovnha_resident_deallocate(r);
}

/* Whether final.json proves that a replica with this barrier is complete. */
static bool is_final(const char *barrier)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    serve_both(&r->instance->facts.settings);
    install(r, DURABLE "/final.json", OVNHA_STATE_FINAL_STATE);
    assert_int_equal(
        ovnha_record_file_read(path_of(DURABLE "/record.json"), &r->sync->record, NULL),
        OVNHA_OK);
    r->instance->marks_known = true;
    for (size_t i = 0; i < 2; i++) {
        r->instance->facts.server[i].presence = OVNHA_PRESENCE_RUNNING;
        r->instance->facts.server[i].answered = true;
        r->instance->facts.server[i].sync.state = OVNHA_SYNC_BACKUP;
        ovnha_text_copy(r->instance->marks[i].barrier, OVNHA_UUID_SIZE, barrier);
        ovnha_text_copy(
            r->core->context.paths.file[i], OVNHA_PATH_SIZE,
            path_of(i ? "var/lib/ovn/ovnsb_db.db" : "var/lib/ovn/ovnnb_db.db"));
    }
    struct ovnha_task *task = &r->storage->final_state.reader.task;
    bool matches = ovnha_final_state_matches(r);

    while (!matches && ovnha_task_is_pending(task)) {
        (void)ovnha_task_wait(task, 1000);
        matches = ovnha_final_state_matches(r);
    }
    ovnha_resident_deallocate(r);
    return matches;
}

static void test_final_state(void **state)
{
    (void)state;
    assert_true(is_final("5e1d1d40-6968-4405-b445-11a544906822"));
    assert_false(is_final("00000000-6968-4405-b445-11a544906822"));
}

static void test_gate_and_listener(void **state)
{
    const struct ovnha_context *context = context_with(RUNTIME "/sb-gate.json");
    json_t *gate = ovnha_gate_load(context, 1);
    char text[OVNHA_METHOD_SIZE], link[OVNHA_PATH_SIZE];

    (void)state;
    assert_has_file(RUNTIME "/sb-gate.json", "gate", gate);
    json_decref(gate);

    assert_int_equal(ovnha_text_file_read(path_of(RUNTIME "/nb.listener.symlink"), text,
                                          sizeof text, NULL),
                     OVNHA_OK);
    snprintf(link, sizeof link, "%s/nb.listener", directory);
    assert_int_equal(symlink(text, link), 0);
    ovnha_replica_listeners_first(context, 0, text);
    assert_string_equal(text, "ptcp:6643:10.77.0.3");
}

static void test_bundle(void **state)
{
    struct ovnha_bundle_host described;

    (void)state;
    assert_true(ovnha_bundle_host_read(path_of("run/ovnha"), "ovndb", &described));
    assert_string_equal(described.node, "node3");
    assert_int_equal(ovnha_outage_begin(context_with(RUNTIME "/proxy-outage.json")),
                     1053218 + OVNHA_OUTAGE_GRACE_MS);
}

/*
 * Files that 0.4.0 added.  test_released_host.sh has its parameters and undo history.
 */

static void test_last_backup(void **state)
{
    char written[OVNHA_PATH_SIZE];

    (void)state;
    const int64_t taken = ovnha_last_backup_read(path_of(DURABLE "/record.json"));

    assert_int_equal(taken, 1798584576);
    assert_int_equal(ovnha_last_backup_write(new_path(), taken, NULL), OVNHA_OK);
    snprintf(written, sizeof written, "%s/last-backup.json", directory);
    assert_int_equal(rename(written, new_path()), 0);
    assert_written_whole(DURABLE "/last-backup.json");
}

/*
 * Files that 0.5.0 added.  test_released_host.sh has its undo periods and root row.
 */

static void test_reached_ports(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    (void)state;
    install(r, DURABLE "/reached.json", OVNHA_STATE_REACHED);
    strcpy(r->core->context.params.settings.master_ip, "10.77.0.100");
    ovnha_ports_load(r);
    ovnha_ports_add(r, 0, OVNHA_TCP, 6641, false);
    assert_int_equal(r->reachability->port[0].reach, OVNHA_REACH_REMOTE);
    json_decref(r->reachability->reached);
    r->reachability->reached = NULL;
    ovnha_resident_deallocate(r);
}

/*
 * Files that 1.0.0 added or changed.
 */

static void test_used_ports(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    (void)state;
    install(r, DURABLE "/reached.json", OVNHA_STATE_REACHED);
    strcpy(r->core->context.params.settings.master_ip, "10.77.0.100");
    ovnha_ports_load(r);
    ovnha_ports_add(r, 0, OVNHA_TCP, 6641, false);
    ovnha_ports_add(r, 1, OVNHA_SSL, 6642, false);
    assert_true(r->reachability->port[0].was_used);
    assert_false(r->reachability->port[1].was_used);
    json_decref(r->reachability->reached);
    r->reachability->reached = NULL;
    ovnha_resident_deallocate(r);
}

/* The note is valid only beside a pidfile with the modification time that it records. */
static void test_loaded_certificate(void **state)
{
    static const struct timespec times[2] = {
        [1] = {.tv_sec = 1798773021, .tv_nsec = 291094870}};
    static struct ovnha_tls_note note;
    const char *name = "run/ovn/ovnsb_db.pid.tls";
    char pidfile[OVNHA_PATH_SIZE], copy[OVNHA_PATH_SIZE], released[4096], written[4096];

    (void)state;
    copy_text(name, copy);
    snprintf(pidfile, sizeof pidfile, "%s/ovnsb_db.pid", directory);
    assert_int_equal(ovnha_state_write(OVNHA_STATE_RECORD, pidfile, "1", NULL), OVNHA_OK);
    assert_int_equal(utimensat(AT_FDCWD, pidfile, times, 0), 0);
    assert_true(ovnha_tls_note_read(pidfile, &note));
    assert_int_equal(note.report.due, 1798776621);
    assert_string_equal(note.cert, "/etc/ovn/ovn.pem");

    assert_int_equal(unlink(copy), 0);
    assert_true(ovnha_tls_note_write(pidfile, &note));
    assert_int_equal(ovnha_text_file_read(path_of(name), released, sizeof released, NULL),
                     OVNHA_OK);
    assert_int_equal(ovnha_text_file_read(copy, written, sizeof written, NULL), OVNHA_OK);
    assert_string_equal(written, released);
}

/*
 * Files that 1.1.0 added or changed.  test_released_host.sh has its salvage results, and
 * test_released_feeder.c its kept hashes.
 */

static void test_final_barrier(void **state)
{
    static const char barrier[] = "545b1121-8588-4c3b-87e4-f2efa4999be5";
    struct resident *r = ovnha_resident_allocate(NULL);
    json_t *released = json_load_file(path_of(DURABLE "/final.json"), 0, NULL);
    struct ovnha_tails tails = {.known = false};

    (void)state;
    install(r, DURABLE "/final.json", OVNHA_STATE_FINAL_STATE);
    assert_int_equal(
        ovnha_record_file_read(path_of(DURABLE "/record.json"), &r->sync->record, NULL),
        OVNHA_OK);
    ovnha_final_state_load(r);
    /* Until the servers have answered, this depends on "has-barrier". */
    assert_string_equal(ovnha_final_state_barrier(r), barrier);

    assert_true(ovnha_resident_tails_read(json_object_get(released, "tails"), &tails));
    json_t *written = ovnha_resident_tails_to_json(&tails);

    assert_has_all(json_object_get(released, "tails"), written, "tails");
    json_decref(written);
    json_decref(released);
    ovnha_resident_tails_clear(&tails);
    ovnha_resident_deallocate(r);
}

static void test_logged_divergence(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);

    test_divergence(state);
    serve_both(&r->instance->facts.settings);
    install(r, DURABLE "/diverged", OVNHA_STATE_DIVERGED);
    ovnha_divergence_load(r);
    assert_true(ovnha_divergence_needs_reload(r, 0));
    assert_false(ovnha_divergence_needs_reload(r, 1));
    ovnha_divergence_free(r);
    ovnha_resident_deallocate(r);
}

#define VIOLATION "T|1|ovsdb_error|ERR|unexpected ovsdb error: consistency violation\n"

/* The position names the log by its inode, which must be replaced by that of this log. */
static bool reads_violation_at(long offset)
{
    struct ovnha_context *context = context_with(RUNTIME "/nb-log.position");
    char path[OVNHA_PATH_SIZE], released[80], text[160], table[OVNHA_LOGGED_TABLE_SIZE];
    struct ovnha_server_log log = {0};
    struct stat status;

    context->params.ovn_logdir = directory;
    snprintf(path, sizeof path, "%s/ovsdb-server-nb.log", directory);
    FILE *file = fopen(path, "we");

    assert_non_null(file);
    fprintf(file, "%*s" VIOLATION, (int)offset, "\n");
    assert_int_equal(fclose(file), 0);
    assert_int_equal(stat(path, &status), 0);

    ovnha_context_db_path(context, OVNHA_STATE_LOG_POSITION, 0, path);
    assert_int_equal(ovnha_text_file_read(path, released, sizeof released, NULL),
                     OVNHA_OK);
    snprintf(text, sizeof text, "%.*s %llu%s", (int)strcspn(released, " "), released,
             (unsigned long long)status.st_ino, strrchr(released, ' '));
    assert_int_equal(ovnha_state_write(OVNHA_STATE_LOG_POSITION, path, text, NULL),
                     OVNHA_OK);
    const bool is_read = ovnha_server_log_read(context, 0, 596, &log, table);

    assert_int_equal(close(log.fd), 0);
    return is_read;
}

static void test_log_position(void **state)
{
    static const long position = 9705;

    (void)state;
    assert_true(reads_violation_at(position));
    assert_false(reads_violation_at(position - (long)strlen(VIOLATION)));
}

/* The last value that the Northbound file gives to the root row's key. */
static const char *read_inherited(void)
{
    static const char key[] = "\"ovnha-ovndb" OVNHA_INHERITED_SUFFIX "\",\"";
    static char text[32768];
    char *value = text;

    assert_int_equal(
        ovnha_text_file_read(path_of("var/lib/ovn/ovnnb_db.db"), text, sizeof text, NULL),
        OVNHA_OK);
    for (char *at = strstr(text, key); at; at = strstr(value, key)) {
        value = at + strlen(key);
    }
    value[strcspn(value, "\"")] = '\0';
    return value;
}

static void test_inherited_generations(void **state)
{
    static struct ovnha_inheritance list;
    const char *released = read_inherited();

    (void)state;
    ovnha_inheritance_parse(released, &list);
    assert_int_equal(list.n, 7);
    assert_int_equal(list.entry[0].end, OVNHA_END_OPEN);
    assert_string_equal(list.entry[0].author, "ca4eba7207232f14");
    assert_int_equal(list.entry[0].position, 504975);
    assert_ptr_equal(
        ovnha_inheritance_find(&list, "165c5cc4-bb19-4872-9b22-a790ff062675"),
        &list.entry[1]);
    assert_int_equal(list.entry[1].end, OVNHA_END_ALL);
    assert_int_equal(list.entry[4].end, OVNHA_END_HASHED);
    assert_int_equal(list.entry[4].states.n, 16);
    assert_int_equal(list.entry[4].states.n_older, 8);
    char *written = ovnha_inheritance_format(&list);

    assert_string_equal(written, released);
    free(written);
}

static void test_attachment(void **state)
{
    struct resident *r = ovnha_resident_allocate(NULL);
    json_t *released = json_load_file(path_of(RUNTIME "/attachment.json"), 0, NULL);
    struct ovnha_context *context = &r->core->context;

    (void)state;
    serve_both(&r->instance->facts.settings);
    ovnha_text_copy(context->paths.state_dir, OVNHA_PATH_SIZE, directory);
    ovnha_text_copy(context->paths.durable_dir, OVNHA_PATH_SIZE, directory);
    ovnha_sync_set_flag(r, OVNHA_STATE_UNBROKEN, true);
    assert_int_equal(ovnha_context_store(context, OVNHA_STATE_ATTACHMENT,
                                         json_incref(released), JSON_COMPACT, NULL),
                     OVNHA_OK);
    ovnha_sync_load_standing(r);
    assert_int_equal(ovnha_sync_standing(r), OVNHA_STANDING_UNWATCHED);
    assert_null(ovnha_context_load(context, OVNHA_STATE_ATTACHMENT));

    r->sync->standing.state = OVNHA_STANDING_CURRENT;
    ovnha_sync_store_standing(r);
    json_t *written = ovnha_context_load(context, OVNHA_STATE_STANDING);

    assert_int_equal(json_object_del(released, "at"), 0);
    assert_has_all(released, written, "attachment.json");
    json_decref(written);
    json_decref(released);
    ovnha_resident_deallocate(r);
}

/*
 * Files that 1.3.0 added.  test_released_host.sh has its list of applied changes.
 */

/* A daemon whose runtime directory has a copy of `file`. */
static struct resident *daemon_with(const char *file)
{
    struct resident *r = ovnha_resident_allocate(NULL);
    char copy[OVNHA_PATH_SIZE];

    serve_both(&r->instance->facts.settings);
    ovnha_text_copy(r->core->context.paths.state_dir, OVNHA_PATH_SIZE, directory);
    ovnha_text_copy(r->core->context.paths.durable_dir, OVNHA_PATH_SIZE, directory);
    copy_text(file, copy);
    return r;
}

static struct resident_peer *add_peer(struct resident *r, const char *node)
{
    struct resident_peer *peer = &r->peers->peer[r->peers->n_peers++];

    ovnha_text_copy(peer->state.node, sizeof peer->state.node, node);
    return peer;
}

static void test_liveness(void **state)
{
    struct resident *r = daemon_with(RUNTIME "/liveness.json");
    struct resident_peer *heard = add_peer(r, "node2");
    const struct resident_peer *fenced = add_peer(r, "node3");

    (void)state;
    ovnha_peers_load_knowledge(r);
    assert_int_equal(fenced->knowledge.evidence, OVNHA_EVIDENCE_FENCED);
    assert_int_equal(heard->knowledge.evidence, OVNHA_EVIDENCE_SILENT);

    heard->knowledge.evidence = OVNHA_EVIDENCE_HEARD;
    ovnha_peers_save_knowledge(r);
    json_t *written = ovnha_context_load(r->context, OVNHA_STATE_LIVENESS);

    assert_has_file(RUNTIME "/liveness.json", NULL, written);
    json_decref(written);
    json_decref(r->peers->saved_knowledge);
    r->peers->saved_knowledge = NULL;
    ovnha_resident_deallocate(r);
}

static void test_standing(void **state)
{
    static const uint64_t ring = 13;
    struct resident *r = daemon_with(RUNTIME "/standing.json");
    json_t *released = json_load_file(path_of(RUNTIME "/standing.json"), 0, NULL);
    struct resident_standing *standing = &r->sync->standing;

    (void)state;
    ovnha_sync_set_flag(r, OVNHA_STATE_UNBROKEN, true);
    ovnha_sync_load_standing(r);
    assert_int_equal(ovnha_sync_standing(r), OVNHA_STANDING_UNWATCHED);
    assert_int_equal(standing->ring, ring);

    /* The daemon finds the same servers.  It has no ring here. */
    r->instance->facts.server[0].pid = standing->server[0];
    r->instance->facts.server[1].pid = standing->server[1];
    assert_int_equal(json_object_set_new(released, "ring", json_integer(0)), 0);
    standing->state = OVNHA_STANDING_CURRENT;
    ovnha_sync_store_standing(r);
    json_t *written = ovnha_context_load(r->context, OVNHA_STATE_STANDING);

    assert_has_all(released, written, "standing.json");
    json_decref(written);
    json_decref(released);
    ovnha_resident_deallocate(r);
}

/* The Southbound database of node3 lags.  The age depends on this machine's clock. */
static void test_lag(void **state)
{
    static const ovnha_msec at = 720268, lag_ms = 3016;
    struct resident *r = daemon_with(RUNTIME "/lag.json");
    struct resident_peer *peer = add_peer(r, "node3");

    (void)state;
    serve_both(&r->core->context.params.settings);
    strcpy(r->instance->facts.settings.resource, "ovndb");
    strcpy(r->sync->record.generation.uuid, "98484b55-1dc3-4660-9e26-047685176adf");
    ovnha_peers_load_lags(r);
    const ovnha_msec before = ovnha_now();

    assert_true(ovnha_peers_recall_lag(r, peer, "52c9d475-c34b-4f4d-9615-bf08edc21883"));
    assert_string_equal(peer->lag.stream[1], "10.77.0.3 48130 10.77.0.1 6644");
    assert_int_equal(peer->lag.db[1].mark, 50443);
    assert_false(peer->lag.is_inherited);
    assert_true(peer->lag.db[1].ms >= (before < at ? lag_ms : lag_ms + before - at));
    json_decref(r->peers->earlier_lags);
    r->peers->earlier_lags = NULL;
    ovnha_resident_deallocate(r);
}

/* A flush has failed after nine that succeeded.  Processes of both versions map this
 * file. */
static void test_flush_state(void **state)
{
    static const size_t size = 112;
    char bytes[4096];
    FILE *released = fopen(path_of(RUNTIME "/nb-flush.state"), "re");
    FILE *copy = fopen(new_path(), "we");

    (void)state;
    assert_non_null(released);
    assert_non_null(copy);
    assert_int_equal(fread(bytes, 1, sizeof bytes, released), size);
    assert_int_equal(fwrite(bytes, 1, size, copy), size);
    assert_int_equal(fclose(released), 0);
    assert_int_equal(fclose(copy), 0);
    if (__BYTE_ORDER__ != __ORDER_LITTLE_ENDIAN__) {
        skip(); /* the file has the byte order of its host */
    }
    struct ovnha_flush_state *flushes = ovnha_flush_state_open(new_path());

    assert_non_null(flushes);
    assert_int_equal(flushes->format, 1);
    assert_int_equal(flushes->flusher, 347);
    assert_int_equal(flushes->moved_at, 0);
    assert_int_equal(flushes->n_flushes, 9);
    assert_int_equal(flushes->flushing_us, 10768);
    assert_int_equal(flushes->n_failures, 1);
    assert_int_equal(flushes->errnum, EIO);
    assert_int_equal(flushes->failed_at, 759751);
    assert_int_equal(flushes->failed_file[0], 0x21f87fa9f5ffbd95);
    ovnha_flush_state_close(flushes);
}

static void test_replica_gate(void **state)
{
    const struct ovnha_context *context = context_with(RUNTIME "/sb-replica-gate.json");
    json_t *gate = ovnha_replica_gate_load(context, 1);

    (void)state;
    assert_true(ovnha_replica_gate_is_wanted(context, 1));
    assert_false(ovnha_client_gate_is_wanted(context, 1));
    assert_has_file(RUNTIME "/sb-replica-gate.json", "gate", gate);
    json_decref(gate);
}

/*
 * Files that 1.4.0 added or changed.
 */

static void test_chosen_history(void **)
{
    struct ovnha_repl_state record;

    assert_int_equal(
        ovnha_record_file_read(path_of(DURABLE "/record.json"), &record, nullptr),
        OVNHA_OK);
    assert_string_equal(record.history.id, "2a609cc0-6431-456c-91b3-1bf3ad7593ff");
    assert_int_equal(record.history.origin, OVNHA_ORIGIN_ACCEPT_LOSS);
    assert_int_equal(record.history.n_superseded, 1);
    assert_int_equal(record.history.n_ancestors, 3);
    assert_string_equal(record.history.ancestor[0].barrier, "5f40730c");
}

static void test_cause_of_withdrawal(void **)
{
    struct resident *r = ovnha_resident_allocate(nullptr);

    install(r, DURABLE "/withdrawn", OVNHA_STATE_WITHDRAWN);
    ovnha_sync_load_withdrawal(r);
    assert_string_equal(r->sync->standing.withdrawn,
                        "a2426b81-de1f-41a2-ae89-2f8b90d3041d");
    assert_int_equal(r->sync->standing.cause, OVNHA_WITHDRAWN_DIVERGED);
    ovnha_resident_deallocate(r);
}

/* The attribute also names the copy's inode, which must be replaced by that of this file.
 */
static void test_origin_attribute(void **)
{
    constexpr uint64_t original = 1387305;
    char released[64], value[128];
    struct stat status;
    const int fd = open(new_path(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    assert_int_equal(fstat(fd, &status), 0);
    assert_int_equal(ovnha_text_file_read(path_of("var/lib/ovn/ovnnb_db.db.origin"),
                                          released, sizeof released, nullptr),
                     OVNHA_OK);
    snprintf(value, sizeof value, "%.*s %llu", (int)strcspn(released, " "), released,
             (unsigned long long)status.st_ino);
    if (fsetxattr(fd, "user.ovnha.origin", value, strlen(value), 0) != 0) {
        assert_int_equal(errno, ENOTSUP);
        close(fd);
        skip();
    }
    assert_true(ovnha_file_origin_is(fd, original));
    assert_false(ovnha_file_origin_is(fd, original + 1));
    close(fd);
}

static void test_session_with_witness(void **)
{
    struct resident *r = daemon_with(RUNTIME "/standing.json");

    ovnha_sync_set_flag(r, OVNHA_STATE_UNBROKEN, true);
    ovnha_sync_load_standing(r);
    assert_int_equal(ovnha_membership_witness(r)->shared, 4839);
    json_auto_t *written = ovnha_membership_witness_to_json(r, false);

    assert_has_file(RUNTIME "/standing.json", "witness", written);
    ovnha_resident_deallocate(r);
}

/* The heuristic ranks a replica by its standing. */
static void test_replica_behind(void **)
{
    json_auto_t *memory =
        json_pack("{s:i,s:s}", "format", 1, "role", ovnha_role_to_str(OVNHA_ROLE_BACKUP));
    json_auto_t *standing = json_load_file(path_of(RUNTIME "/standing.json"), 0, nullptr);
    char path[OVNHA_PATH_SIZE];

    snprintf(path, sizeof path, "%s/memory.json", directory);
    assert_int_equal(json_dump_file(memory, path, 0), 0);
    copy_text(RUNTIME "/standing.json", path);
    assert_true(
        ovnha_tie_state(directory, ".", nullptr).has_rank[OVNHA_TIE_CANNOT_SERVE]);

    assert_int_equal(json_object_del(standing, "behind"), 0);
    assert_int_equal(json_dump_file(standing, path, 0), 0);
    assert_true(ovnha_tie_state(directory, ".", nullptr).has_rank[OVNHA_TIE_PROMOTABLE]);
}

static void test_confirmed_generation(void **)
{
    static struct ovnha_inheritance list;
    const char *released = read_inherited();

    ovnha_inheritance_parse(released, &list);
    assert_true(list.entry[0].is_confirmed);
    assert_false(list.entry[1].is_confirmed);
    char *written = ovnha_inheritance_format(&list);

    assert_string_equal(written, released);
    free(written);
}

static void test_missed_barrier(void **)
{
    struct resident *r = ovnha_resident_allocate(nullptr);

    install(r, DURABLE "/final.json", OVNHA_STATE_FINAL_STATE);
    ovnha_final_state_load(r);
    assert_true(ovnha_final_state_was_missed(r));
    ovnha_resident_deallocate(r);
}

#define TEST(version, path, name)                                                        \
    {version ": " #name, name, set_up, tear_down, (void *)(path)}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST("0.1.0", "host", test_record),
        TEST("0.1.0", "host", test_memory),
        TEST("0.1.0", "host", test_notes_of_the_databases),
        TEST("0.2.0", "0.2.0/host", test_record),
        TEST("0.2.0", "0.2.0/host", test_notes_of_the_databases),
        TEST("0.2.0", "0.2.0/host", test_nodes),
        TEST("0.2.0", "0.2.0/host", test_identity_and_withdrawal),
        TEST("0.2.0", "0.2.0/host", test_served_databases),
        TEST("0.3.0", "0.3.0/host", test_record),
        TEST("0.3.0", "0.3.0/host", test_memory),
        TEST("0.3.0", "0.3.0/host", test_identities_of_the_databases),
        TEST("0.3.0", "0.3.0/host", test_history),
        TEST("0.3.0", "0.3.0/host", test_previous_files),
        TEST("0.3.0", "0.3.0/host", test_damage_report),
        TEST("0.3.0", "0.3.0/host", test_divergence),
        TEST("0.3.0", "0.3.0/host", test_final_state),
        TEST("0.3.0", "0.3.0/host", test_gate_and_listener),
        TEST("0.3.0", "0.3.0/host", test_bundle),
        TEST("0.4.0", "0.4.0/host", test_record),
        TEST("0.4.0", "0.4.0/host", test_history),
        TEST("0.4.0", "0.4.0/host", test_last_backup),
        TEST("0.5.0", "0.5.0/host", test_record),
        TEST("0.5.0", "0.5.0/host", test_reached_ports),
        TEST("1.0.0", "1.0.0/host", test_record),
        TEST("1.0.0", "1.0.0/host", test_reached_ports),
        TEST("1.0.0", "1.0.0/host", test_used_ports),
        TEST("1.0.0", "1.0.0/host", test_loaded_certificate),
        TEST("1.1.0", "1.1.0/host", test_record),
        TEST("1.1.0", "1.1.0/host", test_final_barrier),
        TEST("1.1.0", "1.1.0/host", test_logged_divergence),
        TEST("1.1.0", "1.1.0/host", test_log_position),
        TEST("1.1.0", "1.1.0/host", test_inherited_generations),
        TEST("1.2.0", "1.2.0/host", test_attachment),
        TEST("1.3.0", "1.3.0/host", test_record),
        TEST("1.3.0", "1.3.0/host", test_liveness),
        TEST("1.3.0", "1.3.0/host", test_standing),
        TEST("1.3.0", "1.3.0/host", test_lag),
        TEST("1.3.0", "1.3.0/host", test_flush_state),
        TEST("1.3.0", "1.3.0/host", test_replica_gate),
        TEST("1.4.0", "1.4.0/host", test_record),
        TEST("1.4.0", "1.4.0/host", test_chosen_history),
        TEST("1.4.0", "1.4.0/host", test_identities_of_the_databases),
        TEST("1.4.0", "1.4.0/host", test_nodes),
        TEST("1.4.0", "1.4.0/host", test_cause_of_withdrawal),
        TEST("1.4.0", "1.4.0/host", test_origin_attribute),
        TEST("1.4.0", "1.4.0/host", test_session_with_witness),
        TEST("1.4.0", "1.4.0/host", test_replica_behind),
        TEST("1.4.0", "1.4.0/host", test_confirmed_generation),
        TEST("1.4.0", "1.4.0/host", test_missed_barrier),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
