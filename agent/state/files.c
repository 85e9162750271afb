/* SPDX-License-Identifier: Apache-2.0 */
/* The table of the files in the runtime and state directories. */
#include "files.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "libovnha/base/flush_state.h"
#include "libovnha/protocol/withdrawal.h"

#define RUNTIME    false
#define PERSISTENT true

const struct ovnha_state_kind ovnha_state_kinds[OVNHA_STATE_N_FILES] = {
    [OVNHA_STATE_MEMORY] = {"memory.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_NODES] = {"nodes.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_SOURCES] = {"sources.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_CONTROL] = {"helper.ctl", RUNTIME, S_IFSOCK | 0700, 0},
    [OVNHA_STATE_DAEMON_LOCK] = {"helper.lock", RUNTIME, 0600, 0},
    [OVNHA_STATE_UNBROKEN] = {"unbroken", RUNTIME, 0644, 0},
    [OVNHA_STATE_KEPT_POWER] = {"kept-power", RUNTIME, 0644, 0},
    [OVNHA_STATE_STANDING] = {"standing.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_OWN_PATH] = {".own-path.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_ATTACHMENT] = {"attachment.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_LAG] = {"lag.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_LIVENESS] = {"liveness.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_LAST_CHANGE] = {"last-change", RUNTIME, 0644, 0},
    [OVNHA_STATE_CONFIGURATION] = {"configuration", RUNTIME, 0600, 0},
    [OVNHA_STATE_STARTED] = {"DB.started", RUNTIME, 0644, 1},
    [OVNHA_STATE_LISTENER] = {"DB.listener", RUNTIME, S_IFLNK | 0777, 0},
    [OVNHA_STATE_TABLE_TLS] = {"DB-tls.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_SCHEMA_UNKNOWN] = {"DB-schema-unknown", RUNTIME, 0644, 0},
    [OVNHA_STATE_PREVIOUS_POSITION] = {"previous.DB.position", RUNTIME, 0600, 0},
    [OVNHA_STATE_PREVIOUS_LOCK] = {"previous.lock", RUNTIME, 0600, 0},
    [OVNHA_STATE_OVN_CTL] = {"ovn-ctl", RUNTIME, S_IFDIR | 0755, 0},
    [OVNHA_STATE_PROMOTION] = {"promotion", RUNTIME, 0644, 0},
    [OVNHA_STATE_STOPPED] = {"stopped", RUNTIME, 0644, 0},
    [OVNHA_STATE_NORTHD_REQUESTED] = {"northd-requested", RUNTIME, 0644, 0},
    [OVNHA_STATE_SYNCHRONOUS] = {"synchronous", RUNTIME, 0644, 0},
    [OVNHA_STATE_GATE_FAILED] = {"gate-failed", RUNTIME, 0644, 0},
    [OVNHA_STATE_NEEDS_FENCING] = {"needs-fencing", RUNTIME, 0644, 0},
    [OVNHA_STATE_GATE_DIRECTORY] = {"DB-gate", RUNTIME, S_IFDIR | 0700, 0},
    [OVNHA_STATE_GATE_CONTROL] = {"DB-gate.ctl", RUNTIME, S_IFSOCK | 0600, 0},
    [OVNHA_STATE_GATE_PID] = {"DB-gate.pid", RUNTIME, 0644, 0},
    [OVNHA_STATE_GATE_ARGUMENTS] = {"DB-gate.json", RUNTIME, 0600, 1},
    [OVNHA_STATE_REPLICA_GATE_ARGUMENTS] = {"DB-replica-gate.json", RUNTIME, 0600, 1},
    [OVNHA_STATE_FORWARDER_CONTROL] = {"DB-forwarder.ctl", RUNTIME, S_IFSOCK | 0600, 0},
    [OVNHA_STATE_FORWARDER_PID] = {"DB-forwarder.pid", RUNTIME, 0644, 0},
    [OVNHA_STATE_FEEDER_SOCKET] = {"DB-feeder@*", RUNTIME, S_IFSOCK | 0600, 0},
    [OVNHA_STATE_FEEDER_CONTROL] = {"DB-feeder.ctl", RUNTIME, S_IFSOCK | 0600, 0},
    [OVNHA_STATE_FEEDER_PID] = {"DB-feeder.pid", RUNTIME, 0644, 0},
    [OVNHA_STATE_FEEDER_PROBE] = {"DB-feeder.probe", RUNTIME, 0644, 0},
    [OVNHA_STATE_FEEDER_FAILURE] = {"DB-feeder.failure", RUNTIME, 0644, 0},
    [OVNHA_STATE_FLUSH] = {"DB-flush.state", RUNTIME, 0600, OVNHA_FLUSH_STATE_FORMAT},
    [OVNHA_STATE_HASHES] = {"DB-hashes.*", RUNTIME, 0600, 2},
    [OVNHA_STATE_LOG_POSITION] = {"DB-log.position", RUNTIME, 0644, 0},
    [OVNHA_STATE_PROXY_SOCKET] = {"cluster.sock", RUNTIME, S_IFSOCK | 0600, 0},
    [OVNHA_STATE_PROXY_OUTAGE] = {"proxy-outage.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_BUNDLE_HOST] = {"host.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_CONTAINER] = {"container.json", RUNTIME, 0644, 1},
    [OVNHA_STATE_DIRECTORY] = {"", PERSISTENT, S_IFDIR | 0755, 0},
    [OVNHA_STATE_RECORD] = {"record.json", PERSISTENT, 0600, 2},
    [OVNHA_STATE_RECORD_ROOM] = {"record.json.room", PERSISTENT, 0600, 0},
    [OVNHA_STATE_VOTER_ID] = {"member", PERSISTENT, 0600, 0},
    [OVNHA_STATE_MACHINE] = {"machine", PERSISTENT, 0600, 0},
    [OVNHA_STATE_FILE_NOTES] = {"files.json", PERSISTENT, 0600, 0},
    [OVNHA_STATE_FINAL_STATE] = {"final.json", PERSISTENT, 0600, 1},
    [OVNHA_STATE_WITHDRAWN] = {"withdrawn", PERSISTENT, 0600, OVNHA_WITHDRAWAL_FORMAT},
    [OVNHA_STATE_DIVERGED] = {"diverged", PERSISTENT, 0600, 1},
    [OVNHA_STATE_DAMAGED] = {"damaged", PERSISTENT, 0600, 0},
    [OVNHA_STATE_SERVED] = {"served", PERSISTENT, 0600, 0},
    [OVNHA_STATE_PARAMETERS] = {"parameters.json", PERSISTENT, 0600, 1},
    [OVNHA_STATE_DATABASES] = {"databases", PERSISTENT, S_IFLNK | 0777, 0},
    [OVNHA_STATE_HISTORY] = {"history.jsonl", PERSISTENT, 0600, 1},
    [OVNHA_STATE_HISTORY_LOCK] = {"history.jsonl.lock", PERSISTENT, 0600, 0},
    [OVNHA_STATE_LAST_BACKUP] = {"last-backup.json", PERSISTENT, 0600, 1},
    [OVNHA_STATE_REACHED] = {"reached.json", PERSISTENT, 0600, 2},
    [OVNHA_STATE_PRESERVED] = {"aside", PERSISTENT, S_IFDIR | 0700, 0},
    [OVNHA_STATE_PREVIOUS] = {"previous", PERSISTENT, S_IFDIR | 0700, 0},
    [OVNHA_STATE_UNDO] = {"undo", PERSISTENT, S_IFDIR | 0700, 0},
    [OVNHA_STATE_QUARANTINE] = {"quarantine", PERSISTENT, S_IFDIR | 0700, 0},
    [OVNHA_STATE_DAMAGE_REPORT] = {"quarantine/*.json", PERSISTENT, 0600, 1},
    [OVNHA_STATE_BACKUPS] = {"backups", PERSISTENT, S_IFDIR | 0700, 0},
};

static const char *check_length(int length, char path[OVNHA_PATH_SIZE])
{
    if (length >= OVNHA_PATH_SIZE) {
        path[0] = '\0';
    }
    return path;
}

const char *ovnha_state_directory(const char *root, const char *resource,
                                  char path[OVNHA_PATH_SIZE])
{
    return check_length(snprintf(path, OVNHA_PATH_SIZE, "%s/%s", root, resource), path);
}

const char *ovnha_state_path(const char *directory, enum ovnha_state_file file,
                             const char *db, char path[OVNHA_PATH_SIZE])
{
    const char *name = ovnha_state_kinds[file].name;
    const char *mark = strstr(name, "DB");

    if (!directory[0]) {
        path[0] = '\0';
        return path;
    }
    return check_length(mark ? snprintf(path, OVNHA_PATH_SIZE, "%s/%.*s%s%s", directory,
                                        (int)(mark - name), name, db, mark + 2)
                             : snprintf(path, OVNHA_PATH_SIZE, "%s/%s", directory, name),
                        path);
}

const char *ovnha_state_locate(const char *root, const char *resource,
                               enum ovnha_state_file file, char path[OVNHA_PATH_SIZE])
{
    char directory[OVNHA_PATH_SIZE];

    return ovnha_state_path(ovnha_state_directory(root, resource, directory), file, "",
                            path);
}

const char *ovnha_state_sibling(const char *other, enum ovnha_state_file file,
                                char path[OVNHA_PATH_SIZE])
{
    const char *slash = strrchr(other, '/');
    char directory[OVNHA_PATH_SIZE];

    check_length(snprintf(directory, sizeof directory, "%.*s",
                          slash ? (int)(slash - other) : 0, other),
                 directory);
    return ovnha_state_path(directory, file, "", path);
}
