/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the relays of two nodes. */
#include "relay_rule.h"

#include <string.h>

enum ovnha_relay_state ovnha_relay_state_parse(const char *name)
{
    if (!name[0]) {
        return OVNHA_RELAY_STATE_NONE;
    }
    if (strcmp(name, "cut-off") == 0) {
        return OVNHA_RELAY_STATE_CUT_OFF;
    }
    return strcmp(name, "ready") == 0 ? OVNHA_RELAY_STATE_READY
                                      : OVNHA_RELAY_STATE_BEHIND;
}

bool ovnha_relay_is_behind(enum ovnha_relay_state target, enum ovnha_relay_state active)
{
    return target != OVNHA_RELAY_STATE_NONE && target != OVNHA_RELAY_STATE_READY &&
           active > OVNHA_RELAY_STATE_CUT_OFF;
}

/* When the active node is lost, the other relays stop following too.  A relay that was
 * not current before then is still the worse one. */
bool ovnha_relay_is_worse(enum ovnha_relay_state own, enum ovnha_relay_state best,
                          bool was_worse)
{
    if (own == OVNHA_RELAY_STATE_NONE) {
        return best != OVNHA_RELAY_STATE_NONE;
    }
    return own != OVNHA_RELAY_STATE_READY &&
           (was_worse || best == OVNHA_RELAY_STATE_READY);
}
