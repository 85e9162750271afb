/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the end of a temporary constraint, allowing for the DC's clock. */
#include "expiry.h"

#include <ovnha/text.h>

#include "libovnha/base/wall_clock.h"
#include "work.h"

/* More than the time that the daemons take to answer. */
#define NOTABLE_MS 5000

static void read_clock(struct ovnha_cli_work *work,
                       const struct ovnha_cli_cluster *cluster)
{
    struct ovnha_cli_dc_clock *clock = &work->dc_clock;
    const ovnha_msec asked_at = ovnha_now();
    json_t *reply = ovnha_cli_try_ask(cluster->db->id, "ovnha/status", NULL, NOTABLE_MS);
    const int64_t there = json_integer_value(json_object_get(
        json_object_get(json_object_get(reply, "nodes"), cluster->dc), "time"));
    const int64_t ahead = there - ovnha_wall_clock_ms();

    ovnha_text_copy(clock->dc, sizeof clock->dc, cluster->dc);
    clock->is_known = there > 0;
    clock->offset_ms = there - asked_at;
    if (ahead >= NOTABLE_MS) {
        ovnha_cli_tell(work,
                       "the clock of %s, the DC, is %lld s ahead of this node's: "
                       "constraints allow for that, but synchronize the clocks",
                       cluster->dc, (long long)(ahead + 500) / 1000);
    }
    json_decref(reply);
}

void ovnha_cli_expiry(struct ovnha_cli_work *work,
                      const struct ovnha_cli_cluster *cluster, ovnha_msec lifetime,
                      char until[OVNHA_STAMP_SIZE])
{
    const struct ovnha_cli_dc_clock *clock = &work->dc_clock;

    if (!clock->dc[0]) {
        read_clock(work, cluster);
    }
    const int64_t here = ovnha_wall_clock_ms();
    const int64_t there = clock->is_known ? ovnha_now() + clock->offset_ms : here;

    ovnha_stamp_utc((there > here ? there : here) + lifetime, until);
}
