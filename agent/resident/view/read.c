/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the cluster view, and swaps the replication state, through a provider. */
#include "private.h"

#include <string.h>
#include <strings.h>

#include <ovnha/text.h>

#include "agent/base/scalar.h"
#include "libovnha/base/json_member.h"

static enum ovnha_result read_node(const struct ovnha_provider *p, const json_t *bans,
                                   bool is_peer, struct resident_view_node *node,
                                   struct ovnha_err *err)
{
    bool is_managed = true;
    enum ovnha_result result = p->ops->is_managed(p, node->name, &is_managed, err);

    node->is_unmanaged = !is_managed;
    ovnha_text_copy(node->ban, sizeof node->ban,
                    ovnha_json_string_or_empty(bans, node->name));
    if (result == OVNHA_OK && is_peer) {
        result = p->ops->get_node(p, node->name, &node->status, err);
    }
    if (result == OVNHA_OK && p->context->invocation->proxied) {
        (void)!p->ops->get_ended(p, node->name, node->ended, NULL);
    }
    return result;
}

static enum ovnha_result read_nodes(const struct ovnha_provider *p,
                                    const struct view_request *request,
                                    struct resident_view *view, struct ovnha_err *err)
{
    json_auto_t *bans = p->ops->get_bans(p);
    bool is_managed = true;
    enum ovnha_result result =
        bans ? p->ops->is_managed(p, "", &is_managed, err)
             : ovnha_fail(err, OVNHA_ERR_LOST, "cannot read the constraints in the CIB");

    view->is_unmanaged = !is_managed;
    view->n_nodes = request->nodes.n;
    for (size_t i = 0; i < view->n_nodes && result == OVNHA_OK; i++) {
        ovnha_text_copy(view->node[i].name, OVNHA_NODE_SIZE,
                        request->nodes.voter[i].node);
        result = read_node(p, bans, i > 0, &view->node[i], err);
    }
    return result;
}

/* An invalid record does not affect the rest of the view. */
static enum ovnha_result read_record(const struct ovnha_provider *p,
                                     struct resident_view *view, struct ovnha_err *err)
{
    const enum ovnha_result result = p->ops->read_record(p, &view->record, err);

    view->record_error = result == OVNHA_ERR_PROTOCOL ? *err : (struct ovnha_err){""};
    return result == OVNHA_ERR_PROTOCOL ? OVNHA_OK : result;
}

/* The file is as large as the configuration, so it is parsed only after a change. */
static bool is_in_file(const struct ovnha_provider *p,
                       const struct resident_maintenance *before,
                       const struct resident_view *view)
{
    if (!view->maintenance.is_on || !view->maintenance.file_version) {
        return false;
    }
    if (before->is_on && before->file_version == view->maintenance.file_version) {
        return before->is_in_file;
    }
    return p->ops->saved_is_unmanaged(p, view->node[0].name);
}

/* No bundle follows the quorum, so its proxy is not asked. */
static bool requires_quorum(const struct ovnha_provider *p)
{
    char value[16] = "";

    if (p->context->invocation->proxied) {
        return false;
    }
    (void)!p->ops->get_property(p, OVNHA_CIB_REQUIRES, value, sizeof value, NULL);
    return strcasecmp(value, "quorum") == 0;
}

/* The proxy of 1.4.0 refuses the question. */
static enum resident_address_owner find_address_owner(const struct ovnha_provider *p)
{
    char value[16] = "";

    (void)!p->ops->get_property(p, OVNHA_CIB_ADDRESS, value, sizeof value, NULL);
    if (!value[0]) {
        return RESIDENT_ADDRESS_EXTERNAL;
    }
    return strcmp(value, "managed") == 0 ? RESIDENT_ADDRESS_MANAGED
                                         : RESIDENT_ADDRESS_UNMANAGED;
}

/* The versions are read first, so that they are not newer than the rest. */
static enum ovnha_result read_view(const struct ovnha_provider *p,
                                   const struct view_request *request,
                                   struct resident_view *view, struct ovnha_err *err)
{
    char score[16] = "", max[16] = "";

    view->maintenance.file_version = p->ops->saved_version(p);
    enum ovnha_result result = p->ops->take_snapshot(p, err);

    if (result == OVNHA_OK) {
        result = p->ops->get_property(p, OVNHA_CIB_VERSION, view->version,
                                      sizeof view->version, err);
    }
    if (result == OVNHA_OK) {
        result = p->ops->get_property(p, "no-quorum-policy", view->no_quorum_policy,
                                      sizeof view->no_quorum_policy, err);
    }
    if (result == OVNHA_OK) {
        result = p->ops->get_property(p, "OVN_REPL_INFO", view->former_active,
                                      sizeof view->former_active, err);
    }
    if (result == OVNHA_OK) {
        result = read_nodes(p, request, view, err);
    }
    if (result != OVNHA_OK) {
        return result;
    }
    view->knows_score =
        !p->context->invocation->attribute_node_is_remote &&
        p->ops->get_property(p, OVNHA_CIB_SCORE, score, sizeof score, NULL) == OVNHA_OK;
    view->score = ovnha_parse_score(score);
    (void)!p->ops->get_property(p, OVNHA_CIB_PROMOTED_MAX, max, sizeof max, NULL);
    view->promotes_several = ovnha_parse_score(max) > 1;
    view->requires_quorum = requires_quorum(p);
    view->address = find_address_owner(p);
    view->maintenance.is_on = view->node[0].is_unmanaged;
    view->maintenance.is_in_file = is_in_file(p, &request->view.maintenance, view);
    return read_record(p, view, err);
}

/* Maintenance mode is typically set just before the cluster is stopped.  The file lacks
 * transient attributes, so it shows the end only of maintenance that it has shown before.
 * A date rule ends maintenance without a change of the file. */
void ovnha_view_consult_file(const struct ovnha_provider *cluster,
                             struct resident_view *view)
{
    struct resident_maintenance *known = &view->maintenance;
    const uint64_t version = cluster->ops->saved_version(cluster);

    if (version && known->file_version &&
        (version != known->file_version || known->is_in_file)) {
        const bool is_in_file =
            cluster->ops->saved_is_unmanaged(cluster, view->node[0].name);

        *known = (struct resident_maintenance){
            .is_on = is_in_file || (known->is_on && !known->is_in_file),
            .is_in_file = is_in_file,
            .file_version = version};
    }
}

static enum ovnha_result read_or_consult(const struct ovnha_provider *p,
                                         struct view_request *request)
{
    struct resident_view read = {.is_known = true};
    const enum ovnha_result result = read_view(p, request, &read, &request->err);

    if (result == OVNHA_OK) {
        request->view = read;
    } else {
        ovnha_view_consult_file(p, &request->view);
    }
    return result;
}

/* If the swap fails, the CIB's record shows whether it has happened all the same. */
static enum ovnha_result swap(const struct ovnha_provider *p,
                              struct view_request *request)
{
    struct ovnha_repl_state *record = &request->view.record, found;
    const enum ovnha_result result =
        p->ops->swap_record(p, record, &request->fresh, &request->err);

    if (result == OVNHA_OK) {
        *record = request->fresh;
    } else if (result != OVNHA_ERR_UNAVAILABLE &&
               p->ops->read_record(p, &found, NULL) == OVNHA_OK) {
        *record = found;
    }
    return result != OVNHA_ERR_CONFLICT && ovnha_repl_same(record, &request->fresh)
               ? OVNHA_OK
               : result;
}

void ovnha_view_execute(const struct ovnha_provider *cluster,
                        struct view_request *request)
{
    request->result = ovnha_repl_exists(&request->fresh)
                          ? swap(cluster, request)
                          : read_or_consult(cluster, request);
}
