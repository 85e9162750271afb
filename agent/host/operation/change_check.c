/* SPDX-License-Identifier: Apache-2.0 */
/* Checks changed parameters before a running resource takes them. */
#include "change_check.h"

#include <errno.h>
#include <unistd.h>

#include "agent/host/checks/option_check.h"
#include "agent/host/checks/tls_check.h"
#include "agent/host/database/served.h"
#include "agent/host/listeners/port_check.h"

/* A start would create the directory, and leave every node with empty databases. */
static enum ovnha_ocf check_directory(const struct ovnha_context *context,
                                      struct ovnha_err *err)
{
    if (access(context->database_dir, F_OK) != 0 && errno == ENOENT) {
        ovnha_fail(err, OVNHA_ERR_INVALID,
                   "ovn_dbdir: '%s' does not exist: correct the parameter, or create the "
                   "directory",
                   context->database_dir);
        return OVNHA_OCF_ERR_ARGS;
    }
    return OVNHA_OCF_SUCCESS;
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
        code = ovnha_ocf_from_result(ovnha_port_check(&context, err));
    }
    if (code == OVNHA_OCF_SUCCESS) {
        code = ovnha_option_check_databases(&context, err);
    }
    return code == OVNHA_OCF_SUCCESS
               ? ovnha_tls_check(&context.params, context.deadline, err)
               : code;
}
