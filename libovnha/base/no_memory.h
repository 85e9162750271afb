/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_NO_MEMORY_H
#define OVNHA_BASE_NO_MEMORY_H

#include <ovnha/err.h>

static inline enum ovnha_result ovnha_fail_memory(struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
}

#endif
