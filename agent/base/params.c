/* SPDX-License-Identifier: Apache-2.0 */
/* The resource's parameters, read from their texts and checked against each other. */
#include "params.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "param_types.h"

/* The gate holds probes while clients wait, which can last until a replica is fenced. */
#define SYNCHRONOUS_PROBE_MS  120000
#define ASYNCHRONOUS_PROBE_MS 5000

/* Without the blanks around it, among them a carriage return of a script from Windows.
 * What is longer than any value stays as it is, and is refused. */
static const char *strip(const char *text, char plain[OVNHA_PARAMS_TEXT_SIZE])
{
    static const char blanks[] = " \t\r\n";

    text += strspn(text, blanks);
    if (!ovnha_text_copy(plain, OVNHA_PARAMS_TEXT_SIZE, text)) {
        return text;
    }
    for (size_t length = strlen(plain); length > 0 && strchr(blanks, plain[length - 1]);
         length--) {
        plain[length - 1] = '\0';
    }
    return plain;
}

static enum ovnha_result parse(const struct ovnha_param *param, const char *given,
                               void *params, struct ovnha_err *err)
{
    char plain[OVNHA_PARAMS_TEXT_SIZE];
    const char *text = given ? given : "";

    /* Of these, the text itself is kept. */
    if (param->type != OVNHA_PARAM_PATH && param->type != OVNHA_PARAM_ANY_REMOTES) {
        text = strip(text, plain);
    }
    if (!*text) {
        text = param->fallback;
    }
    return ovnha_param_parse(param, text, (char *)params + param->offset, err);
}

/* Of a database that this resource does not serve: what is said of that may be wrong. */
static bool is_unused(const struct ovnha_params *params, const struct ovnha_param *param)
{
    return param->database && !(params->databases & 1U << (param->database - 1));
}

enum ovnha_result ovnha_params_read(const struct ovnha_param *table, size_t n,
                                    bool leniently, ovnha_params_get *get, void *aux,
                                    void *params, struct ovnha_err *err)
{
    for (size_t i = 0; i < n; i++) {
        const struct ovnha_param *param = &table[i];
        const enum ovnha_result result = parse(param, get(param->name, aux), params, err);

        if (result != OVNHA_OK && !leniently && !is_unused(params, param)) {
            return result;
        }
        if (result != OVNHA_OK && param->type != OVNHA_PARAM_DATABASES &&
            param->type != OVNHA_PARAM_SUBSET) {
            (void)parse(param, NULL, params, NULL);
        }
    }
    return OVNHA_OK;
}

/*
 * What several parameters say together.
 */

static uint16_t port_of(const struct ovnha_params *params,
                        const struct ovnha_param *param)
{
    uint16_t port = 0;

    if (param->type == OVNHA_PARAM_PORT && !is_unused(params, param)) {
        memcpy(&port, (const char *)params + param->offset, sizeof port);
    }
    return port;
}

/* All listen on one host: no two may be the same. */
static enum ovnha_result check_ports(const struct ovnha_params *params,
                                     struct ovnha_err *err)
{
    for (size_t i = 0; i < ovnha_n_params; i++) {
        uint16_t port = port_of(params, &ovnha_params_table[i]);

        for (size_t j = 0; j < i && port; j++) {
            if (port_of(params, &ovnha_params_table[j]) == port) {
                return ovnha_fail(err, OVNHA_ERR_INVALID,
                                  "%s: '%d' is already used by %s: expected a different "
                                  "port",
                                  ovnha_params_table[i].name, port,
                                  ovnha_params_table[j].name);
            }
        }
    }
    return OVNHA_OK;
}

bool ovnha_settings_have(const struct ovnha_settings *settings, const char *database)
{
    for (size_t i = 0; i < settings->n_dbs; i++) {
        if (strcmp(settings->db[i].database->name, database) == 0) {
            return true;
        }
    }
    return false;
}

/* ovn-northd finds both of its databases on its own node. */
static const char *missing_for_northd(const struct ovnha_settings *settings)
{
    if (!ovnha_settings_have(settings, "nb")) {
        return "nb";
    }
    return ovnha_settings_have(settings, "sb") ? NULL : "sb";
}

/* RBAC identifies a client by its certificate. */
static enum ovnha_result check_rbac(const struct ovnha_params *params,
                                    struct ovnha_err *err)
{
    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        const struct ovnha_db_params *db = ovnha_params_of_db(params, i);

        if (db->rbac_role[0] && db->protocol != OVNHA_SSL) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "sb_rbac_role: '%s' requires TLS: set sb_master_protocol=ssl",
                              db->rbac_role);
        }
    }
    return OVNHA_OK;
}

static enum ovnha_result check_synchronous(const struct ovnha_params *params,
                                           struct ovnha_err *err)
{
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const char *name = ovnha_databases[i].name;

        if (params->synchronous & ~params->databases & 1U << i) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "synchronous: '%s' is not in databases: list only "
                              "databases that this resource runs",
                              name);
        }
        if (params->synchronous & 1U << i && !params->settings.guard) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "synchronous: '%s' cannot be combined with guard=no: set "
                              "guard=yes, or remove synchronous",
                              name);
        }
    }
    return OVNHA_OK;
}

/* ovn-ctl does not quote these in the options of ovsdb-server.  ovn-northd finds the
 * databases at addresses in ovn_rundir. */
static enum ovnha_result check_paths(const struct ovnha_params *params,
                                     struct ovnha_err *err)
{
    enum ovnha_result result = ovnha_param_check_unsplit(
        "ovn_rundir", params->ovn_rundir,
        params->wants_northd ? OVNHA_SPLITS_ADDRESS : OVNHA_SPLITS_PATH, err);

    for (size_t i = 0; i < ovnha_n_params && result == OVNHA_OK; i++) {
        const struct ovnha_param *param = &ovnha_params_table[i];
        const char *path = strcmp(param->name, "ovn_logdir") == 0
                               ? params->ovn_logdir
                               : ovnha_params_tls_file(params, param);

        result = ovnha_param_check_unsplit(param->name, path, OVNHA_SPLITS_PATH, err);
    }
    return result;
}

static enum ovnha_result check_together(const struct ovnha_params *params,
                                        struct ovnha_err *err)
{
    const struct ovnha_settings *settings = &params->settings;
    const char *missing = missing_for_northd(settings);

    if (settings->listen_on_master_ip_only && !*settings->master_ip) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "master_ip is required: expected %s, or "
                          "listen_on_master_ip_only=no",
                          ovnha_param_type_expects(OVNHA_PARAM_ADDRESS));
    }
    if (check_ports(params, err) != OVNHA_OK || check_rbac(params, err) != OVNHA_OK ||
        check_synchronous(params, err) != OVNHA_OK || check_paths(params, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    return params->wants_northd && missing
               ? ovnha_fail(
                     err, OVNHA_ERR_INVALID,
                     "manage_northd: ovn-northd requires nb and sb, but databases does "
                     "not include %s: add it, or set manage_northd=no",
                     missing)
               : OVNHA_OK;
}

/*
 * All of them.
 */

const struct ovnha_db_params *ovnha_params_of_db(const struct ovnha_params *params,
                                                 size_t i)
{
    return &params->given[params->settings.db[i].database - ovnha_databases];
}

bool ovnha_params_is_synchronous(const struct ovnha_params *params, size_t i)
{
    return params->synchronous & 1U << (params->settings.db[i].database - ovnha_databases);
}

int ovnha_params_client_probe_ms(const struct ovnha_params *params, size_t i)
{
    if (params->client_probe_ms != OVNHA_PROBE_UNSET) {
        return params->client_probe_ms;
    }
    return ovnha_params_is_synchronous(params, i) ? SYNCHRONOUS_PROBE_MS
                                                  : ASYNCHRONOUS_PROBE_MS;
}

/* An unguarded instance has no daemon that could run a gate. */
static void complete_mode(struct ovnha_params *params)
{
    if (params->synchronous == OVNHA_SUBSET_UNSET) {
        params->synchronous = params->settings.guard ? params->databases : 0;
    }
    if (!params->synchronous) {
        params->synchronous_durable = false;
    }
}

void ovnha_params_serve(struct ovnha_params *params, unsigned databases)
{
    struct ovnha_settings *settings = &params->settings;

    params->databases = databases;
    settings->n_dbs = 0;
    for (size_t i = 0; i < ovnha_n_databases; i++) {
        const struct ovnha_db_params *given = &params->given[i];

        if (databases & 1U << i) {
            params->tls[settings->n_dbs] = given->tls;
            settings->db[settings->n_dbs++] = (struct ovnha_db_settings){
                .database = &ovnha_databases[i],
                .protocol = given->protocol,
                .port = given->port,
                .replication_port = given->replication_port,
            };
        }
    }
    settings->manage_northd = params->wants_northd && !missing_for_northd(settings);
}

enum ovnha_result ovnha_params_parse(ovnha_params_get *get, void *aux,
                                     struct ovnha_params *params, struct ovnha_err *err)
{
    memset(params, 0, sizeof *params);
    const enum ovnha_result result = ovnha_params_read(ovnha_params_table, ovnha_n_params,
                                                       false, get, aux, params, err);

    complete_mode(params);
    ovnha_params_serve(params, params->databases);
    return result == OVNHA_OK ? check_together(params, err) : result;
}

void ovnha_params_parse_leniently(ovnha_params_get *get, void *aux,
                                  struct ovnha_params *params)
{
    memset(params, 0, sizeof *params);
    (void)!ovnha_params_read(ovnha_params_table, ovnha_n_params, true, get, aux, params,
                             NULL);
    complete_mode(params);
    ovnha_params_serve(params, params->databases);
}

/* Names of parameters have no hyphens: they become variables of a shell. */
void ovnha_param_name(const char *prefix, const struct ovnha_database *database,
                      const char *suffix, char name[OVNHA_PARAM_NAME_SIZE])
{
    snprintf(name, OVNHA_PARAM_NAME_SIZE, "%s%s%s", prefix, database->name, suffix);
    for (char *hyphen = strchr(name, '-'); hyphen; hyphen = strchr(hyphen, '-')) {
        *hyphen = '_';
    }
}

const char *ovnha_params_fallback(const char *name)
{
    for (size_t i = 0; i < ovnha_n_params; i++) {
        if (!strcmp(ovnha_params_table[i].name, name)) {
            return ovnha_params_table[i].fallback;
        }
    }
    return "";
}

void ovnha_params_format(ovnha_params_get *get, void *aux,
                         char text[OVNHA_PARAMS_TEXT_SIZE])
{
    size_t length = 0;

    text[0] = '\0';
    for (size_t i = 0; i < ovnha_n_params && length < OVNHA_PARAMS_TEXT_SIZE; i++) {
        const struct ovnha_param *param = &ovnha_params_table[i];
        const char *value = get(param->name, aux);

        if (value && value[0] && strcmp(value, param->fallback) != 0) {
            length += (size_t)snprintf(text + length, OVNHA_PARAMS_TEXT_SIZE - length,
                                       "%s=%s\n", param->name, value);
        }
    }
}
