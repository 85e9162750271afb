/* SPDX-License-Identifier: Apache-2.0 */
/* Someone accepts a loss: no rule can choose a copy any more, a person does.
 *
 * This node's copy gets a marker of its own, and a record above all that has been
 * heard says that it alone is in sync; from there on everything goes its usual way.
 * The marker is written while nobody can reach the servers. */

#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/condition.h>
#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/host/operation/execute.h"
#include "agent/resident/accept.h"
#include "agent/resident/instance.h"
#include "agent/resident/membership.h"
#include "agent/resident/peers.h"
#include "agent/resident/reporting.h"
#include "agent/resident/storage.h"
#include "agent/resident/sync.h"
#include "agent/resident/view.h"
#include "libovnha/base/wall_clock.h"

#define ACCEPT_MS 8000

/* A server notices after its next probe that the node has gone, a minute later perhaps.
 */
static bool follows_living_node(const struct resident *r)
{
    const struct resident_peer *active =
        ovnha_resident_peer(r, ovnha_instance_attached_to(r));

    return ovnha_instance_attachment(r)[0] &&
           (!active || !active->nodeid ||
            ovnha_resident_is_cluster_member(r, active->nodeid));
}

/* The active has just been lost, and another copy that has everything takes over. */
static const char *successor(const struct resident *r)
{
    for (size_t i = 0; i < ovnha_peers_count(r) && ovnha_instance_attachment(r)[0]; i++) {
        const struct resident_peer *peer = ovnha_peers_at(r, i);

        if (peer->state.present && peer->offered &&
            ovnha_repl_is_current(ovnha_sync_record(r), peer->state.node)) {
            return peer->state.node;
        }
    }
    return NULL;
}

/* The preview describes the files, but a promotion serves the servers' memory. */
static enum ovnha_result check_files(const struct resident *r, struct ovnha_err *err)
{
    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (*ovnha_storage_file_problem(r, i)) {
            return ovnha_fail(err, OVNHA_ERR_REFUSED,
                              "the %s server %s, so it would not serve %s: restart the "
                              "instance as 'ovnha status' describes",
                              ovnha_instance_settings(r)->db[i].database->name,
                              ovnha_storage_file_problem(r, i), r->context->paths.file[i]);
        }
    }
    return OVNHA_OK;
}

/* Whether it may be, or why not. */
static enum ovnha_result check(const struct resident *r, struct ovnha_err *err)
{
    const struct resident_peer *serving = ovnha_resident_serving_peer(r);
    const char *unsupported = ovnha_peers_find_unsupported(r);

    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, "this partition has no quorum");
    }
    if (ovnha_pacemaker_job(r) != RESIDENT_IDLE) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, OVNHA_ACCEPT_BUSY);
    }
    if (ovnha_resident_is_serving(r)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "this node is active: there is no loss to accept");
    }
    if (ovnha_instance_condition(r) != OVNHA_COPY_BACKUP) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "the servers on this node are not running as replicas: see "
                          "'ovnha status'");
    }
    if (check_files(r, err) != OVNHA_OK) {
        return OVNHA_ERR_REFUSED;
    }
    if (serving) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s is active: there is no loss to accept",
                          serving->state.node);
    }
    /* Its reports are refused, so it may be serving, or have the best data. */
    if (unsupported) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s has an unsupported version of ovnha, and may have newer data: "
                          "upgrade that node first",
                          unsupported);
    }
    if (follows_living_node(r)) {
        return ovnha_fail(
            err, OVNHA_ERR_REFUSED,
            "this node replicates from an active server: there is no loss to accept");
    }
    if (successor(r)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "%s is in sync and can take over: there is no loss to accept",
                          successor(r));
    }
    /* A daemon that has just started may not have received its peers' state yet. */
    if (!ovnha_peers_settled_at(r) ||
        !ovnha_deadline_passed(ovnha_peers_settled_at(r), ovnha_now())) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED, OVNHA_ACCEPT_BUSY);
    }
    return OVNHA_OK;
}

/* For the databases from `first` to before `end`, up to the first failure. */
static enum ovnha_result run_for(struct resident *r, size_t first, size_t end,
                                 enum ovnha_step_kind kind, const char *text,
                                 struct ovnha_err *err)
{
    struct ovnha_plan plan;

    ovnha_core_blocking_call_begins(r, ovnha_deadline_after(ovnha_now(), ACCEPT_MS));
    ovnha_plan_init(&plan);
    for (size_t i = first; i < end; i++) {
        struct ovnha_step *step = ovnha_plan_add(&plan, kind, i);

        ovnha_text_copy(step->text, sizeof step->text, text);
    }
    return ovnha_execute(r->context, ovnha_instance_facts(r), &plan, err);
}

/* By the loop itself, which stands still meanwhile: nothing is to be said or begun of a
 * copy that is writable for this moment. */
static enum ovnha_result mark(struct resident *r, const char *uuid, struct ovnha_err *err)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    const size_t n = settings->n_dbs;
    enum ovnha_result result = run_for(r, 0, n, OVNHA_STEP_MAKE_WRITABLE, "", err);
    struct ovnha_err why;

    if (result == OVNHA_OK) {
        result = run_for(r, 0, n, OVNHA_STEP_WRITE_ROWS, "", err); /* and the root row */
    }
    if (result == OVNHA_OK) {
        result = ovnha_resident_write_marker(r, uuid, "", err);
    }
    /* One server's failure must not leave the others writable. */
    for (size_t i = 0; i < n; i++) {
        if (run_for(r, i, i + 1, OVNHA_STEP_FOLLOW, settings->hold, &why) != OVNHA_OK) {
            result = ovnha_fail(err, OVNHA_ERR_SYSTEM,
                                "the %s server may still accept writes: %s; run the "
                                "command again when 'ovnha status' shows it as a replica",
                                settings->db[i].database->name, why.text);
            qb_log(LOG_ERR, "cannot make the servers read-only again: %s", why.text);
        }
    }
    return result;
}

/* In the place of whatever the CIB says. */
static enum ovnha_result choose(struct resident *r, struct ovnha_err *err)
{
    struct ovnha_promotion_facts facts;
    struct ovnha_repl_state record;
    char uuid[OVNHA_UUID_SIZE];
    enum ovnha_result result = ovnha_resident_read_shared(r, err);

    ovnha_sync_await_storing(r);
    if (result == OVNHA_OK) {
        ovnha_resident_make_uuid(uuid);
        ovnha_sync_gather_reports(r, &facts);
        ovnha_dispute_choose(&facts, uuid, ovnha_wall_clock_ms(), &record);
        ovnha_role_history_expect(r, uuid, OVNHA_CAUSE_ACCEPT_LOSS);
        result = mark(r, uuid, err);
    }
    return result == OVNHA_OK ? ovnha_resident_replace_record(r, &record, err) : result;
}

json_t *ovnha_resident_describe_loss_objection(const struct resident *r)
{
    struct ovnha_err err;

    if (check(r, &err) == OVNHA_OK) {
        return NULL;
    }
    return strcmp(err.text, OVNHA_ACCEPT_BUSY) == 0 ? NULL : json_string(err.text);
}

void ovnha_resident_object_to_loss(struct resident *r, struct ovnha_request *request)
{
    struct ovnha_err err;

    ovnha_resident_look(r);
    ovnha_request_reply(request, check(r, &err) == OVNHA_OK ? "" : err.text);
}

void ovnha_resident_accept_loss(struct resident *r, struct ovnha_request *request)
{
    struct ovnha_err err;

    ovnha_resident_look(r);
    if (check(r, &err) != OVNHA_OK || choose(r, &err) != OVNHA_OK) {
        ovnha_request_refuse(request, err.text);
        return;
    }
    ovnha_resident_accept_files(r);
    qb_log(LOG_WARNING, OVNHA_LINE_ACCEPTED);
    ovnha_request_reply(request,
                        "this node's databases are now authoritative: Pacemaker can "
                        "promote the node");
}
