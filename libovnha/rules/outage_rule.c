/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a move can help the clients of a node whose ports fail. */
#include "outage_rule.h"

bool ovnha_port_is_spare(const struct ovnha_outage_facts *facts, size_t i)
{
    if (facts->port[i].was_used || facts->port[i].has_clients) {
        return false;
    }
    for (size_t k = 0; k < facts->n_ports; k++) {
        const struct ovnha_port_use *other = &facts->port[k];

        if (other->has_clients || (other->was_used && facts->is_new)) {
            return true;
        }
    }
    return false;
}

bool ovnha_outage_awaits_network(const struct ovnha_outage_facts *facts)
{
    return facts->is_new && !facts->was_reached && !facts->is_cut_off;
}

static enum ovnha_outage_verdict judge_port(const struct ovnha_outage_facts *facts,
                                            const struct ovnha_port_use *port)
{
    static const enum ovnha_outage_verdict verdicts[] = {
        [OVNHA_FAULT_NONE] = OVNHA_NO_OUTAGE,
        [OVNHA_FAULT_PATH] = OVNHA_MAY_MOVE,
        [OVNHA_FAULT_DIAGNOSED] = OVNHA_MAY_MOVE,
        [OVNHA_FAULT_TLS] = OVNHA_STAY_TLS,
        [OVNHA_FAULT_LOAD] = OVNHA_STAY_LOAD,
        [OVNHA_FAULT_ADDRESS] = OVNHA_STAY_ADDRESS,
        [OVNHA_FAULT_ROWS] = OVNHA_STAY_ROWS};

    return port->fault == OVNHA_FAULT_PATH &&
                   (port->is_unproven || ovnha_outage_awaits_network(facts))
               ? OVNHA_STAY_NEW
               : verdicts[port->fault];
}

/* A move ends every session.  If a port refuses new clients for a reason that the next
 * node may share, those that are connected to it could not return.  After a TLS failure,
 * the replicas could not either. */
static bool has_much_to_lose(const struct ovnha_port_use *port)
{
    return port->fault == OVNHA_FAULT_TLS || port->fault == OVNHA_FAULT_ROWS ||
           (port->has_live &&
            (port->fault == OVNHA_FAULT_PATH || port->fault == OVNHA_FAULT_LOAD));
}

enum ovnha_outage_verdict ovnha_outage_judge(const struct ovnha_outage_facts *facts)
{
    enum ovnha_outage_verdict verdict = OVNHA_NO_OUTAGE, veto = OVNHA_NO_OUTAGE;

    for (size_t i = 0; i < facts->n_ports; i++) {
        const struct ovnha_port_use *port = &facts->port[i];

        if (ovnha_port_is_spare(facts, i)) {
            continue;
        }
        const enum ovnha_outage_verdict one = judge_port(facts, port);

        if (has_much_to_lose(port)) {
            veto = port->fault == OVNHA_FAULT_PATH ? OVNHA_STAY_CLIENTS : one;
        }
        verdict = port->is_confirmed && one > verdict ? one : verdict;
    }
    return verdict && veto ? veto : verdict;
}

const char *ovnha_outage_explain(enum ovnha_outage_verdict verdict, bool has_lost_path)
{
    static const char *const reasons[] = {
        [OVNHA_NO_OUTAGE] = "",
        [OVNHA_STAY_LOAD] =
            "a server or relay is busy or at its limit, and a move would only make all clients load again",
        [OVNHA_STAY_TLS] =
            "another node may have the same TLS fault, and then neither clients nor replicas could reconnect",
        [OVNHA_STAY_ROWS] =
            "every node has the same Connection and SSL rows: check them with get-connection and get-ssl",
        [OVNHA_STAY_NEW] =
            "no other host has reached the port yet, so a move would not help",
        [OVNHA_STAY_CLIENTS] =
            "connected clients are served, and might not be able to return after a move",
        [OVNHA_STAY_ADDRESS] =
            "the virtual IP is not on this node, which is for Pacemaker to recover",
        [OVNHA_MAY_MOVE] = "",
    };

    if (verdict == OVNHA_STAY_NEW && has_lost_path) {
        return "it had lost its path to the clients, and is waiting to see whether another host reaches it";
    }
    return reasons[verdict];
}
