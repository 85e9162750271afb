/* SPDX-License-Identifier: Apache-2.0 */
/* Explains why an impeded active node keeps the role. */
#include "private.h"

#include <stdio.h>
#include <string.h>

#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/takeover.h"

static void append_obstacle(const struct resident *r, size_t p, struct ovnha_err *out)
{
    const unsigned obstacles = ovnha_decision(r)->obstacles[p];
    const char *objection = ovnha_takeover_objection(r, p);
    const size_t used = strlen(out->text);

    if (obstacles & ~(OVNHA_LACKS_ADDRESS | OVNHA_LACKS_FORECAST)) {
        snprintf(out->text + used, sizeof out->text - used, "; %.64s %s",
                 ovnha_peers_at(r, p)->state.node, ovnha_impediments_describe(obstacles));
    } else if (!objection[0]) {
        out->text[0] = '\0'; /* the scheduler is being asked */
    } else if (!strstr(out->text, objection)) {
        snprintf(out->text + used, sizeof out->text - used, "; %.200s", objection);
    }
}

json_t *ovnha_reporting_reason_to_stay(const struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const bool stays = decision->takeover.motive && ovnha_peers_count(r) > 0 &&
                       decision->role >= OVNHA_NODE_SILENT && !decision->has_given_way;
    struct ovnha_err why = {"no other node can take over"};

    if (stays && decision->takeover.successor != OVNHA_NO_PEER) {
        return json_string(decision->row.service.reason);
    }
    for (size_t p = 0; stays && p < ovnha_peers_count(r) && why.text[0]; p++) {
        append_obstacle(r, p, &why);
    }
    return json_string(stays && why.text[0] ? why.text
                                            : ovnha_reachability_reason_to_stay(r));
}
