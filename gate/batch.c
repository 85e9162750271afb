/* SPDX-License-Identifier: Apache-2.0 */
#include "batch.h"

int gate_batch_delay(const struct gate_batch *batch, ovnha_msec now)
{
    const ovnha_msec left = batch->opened_at + GATE_BATCH_MAX_MS - now;

    return batch->n_unanswered > 0 && left > 0 ? (int)left : 0;
}

bool gate_batch_is_busy(const struct gate_batch_member *member, ovnha_msec now)
{
    return now < member->busy_until;
}

void gate_batch_note_request(struct gate_batch *batch, struct gate_batch_member *member,
                             ovnha_msec now)
{
    const bool is_busy = gate_batch_is_busy(member, now);

    member->busy_until = now + GATE_BATCH_BUSY_MS;
    if (!is_busy) {
        return;
    }
    if (gate_batch_delay(batch, now) == 0) {
        *batch = (struct gate_batch){.number = batch->number + 1, .opened_at = now};
    }
    if (member->batch != batch->number) {
        member->batch = batch->number;
        batch->n_unanswered++;
    }
}

void gate_batch_note_reply(struct gate_batch *batch, struct gate_batch_member *member)
{
    if (member->batch != 0 && member->batch == batch->number) {
        batch->n_unanswered--;
    }
    member->batch = 0;
}
