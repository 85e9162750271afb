/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPTION_CHECK_H
#define OVNHA_AGENT_HOST_OPTION_CHECK_H

#include "agent/base/context.h"
#include "agent/base/server_user.h"

/* Checks the parameters of server_options.h against this node's accounts, files and
 * programs.  Nothing is changed.  A failure names the parameter and its value. */

/* A parameter that names a file or a directory. */
struct ovnha_named_path {
    const char *name, *path;
};

/* What an agent is about to start.  Each list ends with a NULL name. */
struct ovnha_option_check {
    const struct ovnha_invocation *invocation;
    const struct ovnha_server_options *options;
    const char *owner_of; /* the directory that determines the default user, or NULL */
    bool server, northd;  /* the programs to start */
    struct ovnha_named_path directories[4];
    struct ovnha_named_path tls_files[3 * OVNHA_DB_MAX + 1];
};

enum ovnha_ocf ovnha_option_check(const struct ovnha_option_check *check,
                                  ovnha_msec deadline, struct ovnha_err *err);

/* The same for ovndb-servers. */
enum ovnha_ocf ovnha_option_check_databases(const struct ovnha_context *context,
                                            struct ovnha_err *err);

/* Only that the account of ovndb-servers exists and can read the TLS files. */
enum ovnha_ocf ovnha_option_check_account(const struct ovnha_params *params,
                                          const char *database_dir,
                                          struct ovnha_err *err);

#endif
