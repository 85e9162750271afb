/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_CHECK_H
#define OVNHA_AGENT_HOST_TLS_CHECK_H

#include <stdint.h>

#include "agent/base/ocf.h"
#include "agent/base/params.h"
#include "tls_verify.h"

/* The keys and certificates of databases that use TLS.  If they cannot be examined,
 * nothing is wrong with them. */

/* A key that cannot be used: OVS says so in its log only, and serves nobody. */
enum ovnha_ocf ovnha_tls_check(const struct ovnha_params *params, struct ovnha_err *err);
enum ovnha_ocf ovnha_tls_check_files(const struct ovnha_tls_files *tls,
                                     struct ovnha_err *err);

/* Describes the first set of files that a replica could not use, or stores "". */
void ovnha_tls_check_peers(const struct ovnha_params *params, struct ovnha_err *err);

/* Within 30 days; of one made for less than 90, within the last third of its life. */
static inline int64_t ovnha_tls_warning_starts(int64_t from, int64_t until)
{
    const int64_t third = (until - from) / 3, month = 30 * (int64_t)86400;

    return until - (third < month ? third : month);
}

static inline bool ovnha_tls_ends_soon(int64_t from, int64_t until, int64_t now)
{
    return now >= ovnha_tls_warning_starts(from, until);
}

/* Of the chains that the servers have loaded, or that they would load at a start. */
struct ovnha_tls_end ovnha_tls_first_end(const struct ovnha_params *params);

#endif
