/* SPDX-License-Identifier: Apache-2.0 */
/* Tells why clients cannot write on an active node that has opened its databases. */
#include "agent/resident/reporting.h"

#include "agent/resident/reachability.h"
#include "agent/resident/synchronous.h"

enum ovnha_client_wait ovnha_clients_wait(const struct resident *r)
{
    if (!ovnha_resident_may_acknowledge(r)) {
        return OVNHA_CLIENTS_DO_NOT_WAIT;
    }
    /* A server that is loading its file cannot be told from a busy one. */
    if (ovnha_resident_is_restarting(r) && ovnha_resident_is_silent(r)) {
        return OVNHA_CLIENTS_LACK_SERVER;
    }
    if (ovnha_reachability_lacks_address(r)) {
        return OVNHA_CLIENTS_LACK_ADDRESS;
    }
    if (ovnha_synchronous_lacks_replica(r)) {
        return OVNHA_CLIENTS_LACK_REPLICA;
    }
    return OVNHA_CLIENTS_DO_NOT_WAIT;
}
