/* SPDX-License-Identifier: Apache-2.0 */
/* Reports the last decision.  A request is answered after the next turn, so that the
 * answer is current although the request itself decides nothing. */
#include "private.h"

#include <stdlib.h>
#include <string.h>

#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/reachability.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "libovnha/base/cleanup.h"

/* How long a request waits for a current cluster view. */
#define VIEW_MS 300

/* Every configured node, and whether it has been heard. */
static json_t *nodes_to_json(const struct resident *r)
{
    json_t *nodes = json_object();

    for (size_t i = 0; i < ovnha_membership_nodes(r)->n; i++) {
        const char *node = ovnha_membership_nodes(r)->node[i].name;

        json_object_set_new(nodes, node, json_boolean(ovnha_resident_is_there(r, node)));
    }
    return nodes;
}

static json_t *databases_to_json(const struct resident *r)
{
    json_t *databases = json_array();

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        json_array_append_new(
            databases,
            json_pack(
                "{s:s,s:s,s:s}", "name", ovnha_instance_settings(r)->db[i].database->name,
                "socket", r->context->paths.socket[i], "stalled",
                ovnha_stall_verdict_to_str(ovnha_instance_facts(r)->server[i].stalled)));
    }
    return databases;
}

static json_t *decision_to_json(const struct resident *r)
{
    const struct ovnha_role_decision *decision = ovnha_decision(r);
    const struct ovnha_candidacy_verdict *verdict = &decision->verdict;
    const struct resident_view *view = ovnha_view(r);
    json_t *bans = json_object(), *awaited = json_array();
    OVNHA_AUTO_FREE char *record = ovnha_repl_format(ovnha_sync_record(r));

    for (size_t i = 0; i < view->n_nodes; i++) {
        if (view->node[i].ban[0]) {
            json_object_set_new(bans, view->node[i].name, json_string(view->node[i].ban));
        }
    }
    for (size_t i = 0; i < verdict->n_awaited; i++) {
        json_array_append_new(awaited, json_string(verdict->awaited[i]));
    }
    json_t *json = json_pack(
        "{s:s,s:b,s:s,s:s,s:s,s:b,s:b,s:o,s:o,s:o,s:s,s:o,s:s,s:o,s:b,s:s,s:b,s:b,s:o}",
        "candidacy", ovnha_candidacy_to_str(verdict->candidacy), "preferred",
        verdict->preferred, "reason", verdict->reason, "record", record, "attachment",
        ovnha_instance_attachment(r), "confirmed", ovnha_instance_is_confirmed(r),
        "serving", ovnha_resident_is_serving(r), "nodes", nodes_to_json(r), "files",
        ovnha_resident_files_to_json(r), "banned", bans, "node", ovnha_instance_node(r),
        "databases", databases_to_json(r), "record-file", r->context->paths.record,
        "awaited", awaited, "first", verdict->first, "reason-code",
        ovnha_reason_name(decision->code), "holder-serves", decision->holder_serves,
        "holder-untracked",
        decision->holder_untracked_at ||
            (decision->probes_holder && decision->holder == OVNHA_HOLDER_STAYS &&
             !decision->holder_serves),
        "withheld", ovnha_reachability_list_withheld(r));

    json_object_set_new(json, "dispute", ovnha_reporting_dispute(r));
    json_object_set_new(json, "held", ovnha_reporting_held_nodes(r));
    json_object_set_new(json, "client-paths", ovnha_reachability_list_paths(r));
    return json;
}

void ovnha_reporting_ask(struct resident *r, struct ovnha_request *request, bool of_all)
{
    struct resident_reporting *self = r->reporting;

    if (self->n_askers == RESIDENT_ASKERS_MAX) {
        ovnha_request_refuse(request, "too many status requests are pending: try again");
        return;
    }
    self->asker[self->n_askers++] = (struct resident_asker){request, of_all, ovnha_now()};
    if (ovnha_view_await_since(r, ovnha_now()) != OVNHA_UNKNOWN) {
        ovnha_resident_hasten(r);
    }
    ovnha_resident_turn_by(r, ovnha_deadline_after(ovnha_now(), VIEW_MS));
}

static void answer(struct resident *r, const struct resident_asker *asker)
{
    json_t *json = decision_to_json(r);

    if (asker->of_all) {
        ovnha_resident_inquire(r, asker->request, json);
        return;
    }
    OVNHA_AUTO_FREE char *text = json_dumps(json, JSON_COMPACT);

    ovnha_request_reply(asker->request, text);
    json_decref(json);
}

bool ovnha_reporting_is_asked(const struct resident *r)
{
    return r->reporting->n_askers > 0;
}

void ovnha_reporting_refuse(struct resident *r)
{
    while (r->reporting->n_askers > 0) {
        ovnha_request_refuse(r->reporting->asker[--r->reporting->n_askers].request,
                             "the daemon is exiting");
    }
}

void ovnha_reporting_answer(struct resident *r)
{
    struct resident_reporting *self = r->reporting;

    while (self->n_askers > 0) {
        const struct resident_asker first = self->asker[0];

        if (!ovnha_deadline_passed(first.at + VIEW_MS, ovnha_now()) &&
            ovnha_view_await_since(r, first.at) == OVNHA_UNKNOWN) {
            ovnha_resident_turn_by(r, first.at + VIEW_MS);
            return;
        }
        memmove(self->asker, self->asker + 1, --self->n_askers * sizeof first);
        answer(r, &first);
    }
}
