/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_LISTENERS_H
#define OVNHA_CLI_VIEW_LISTENERS_H

#include <stddef.h>

#include <jansson.h>

#include <ovnha/deadline.h>

#include "agent/base/params.h"
#include "cluster.h"
#include "libovnha/rules/connections.h"

/* The listeners that a database's Connection table configures.  The table is replicated,
 * so the local server of any node that is in sync has the rows of the active server.
 * Rows that a synchronous database does not serve are left out. */

struct ovnha_cli_listener {
    struct ovnha_connection row;
    const char *uuid;
    bool is_ours; /* the agent maintains it; otherwise it is a user's */
};

struct ovnha_cli_listeners {
    json_t *results; /* owns the texts; NULL: the table is unknown, and the rest empty */
    size_t n;
    struct ovnha_cli_listener *listener;
    struct ovnha_tls_files ssl_row; /* privkey is NULL without a row in the SSL table */
    json_t *roles;                  /* the rows of RBAC_Role; NULL without that table */
    json_t *root;                   /* the root row, with its marker column */
};

/* The parameters of the databases' resource; an invalid value counts as unset. */
void ovnha_cli_params(const struct ovnha_cli_cluster *cluster,
                      struct ovnha_params *params);

/* Asks the local server of database params->settings.db[i].  Any failure leaves the table
 * unknown.  Call ovnha_cli_listeners_free() afterwards. */
void ovnha_cli_listeners_read(struct ovnha_cli_listeners *listeners,
                              const struct ovnha_cli_cluster *cluster,
                              const struct ovnha_params *params, size_t i,
                              ovnha_msec deadline);
void ovnha_cli_listeners_free(struct ovnha_cli_listeners *listeners);

/* Whether the listener accepts connections to `addr` (canonical text, or a wildcard). */
bool ovnha_cli_listener_covers(const struct ovnha_cli_listener *listener,
                               const char *addr);

/* The listener on the client port that covers master_ip, otherwise any on that port;
 * NULL if there is none, or the table is unknown. */
const struct ovnha_cli_listener *
ovnha_cli_client_listener(const struct ovnha_cli_listeners *listeners,
                          const struct ovnha_params *params, size_t i);

/* What clients meet on the client port: by that listener, otherwise by the parameters. */
struct ovnha_cli_client_access {
    enum ovnha_protocol protocol;
    const char *role;           /* "": no RBAC */
    struct ovnha_tls_files tls; /* the server's; privkey is NULL if it has none */
};

struct ovnha_cli_client_access
ovnha_cli_client_access(const struct ovnha_cli_listeners *listeners,
                        const struct ovnha_params *params, size_t i);

bool ovnha_cli_has_rbac_role(const struct ovnha_cli_listeners *listeners,
                             const char *role);

/* `placeholder` if `value` is missing or unprintable.  A command must still quote it. */
const char *ovnha_cli_word_or(const char *value, const char *placeholder);

#endif
