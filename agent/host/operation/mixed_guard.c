/* SPDX-License-Identifier: Apache-2.0 */
/* Bars an unguarded instance from promotion while the resource has guarded ones. */
#include "mixed_guard.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include <ovnha/condition.h>
#include <ovnha/source.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/container.h"
#include "agent/base/log.h"
#include "agent/base/memory.h"
#include "agent/state/writer.h"

/* How long a monitor trusts the last result.  Only the score depends on it. */
#define BARRED_MS  30000
#define ALLOWED_MS 300000

/* Of the remaining time; the child must end its own children before it is killed. */
#define CHILD_PERCENT 80

struct verdict {
    char guarded[OVNHA_NODE_SIZE];  /* a node with a guarded instance, or "" */
    char promoted[OVNHA_NODE_SIZE]; /* the promoted node at the time, or "" */
    ovnha_msec expires;             /* 0: there is no result */
};

static void load(const char *path, struct verdict *verdict)
{
    json_t *json = json_load_file(path, 0, NULL);
    const char *guarded, *promoted;
    json_int_t expires;

    memset(verdict, 0, sizeof *verdict);
    if (json_unpack(json, "{s:s,s:s,s:I}", "guarded", &guarded, "promoted", &promoted,
                    "expires", &expires) == 0) {
        ovnha_text_copy(verdict->guarded, sizeof verdict->guarded, guarded);
        ovnha_text_copy(verdict->promoted, sizeof verdict->promoted, promoted);
        verdict->expires = expires;
    }
    json_decref(json);
}

static void save(const char *path, const struct verdict *verdict)
{
    json_t *json = json_pack("{s:s,s:s,s:I}", "guarded", verdict->guarded, "promoted",
                             verdict->promoted, "expires", (json_int_t)verdict->expires);
    struct ovnha_err err;

    if (ovnha_state_write_json(OVNHA_STATE_GUARDED_PEER, path, json, JSON_INDENT(1),
                               &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
    json_decref(json);
}

/* `guarded` is unchanged after a failure.  OVNHA_ERR_TIMEOUT: Pacemaker is there, but did
 * not answer. */
static enum ovnha_result ask_cluster(const struct ovnha_context *context,
                                     ovnha_msec deadline, char guarded[OVNHA_NODE_SIZE],
                                     struct ovnha_err *err)
{
    const struct ovnha_invocation *invocation = context->invocation;
    const ovnha_msec now = ovnha_now();
    const ovnha_msec child_deadline = ovnha_deadline_part(deadline, now, CHILD_PERCENT);
    char ms[16], *output = NULL;
    const char *const argv[] = {invocation->helper,
                                "guarded-peer",
                                invocation->resource,
                                invocation->node,
                                ms,
                                NULL};
    const char *name;

    snprintf(ms, sizeof ms, "%d", ovnha_deadline_left(child_deadline, now));
    enum ovnha_result result = ovnha_spawn_capture(&(struct ovnha_spawn){.argv = argv},
                                                   &output, 4096, deadline, err);
    json_t *json = result == OVNHA_OK ? json_loads(output, 0, NULL) : NULL;

    if (json_unpack(json, "{s:s}", "guarded", &name) == 0) {
        ovnha_text_copy(guarded, OVNHA_NODE_SIZE, name);
    } else if (result == OVNHA_OK) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "invalid output: %s", output);
    } else if (ovnha_deadline_passed(child_deadline, ovnha_now())) {
        result = OVNHA_ERR_TIMEOUT;
    }
    json_decref(json);
    free(output);
    return result;
}

/* Guarded instances become dangerous with their first promotion, so a change of the
 * promoted node ends the last result.  A barred instance does not wait for it to expire
 * while no node is promoted. */
static bool is_due(const struct ovnha_facts *facts, const struct verdict *verdict)
{
    const char *promoted = ovnha_source_node(facts);

    if (facts->action == OVNHA_START || facts->action == OVNHA_PROMOTE) {
        return true;
    }
    return facts->action == OVNHA_MONITOR &&
           ovnha_condition(facts) == OVNHA_COPY_BACKUP &&
           (ovnha_deadline_passed(verdict->expires, ovnha_now()) ||
            strcmp(promoted, verdict->promoted) != 0 ||
            (verdict->guarded[0] && !promoted[0]));
}

/* Without Pacemaker, as under ocf-tester, there are no other instances: the last result
 * stays, and at first that is none. */
static enum ovnha_result refresh(const struct ovnha_context *context, ovnha_msec deadline,
                                 const struct ovnha_facts *facts, struct verdict *verdict)
{
    struct ovnha_err err;
    const enum ovnha_result result =
        ask_cluster(context, deadline, verdict->guarded, &err);
    const bool known = result == OVNHA_OK;

    if (!known) {
        ovnha_log(LOG_WARNING,
                  "cannot check whether other instances run with guard=yes: %s",
                  err.text);
    }
    ovnha_text_copy(verdict->promoted, sizeof verdict->promoted,
                    ovnha_source_node(facts));
    verdict->expires = ovnha_deadline_after(
        ovnha_now(), known && !verdict->guarded[0] ? ALLOWED_MS : BARRED_MS);
    return result;
}

static const char *explain_unguarded(const struct ovnha_facts *facts)
{
    if (!facts->settings.guard) {
        return "guard=no";
    }
    return ovnha_container_is_guest() ? "no cluster-proxy" : "no corosync";
}

void ovnha_mixed_guard_gather(const struct ovnha_context *context, ovnha_msec deadline,
                              struct ovnha_facts *facts)
{
    struct ovnha_lineage_facts *lineage = &facts->lineage;
    char path[OVNHA_PATH_SIZE + 32];
    enum ovnha_result result = OVNHA_OK;
    struct verdict verdict;

    if (ovnha_facts_guarded(facts) || facts->action == OVNHA_STOP) {
        return;
    }
    ovnha_context_path(context, OVNHA_STATE_GUARDED_PEER, path);
    load(path, &verdict);
    if (is_due(facts, &verdict)) {
        result = refresh(context, deadline, facts, &verdict);
        save(path, &verdict);
    }
    if (verdict.guarded[0]) {
        *lineage =
            (struct ovnha_lineage_facts){.known = true, .candidacy = OVNHA_MAY_NOT};
        snprintf(lineage->reason, sizeof lineage->reason,
                 "has no protection against promoting outdated data (%s) and cannot be "
                 "promoted while other instances, such as %.64s, have guard=yes: see "
                 "'ovnha doctor'",
                 explain_unguarded(facts), verdict.guarded);
    } else if (result == OVNHA_ERR_TIMEOUT && facts->action == OVNHA_PROMOTE) {
        *lineage = (struct ovnha_lineage_facts){
            .known = true,
            .candidacy = OVNHA_MAY_NOT,
            .reason =
                "cannot check whether other instances run with guard=yes, because the "
                "CIB did not respond: check Pacemaker on this node"};
    }
}
