/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the vote of a quorum device, and reports its absence. */
#include "quorum_device.h"

#include "judge.h"

bool ovnha_has_quorum_device(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (cluster->node[i].votes.of_device > 0) {
            return true;
        }
    }
    return false;
}

/* Each node has its own connection to the device, so the vote can go with `lost`. */
unsigned ovnha_votes_without(const struct ovnha_cli_cluster *cluster,
                             const struct ovnha_cli_node *lost)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *other = &cluster->node[i];

        if (other != lost && other->votes.has_device_vote) {
            return lost->votes.remaining + other->votes.of_device;
        }
    }
    return lost->votes.remaining;
}

bool ovnha_loss_ends_quorum(const struct ovnha_cli_cluster *cluster,
                            const struct ovnha_cli_node *lost)
{
    return ovnha_votes_without(cluster, lost) < lost->votes.needed;
}

static bool lacks_vote(const struct ovnha_cli_node *node)
{
    return node->votes.of_device > 0 && !node->votes.has_device_vote;
}

bool ovnha_device_votes_for_all(const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        if (lacks_vote(&cluster->node[i])) {
            return false;
        }
    }
    return true;
}

static void by_restoring_vote(struct ovnha_findings *f, const char *where)
{
    ovnha_advise(f,
                 "check corosync-qnetd on the device's host, and the network to it; on "
                 "%s: systemctl start corosync-qdevice; " OVNHA_SEE("Quorum device"),
                 where);
}

static void find_silent_device(struct ovnha_findings *f, size_t n_nodes, size_t n_needed)
{
    const char *effect = "";

    if (n_needed == n_nodes) {
        effect = n_nodes == 2 ? ": the loss of either node would end the service"
                              : ": the loss of any node would end the service";
    }
    ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_QUORUM_DEVICE, "",
                       "the quorum device does not vote%s", effect);
    by_restoring_vote(f, "each node");
}

void ovnha_find_missing_device_vote(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster)
{
    size_t n_lacking = 0, n_having = 0, n_needed = 0;

    if (!cluster->quorate) {
        return; /* the device may have chosen another partition */
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        n_lacking += lacks_vote(node);
        n_having += node->votes.has_device_vote;
        n_needed += ovnha_loss_ends_quorum(cluster, node);
    }
    if (n_lacking > 0 && n_having == 0) {
        find_silent_device(f, n_lacking, n_needed);
        return;
    }
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (lacks_vote(node)) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_QUORUM_DEVICE, node->name,
                               "%s does not have the vote of the quorum device",
                               node->name);
            by_restoring_vote(f, node->name);
        }
    }
}

/* Otherwise another finding has the cause. */
static bool is_complete(const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (o->node[i].heard != OVNHA_HEARD_ALL || lacks_vote(o->node[i].seen)) {
            return false;
        }
    }
    return true;
}

static void find_withheld_quorum(struct ovnha_findings *f, const struct ovnha_overview *o)
{
    for (size_t i = 0; i < o->n_nodes; i++) {
        if (!o->node[i].withholds_quorum) {
            continue;
        }
        ovnha_findings_add(f, OVNHA_CRITICAL, OVNHA_FINDING_QUORUM_DEVICE,
                           o->node[i].name,
                           "%s acknowledges no Northbound write, because its peer may "
                           "have had the vote of the quorum device",
                           o->node[i].name);
        ovnha_advise(f, "start the peer and its instance; if it is lost, end the "
                        "maintenance, and follow the status");
    }
}

void ovnha_find_unusable_device_vote(struct ovnha_findings *f,
                                     const struct ovnha_overview *o)
{
    find_withheld_quorum(f, o);
    if (!is_complete(o)) {
        return;
    }
    for (size_t i = 0; i < o->n_nodes; i++) {
        const struct ovnha_overview_node *node = &o->node[i];

        if (node->doubts_witness) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_QUORUM_DEVICE, node->name,
                               "%s has no confirmed connection to the quorum device, so "
                               "it could not continue alone at once",
                               node->name);
            ovnha_advise(f,
                         "if this lasts for more than a few seconds, run on %s: "
                         "corosync-qdevice-tool -s",
                         node->name);
        } else if (node->doubts_peer) {
            ovnha_findings_add(f, OVNHA_WARNING, OVNHA_FINDING_QUORUM_DEVICE, node->name,
                               "%s would wait for fencing despite requires=quorum, "
                               "because its peer does not follow the quorum device",
                               node->name);
            ovnha_advise(f, "on the peer, run: ovnha doctor");
        }
    }
}
