/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENER_DB_H
#define OVNHA_AGENT_HOST_LISTENER_DB_H

#include <sys/types.h>

#include <jansson.h>

#include "agent/base/context.h"
#include "agent/base/server_user.h"

/* A small database that configures listeners of an ovsdb-server, in the manner of
 * ovsdb.local-config(5).  A remote on the command line cannot have a probe interval, a
 * role or the read-only flag.
 *
 * Every client of the server can reach this database.  Its schema therefore has an empty
 * RBAC_Role table, which denies all writes to clients that have a role. */

#define OVNHA_LISTENER_DB_REMOTE(NAME) "db:" NAME ",Config,connections"

struct ovnha_listener_db {
    const char *name;
    json_t *rows; /* an array of ovnha_listener_db_row() */
};

/* Takes `target`, a passive connection method.  `role` is "" for none. */
json_t *ovnha_listener_db_row(json_t *target, int probe_ms, const char *role,
                              bool read_only);

/* The account of the running server of database `i`. */
[[nodiscard]] enum ovnha_result
ovnha_listener_db_user(const struct ovnha_context *context, size_t i,
                       struct ovnha_server_user *user, struct ovnha_err *err);

/* Replaces the file at the absolute `path`, for a server that runs as `uid` and `gid`. */
[[nodiscard]] enum ovnha_result
ovnha_listener_db_create(const struct ovnha_listener_db *db, const char *path, uid_t uid,
                         gid_t gid, struct ovnha_err *err);

/* Whether the attached database has exactly these listeners.  `server` is a connection
 * method.  OVNHA_ERR_REFUSED if the database is not attached. */
[[nodiscard]] enum ovnha_result
ovnha_listener_db_check(const struct ovnha_listener_db *db, const char *server,
                        bool *up_to_date, ovnha_msec deadline, struct ovnha_err *err);

/* Replaces the listeners if they differ.  The server keeps the sessions of a target that
 * stays. */
[[nodiscard]] enum ovnha_result
ovnha_listener_db_update(const struct ovnha_listener_db *db, const char *server,
                         ovnha_msec deadline, struct ovnha_err *err);

#endif
