/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_BASE_EARLIER_H
#define LIBOVNHA_BASE_EARLIER_H

#include <ovnha/deadline.h>

/* Returns the deadline that passes first. */
static inline ovnha_msec ovnha_deadline_earlier(ovnha_msec a, ovnha_msec b)
{
    return a < b ? a : b;
}

#endif
