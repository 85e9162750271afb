/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_BASE_COMMON_H
#define OVNHA_CLI_BASE_COMMON_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include <jansson.h>

#include <ovnha/aside_store.h>
#include <ovnha/deadline.h>
#include <ovnha/err.h>

#include "agent/state/files.h"

/* What the commands of `ovnha` share.  Each has a file of its own, and a line in the
 * table of ovnha.c; each returns an exit code and has said on stderr what is wrong. */

/* What monitoring plugins understand. */
enum { EXIT_OK, EXIT_WARNING, EXIT_CRITICAL, EXIT_UNKNOWN };

#define OVNHA_CLI_LOGS_MAX 32
#define OVNHA_CLI_SETS_MAX 32

/* The command line.  The number of operands is one that the command's usage allows. */
struct ovnha_cli {
    const char *command;  /* its name, which may be an alias */
    const char *resource; /* NULL: the only one of this node */
    bool yes;
    bool json;
    bool all;          /* what daemons fill, too */
    bool done;         /* somebody has seen to these copies */
    bool apply;        /* send the salvaged changes to the active server */
    bool convert;      /* restore a file that has another schema */
    const char *to;    /* where a backup goes; NULL: its usual place */
    const char *expire; /* backups from before this time are deleted; NULL: none */
    const char *since; /* how far back; NULL: the last one */
    const char *until; /* the end of an undo's window; NULL: now */
    const char *table, *action; /* lists that select an undo's transactions; NULL: all */
    const char *svg;   /* the file for a picture, or NULL */
    const char *cib;   /* a file in the place of the live CIB, or NULL */
    const char *preflight; /* a CIB file that is about to be pushed, or NULL */
    bool list;         /* say what there is, and do nothing */
    size_t n_logs;     /* logs of other nodes */
    const char *log[OVNHA_CLI_LOGS_MAX];
    bool watch;         /* again and again */
    const char *listen; /* "[ADDRESS:]PORT", or NULL */
    bool is_public;     /* ... where others reach it, too */
    bool dry_run;       /* only say what would be done */
    bool force;         /* in spite of what is refused */
    bool help;          /* only say what the command is for */
    long timeout_ms;    /* how long to wait; 0: the command's own */
    char **operand;
    size_t n_operands;
    size_t n_sets; /* NAME=VALUE of each --set */
    const char *set[OVNHA_CLI_SETS_MAX];
};

int ovnha_cli_status(const struct ovnha_cli *cli);
/* What it prints of an overview. */
struct ovnha_overview;
int ovnha_cli_show(FILE *out, const struct ovnha_cli *cli,
                   const struct ovnha_overview *overview);
int ovnha_cli_metrics(const struct ovnha_cli *cli);
int ovnha_cli_accept_loss(const struct ovnha_cli *cli);
int ovnha_cli_undo(const struct ovnha_cli *cli);
int ovnha_cli_salvage(const struct ovnha_cli *cli);
int ovnha_cli_kept(const struct ovnha_cli *cli);
int ovnha_cli_backup(const struct ovnha_cli *cli);
int ovnha_cli_restore(const struct ovnha_cli *cli);
int ovnha_cli_verify(const struct ovnha_cli *cli);
int ovnha_cli_upgrade_check(const struct ovnha_cli *cli);
int ovnha_cli_reinit(const struct ovnha_cli *cli);
int ovnha_cli_restart(const struct ovnha_cli *cli);
int ovnha_cli_timeline(const struct ovnha_cli *cli);
int ovnha_cli_history(const struct ovnha_cli *cli);
int ovnha_cli_report(const struct ovnha_cli *cli);
int ovnha_cli_doctor(const struct ovnha_cli *cli);
int ovnha_cli_switchover(const struct ovnha_cli *cli);
int ovnha_cli_maintenance(const struct ovnha_cli *cli);
int ovnha_cli_manual(const struct ovnha_cli *cli);
int ovnha_cli_standby(const struct ovnha_cli *cli);
int ovnha_cli_unstandby(const struct ovnha_cli *cli);
int ovnha_cli_ban(const struct ovnha_cli *cli);
int ovnha_cli_clear(const struct ovnha_cli *cli);

/* The agent's directory that a reboot does not empty, as it honours it. */
const char *ovnha_cli_durable_dir(void);

/* Returns `path`, the location of a file of `resource` on this node. */
const char *ovnha_cli_state_path(const char *resource, enum ovnha_state_file file,
                                 char path[OVNHA_PATH_SIZE]);

/* A new array with the names of the resources that have `file` on this node. */
json_t *ovnha_cli_list_resources(enum ovnha_state_file file);

/* How many resources have `file` on this node; `name`: one of them. */
size_t ovnha_cli_find_resources(enum ovnha_state_file file, char name[OVNHA_NODE_SIZE]);

/* The first 16 MB of a file as text; NULL, with errno, when it cannot be read; free(). */
char *ovnha_cli_read_text(const char *path);

/* The only one that has a helper on this node. */
enum ovnha_result ovnha_cli_find_resource(char name[OVNHA_NODE_SIZE],
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* The resource that was named, or the only one that has a helper on this node. */
bool ovnha_cli_choose_resource(const struct ovnha_cli *cli, char name[OVNHA_NODE_SIZE]);

/* Whether the path is there, and closed to whoever runs this.  With Pacemaker a member of
 * haclient may do the same as root; what is on this node alone is root's. */
bool ovnha_cli_takes_root(const char *path);

/* What this node's helper answers; free(*reply). */
enum ovnha_result ovnha_cli_ask(const char *resource, const char *method, char **reply,
                                struct ovnha_err *err) OVNHA_MUST_USE;

/* The same with an argument, or NULL, and a deadline. */
enum ovnha_result ovnha_cli_ask_with(const char *resource, const char *method,
                                     const char *argument, char **reply,
                                     ovnha_msec deadline,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* The reply as JSON (a new reference), or NULL if there is no valid one in time. */
json_t *ovnha_cli_try_ask(const char *resource, const char *method, const char *argument,
                          int timeout_ms);

/* The local daemon's reply to ovnha/judge (a new reference), for a command that also works
 * without it.  NULL if there is no valid reply within a second. */
json_t *ovnha_cli_try_judge(const char *resource);

/* What --json prints, of whatever command: one object, with "schema" as its first key,
 * and keys of small letters and '_'.  doc/status-json.md tells of all of them.
 *
 * A schema has a new number when a key goes or changes its meaning; more keys may come
 * without one. */

enum ovnha_cli_schema {
    OVNHA_SCHEMA_STATUS = 1,
    OVNHA_SCHEMA_DOCTOR = 2,
    OVNHA_SCHEMA_TIMELINE = 2,
    OVNHA_SCHEMA_HISTORY = 1,
    OVNHA_SCHEMA_SALVAGE = 1,
    OVNHA_SCHEMA_UNDO = 1,
    OVNHA_SCHEMA_KEPT = 1,
    OVNHA_SCHEMA_VERIFY = 1,
    OVNHA_SCHEMA_WORK = 2, /* switchover, maintenance, promote, demote, reinit */
};

/* An object to be filled. */
json_t *ovnha_cli_json_begin(enum ovnha_cli_schema schema);

/* Prints it, and gives up the reference to it. */
void ovnha_cli_json_print(FILE *out, json_t *answer);

#endif
