/* SPDX-License-Identifier: Apache-2.0 */
/* Tells why clients cannot write on an active node that has opened its databases. */
#include "client_wait.h"

#include "agent/resident/reachability.h"
#include "agent/resident/synchronous.h"
#include "agent/resident/takeover.h"

/* The average time until a routine check finds a lost carrier or a silent server. */
#define CARRIER_DELAY_MS 500
#define SILENCE_DELAY_MS 750

struct ovnha_client_wait ovnha_clients_wait(const struct resident *r)
{
    const ovnha_msec now = ovnha_now();
    const ovnha_msec held_since = now - ovnha_synchronous_held_ms(r);
    const ovnha_msec failed_since = ovnha_reachability_failed_since(r);

    if (!ovnha_resident_may_acknowledge(r)) {
        return (struct ovnha_client_wait){};
    }
    /* A server that is loading its file cannot be told from a busy one. */
    if (ovnha_resident_is_restarting(r) && ovnha_resident_is_silent(r)) {
        return (struct ovnha_client_wait){"the restart of a server", now, false};
    }
    if (ovnha_reachability_lacks_address(r)) {
        return (struct ovnha_client_wait){"the virtual IP", now, false};
    }
    if (*ovnha_takeover_down_interface(r)) {
        return (struct ovnha_client_wait){"a carrier", now - CARRIER_DELAY_MS, true};
    }
    if (ovnha_resident_is_silent(r)) {
        return (struct ovnha_client_wait){"a server that does not respond",
                                          now - SILENCE_DELAY_MS, false};
    }
    if (ovnha_synchronous_lacks_gate(r)) {
        return (struct ovnha_client_wait){"a gate", now, false};
    }
    if (ovnha_synchronous_lacks_replica(r)) {
        return (struct ovnha_client_wait){"a replica", held_since, false};
    }
    if (ovnha_synchronous_holds_clients(r)) {
        return (struct ovnha_client_wait){"a disk", held_since, false};
    }
    if (failed_since) {
        return (struct ovnha_client_wait){"a client port that fails", failed_since,
                                          false};
    }
    return (struct ovnha_client_wait){};
}
