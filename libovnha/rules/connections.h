/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_RULES_CONNECTIONS_H
#define OVNHA_RULES_CONNECTIONS_H

#include <jansson.h>

#include <ovnha/database.h>
#include <ovnha/endpoint.h>

/* Internal: the client listeners in a database's Connection table.
 *
 * Our rows have external_ids:ovnha-owner=RESOURCE/NAME.  They also record the settings
 * that we last applied, in external_ids:ovnha-applied, so that a probe interval or a
 * restriction that an administrator sets on the row lasts.  All other rows belong to the
 * user. */

#define OVNHA_ROLE_NAME_SIZE 64

/* One row.  The strings point into it, and are "" where it has no value. */
struct ovnha_connection {
    const char *target;
    const char *owner;
    const char *role;
    bool read_only;
    bool is_listener; /* the target is ptcp: or pssl:, and the next three are valid */
    enum ovnha_protocol protocol;
    uint16_t port;
    char addr[OVNHA_ADDR_SIZE]; /* "0.0.0.0" or "::" for all; "" for a host name */
};

void ovnha_connection_parse(json_t *row, struct ovnha_connection *connection);
void ovnha_connection_parse_target(const char *target,
                                   struct ovnha_connection *connection);

/* The value of `key` in a map column, or "". */
const char *ovnha_connection_key(json_t *row, const char *column, const char *key);

/* Whether two listeners compete for a port on some address. */
bool ovnha_connections_overlap(const struct ovnha_connection *a,
                               const struct ovnha_connection *b);

/* Whether opening `wanted` would weaken a port that the user's row `other` restricts. TLS
 * and a role apply to the whole port.  A read-only or loopback listener on another
 * address serves other clients, and does not count. */
bool ovnha_connection_is_stricter(const struct ovnha_connection *other,
                                  const struct ovnha_connection *wanted);

/* Whether the user's row `other` leaves no room for ovnha's listener `wanted`. */
bool ovnha_connection_displaces(const struct ovnha_connection *other,
                                const struct ovnha_connection *wanted);

/* Operations that select the Connection rows, then the root row.  A new reference. */
json_t *ovnha_connections_query(const struct ovnha_database *database);

/* A listener that the resource's parameters ask for. */
struct ovnha_listener_spec {
    const char *name; /* the owner key's NAME */
    char target[OVNHA_METHOD_SIZE];
    const char *role; /* "" for unrestricted access */
    int probe_ms;
};

struct ovnha_connection_changes {
    json_t *operations; /* a new reference; NULL if the table is up to date */
    bool sets_role;     /* Open vSwitch 3.1 applies a role only to a new listener */
};

/* Computes the changes from the results of ovnha_connections_query().
 *
 * A listener gets no row if a user's row on its port serves the same clients or is more
 * restrictive.  The only change to a user's row is that it gets the role of a listener
 * that it overlaps, if it has none. */
[[nodiscard]] enum ovnha_result
ovnha_connections_compare(const struct ovnha_database *database, const char *resource,
                          const struct ovnha_listener_spec *specs, size_t n_specs,
                          json_t *results, struct ovnha_connection_changes *changes,
                          struct ovnha_err *err);

#endif
