/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_RELAY_PARAMS_H
#define OVNHA_AGENT_BASE_RELAY_PARAMS_H

#include <ovnha/database.h>

#include "param_types.h"

/* The parameters of a relay: a table of its own, with the types and words of the
 * databases' (params.h). */

enum ovnha_relayed {
    OVNHA_RELAYED_SB,
    OVNHA_RELAYED_NB,
};

enum ovnha_relay_resync {
    OVNHA_RELAY_RELOADS,
    OVNHA_RELAY_RESUMES,
};

extern const struct ovnha_param ovnha_relay_params_table[];
extern const size_t ovnha_n_relay_params;

/* Paths point into the texts that the getter returned, or into the table. */
struct ovnha_relay_params {
    enum ovnha_relayed relayed;
    char remotes[OVNHA_RELAYED_NB + 1][OVNHA_REMOTES_SIZE];
    const struct ovnha_database *database; /* the one that is relayed */
    char source[OVNHA_REMOTES_SIZE];       /* its remotes */
    enum ovnha_relay_resync resync;
    bool client_resume;
    char address[OVNHA_ADDR_SIZE]; /* "": all */
    uint16_t port;
    enum ovnha_protocol protocol;
    char rbac_role[OVNHA_ROLE_NAME_SIZE]; /* "": none */
    struct ovnha_tls_files tls;
    int client_probe_ms;
    const char *ovn_rundir;
    const char *ovn_logdir;
    struct ovnha_server_options options;
};

/* OVNHA_ERR_INVALID names the parameter, its value and what is expected. */
[[nodiscard]] enum ovnha_result
ovnha_relay_params_parse(ovnha_params_get *get, void *aux,
                         struct ovnha_relay_params *params, struct ovnha_err *err);

/* For what looks or takes down: a wrong value counts as absent. */
void ovnha_relay_params_parse_leniently(ovnha_params_get *get, void *aux,
                                        struct ovnha_relay_params *params);

/* Whether this value of the parameter "address" includes the virtual IP. */
bool ovnha_relay_address_is_any(const char *address);

/* Towards clients, or towards the database. */
bool ovnha_relay_params_use_tls(const struct ovnha_relay_params *params);

/* Look at this host: the files for TLS must be readable, where it is used. */
[[nodiscard]] enum ovnha_ocf
ovnha_relay_params_check_host(const struct ovnha_relay_params *params,
                              struct ovnha_err *err);

#endif
