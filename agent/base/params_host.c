/* SPDX-License-Identifier: Apache-2.0 */
/* Whether this host has the files that the parameters name. */
#include "params.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "param_types.h"

static enum ovnha_ocf code_of_errno(int errnum, enum ovnha_ocf absent)
{
    switch (errnum) {
    case EACCES:
    case EPERM:
        return OVNHA_OCF_ERR_PERM;
    case ENOENT:
    case ENOTDIR:
        return absent;
    default:
        return OVNHA_OCF_ERR_GENERIC;
    }
}

static enum ovnha_ocf check_ovn_ctl(const char *path, struct ovnha_err *err)
{
    struct stat st;
    int errnum = 0;

    if (stat(path, &st) || access(path, X_OK)) {
        errnum = errno;
    } else if (!S_ISREG(st.st_mode)) {
        errnum = EISDIR;
    }
    if (errnum) {
        ovnha_fail_errno(
            err, errnum,
            "ovn_ctl: '%s' cannot be executed: expected OVN's ovn-ctl script "
            "(package ovn-common)",
            path);
        return errnum == EISDIR ? OVNHA_OCF_ERR_INSTALLED
                                : code_of_errno(errnum, OVNHA_OCF_ERR_INSTALLED);
    }
    return OVNHA_OCF_SUCCESS;
}

static enum ovnha_ocf check_file(const struct ovnha_param *param, const char *path,
                                 struct ovnha_err *err)
{
    if (access(path, R_OK)) {
        int errnum = errno;

        ovnha_fail_errno(err, errnum, "%s: '%s' cannot be read: expected a PEM file",
                         param->name, path);
        return code_of_errno(errnum, OVNHA_OCF_ERR_ARGS);
    }
    return OVNHA_OCF_SUCCESS;
}

enum ovnha_ocf ovnha_params_check_host(const struct ovnha_params *params,
                                       struct ovnha_err *err)
{
    enum ovnha_ocf code = check_ovn_ctl(params->ovn_ctl, err);

    for (size_t i = 0; i < ovnha_n_params && code == OVNHA_OCF_SUCCESS; i++) {
        const struct ovnha_param *param = &ovnha_params_table[i];
        const char *path = ovnha_params_tls_file(params, param);

        code = path[0] ? check_file(param, path, err) : code;
    }
    return code;
}
