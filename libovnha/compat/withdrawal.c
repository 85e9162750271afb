/* SPDX-License-Identifier: Apache-2.0 */
/* Implements <ovnha/withdrawal.h> with protocol/withdrawal. */
#include <ovnha/withdrawal.h>

#include "libovnha/protocol/withdrawal.h"

bool ovnha_withdrawal_beat(struct ovnha_withdrawal *withdrawal,
                           const struct ovnha_withdrawal_facts *facts)
{
    ovnha_withdrawal_count(withdrawal, &facts->record.in_sync, facts->self,
                           facts->attachment,
                           facts->active_is_member && facts->active_serves);
    return withdrawal->attachment[0] && withdrawal->beats >= OVNHA_WITHDRAWAL_BEATS;
}
