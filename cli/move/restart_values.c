/* SPDX-License-Identifier: Apache-2.0 */
/* Validates the parameter values of `ovnha restart --set`. */
#include "restart_values.h"

#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/base/northd_params.h"
#include "agent/base/relay_params.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/tls_check.h"
#include "cli/view/bundle.h"
#include "cli/view/relay.h"
#include "libovnha/base/printable.h"
#include "libovnha/base/shell_word.h"

static const struct ovnha_param *find_in(const struct ovnha_param *table, size_t n,
                                         const char *name, size_t length)
{
    for (size_t i = 0; i < n; i++) {
        if (strlen(table[i].name) == length &&
            strncmp(table[i].name, name, length) == 0) {
            return &table[i];
        }
    }
    return NULL;
}

static const struct ovnha_param *find_param(const struct ovnha_cli_resource *resource,
                                            const char *name, size_t length)
{
    const struct ovnha_param *param =
        find_in(ovnha_params_table, ovnha_n_params, name, length);

    if (!ovnha_cli_is_service(resource)) {
        return param;
    }
    if (ovnha_cli_is_relay(resource)) {
        return find_in(ovnha_relay_params_table, ovnha_n_relay_params, name, length);
    }
    for (const char *const *shared = ovnha_northd_shared_params; param && *shared;
         shared++) {
        if (strcmp(*shared, param->name) == 0) {
            return param;
        }
    }
    return find_in(ovnha_northd_params_table, OVNHA_N_NORTHD_PARAMS, name, length);
}

/* Takes the --set option `i`. */
static enum ovnha_result take(const struct ovnha_cli *cli, size_t i,
                              const struct ovnha_cli_resource *resource,
                              struct ovnha_cli_rollout *rollout, struct ovnha_err *err)
{
    const char *text = cli->set[i];
    const size_t length = strcspn(text, "=");
    const struct ovnha_param *param = find_param(resource, text, length);

    if (!text[length] || length == 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "invalid --set '%s': expected NAME=VALUE, or NAME= for the "
                          "default",
                          text);
    }
    if (!param) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "unknown parameter '%.*s': 'man ovnha_%s' lists the "
                          "parameters, and --resource selects another resource",
                          (int)length, text, resource->type);
    }
    /* XML can hold tabs and line ends, and the agents take them for spaces. */
    for (const char *at = text; *at; at += strspn(at, "\t\r\n")) {
        char line[OVNHA_PARAMS_TEXT_SIZE];

        snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\t\r\n"), at);
        at += strlen(line);
        if (!ovnha_is_printable(line)) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "--set '%s' has a control character or is not UTF-8: type "
                              "the value again",
                              text);
        }
    }
    if (ovnha_cli_param_must_agree(param->name)) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s cannot differ between nodes: run 'pcs resource update %s "
                          "%s=VALUE', which %s",
                          param->name, OVNHA_SHELL(resource->id), param->name,
                          param->reloadable ? "needs no restart"
                                            : "restarts all instances at once");
    }
    for (size_t k = 0; k < i; k++) {
        if (strncmp(cli->set[k], text, length + 1) == 0 &&
            strcmp(cli->set[k], text) != 0) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "got both --set '%s' and --set '%s': give only one of them",
                              cli->set[k], text);
        }
    }
    ovnha_cli_rollout_set(rollout, param->name,
                          text[length + 1] ? text + length + 1 : NULL);
    return OVNHA_OK;
}

struct values {
    const struct ovnha_cli_cluster *cluster;
    const struct ovnha_cli_rollout *rollout;
    const char *node; /* NULL: this one */
};

static const char *get_value(const char *name, void *aux)
{
    const struct values *values = aux;

    for (size_t i = 0; i < values->rollout->n; i++) {
        if (strcmp(values->rollout->target[i].name, name) == 0) {
            return values->rollout->target[i].value;
        }
    }
    return values->node ? ovnha_cli_rollout_value(values->cluster, values->node, name)
                        : ovnha_cli_pairs_get(&values->cluster->db->params, name);
}

static enum ovnha_result parse(struct values *values, struct ovnha_err *err)
{
    struct ovnha_relay_params relay;
    struct ovnha_northd_params northd;
    struct ovnha_params params;

    if (ovnha_cli_is_relay(values->cluster->db)) {
        return ovnha_relay_params_parse(get_value, values, &relay, err);
    }
    return ovnha_cli_is_service(values->cluster->db)
               ? ovnha_northd_params_parse(get_value, values, &northd, err)
               : ovnha_params_parse(get_value, values, &params, err);
}

static bool can_check_host(const struct ovnha_cli_cluster *cluster)
{
    char path[OVNHA_PATH_SIZE];

    return geteuid() == 0 && !ovnha_cli_is_service(cluster->db) &&
           !ovnha_cli_in_bundle(cluster) &&
           access(ovnha_cli_state_path(cluster->db->id, OVNHA_STATE_MEMORY, path),
                  F_OK) == 0;
}

/* Every instance repeats these checks when it starts, and keeps its values if one fails.
 */
static enum ovnha_result check_host(struct values *values, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    const struct ovnha_invocation invocation = {
        .state_dir = ovnha_env_state_dir(ovnha_env_variable, NULL),
        .durable_dir = ovnha_cli_durable_dir()};
    struct ovnha_context context = {.invocation = &invocation, .deadline = deadline};
    const struct ovnha_params *params = &context.params;

    if (ovnha_params_parse(get_value, values, &context.params, err) != OVNHA_OK) {
        return OVNHA_ERR_INVALID;
    }
    ovnha_text_copy(context.database_dir, sizeof context.database_dir, params->ovn_dbdir);
    return ovnha_params_check_host(params, err) == OVNHA_OCF_SUCCESS &&
                   ovnha_option_check_databases(&context, err) == OVNHA_OCF_SUCCESS &&
                   ovnha_tls_check(params, err) == OVNHA_OCF_SUCCESS
               ? OVNHA_OK
               : OVNHA_ERR_INVALID;
}

static enum ovnha_result check(const struct ovnha_cli_cluster *cluster,
                               const struct ovnha_cli_rollout *rollout,
                               ovnha_msec deadline, struct ovnha_err *err)
{
    struct values values = {cluster, rollout, NULL};

    for (size_t i = 0; i < rollout->n; i++) {
        const char *name = rollout->target[i].name;
        const char *set = ovnha_cli_rollout_obstacle(cluster, name);

        if (set) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "%s is set in %s, which is shared, inherited, repeated or "
                              "has a rule: change the value there",
                              name, set);
        }
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        values.node = cluster->node[i].name;
        if (ovnha_cli_role_runs(cluster->node[i].role) &&
            parse(&values, err) != OVNHA_OK) {
            return OVNHA_ERR_INVALID;
        }
    }
    values.node = NULL;
    if (cluster->db->n_on == 0) {
        return parse(&values, err);
    }
    return can_check_host(cluster) ? check_host(&values, deadline, err) : OVNHA_OK;
}

enum ovnha_result ovnha_restart_take_values(const struct ovnha_cli_work *work,
                                            const struct ovnha_cli_cluster *cluster,
                                            struct ovnha_cli_rollout *rollout,
                                            struct ovnha_err *err)
{
    for (size_t i = 0; i < work->cli->n_sets; i++) {
        if (take(work->cli, i, cluster->db, rollout, err) != OVNHA_OK) {
            return OVNHA_ERR_INVALID;
        }
    }
    return rollout->n > 0
               ? check(cluster, rollout, ovnha_cli_work_limit(work).deadline, err)
               : OVNHA_OK;
}

const char *ovnha_restart_rejection(const struct ovnha_cli_cluster *cluster,
                                    const struct ovnha_cli_rollout *rollout,
                                    const char *node)
{
    for (size_t i = 0; i < cluster->n_rejections; i++) {
        const struct ovnha_cli_rejection *one = &cluster->rejection[i];

        for (size_t k = 0; k < rollout->n; k++) {
            if (strcmp(one->node, node) == 0 &&
                strcmp(one->resource, cluster->db->id) == 0 &&
                ovnha_cli_rejection_names(one, rollout->target[k].name)) {
                return one->values;
            }
        }
    }
    return NULL;
}
