/* SPDX-License-Identifier: Apache-2.0 */
/* Detects that the active node has not recorded the end of a replica's attachment. */
#include "withdrawal.h"

#include <string.h>

#include <ovnha/text.h>

void ovnha_withdrawal_count(struct ovnha_withdrawal *withdrawal,
                            const struct ovnha_members *in_sync, const char *self,
                            const char *attachment, bool active_is_serving)
{
    const struct ovnha_member *entry = ovnha_members_find(in_sync, self);
    const char *ended =
        active_is_serving && entry && strcmp(entry->attachment, attachment) != 0
            ? entry->attachment
            : "";

    if (strcmp(withdrawal->attachment, ended) != 0) {
        withdrawal->beats = 0;
        ovnha_text_copy(withdrawal->attachment, sizeof withdrawal->attachment, ended);
    }
    if (ended[0]) {
        withdrawal->beats++;
    }
}
