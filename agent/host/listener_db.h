/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENER_DB_H
#define OVNHA_AGENT_HOST_LISTENER_DB_H

#include <stdbool.h>
#include <sys/types.h>

#include <jansson.h>

#include <ovnha/err.h>

/* A small database that configures listeners of an ovsdb-server, in the manner of
 * ovsdb.local-config(5).  A remote on the command line cannot have a probe interval, a
 * role or the read-only flag.
 *
 * Every client of the server can reach this database.  Its schema therefore has an empty
 * RBAC_Role table, which denies all writes to clients that have a role. */

#define OVNHA_LISTENER_DB_REMOTE(NAME) "db:" NAME ",Config,connections"

struct ovnha_listener_db {
    const char *name;
    const char *role; /* of all its listeners; "" for none */
    bool read_only;
    int probe_ms;
    json_t *targets; /* an array of passive connection methods */
};

/* Replaces the file at the absolute `path`, for a server that runs as `uid` and `gid`. */
enum ovnha_result ovnha_listener_db_create(const struct ovnha_listener_db *db,
                                           const char *path, uid_t uid, gid_t gid,
                                           struct ovnha_err *err) OVNHA_MUST_USE;

/* Operations that select the listeners.  A new reference. */
json_t *ovnha_listener_db_query(void);

/* Whether the results of that query show exactly the listeners of `db`. */
bool ovnha_listener_db_matches(const struct ovnha_listener_db *db, json_t *results);

/* Operations that replace all listeners.  The server keeps the sessions of a target that
 * stays.  A new reference. */
json_t *ovnha_listener_db_replace(const struct ovnha_listener_db *db);

#endif
