/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of the helper's control socket. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/base/helper_client.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/reporting.h"
#include "agent/resident/roles.h"

static void judge(struct resident *r, struct ovnha_request *request)
{
    ovnha_reporting_ask(r, request, false);
}

static void say_status(struct resident *r, struct ovnha_request *request)
{
    ovnha_reporting_ask(r, request, true);
}

static void look(struct resident *r, struct ovnha_request *request)
{
    ovnha_request_reply(request, ""); /* the rest may take the CIB's time */
    ovnha_resident_publish_anew(r);
    ovnha_resident_turn(r);
}

/* They were read when this helper was started, and since then others may have been given.
 */
static bool has_parameters(const char *expected)
{
    char own[OVNHA_PARAMS_TEXT_SIZE];

    ovnha_params_format(ovnha_env_parameter, NULL, own);
    return strcmp(own, expected) == 0;
}

static void say_version(struct resident *r, struct ovnha_request *request,
                        const char *parameters)
{
    ovnha_request_reply(request, r->core->exit.votes_until    ? OVNHA_DAEMON_VOTES
                                 : has_parameters(parameters) ? PACKAGE_VERSION
                                                              : PACKAGE_VERSION
                                     " with other parameters");
}

static void complete_restore(struct resident *r, struct ovnha_request *request)
{
    if (ovnha_roles_promotion(r)->attempt_node[0]) {
        ovnha_role_history_expect(r, ovnha_roles_promotion(r)->attempt.uuid,
                                  OVNHA_CAUSE_RESTORE);
    }
    ovnha_resident_renew_open(r, request);
}

/* The caller repeats this until "ready" is true. */
static void prepare(struct resident *r, struct ovnha_request *request, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);
    const bool is_here = strcmp(node, ovnha_instance_node(r)) == 0;
    const bool is_present = peer && peer->state.present;
    const bool is_cold = is_here ? ovnha_instance_northd_is_cold(r)
                                 : is_present && peer->beat.northd_cold;
    const bool relay_loads = ovnha_reachability_relay_is_behind(r, node);
    const bool is_withheld = ovnha_reachability_can_release(r, node);

    if (is_cold || is_withheld) {
        ovnha_resident_beat_with(r, "prepare", json_string(node));
    }
    ovnha_request_reply(request, is_withheld   ? "{\"ready\":false,\"score\":true}"
                                 : is_cold     ? "{\"ready\":false}"
                                 : relay_loads ? "{\"ready\":false,\"relay\":true}"
                                               : "{\"ready\":true}");
}

/* The argument, if any, is the time in ms that the caller can spare.  The stock agent,
 * which may take over, would not know that it must remove the exclusions. */
static void end(struct resident *r, struct ovnha_request *request, const char *patience)
{
    r->core->exit.keeps_feeders = patience && strstr(patience, OVNHA_EXIT_KEEPS_FEEDERS);
    r->core->exit.may_vote = patience && strstr(patience, OVNHA_DAEMON_VOTES);
    ovnha_resident_begin_exit(r, request, patience ? strtol(patience, NULL, 10) : 0);
    ovnha_resident_wake(r);
}

/* The asker may say which parameters he was given, or what he knows. */
static const struct {
    const char *method;
    void (*run)(struct resident *r, struct ovnha_request *request);
    void (*run_with)(struct resident *r, struct ovnha_request *request,
                     const char *argument);
    bool needs_no_corosync;
    bool needs_no_instance; /* implied by needs_no_corosync */
} commands[] = {
    {"ovnha/judge", .run = judge, .needs_no_instance = true},
    {"ovnha/status", .run = say_status, .needs_no_instance = true},
    {"ovnha/object-to-loss", .run = ovnha_resident_object_to_loss},
    {"ovnha/accept-loss", .run = ovnha_resident_accept_loss},
    {"ovnha/note-restore", .run = ovnha_role_history_note_restore},
    {"ovnha/renew", .run = ovnha_resident_renew},
    {"ovnha/renew-open", .run = complete_restore},
    {"ovnha/needs-demote", .run = ovnha_pacemaker_say_demote_need},
    {"ovnha/operate", .run_with = ovnha_resident_take_call},
    {"ovnha/where", .run_with = ovnha_resident_say_where, .needs_no_instance = true},
    {"ovnha/prepare", .run_with = prepare},
    {"ovnha/verify", .run_with = ovnha_verify_request},
    /* Without corosync the helper stays until its copy is read-only.  It answers these,
     * so that the agent does not take it for hung and end it before. */
    {"ovnha/look", .run = look, .needs_no_corosync = true},
    {"ovnha/let-go", .run = ovnha_resident_let_go, .needs_no_corosync = true},
    {"ovnha/exit", .run_with = end, .needs_no_corosync = true},
    {"ovnha/version", .run_with = say_version, .needs_no_corosync = true},
};

void ovnha_resident_command(struct ovnha_request *request, const char *method,
                            const char *argument, void *aux)
{
    const size_t n = sizeof commands / sizeof commands[0];
    struct resident *r = aux;
    size_t i = 0;

    while (i < n && strcmp(method, commands[i].method) != 0) {
        i++;
    }
    if (ovnha_membership_lacks_corosync(r) &&
        (i == n || !commands[i].needs_no_corosync)) {
        ovnha_request_refuse(request,
                             r->context->invocation->proxied
                                 ? "the daemon has lost the cluster proxy or Corosync: "
                                   "check ocf:ovnha:cluster-proxy on this host"
                                 : "Corosync has stopped, so the daemon is exiting");
    } else if (i == n) {
        ovnha_request_refuse(request, "unknown command");
    } else if (r->core->exit.votes_until && !commands[i].needs_no_instance &&
               !commands[i].needs_no_corosync) {
        ovnha_request_refuse(request, "the instance on this node has stopped: run this "
                                      "command on a node with a running instance");
    } else if (commands[i].run) {
        commands[i].run(r, request);
    } else {
        commands[i].run_with(r, request, argument);
    }
}
