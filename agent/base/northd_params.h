/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_NORTHD_PARAMS_H
#define OVNHA_AGENT_BASE_NORTHD_PARAMS_H

#include "params.h"

/* The parameters of ocf:ovnha:ovn-northd. */

#define OVNHA_N_NORTHD_PARAMS 5

extern const struct ovnha_param ovnha_northd_params_table[OVNHA_N_NORTHD_PARAMS];

/* The names of those that it takes from ovnha_params_table.  NULL ends the list. */
extern const char *const ovnha_northd_shared_params[];

/* The values point into the texts that the getter returned, or into the table. */
struct ovnha_northd_params {
    const char *nb_db, *sb_db;  /* "": the local socket */
    struct ovnha_tls_files tls; /* all NULL unless all are set and valid */
};

/* Also checks the shared parameters.  OVNHA_ERR_INVALID names the parameter, its value
 * and what is expected. */
[[nodiscard]] enum ovnha_result
ovnha_northd_params_parse(ovnha_params_get *get, void *aux,
                          struct ovnha_northd_params *params, struct ovnha_err *err);

/* For a monitor or a stop: an invalid value counts as absent. */
void ovnha_northd_params_parse_leniently(ovnha_params_get *get, void *aux,
                                         struct ovnha_northd_params *params);

#endif
