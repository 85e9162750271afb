/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_CONTEXT_H
#define OVNHA_AGENT_BASE_CONTEXT_H

#include <jansson.h>

#include <ovnha/daemon.h>
#include <ovnha/deadline.h>

#include "agent/state/files.h"
#include "env.h"
#include "params.h"

/* What every part of one operation shares: who called, with what, until when, and
 * where this host keeps things. */

struct ovnha_paths {
    /* The resource's runtime and state directories, and the files in them that several
     * modules use.  ovnha_context_path() finds the others. */
    char state_dir[OVNHA_PATH_SIZE];
    char durable_dir[OVNHA_PATH_SIZE];
    char helper[OVNHA_PATH_SIZE];
    char memory[OVNHA_PATH_SIZE];
    char nodes[OVNHA_PATH_SIZE];
    char record[OVNHA_PATH_SIZE];
    char files[OVNHA_PATH_SIZE];
    char aside[OVNHA_PATH_SIZE];
    char quarantine[OVNHA_PATH_SIZE];
    char unbroken[OVNHA_PATH_SIZE];

    char pidfile[OVNHA_DB_MAX][OVNHA_PATH_SIZE];
    char control[OVNHA_DB_MAX][OVNHA_PATH_SIZE];
    /* As methods, "unix:PATH".  The first is for users; see ovnha_context_socket(). */
    char socket[OVNHA_DB_MAX][OVNHA_PATH_SIZE];
    char private_socket[OVNHA_DB_MAX][OVNHA_PATH_SIZE];
    char file[OVNHA_DB_MAX][OVNHA_PATH_SIZE];
    char northd_pidfile[OVNHA_PATH_SIZE];
};

struct ovnha_context {
    const struct ovnha_invocation *invocation;
    struct ovnha_params params; /* settings.hold and .resource filled in */
    struct ovnha_paths paths;
    char database_dir[OVNHA_PATH_SIZE];
    const char *northd_db[2]; /* where ovn-northd finds them; NULL or "": on this node */
    struct ovnha_tls_files northd_tls; /* for ssl: in northd_db; all NULL if not set */
    bool misconfigured;
    ovnha_msec deadline; /* of the whole operation, with a margin for the exit */
};

/* Parse the parameters and lay out the paths.  OVNHA_ERR_INVALID names the first
 * parameter that is wrong. */
enum ovnha_result ovnha_context_init(struct ovnha_context *context,
                                     const struct ovnha_invocation *invocation,
                                     struct ovnha_err *err) OVNHA_MUST_USE;

/* The same for what must run with a broken configuration, too: wrong parameters
 * count as absent, and `misconfigured` says so. */
void ovnha_context_init_leniently(struct ovnha_context *context,
                                  const struct ovnha_invocation *invocation);

/* Only what it takes to find the daemon and the node list, and the deadline. */
void ovnha_context_init_for_helper(struct ovnha_context *context,
                                   const struct ovnha_invocation *invocation);

/* Returns `path`, the location of one of the resource's files. */
const char *ovnha_context_path(const struct ovnha_context *context,
                               enum ovnha_state_file file, char path[OVNHA_PATH_SIZE]);

/* The same for a file that belongs to database `i`. */
const char *ovnha_context_db_path(const struct ovnha_context *context,
                                  enum ovnha_state_file file, size_t i,
                                  char path[OVNHA_PATH_SIZE]);

/* The JSON in such a file that belongs to no database, or NULL. */
json_t *ovnha_context_load(const struct ovnha_context *context,
                           enum ovnha_state_file file);

/* As ovnha_state_write_json(), but takes the reference to `json`. */
enum ovnha_result ovnha_context_store(const struct ovnha_context *context,
                                      enum ovnha_state_file file, json_t *json,
                                      size_t flags, struct ovnha_err *err) OVNHA_MUST_USE;

/* The socket for ovnha's own requests to server `i`, which no gate holds: the private one
 * if the server has it now, otherwise the default one. */
const char *ovnha_context_socket(const struct ovnha_context *context, size_t i);

/* The witnesses of one server, or of northd. */
struct ovnha_daemon_paths ovnha_context_server(const struct ovnha_context *context,
                                               size_t i);
struct ovnha_daemon_paths ovnha_context_northd(const struct ovnha_context *context);

#endif
