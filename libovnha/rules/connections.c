/* SPDX-License-Identifier: Apache-2.0 */
/* Reconciles the Connection table with the configured client listeners. */
#include "connections.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/rows.h>

#include "libovnha/base/json_member.h"

#define APPLIED_KEY  "ovnha-applied"
#define DEFAULT_PORT 6640

/*
 * Reading a row.
 */

static const char *or_empty(const char *text)
{
    return text ? text : "";
}

const char *ovnha_connection_key(json_t *row, const char *column, const char *key)
{
    return or_empty(ovnha_json_map_value(json_object_get(row, column), key));
}

static const char *external_id(json_t *row, const char *key)
{
    return ovnha_connection_key(row, "external_ids", key);
}

void ovnha_connection_parse_target(const char *target,
                                   struct ovnha_connection *connection)
{
    const bool tls = strncmp(target, "pssl:", 5) == 0;
    enum ovnha_family family;
    char *rest;

    *connection = (struct ovnha_connection){.target = target, .owner = "", .role = ""};
    if (!tls && strncmp(target, "ptcp:", 5) != 0) {
        return;
    }
    const unsigned long port = strtoul(target + 5, &rest, 10);

    if (port > UINT16_MAX || (*rest && *rest != ':')) {
        return;
    }
    connection->is_listener = true;
    connection->protocol = tls ? OVNHA_SSL : OVNHA_TCP;
    connection->port = rest == target + 5 ? DEFAULT_PORT : (uint16_t)port;
    if (ovnha_addr_parse(rest[0] && rest[1] ? rest + 1 : "0.0.0.0", connection->addr,
                         &family, NULL) != OVNHA_OK) {
        connection->addr[0] = '\0';
    }
}

void ovnha_connection_parse(json_t *row, struct ovnha_connection *connection)
{
    ovnha_connection_parse_target(or_empty(ovnha_rows_target(row)), connection);
    connection->owner = external_id(row, OVNHA_ROWS_OWNER_KEY);
    connection->role = ovnha_json_string_or_empty(row, "role");
    connection->read_only = json_is_true(json_object_get(row, "read_only"));
}

/* A host name may resolve to any address. */
static bool may_include(const char *outer, const char *inner)
{
    return !outer[0] || strcmp(outer, "::") == 0 || strcmp(outer, inner) == 0 ||
           (strcmp(outer, "0.0.0.0") == 0 && !strchr(inner, ':'));
}

static bool share_port(const struct ovnha_connection *a, const struct ovnha_connection *b)
{
    return a->is_listener && b->is_listener && a->port == b->port;
}

bool ovnha_connections_overlap(const struct ovnha_connection *a,
                               const struct ovnha_connection *b)
{
    return share_port(a, b) &&
           (may_include(a->addr, b->addr) || may_include(b->addr, a->addr));
}

/* Only some schemas have the columns "role" and "read_only", so all are selected. */
json_t *ovnha_connections_query(const struct ovnha_database *database)
{
    return json_pack("[{s:s,s:s,s:[]},{s:s,s:s,s:[],s:[s]}]", "op", "select", "table",
                     "Connection", "where", "op", "select", "table", database->root_table,
                     "where", "columns", "_uuid");
}

/*
 * What we last applied to a row of ours: "PROTOCOL/PROBE/ROLE".
 */

struct applied {
    bool tls;
    long probe_ms; /* -1 in a row of an earlier version */
    const char *role;
};

static struct applied parse_applied(json_t *row)
{
    const char *text = external_id(row, APPLIED_KEY), *slash = strchr(text, '/');
    struct applied applied = {.probe_ms = -1, .role = ""};
    char *rest;

    if (slash) {
        applied.tls = strncmp(text, "ssl/", 4) == 0;
        applied.probe_ms = strtol(slash + 1, &rest, 10);
        applied.role = *rest ? rest + 1 : rest;
    }
    return applied;
}

/*
 * Planning.
 */

struct plan {
    const struct ovnha_database *database;
    const char *resource;
    json_t *rows;
    json_t *operations;
    json_t *inserted; /* named UUIDs of new rows */
    json_t *kept;     /* rows of ours that stay */
    bool sets_role;
};

/* Takes `columns`. */
static void update_row(struct plan *plan, json_t *row, json_t *columns)
{
    plan->sets_role = plan->sets_role || json_object_get(columns, "role");
    json_array_append_new(plan->operations,
                          json_pack("{s:s,s:s,s:[[s,s,O]],s:o}", "op", "update", "table",
                                    "Connection", "where", "_uuid",
                                    "==", json_object_get(row, "_uuid"), "row", columns));
}

/* Takes `mutations`. */
static void mutate_row(struct plan *plan, json_t *row, json_t *mutations)
{
    json_array_append_new(plan->operations,
                          json_pack("{s:s,s:s,s:[[s,s,O]],s:o}", "op", "mutate", "table",
                                    "Connection", "where", "_uuid",
                                    "==", json_object_get(row, "_uuid"), "mutations",
                                    mutations));
}

static void mutate_root(struct plan *plan, const char *mutator, json_t *uuids)
{
    json_array_append_new(plan->operations,
                          json_pack("{s:s,s:s,s:[],s:[[s,s,[s,O]]]}", "op", "mutate",
                                    "table", plan->database->root_table, "where",
                                    "mutations", plan->database->connections, mutator,
                                    "set", uuids));
}

static json_t *applied_text(const struct ovnha_listener_spec *spec,
                            const struct ovnha_connection *wanted)
{
    return json_sprintf("%s/%d/%s", ovnha_protocol_to_str(wanted->protocol),
                        spec->probe_ms, spec->role);
}

static void insert_row(struct plan *plan, const struct ovnha_listener_spec *spec,
                       const struct ovnha_connection *wanted)
{
    json_t *row = json_pack("{s:s,s:i,s:[s,[[s,s],[s,o]]]}", "target", spec->target,
                            "inactivity_probe", spec->probe_ms, "external_ids", "map",
                            OVNHA_ROWS_OWNER_KEY, wanted->owner, APPLIED_KEY,
                            applied_text(spec, wanted));

    if (spec->role[0]) {
        json_object_set_new(row, "role", json_string(spec->role));
        plan->sets_role = true;
    }
    json_array_append_new(plan->operations,
                          json_pack("{s:s,s:s,s:s,s:o}", "op", "insert", "table",
                                    "Connection", "uuid-name", spec->name, "row", row));
    json_array_append_new(plan->inserted, json_pack("[s,s]", "named-uuid", spec->name));
}

/* Returns the role that a row of ours should have. */
static const char *role_for(const struct ovnha_listener_spec *spec, const char *current,
                            const struct applied *applied)
{
    return spec->role[0] || strcmp(current, applied->role) == 0 ? spec->role : current;
}

static void refresh_row(struct plan *plan, json_t *row,
                        const struct ovnha_listener_spec *spec,
                        const struct ovnha_connection *wanted)
{
    const struct applied applied = parse_applied(row);
    json_t *columns = json_object(), *text = applied_text(spec, wanted);
    struct ovnha_connection current;

    ovnha_connection_parse(row, &current);
    const char *role = role_for(spec, current.role, &applied);

    if (strcmp(current.target, spec->target) != 0) {
        json_object_set_new(columns, "target", json_string(spec->target));
    }
    if (applied.probe_ms != spec->probe_ms) {
        json_object_set_new(columns, "inactivity_probe", json_integer(spec->probe_ms));
    }
    if (strcmp(current.role, role) != 0) {
        json_object_set_new(columns, "role", json_string(role));
    }
    if (json_object_size(columns) > 0) {
        update_row(plan, row, json_incref(columns));
    }
    if (strcmp(external_id(row, APPLIED_KEY), json_string_value(text)) != 0) {
        mutate_row(plan, row,
                   json_pack("[[s,s,s],[s,s,[s,[[s,O]]]]]", "external_ids", "delete",
                             APPLIED_KEY, "external_ids", "insert", "map", APPLIED_KEY,
                             text));
    }
    json_decref(columns);
    json_decref(text);
}

/* A row of ours that an administrator switched to TLS becomes the administrator's. */
static bool was_switched_to_tls(json_t *row, const struct ovnha_connection *current,
                                const struct ovnha_connection *wanted)
{
    const struct applied applied = parse_applied(row);

    return current->protocol == OVNHA_SSL && wanted->protocol == OVNHA_TCP &&
           applied.probe_ms >= 0 && !applied.tls;
}

static void disown_row(struct plan *plan, json_t *row)
{
    mutate_row(plan, row,
               json_pack("[[s,s,[s,[s,s]]]]", "external_ids", "delete", "set",
                         OVNHA_ROWS_OWNER_KEY, APPLIED_KEY));
    json_array_append(plan->kept, row);
}

static bool is_loopback(const char *addr)
{
    return strncmp(addr, "127.", 4) == 0 || strcmp(addr, "::1") == 0;
}

bool ovnha_connection_is_stricter(const struct ovnha_connection *other,
                                  const struct ovnha_connection *wanted)
{
    const bool overlaps = ovnha_connections_overlap(other, wanted);
    const bool is_local = is_loopback(other->addr) && !is_loopback(wanted->addr);

    if (!share_port(other, wanted) || (is_local && !overlaps)) {
        return false;
    }
    return (other->protocol == OVNHA_SSL && wanted->protocol == OVNHA_TCP) ||
           (!wanted->role[0] && (other->role[0] || (other->read_only && overlaps)));
}

bool ovnha_connection_displaces(const struct ovnha_connection *other,
                                const struct ovnha_connection *wanted)
{
    return ovnha_method_covers(other->target, wanted->target) ||
           ovnha_connection_is_stricter(other, wanted);
}

static void plan_listener(struct plan *plan, const struct ovnha_listener_spec *spec)
{
    char owner[OVNHA_NODE_SIZE + 16];
    struct ovnha_connection wanted, current;
    json_t *ours = NULL;
    bool is_displaced = false;

    snprintf(owner, sizeof owner, "%s/%s", plan->resource, spec->name);
    ovnha_connection_parse_target(spec->target, &wanted);
    wanted.owner = owner;
    wanted.role = spec->role;
    for (size_t i = 0; i < json_array_size(plan->rows); i++) {
        json_t *row = json_array_get(plan->rows, i);

        ovnha_connection_parse(row, &current);
        if (!current.owner[0]) {
            is_displaced = is_displaced || ovnha_connection_displaces(&current, &wanted);
            if (spec->role[0] && !current.role[0] &&
                ovnha_connections_overlap(&current, &wanted)) {
                update_row(plan, row, json_pack("{s:s}", "role", spec->role));
            }
        } else if (strcmp(current.owner, owner) != 0) {
            continue;
        } else if (was_switched_to_tls(row, &current, &wanted)) {
            disown_row(plan, row);
            is_displaced = is_displaced || share_port(&current, &wanted);
        } else if (!ours || strcmp(current.target, spec->target) == 0) {
            ours = row;
        }
    }
    if (!is_displaced && ours) {
        refresh_row(plan, ours, spec, &wanted);
        json_array_append(plan->kept, ours);
    } else if (!is_displaced) {
        insert_row(plan, spec, &wanted);
    }
}

/* This includes the replication listeners of earlier versions, and the rows of a resource
 * that served this database under another name.  OVSDB deletes an unreferenced row. */
static void remove_obsolete_rows(struct plan *plan)
{
    json_auto_t *uuids = json_array();

    for (size_t i = 0; i < json_array_size(plan->rows); i++) {
        json_t *row = json_array_get(plan->rows, i);

        if (external_id(row, OVNHA_ROWS_OWNER_KEY)[0] &&
            !ovnha_json_contains(plan->kept, row)) {
            json_array_append(uuids, json_object_get(row, "_uuid"));
        }
    }
    if (json_array_size(uuids) > 0) {
        mutate_root(plan, "delete", uuids);
    }
}

static void link_new_rows(struct plan *plan, bool has_root)
{
    if (!has_root) {
        json_array_append_new(plan->operations,
                              json_pack("{s:s,s:s,s:{s:[s,O]}}", "op", "insert", "table",
                                        plan->database->root_table, "row",
                                        plan->database->connections, "set",
                                        plan->inserted));
    } else if (json_array_size(plan->inserted) > 0) {
        mutate_root(plan, "insert", plan->inserted);
    }
}

enum ovnha_result ovnha_connections_compare(const struct ovnha_database *database,
                                            const char *resource,
                                            const struct ovnha_listener_spec *specs,
                                            size_t n_specs, json_t *results,
                                            struct ovnha_connection_changes *changes,
                                            struct ovnha_err *err)
{
    json_t *rows = json_object_get(json_array_get(results, 0), "rows");
    json_t *roots = json_object_get(json_array_get(results, 1), "rows");

    *changes = (struct ovnha_connection_changes){.operations = NULL};
    if (!json_is_array(rows) || !json_is_array(roots)) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "%s: invalid reply to a query of the Connection table",
                          database->schema);
    }
    struct plan plan = {.database = database,
                        .resource = resource,
                        .rows = rows,
                        .operations = json_array(),
                        .inserted = json_array(),
                        .kept = json_array()};

    for (size_t i = 0; i < n_specs; i++) {
        plan_listener(&plan, &specs[i]);
    }
    remove_obsolete_rows(&plan);
    link_new_rows(&plan, json_array_size(roots) > 0);
    if (json_array_size(plan.operations) > 0) {
        changes->operations = json_incref(plan.operations);
        changes->sets_role = plan.sets_role;
    }
    json_decref(plan.operations);
    json_decref(plan.inserted);
    json_decref(plan.kept);
    return OVNHA_OK;
}
