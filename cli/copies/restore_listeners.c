/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps this cluster reachable when a restore brings other Connection and SSL rows. */
#include "restore_listeners.h"

#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <ovnha/replace.h>

#include "cli/base/container.h"
#include "libovnha/base/close.h"
#include "libovnha/base/json_member.h"
#include "libovnha/rules/gated_rows.h"
#include "saved.h"
#include "libovnha/base/patience.h"

#define CONNECTION "Connection"
#define SSL        "SSL"

struct merge {
    const struct ovnha_cli_site *site;
    const struct ovnha_database *database;
    struct ovnha_row_store *store;
    json_t *saved, *present; /* {TABLE: [ROW...]} of the root table, Connection and SSL */
    json_t *all_listeners;   /* the Connection rows of all servers */
};

static json_t *first_row(json_t *tables, const char *table)
{
    return json_array_get(json_object_get(tables, table), 0);
}

static const char *uuid_of(json_t *row)
{
    return json_string_value(json_array_get(json_object_get(row, "_uuid"), 1));
}

static bool agree(json_t *a, json_t *b, const char *column)
{
    return json_equal(json_object_get(a, column), json_object_get(b, column));
}

/*
 * Reading.
 */

static enum ovnha_result collect(void *tables, const char *table, const char *uuid,
                                 json_t *row, struct ovnha_err *err)
{
    (void)uuid;
    if (!json_object_get(tables, table)) {
        json_object_set_new(tables, table, json_array());
    }
    return json_array_append(json_object_get(tables, table), row) == 0
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

static enum ovnha_result read_server(const struct ovnha_cli_server *server,
                                     json_t *tables, struct ovnha_err *err)
{
    const struct ovnha_row_visitor visitor = {.row = collect, .aux = tables};
    const char *root = server->database->root_table;
    json_auto_t *schema = NULL;
    enum ovnha_result result = ovnha_cli_read_schema(server, &schema, err);
    json_t *all = json_object_get(schema, "tables");
    json_auto_t *few = json_pack(
        "{s:{s:O*,s:O*,s:O*}}", "tables", root, json_object_get(all, root), CONNECTION,
        json_object_get(all, CONNECTION), SSL, json_object_get(all, SSL));
    json_auto_t *query = ovnha_replace_query(few);

    if (result == OVNHA_OK) {
        result = ovnha_row_stream_transact(server->local_socket, server->database->schema,
                                           query, &visitor, OVNHA_NO_DEADLINE, err);
    }
    return result;
}

static enum ovnha_result gather(struct merge *m, struct ovnha_err *err)
{
    const char *const tables[] = {m->database->root_table, CONNECTION, SSL};
    const struct ovnha_row_visitor visitor = {.row = collect, .aux = m->saved};
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < sizeof tables / sizeof *tables && !result; i++) {
        result = ovnha_row_store_visit(m->store, tables[i], &visitor, err);
    }
    for (size_t i = 0; i < m->site->n_servers && !result; i++) {
        json_t *rows = json_object();

        result = read_server(&m->site->server[i], rows, err);
        json_array_extend(m->all_listeners, json_object_get(rows, CONNECTION));
        if (m->site->server[i].database == m->database) {
            json_object_update(m->present, rows);
        }
        json_decref(rows);
    }
    return result;
}

/* The errno value that a server would get on this host, or 0.  Nothing listens. */
static int try_bind(const char *addr, uint16_t port)
{
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST,
                                   .ai_socktype = SOCK_STREAM};
    struct addrinfo *found;
    char service[8];
    const int on = 1;

    snprintf(service, sizeof service, "%u", port);
    if (getaddrinfo(addr, service, &hints, &found) != 0) {
        return EADDRNOTAVAIL;
    }
    const int fd = socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const bool is_bound = fd >= 0 &&
                          setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
                          bind(fd, found->ai_addr, found->ai_addrlen) == 0;
    const int errnum = is_bound ? 0 : errno;

    ovnha_close(fd);
    freeaddrinfo(found);
    return errnum;
}

static bool uses_tls(const struct merge *m)
{
    json_t *rows = json_object_get(m->present, CONNECTION);
    struct ovnha_connection listener;

    for (size_t i = 0; i < json_array_size(rows); i++) {
        ovnha_connection_parse(json_array_get(rows, i), &listener);
        if (listener.is_listener && listener.protocol == OVNHA_SSL) {
            return true;
        }
    }
    return false;
}

/*
 * Changing the rows to restore.
 */

static enum ovnha_result drop(struct merge *m, const char *table, json_t *row,
                              struct ovnha_err *err)
{
    return row && ovnha_row_store_has(m->store, table, uuid_of(row))
               ? ovnha_row_store_apply(m->store, table, uuid_of(row), NULL, false, err)
               : OVNHA_OK;
}

static enum ovnha_result put(struct merge *m, const char *table, json_t *row,
                             struct ovnha_err *err)
{
    const struct ovnha_row_visitor store = ovnha_row_store_visitor(m->store);

    return store.row(store.aux, table, uuid_of(row), row, err);
}

/*
 * The SSL row.
 */

static const char *object_to_keys(const struct merge *m, json_t *row)
{
    static const char *const columns[] = {"private_key", "certificate", "ca_cert"};
    char path[PATH_MAX];

    /* Even a server with keys from the parameters takes its ciphers from this row. */
    if (first_row(m->present, SSL) || uses_tls(m)) {
        return "this cluster keeps its TLS settings";
    }
    for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
        ovnha_cli_container_path(m->site->container,
                                 ovnha_json_string_or_empty(row, columns[i]), path);
        if (access(path, R_OK) != 0) {
            return "this node lacks its files";
        }
    }
    return NULL;
}

static enum ovnha_result merge_keys(struct merge *m, struct ovnha_err *err)
{
    json_t *saved = first_row(m->saved, SSL), *present = first_row(m->present, SSL);
    json_t *root = first_row(m->saved, m->database->root_table);
    const char *objection = saved ? object_to_keys(m, saved) : NULL;

    if (json_equal(saved, present) || (!objection && !present)) {
        return OVNHA_OK;
    }
    if (objection) {
        printf(
            "left out     %s SSL row with the certificate %s: %s\n", m->database->name,
            ovnha_cli_word_or(ovnha_json_string(saved, "certificate"), "(unprintable)"),
            objection);
    }
    enum ovnha_result result = drop(m, SSL, saved, err);

    if (!result && present) {
        result = put(m, SSL, present, err);
    }
    if (!result && root) {
        json_object_set_new(root, "ssl",
                            present ? json_incref(json_object_get(present, "_uuid"))
                                    : json_pack("[s,[]]", "set"));
        result = put(m, m->database->root_table, root, err);
    }
    return result;
}

/*
 * Connection rows.
 */

/* The row of `tables` with the same value in `column`, or NULL. */
static json_t *find_same(json_t *tables, json_t *row, const char *column)
{
    json_t *rows = json_object_get(tables, CONNECTION);

    for (size_t i = 0; i < json_array_size(rows); i++) {
        if (agree(json_array_get(rows, i), row, column)) {
            return json_array_get(rows, i);
        }
    }
    return NULL;
}

/* Whether the row is from this database's own past, and serves the clients of a present
 * listener in the same way.  Without a role, it gets that of the present one. */
static bool can_stand_in(const struct merge *m, const struct ovnha_connection *saved)
{
    const char *root = m->database->root_table;
    json_t *rows = json_object_get(m->present, CONNECTION);
    struct ovnha_connection present;

    if (!agree(first_row(m->saved, root), first_row(m->present, root), "_uuid")) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        ovnha_connection_parse(json_array_get(rows, i), &present);
        if ((strcmp(saved->target, present.target) == 0 ||
             ovnha_method_covers(saved->target, present.target)) &&
            saved->protocol == present.protocol &&
            saved->read_only == present.read_only &&
            (!saved->role[0] || strcmp(saved->role, present.role) == 0)) {
            return true;
        }
    }
    return false;
}

/* Replication listeners have no rows, and their ports can be configured. */
static const char *object_to_place(const struct merge *m,
                                   const struct ovnha_connection *saved)
{
    bool is_taken = try_bind("0.0.0.0", saved->port) == EADDRINUSE ||
                    try_bind("::", saved->port) == EADDRINUSE;
    bool has_address = try_bind(saved->addr, 0) == 0;
    struct ovnha_connection other;

    for (size_t i = 0; i < m->site->n_servers; i++) {
        const struct ovnha_database *database = m->site->server[i].database;

        is_taken = is_taken || saved->port == database->client_port ||
                   saved->port == database->replication_port;
    }
    for (size_t i = 0; i < json_array_size(m->all_listeners); i++) {
        ovnha_connection_parse(json_array_get(m->all_listeners, i), &other);
        is_taken = is_taken || (other.is_listener && other.port == saved->port);
        has_address = has_address || (other.addr[0] && !strcmp(other.addr, saved->addr));
    }
    return !has_address ? "this node lacks its address"
           : is_taken   ? "its port is in use in this cluster"
                        : NULL;
}

/* ovnha's own rows show what the parameters say. */
static bool requires_tls(const struct merge *m)
{
    json_t *rows = json_object_get(m->present, CONNECTION);
    struct ovnha_connection listener;

    for (size_t i = 0; i < json_array_size(rows); i++) {
        ovnha_connection_parse(json_array_get(rows, i), &listener);
        if (listener.protocol == OVNHA_SSL && strstr(listener.owner, "/clients")) {
            return true;
        }
    }
    return false;
}

/* Why a user's saved row is left out, or NULL. */
static const char *object_to_row(const struct merge *m, json_t *row,
                                 const struct ovnha_connection *saved)
{
    json_t *same = find_same(m->present, row, "_uuid");

    if (same && !agree(same, row, "target")) {
        return "its row now has another target";
    }
    if (ovnha_row_is_exposed(saved) && requires_tls(m)) {
        return "it is plain, and this database uses TLS";
    }
    if (can_stand_in(m, saved)) {
        return NULL;
    }
    if (find_same(m->present, row, "target")) {
        return "this cluster keeps its own row for that target";
    }
    if (!saved->is_listener) {
        return "only ptcp and pssl targets are restored";
    }
    const char *objection = object_to_place(m, saved);

    if (!objection && saved->protocol == OVNHA_SSL && !uses_tls(m) &&
        ovnha_row_store_count(m->store, SSL) == 0) {
        return "this database has no TLS keys";
    }
    return objection;
}

/* ovnha's own rows follow the parameters, so only another target is worth a line. */
static enum ovnha_result merge_saved(struct merge *m, json_t *row, json_t *restored,
                                     struct ovnha_err *err)
{
    struct ovnha_connection saved;

    ovnha_connection_parse(row, &saved);
    const char *objection = saved.owner[0]
                                ? "ovnha opens its listeners as the parameters say"
                                : object_to_row(m, row, &saved);

    if (!objection) {
        return collect(restored, CONNECTION, NULL, row, err);
    }
    if (!saved.owner[0] || !find_same(m->present, row, "target")) {
        printf("left out     %s listener %s: %s\n", m->database->name,
               ovnha_cli_word_or(saved.target, uuid_of(row)), objection);
    }
    return drop(m, CONNECTION, row, err);
}

static enum ovnha_result merge_connections(struct merge *m, struct ovnha_err *err)
{
    json_t *saved = json_object_get(m->saved, CONNECTION), *restored = json_object();
    json_t *present = json_object_get(m->present, CONNECTION);
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < json_array_size(saved) && !result; i++) {
        result = merge_saved(m, json_array_get(saved, i), restored, err);
    }
    for (size_t i = 0; i < json_array_size(present) && !result; i++) {
        json_t *row = json_array_get(present, i);
        struct ovnha_connection listener;

        ovnha_connection_parse(row, &listener);
        if (!listener.owner[0] && !find_same(m->saved, row, "target")) {
            printf("kept         %s listener %s, which the file lacks\n",
                   m->database->name, ovnha_cli_word_or(listener.target, uuid_of(row)));
        }
        if (!find_same(restored, row, "target")) {
            result = put(m, CONNECTION, row, err);
        }
    }
    json_decref(restored);
    return result;
}

enum ovnha_result ovnha_restore_keep_listeners(const struct ovnha_cli_site *site,
                                               const struct ovnha_cli_server *server,
                                               struct ovnha_row_store *saved,
                                               struct ovnha_err *err)
{
    struct merge m = {.site = site,
                      .database = server->database,
                      .store = saved,
                      .saved = json_object(),
                      .present = json_object(),
                      .all_listeners = json_array()};
    enum ovnha_result result = gather(&m, err);

    result = result ? result : merge_keys(&m, err);
    result = result ? result : merge_connections(&m, err);
    json_decref(m.all_listeners);
    json_decref(m.present);
    json_decref(m.saved);
    return result;
}
