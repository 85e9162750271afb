/* SPDX-License-Identifier: Apache-2.0 */
/* fence_ovnha_delay, which waits until this node may fence the other one.
 *
 * It has the first fencing level to itself, and always fails.  The real devices therefore
 * keep their levels, actions and time limits, and a missing level cannot make Pacemaker
 * believe that a running node is off. */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/utsname.h>

#include <ovnha/spawn.h>

#include "agent/base/env.h"
#include "agent/cluster/corosync.h"
#include "agent/cluster/corosync_addresses.h"
#include "agent/cluster/corosync_stall.h"
#include "agent/host/checks/tie_rank.h"
#include "cli/view/address_probe.h"
#include "request.h"
#include "libovnha/rules/fencing_turn.h"

/* Long enough for several requests, of which one may be lost. */
#define PROBE_MS 2000
/* An attempt ends at once if no neighbor is in a local subnet. */
#define PROBE_INTERVAL_MS 300
#define NAME_QUERY_MS     2000

static void sleep_until(ovnha_msec deadline)
{
    while (!ovnha_deadline_passed(deadline, ovnha_now())) {
        (void)poll(NULL, 0, ovnha_deadline_left(deadline, ovnha_now()));
    }
}

static bool has_network(const struct ovnha_fence_request *request)
{
    for (size_t i = 0; i < request->n_neighbors; i++) {
        if (ovnha_cli_neighbor_answers(request->neighbor[i])) {
            return true;
        }
    }
    return false;
}

static bool await_network(const struct ovnha_fence_request *request, ovnha_msec deadline)
{
    while (!ovnha_deadline_passed(deadline, ovnha_now())) {
        const ovnha_msec next = ovnha_deadline_after(ovnha_now(), PROBE_INTERVAL_MS);

        if (has_network(request)) {
            return true;
        }
        sleep_until(next);
    }
    return false;
}

/* Without a valid address, both nodes would wait for a network that they have. */
static bool lacks_network(const struct ovnha_fence_request *request, ovnha_msec start)
{
    return request->n_neighbors > 0 && !await_network(request, start + PROBE_MS);
}

/* Without an answer, it assumes Corosync's default for the name. */
static bool has_lower_name(const char *target)
{
    static const char *const argv[] = {"crm_node", "--name", NULL};
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), NAME_QUERY_MS);
    struct utsname host = {.nodename = ""};
    char *name = NULL;

    if (ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv}, &name, OVNHA_NODE_SIZE,
                            deadline, NULL) != OVNHA_OK) {
        (void)uname(&host);
        return strcasecmp(host.nodename, target) < 0;
    }
    name[strcspn(name, "\n")] = '\0';
    const bool is_lower = strcasecmp(name, target) < 0;

    free(name);
    return is_lower;
}

/* The state is read once.  A node that changed its turn while it waits could come too
 * close to that of the other one. */
static struct ovnha_contender read_contender(const struct ovnha_fence_request *request,
                                             ovnha_msec start)
{
    const struct ovnha_tie_state state = ovnha_tie_state(
        ovnha_env_state_dir(ovnha_env_variable, NULL), NULL, request->target);
    struct ovnha_contender node = {.serves = state.has_rank[OVNHA_TIE_SERVES],
                                   .is_promotable = state.has_rank[OVNHA_TIE_PROMOTABLE],
                                   .has_idle_instance = state.has_idle_instance,
                                   .follows_target = state.follows_peer};

    if (lacks_network(request, start)) {
        node.steps_without_network = 1;
    }
    node.is_late = ovnha_corosync_has_stalled(request->step_ms);
    node.has_lower_name = has_lower_name(request->target);
    return node;
}

static const char *describe(const struct ovnha_contender *node)
{
    if (node->serves) {
        return node->is_late ? "serves after a stall" : "serves";
    }
    return node->is_promotable ? "can be promoted" : "cannot serve";
}

static int wait_for_turn(const struct ovnha_fence_request *request)
{
    const ovnha_msec start = ovnha_now();
    const ovnha_msec step = request->step_ms;
    struct ovnha_contender node = read_contender(request, start);

    if (ovnha_awaits_network(&node)) {
        (void)await_network(request, start + OVNHA_DELAY_NETWORK_STEPS * step);
        const ovnha_msec steps = (ovnha_now() - start) / step + 1;

        node.steps_without_network = steps < OVNHA_DELAY_NETWORK_STEPS
                                         ? (unsigned)steps
                                         : OVNHA_DELAY_NETWORK_STEPS;
    }
    sleep_until(start + ovnha_fencing_turn(&node) * step);
    fprintf(stderr,
            "this node %s%s, so it has waited %lld s; the next fencing level follows\n",
            describe(&node),
            node.steps_without_network ? ", but no neighbor answered" : "",
            (long long)(ovnha_now() - start) / 1000);
    return EXIT_FAILURE;
}

static bool has_address(struct ovnha_cluster_node *node, const char *address)
{
    (void)ovnha_corosync_addresses(node, NULL);
    for (size_t i = 0; i < node->n_links; i++) {
        if (strcmp(node->link[i].addr, address) == 0) {
            return true;
        }
    }
    return false;
}

/* False also if Corosync does not answer. */
static bool is_cluster_node(const char *address)
{
    static struct ovnha_listed_nodes listed;
    static struct ovnha_cluster_nodes nodes;

    if (ovnha_corosync_nodes(&listed, NULL) != OVNHA_OK) {
        return false;
    }
    ovnha_nodes_name(&listed, NULL, "", &nodes);
    for (size_t i = 0; i < nodes.n; i++) {
        if (has_address(&nodes.node[i], address)) {
            return true;
        }
    }
    return false;
}

static int monitor(const struct ovnha_fence_request *request)
{
    /* The survivor would take the loss of the other node for that of its own network. */
    for (size_t i = 0; i < request->n_neighbors; i++) {
        if (is_cluster_node(request->neighbor[i])) {
            fprintf(stderr, "the neighbor %s is a cluster node; use a router instead\n",
                    request->neighbor[i]);
            return EXIT_FAILURE;
        }
    }
    if (await_network(request, ovnha_deadline_after(ovnha_now(), PROBE_MS))) {
        return EXIT_SUCCESS;
    }
    fprintf(stderr,
            "no neighbor answers, not even %s; each must be another machine in a subnet "
            "of this node\n",
            request->neighbor[0]);
    return EXIT_FAILURE;
}

/* pcmk_off_action can give "off" the name of an action that succeeds.  Pacemaker also
 * passes a target when it asks for the status, or has the options validated. */
static bool is_race(const struct ovnha_fence_request *request)
{
    const bool is_question = strcmp(request->action, "status") == 0 ||
                             strcmp(request->action, "validate-all") == 0;

    return request->target[0] && !is_question;
}

int main(int argc, char *argv[])
{
    struct ovnha_fence_request request;
    struct ovnha_err err;

    if (argc == 2 && strcmp(argv[1], "--help") == 0) {
        puts("usage: " OVNHA_DELAY_AGENT
             " -o monitor|validate-all|metadata --neighbors=ADDRESSES "
             "[--step=SECONDS]");
        return EXIT_SUCCESS;
    }
    const enum ovnha_result result =
        ovnha_fence_request_read(argv + (argc > 0), &request, &err);

    if (!is_race(&request) && strcmp(request.action, "metadata") == 0) {
        fputs(ovnha_fence_metadata, stdout);
        return EXIT_SUCCESS;
    }
    if (result != OVNHA_OK) {
        fprintf(stderr, "%s\n", err.text);
    }
    /* A race needs an order even if an option is invalid. */
    if (is_race(&request)) {
        return wait_for_turn(&request);
    }
    if (result != OVNHA_OK) {
        return EXIT_FAILURE;
    }
    if (strcmp(request.action, "monitor") == 0) {
        return monitor(&request);
    }
    if (strcmp(request.action, "validate-all") == 0) {
        return EXIT_SUCCESS;
    }
    fprintf(stderr,
            "cannot perform '%s'; use monitor, metadata, validate-all, or off with "
            "nodename\n",
            request.action);
    return EXIT_FAILURE;
}
