/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Corosync when it was last not scheduled: cmap_keys(7). */
#include "corosync_stall.h"

#include <time.h>

#include <corosync/cmap.h>

#include "corosync.h"

#define LAST_STALL "stats.schedmiss.0.timestamp" /* its end, in ms since 1970 */

bool ovnha_corosync_has_stalled(ovnha_msec ms)
{
    cmap_handle_t stats;
    cs_error_t error;
    uint64_t end = 0;
    int tries = 0;

    do {
        error = cmap_initialize_map(&stats, CMAP_MAP_STATS);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return false;
    }
    do {
        error = cmap_get_uint64(stats, LAST_STALL, &end);
    } while (ovnha_corosync_again(error, &tries));
    cmap_finalize(stats);
    return error == CS_OK && time(NULL) * 1000LL - (long long)end < ms;
}
