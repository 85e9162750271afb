/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SITE_H
#define OVNHA_CLI_COPIES_SITE_H

#include <sys/types.h>

#include <ovnha/database.h>

#include "cli/base/common.h"
#include "cli/view/overview.h"

#define OVNHA_CLI_PATH_SIZE 4096

struct ovnha_cli_server {
    const struct ovnha_database *database;
    /* For reading: no gate holds the replies. */
    char socket[OVNHA_CLI_PATH_SIZE]; /* "unix:PATH", for programs in the container */
    char local_socket[OVNHA_CLI_PATH_SIZE]; /* the same for this process */
    /* For writing and for users: the gate of a synchronous database holds the replies. */
    char default_socket[OVNHA_CLI_PATH_SIZE];
    char local_default_socket[OVNHA_CLI_PATH_SIZE];
};

/* This node, where copies are taken and replaced. */
struct ovnha_cli_site {
    struct ovnha_overview view;    /* by its helper alone */
    char backups[OVNHA_PATH_SIZE]; /* the directory in which backups are kept */
    pid_t container;               /* in which the servers run, or 0 */
    size_t n_servers;
    struct ovnha_cli_server server[OVNHA_DB_MAX];
};

/* Waits for as long as a server of this node is silent but not hung, and says so.  If
 * `reply` is not NULL, it receives the daemon's last judgement; free() it. */
[[nodiscard]] enum ovnha_result
ovnha_cli_await_servers(const char *resource, char **reply, struct ovnha_err *err);

/* False, and said why, when that is not known.  The site is zeroed before. */
bool ovnha_cli_look(const struct ovnha_cli *cli, struct ovnha_cli_site *site);

/* The server of the database named `schema`, or NULL. */
const struct ovnha_cli_server *ovnha_cli_site_server(const struct ovnha_cli_site *site,
                                                     const char *schema);

/* Where this process finds that server.  `place->file` is "" if it is not known. */
void ovnha_cli_site_place(const struct ovnha_cli_site *site,
                          const struct ovnha_cli_server *server,
                          struct ovnha_aside_place *place);

/* Asks the daemon again, and fails if this node is now an out-of-sync replica.  A replica
 * empties its databases when it resynchronizes, so what was read meanwhile is suspect. */
[[nodiscard]] enum ovnha_result
ovnha_cli_check_still_in_sync(const struct ovnha_cli_site *site, struct ovnha_err *err);

#endif
