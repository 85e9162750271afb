/* SPDX-License-Identifier: Apache-2.0 */
/* Checks changed parameters before a running resource takes them. */
#include "change_check.h"

#include "agent/base/database_directory.h"
#include "agent/base/fallback_rule.h"
#include "agent/host/checks/option_check.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/database/served.h"
#include "agent/host/listeners/port_check.h"

/* A start there would leave every node with empty databases. */
static enum ovnha_ocf check_directory(const struct ovnha_context *context,
                                      struct ovnha_err *err)
{
    char last[OVNHA_PATH_SIZE];

    if (ovnha_database_directory_is_abandoned(context, last)) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "ovn_dbdir: '%s' has no databases: correct the parameter, or move the "
                   "files from %s there",
                   context->database_dir, last);
        return OVNHA_OCF_ERR_ARGS;
    }
    return OVNHA_OCF_SUCCESS;
}

static enum ovnha_result check_ports(const struct ovnha_context *context,
                                     struct ovnha_err *err)
{
    json_auto_t *stored = ovnha_context_load(context, OVNHA_STATE_PARAMETERS);
    enum ovnha_result result = ovnha_port_check(context, true, err);
    struct ovnha_params last;

    if (result == OVNHA_OK && stored) {
        ovnha_params_parse_leniently(ovnha_values_read, json_object_get(stored, "values"),
                                     &last);
        result = ovnha_port_check_new(context, &last, err);
    }
    return result;
}

enum ovnha_ocf ovnha_change_check(const struct ovnha_invocation *invocation, bool host,
                                  struct ovnha_err *err)
{
    struct ovnha_context context;
    enum ovnha_ocf code =
        ovnha_ocf_from_result(ovnha_context_init(&context, invocation, err));

    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_params_check_host(&context.params, err);
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_ocf_from_result(ovnha_served_check(&context, err));
    }
    if (code != OVNHA_OCF_SUCCESS || !host) {
        return code;
    }
    code = check_directory(&context, err);
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_ocf_from_result(check_ports(&context, err));
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_option_check_databases(&context, err);
    }
    return code == OVNHA_OCF_SUCCESS ? ovnha_tls_check(&context.params, err) : code;
}
