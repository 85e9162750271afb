/* SPDX-License-Identifier: Apache-2.0 */
/* Watches the carrier of the interface that clients use to reach this node. */
#include "private.h"

#include <qb/qblog.h>

#include "agent/resident/reachability.h"

/* Listing the addresses is expensive on a host with many interfaces. */
#define FIND_EVERY_MS 5000

static bool is_active(const struct resident *r)
{
    return ovnha_instance_facts(r)->memory.role == OVNHA_ROLE_ACTIVE;
}

void ovnha_takeover_watch_carrier(struct resident *r)
{
    struct resident_carrier *carrier = &r->takeover->carrier;
    const bool was_doubtful = carrier->is_doubtful;
    const ovnha_msec now = ovnha_now();

    if (ovnha_deadline_passed(carrier->find_at, now)) {
        ovnha_interface_find(ovnha_instance_settings(r)->master_ip, &carrier->interface);
        carrier->n_down_ports = ovnha_interface_count_down_ports(&carrier->interface);
        carrier->find_at = ovnha_deadline_after(now, FIND_EVERY_MS);
    }
    ovnha_bridge_observe(&carrier->bridge, carrier->n_down_ports,
                         ovnha_reachability_crosses_network(r), now);
    ovnha_carrier_observe(&carrier->history,
                          carrier->bridge.is_down ||
                              ovnha_interface_is_down(&carrier->interface),
                          is_active(r), now);
    carrier->is_doubtful = ovnha_carrier_is_doubtful(&carrier->history, now);
    ovnha_reachability_note_carrier(r, carrier->is_doubtful);
    if (carrier->is_doubtful != was_doubtful) {
        qb_log(carrier->is_doubtful ? LOG_WARNING : LOG_NOTICE,
               "%s, the interface of the virtual IP, %s", carrier->interface.name,
               carrier->is_doubtful ? "has lost its carrier" : "has a steady carrier");
        ovnha_resident_tell(r);
    }
}

const char *ovnha_takeover_down_interface(const struct resident *r)
{
    const struct resident_carrier *carrier = &r->takeover->carrier;

    return carrier->history.down_since ? carrier->interface.name : "";
}

bool ovnha_takeover_had_address(const struct resident *r)
{
    return r->takeover->carrier.interface.had_address;
}

bool ovnha_takeover_lacks_carrier(const struct resident *r)
{
    return ovnha_carrier_gives_way(&r->takeover->carrier.history, is_active(r),
                                   ovnha_now());
}
