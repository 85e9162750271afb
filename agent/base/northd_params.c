/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters of a standalone ovn-northd. */
#include "northd_params.h"

#include <string.h>

#include "param_types.h"

#define AT(FIELD) offsetof(struct ovnha_northd_params, FIELD)

const char *const ovnha_northd_shared_params[] = {
    "ovn_ctl",           "northd_threads",   "ovn_rundir", "ovn_logdir",
    "northd_log_levels", "northd_args",      "ovn_user",   "ssl_protocols",
    "ssl_ciphers",       "ssl_ciphersuites", NULL};

const struct ovnha_param ovnha_northd_params_table[] = {
    {.name = "nb_db",
     .protects = true,
     .type = OVNHA_PARAM_ANY_REMOTES,
     .fallback = "",
     .offset = AT(nb_db),
     .shortdesc = "Address of the Northbound database",
     .longdesc =
         "Address of the Northbound database, as tcp:ADDRESS:PORT, ssl:ADDRESS:PORT or "
         "unix:PATH, for example tcp:192.0.2.10:6641. Separate several addresses with "
         "commas. By default, ovn-northd uses the local socket of the database."},
    {.name = "sb_db",
     .protects = true,
     .type = OVNHA_PARAM_ANY_REMOTES,
     .fallback = "",
     .offset = AT(sb_db),
     .shortdesc = "Address of the Southbound database",
     .longdesc =
         "Address of the Southbound database, in the same format as nb_db, for example "
         "tcp:192.0.2.10:6642. If the database uses RBAC, use its sb_privileged_port. By "
         "default, ovn-northd uses the local socket of the database."},
    {.name = "privkey",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = AT(tls.privkey),
     .shortdesc = "Private key file",
     .longdesc =
         "Absolute path of ovn-northd's private key, in PEM format. A database address "
         "that begins with ssl: requires the parameters privkey, cert and cacert."},
    {.name = "cert",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = AT(tls.cert),
     .shortdesc = "Certificate file",
     .longdesc = "Absolute path of ovn-northd's certificate, in PEM format."},
    {.name = "cacert",
     .type = OVNHA_PARAM_PATH,
     .fallback = "",
     .offset = AT(tls.cacert),
     .shortdesc = "CA certificate file",
     .longdesc =
         "Absolute path of the CA certificate that verifies the database servers, in PEM "
         "format."},
};

struct getter {
    ovnha_params_get *get;
    void *aux;
};

/* Hides the parameters that only the databases' agent has. */
static const char *get_shared(const char *name, void *aux)
{
    const struct getter *getter = aux;

    for (const char *const *shared = ovnha_northd_shared_params; *shared; shared++) {
        if (strcmp(name, *shared) == 0) {
            return getter->get(name, getter->aux);
        }
    }
    return NULL;
}

/* Requires all three files or none, and clears `tls` unless all are valid. */
static enum ovnha_result settle_tls(struct ovnha_tls_files *tls, struct ovnha_err *err)
{
    static const char *const names[] = {"privkey", "cert", "cacert"};
    const struct ovnha_tls_files given = *tls;
    const char *const paths[] = {given.privkey, given.cert, given.cacert};

    *tls = (struct ovnha_tls_files){0};
    if (!given.privkey[0] && !given.cert[0] && !given.cacert[0]) {
        return OVNHA_OK;
    }
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (!paths[i][0]) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "%s is not set: TLS requires the parameters privkey, cert "
                              "and cacert",
                              names[i]);
        }
        if (ovnha_param_check_unsplit(names[i], paths[i], OVNHA_SPLITS_PATH, err) !=
            OVNHA_OK) {
            return OVNHA_ERR_INVALID;
        }
    }
    *tls = given;
    return OVNHA_OK;
}

static enum ovnha_result read_own(bool leniently, ovnha_params_get *get, void *aux,
                                  struct ovnha_northd_params *params,
                                  struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_params_read(ovnha_northd_params_table, OVNHA_N_NORTHD_PARAMS, leniently,
                          get, aux, params, err);

    return result == OVNHA_OK ? settle_tls(&params->tls, err) : result;
}

enum ovnha_result ovnha_northd_params_parse(ovnha_params_get *get, void *aux,
                                            struct ovnha_northd_params *params,
                                            struct ovnha_err *err)
{
    struct getter getter = {get, aux};
    struct ovnha_params shared = {0};

    if (ovnha_params_read(ovnha_params_table, ovnha_n_params, false, get_shared, &getter,
                          &shared, err) != OVNHA_OK ||
        read_own(false, get, aux, params, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    /* The default addresses are in ovn_rundir. */
    return ovnha_param_check_unsplit(
        "ovn_rundir", shared.ovn_rundir,
        params->nb_db[0] && params->sb_db[0] ? "" : OVNHA_SPLITS_ADDRESS, err);
}

void ovnha_northd_params_parse_leniently(ovnha_params_get *get, void *aux,
                                         struct ovnha_northd_params *params)
{
    (void)!read_own(true, get, aux, params, NULL);
}
