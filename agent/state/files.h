/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_FILES_H
#define OVNHA_AGENT_STATE_FILES_H

#include <sys/types.h>

/* The files in a resource's runtime directory, /run/ovnha/RESOURCE, and in its state
 * directory, /var/lib/ovnha/RESOURCE.  doc/development/files.md describes each one. */

#define OVNHA_PATH_SIZE 256

enum ovnha_state_file {
    OVNHA_STATE_MEMORY,
    OVNHA_STATE_NODES,
    OVNHA_STATE_SOURCES,
    OVNHA_STATE_CONTROL,
    OVNHA_STATE_DAEMON_LOCK,
    OVNHA_STATE_UNBROKEN,
    OVNHA_STATE_KEPT_POWER,
    OVNHA_STATE_STANDING,
    OVNHA_STATE_OWN_PATH, /* beside the directories of the resources */
    OVNHA_STATE_ATTACHMENT,
    OVNHA_STATE_LAG,
    OVNHA_STATE_LIVENESS,
    OVNHA_STATE_LAST_CHANGE,
    OVNHA_STATE_CONFIGURATION,
    OVNHA_STATE_STARTED,
    OVNHA_STATE_LISTENER,
    OVNHA_STATE_TABLE_TLS,
    OVNHA_STATE_SCHEMA_UNKNOWN,
    OVNHA_STATE_PREVIOUS_POSITION,
    OVNHA_STATE_PREVIOUS_LOCK,
    OVNHA_STATE_OVN_CTL,
    OVNHA_STATE_PROMOTION,
    OVNHA_STATE_STOPPED,
    OVNHA_STATE_NORTHD_REQUESTED,
    OVNHA_STATE_SYNCHRONOUS,
    OVNHA_STATE_GATE_FAILED,
    OVNHA_STATE_NEEDS_FENCING,
    OVNHA_STATE_GATE_DIRECTORY,
    OVNHA_STATE_GATE_CONTROL,
    OVNHA_STATE_GATE_PID,
    OVNHA_STATE_GATE_ARGUMENTS,
    OVNHA_STATE_REPLICA_GATE_ARGUMENTS,
    OVNHA_STATE_FORWARDER_CONTROL,
    OVNHA_STATE_FORWARDER_PID,
    OVNHA_STATE_FEEDER_SOCKET,
    OVNHA_STATE_FEEDER_CONTROL,
    OVNHA_STATE_FEEDER_PID,
    OVNHA_STATE_FEEDER_PROBE,
    OVNHA_STATE_FEEDER_FAILURE,
    OVNHA_STATE_FLUSH,
    OVNHA_STATE_HASHES,
    OVNHA_STATE_LOG_POSITION,
    OVNHA_STATE_PROXY_SOCKET,
    OVNHA_STATE_PROXY_OUTAGE,
    OVNHA_STATE_BUNDLE_HOST,
    OVNHA_STATE_CONTAINER,
    OVNHA_STATE_DIRECTORY,
    OVNHA_STATE_RECORD,
    OVNHA_STATE_RECORD_ROOM,
    OVNHA_STATE_VOTER_ID,
    OVNHA_STATE_MACHINE,
    OVNHA_STATE_FILE_NOTES,
    OVNHA_STATE_FINAL_STATE,
    OVNHA_STATE_WITHDRAWN,
    OVNHA_STATE_DIVERGED,
    OVNHA_STATE_DAMAGED,
    OVNHA_STATE_SERVED,
    OVNHA_STATE_PARAMETERS,
    OVNHA_STATE_DATABASES,
    OVNHA_STATE_HISTORY,
    OVNHA_STATE_HISTORY_LOCK,
    OVNHA_STATE_LAST_BACKUP,
    OVNHA_STATE_REACHED,
    OVNHA_STATE_PRESERVED,
    OVNHA_STATE_PREVIOUS,
    OVNHA_STATE_UNDO,
    OVNHA_STATE_QUARANTINE,
    OVNHA_STATE_DAMAGE_REPORT,
    OVNHA_STATE_BACKUPS,
    OVNHA_STATE_N_FILES
};

struct ovnha_state_kind {
    const char *name;   /* "DB" stands for the name of a database */
    bool is_persistent; /* in the state directory, which survives a reboot */
    mode_t mode;        /* includes the file type unless it is a regular file */
    int format;         /* the format number that new files state, or 0 for none */
};

extern const struct ovnha_state_kind ovnha_state_kinds[OVNHA_STATE_N_FILES];

#define OVNHA_STATE_FORMAT(FILE) (ovnha_state_kinds[FILE].format)

/* The functions below return `path`.  A path that is too long becomes "", because a
 * truncated one could name another file. */

/* The directory of `resource` below `root`, which is /run/ovnha or /var/lib/ovnha. */
const char *ovnha_state_directory(const char *root, const char *resource,
                                  char path[OVNHA_PATH_SIZE]);

/* `file` in the resource's `directory`.  `db` is NULL unless the file's name has "DB". */
const char *ovnha_state_path(const char *directory, enum ovnha_state_file file,
                             const char *db, char path[OVNHA_PATH_SIZE]);

/* `file`, which belongs to no database, of `resource` below `root`. */
const char *ovnha_state_locate(const char *root, const char *resource,
                               enum ovnha_state_file file, char path[OVNHA_PATH_SIZE]);

/* `file`, which belongs to no database, in the directory that contains `other`. */
const char *ovnha_state_sibling(const char *other, enum ovnha_state_file file,
                                char path[OVNHA_PATH_SIZE]);

#endif
