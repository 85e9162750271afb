/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a slow disk from a hung one, and measures how far flushing is behind. */
#include "disk_rule.h"

enum ovnha_stall_verdict ovnha_disk_judge(struct ovnha_stall *stall, int limit_ms,
                                          ovnha_msec now)
{
    stall->silent_since = stall->moved_at;
    return ovnha_deadline_passed(stall->moved_at + limit_ms, now) ? OVNHA_HUNG
                                                                  : OVNHA_BUSY;
}

ovnha_msec ovnha_unflushed_ms(const struct ovnha_flush_facts *facts, ovnha_msec now)
{
    const bool has_data = facts->is_pending || facts->size != facts->flushed_size;

    return has_data && facts->flushed_at && now > facts->flushed_at
               ? now - facts->flushed_at
               : 0;
}
