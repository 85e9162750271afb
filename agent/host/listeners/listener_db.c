/* SPDX-License-Identifier: Apache-2.0 */
/* Creates and updates a database of listeners. */
#include "listener_db.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/host/database/ask.h"
#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/ovsdb/db_log.h"

json_t *ovnha_listener_db_row(json_t *target, int probe_ms, const char *role,
                              bool read_only)
{
    return json_pack("{s:o,s:i,s:s,s:b}", "target", target, "inactivity_probe", probe_ms,
                     "role", role, "read_only", read_only);
}

/* Adds a column that admits only the values that it has in the rows of `db`. */
static void add_fixed_column(json_t *columns, const struct ovnha_listener_db *db,
                             const char *name, const char *type)
{
    json_t *values = json_array();

    for (size_t i = 0; i < json_array_size(db->rows); i++) {
        json_t *value = json_object_get(json_array_get(db->rows, i), name);

        if (!ovnha_json_contains(values, value)) {
            json_array_append(values, value);
        }
    }
    json_object_set_new(columns, name,
                        json_pack("{s:{s:{s:s,s:[s,o]}}}", "type", "key", "type", type,
                                  "enum", "set", values));
}

/* The schema admits no other target, role or read-only flag, not even from a privileged
 * client. */
static json_t *make_schema(const struct ovnha_listener_db *db)
{
    json_t *config =
        json_pack("{s:b,s:i,s:{s:{s:{s:{s:s,s:s},s:i,s:s}}}}", "isRoot", true, "maxRows",
                  1, "columns", "connections", "type", "key", "type", "uuid", "refTable",
                  "Connection", "min", 0, "max", "unlimited");
    json_t *columns = json_pack("{s:{s:s}}", "inactivity_probe", "type", "integer");

    add_fixed_column(columns, db, "role", "string");
    add_fixed_column(columns, db, "read_only", "boolean");
    add_fixed_column(columns, db, "target", "string");
    json_object_set_new(columns, "status",
                        json_pack("{s:b,s:{s:s,s:s,s:i,s:s}}", "ephemeral", true, "type",
                                  "key", "string", "value", "string", "min", 0, "max",
                                  "unlimited"));
    return json_pack("{s:s,s:s,s:{s:o,s:{s:o},s:{s:{s:{s:s}}}}}", "name", db->name,
                     "version", "1.0.0", "tables", "Config", config, "Connection",
                     "columns", columns, "RBAC_Role", "columns", "name", "type",
                     "string");
}

/* UUIDs need to be unique only within this file. */
static json_t *make_contents(const struct ovnha_listener_db *db)
{
    json_t *rows = json_object(), *references = json_array();
    char uuid[48];

    for (size_t i = 0; i < json_array_size(db->rows); i++) {
        snprintf(uuid, sizeof uuid, "00000000-0000-4000-8000-%012zx", i + 1);
        json_object_set(rows, uuid, json_array_get(db->rows, i));
        json_array_append_new(references, json_pack("[s,s]", "uuid", uuid));
    }
    return json_pack("{s:o,s:{s:{s:[s,o]}}}", "Connection", rows, "Config",
                     "00000000-0000-4000-8000-000000000000", "connections", "set",
                     references);
}

/* Takes `json`.  Running ovsdb-tool instead would add two processes and their disk syncs
 * to every failover. */
static bool write_record(int fd, json_t *json)
{
    const bool written = ovnha_db_log_write(fd, json);

    json_decref(json);
    return written;
}

/* The directory may belong to the server's user, so no existing name is opened.  Returns
 * a descriptor, or -1 with errno set. */
static int replace_file(const char *path, uid_t uid, gid_t gid)
{
    (void)unlink(path);
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);

    if (fd >= 0 && uid != geteuid() && fchown(fd, uid, gid) != 0) {
        ovnha_close(fd);
        return -1;
    }
    return fd;
}

/* The server may be unable to create its lock file: ovn-ctl gives the run directory to
 * root whenever it starts another daemon as root. */
static enum ovnha_result create_lock_file(const char *path, uid_t uid, gid_t gid,
                                          struct ovnha_err *err)
{
    const char *name = strrchr(path, '/') + 1;
    char lock[PATH_MAX];

    snprintf(lock, sizeof lock, "%.*s.%s.~lock~", (int)(name - path), path, name);
    const int fd = replace_file(lock, uid, gid);

    if (fd < 0) {
        return ovnha_fail_errno(err, errno, "cannot create %s", lock);
    }
    close(fd);
    return OVNHA_OK;
}

enum ovnha_result ovnha_listener_db_create(const struct ovnha_listener_db *db,
                                           const char *path, uid_t uid, gid_t gid,
                                           struct ovnha_err *err)
{
    const int fd = replace_file(path, uid, gid);
    const bool written = fd >= 0 && write_record(fd, make_schema(db)) &&
                         write_record(fd, make_contents(db));

    ovnha_close(fd);
    return written ? create_lock_file(path, uid, gid, err)
                   : ovnha_fail_errno(err, errno, "cannot write %s", path);
}

static json_t *replace_listeners(const struct ovnha_listener_db *db)
{
    json_t *operations =
        json_pack("[{s:s,s:s,s:[]}]", "op", "delete", "table", "Config", "where");
    json_t *references = json_array();
    char name[32];

    for (size_t i = 0; i < json_array_size(db->rows); i++) {
        snprintf(name, sizeof name, "listener%zu", i);
        json_array_append_new(operations,
                              json_pack("{s:s,s:s,s:s,s:O}", "op", "insert", "table",
                                        "Connection", "uuid-name", name, "row",
                                        json_array_get(db->rows, i)));
        json_array_append_new(references, json_pack("[s,s]", "named-uuid", name));
    }
    json_array_append_new(operations,
                          json_pack("{s:s,s:s,s:{s:[s,o]}}", "op", "insert", "table",
                                    "Config", "row", "connections", "set", references));
    return operations;
}

enum ovnha_result ovnha_listener_db_check(const struct ovnha_listener_db *db,
                                          const char *server, bool *up_to_date,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    json_t *query =
        json_pack("[{s:s,s:s,s:[],s:[s,s,s,s]}]", "op", "select", "table", "Connection",
                  "where", "columns", "target", "inactivity_probe", "role", "read_only");
    json_t *results;
    const enum ovnha_result result =
        ovnha_ask_database(server, db->name, query, &results, deadline, err);
    const json_t *rows = json_object_get(json_array_get(results, 0), "rows");

    *up_to_date =
        result == OVNHA_OK && json_array_size(rows) == json_array_size(db->rows);
    for (size_t i = 0; *up_to_date && i < json_array_size(db->rows); i++) {
        *up_to_date = ovnha_json_contains(rows, json_array_get(db->rows, i));
    }
    json_decref(results);
    return result;
}

enum ovnha_result ovnha_listener_db_update(const struct ovnha_listener_db *db,
                                           const char *server, ovnha_msec deadline,
                                           struct ovnha_err *err)
{
    bool up_to_date;
    json_auto_t *results = NULL;
    enum ovnha_result result =
        ovnha_listener_db_check(db, server, &up_to_date, deadline, err);

    if (result == OVNHA_OK && !up_to_date) {
        result = ovnha_ask_database(server, db->name, replace_listeners(db), &results,
                                    deadline, err);
    }
    return result;
}

enum ovnha_result ovnha_listener_db_user(const struct ovnha_context *context, size_t i,
                                         struct ovnha_server_user *user,
                                         struct ovnha_err *err)
{
    const struct ovnha_daemon_paths paths = ovnha_context_server(context, i);
    struct ovnha_daemon daemon;
    const enum ovnha_result result = ovnha_daemon_look(&paths, &daemon, err);

    return result == OVNHA_OK ? ovnha_server_user_of_process(
                                    daemon.pid > 0 ? daemon.pid : getpid(), user, err)
                              : result;
}
