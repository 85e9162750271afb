/* SPDX-License-Identifier: Apache-2.0 */
/* OCF's exit codes and exit reasons. */
#include "ocf.h"

#include <string.h>

const char *ovnha_ocf_to_str(enum ovnha_ocf code)
{
    static const char *const names[] = {
        [OVNHA_OCF_SUCCESS] = "OCF_SUCCESS",
        [OVNHA_OCF_ERR_GENERIC] = "OCF_ERR_GENERIC",
        [OVNHA_OCF_ERR_ARGS] = "OCF_ERR_ARGS",
        [OVNHA_OCF_ERR_UNIMPLEMENTED] = "OCF_ERR_UNIMPLEMENTED",
        [OVNHA_OCF_ERR_PERM] = "OCF_ERR_PERM",
        [OVNHA_OCF_ERR_INSTALLED] = "OCF_ERR_INSTALLED",
        [OVNHA_OCF_ERR_CONFIGURED] = "OCF_ERR_CONFIGURED",
        [OVNHA_OCF_NOT_RUNNING] = "OCF_NOT_RUNNING",
        [OVNHA_OCF_RUNNING_PROMOTED] = "OCF_RUNNING_PROMOTED",
        [OVNHA_OCF_FAILED_PROMOTED] = "OCF_FAILED_PROMOTED",
        [OVNHA_OCF_DEGRADED] = "OCF_DEGRADED",
        [OVNHA_OCF_DEGRADED_PROMOTED] = "OCF_DEGRADED_PROMOTED",
    };

    return (size_t)code < sizeof names / sizeof names[0] && names[code]
               ? names[code]
               : "not an OCF code";
}

/* A wrong parameter is wrong on every node.  What is only wrong on this host
 * (ovnha_params_check_host()) names its code itself. */
enum ovnha_ocf ovnha_ocf_from_result(enum ovnha_result result)
{
    return result == OVNHA_OK            ? OVNHA_OCF_SUCCESS
           : result == OVNHA_ERR_INVALID ? OVNHA_OCF_ERR_CONFIGURED
           : result == OVNHA_ERR_MISSING ? OVNHA_OCF_ERR_INSTALLED
                                         : OVNHA_OCF_ERR_GENERIC;
}

enum ovnha_ocf ovnha_ocf_from_outcome(enum ovnha_outcome outcome)
{
    switch (outcome) {
    case OVNHA_OUTCOME_SUCCESS:
        return OVNHA_OCF_SUCCESS;
    case OVNHA_OUTCOME_PROMOTED:
        return OVNHA_OCF_RUNNING_PROMOTED;
    case OVNHA_OUTCOME_STOPPED:
        return OVNHA_OCF_NOT_RUNNING;
    case OVNHA_OUTCOME_FAILED_PROMOTED:
        return OVNHA_OCF_FAILED_PROMOTED;
    case OVNHA_OUTCOME_DEGRADED:
        return OVNHA_OCF_DEGRADED;
    case OVNHA_OUTCOME_DEGRADED_PROMOTED:
        return OVNHA_OCF_DEGRADED_PROMOTED;
    case OVNHA_OUTCOME_FAILED:
        break;
    }
    return OVNHA_OCF_ERR_GENERIC;
}

void ovnha_ocf_print_reason(FILE *out, const char *prefix, const char *reason)
{
    /* Pacemaker 2.1.5 stops escaping an XML value at its first non-ASCII character. */
    const char *unescaped = "";

    fputs(prefix && *prefix ? prefix : OVNHA_OCF_REASON_PREFIX, out);
    for (const char *p = reason; *p; p++) {
        const int c = strchr(unescaped, *p) ? '?' : (unsigned char)*p;

        fputc(c < ' ' ? ' ' : c, out);
        if (c >= 0x80) {
            unescaped = "\"<&";
        }
    }
    fputc('\n', out);
}
