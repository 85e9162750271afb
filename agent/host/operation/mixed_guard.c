/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether the resource of an unguarded instance has guarded ones. */
#include "mixed_guard.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include <ovnha/source.h>
#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/container.h"
#include "agent/base/log.h"
#include "libovnha/rules/mixed_guard_rule.h"

/* How long a monitor trusts the last result.  Only the score depends on it. */
#define BARRED_MS  30000
#define ALLOWED_MS 300000

/* The child's share of the remaining time.  It must end its own children before it is
 * killed. */
#define CHILD_PERCENT 80

static void load(const struct ovnha_context *context, struct ovnha_guard_facts *guard)
{
    json_auto_t *json = ovnha_context_load(context, OVNHA_STATE_GUARDED_PEER);
    const char *guarded, *promoted;
    json_int_t expires;

    if (json_unpack(json, "{s:s,s:s,s:I}", "guarded", &guarded, "promoted", &promoted,
                    "expires", &expires) == 0) {
        ovnha_text_copy(guard->guarded, sizeof guard->guarded, guarded);
        ovnha_text_copy(guard->promoted, sizeof guard->promoted, promoted);
        guard->expires = expires;
    }
}

void ovnha_mixed_guard_save(const struct ovnha_context *context,
                            const struct ovnha_guard_facts *guard)
{
    json_t *json = json_pack("{s:s,s:s,s:I}", "guarded", guard->guarded, "promoted",
                             guard->promoted, "expires", (json_int_t)guard->expires);
    struct ovnha_err err;

    if (ovnha_context_store(context, OVNHA_STATE_GUARDED_PEER, json, JSON_INDENT(1),
                            &err) != OVNHA_OK) {
        ovnha_log(LOG_WARNING, "%s", err.text);
    }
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
    json_auto_t *json = result == OVNHA_OK ? json_loads(output, 0, NULL) : NULL;

    if (json_unpack(json, "{s:s}", "guarded", &name) == 0) {
        ovnha_text_copy(guarded, OVNHA_NODE_SIZE, name);
    } else if (result == OVNHA_OK) {
        result = ovnha_fail(err, OVNHA_ERR_PROTOCOL, "invalid output: %s", output);
    } else if (ovnha_deadline_passed(child_deadline, ovnha_now())) {
        result = OVNHA_ERR_TIMEOUT;
    }
    free(output);
    return result;
}

/* Without Pacemaker, as under ocf-tester, there are no other instances: the last result
 * stays, and at first that is none. */
static void refresh(const struct ovnha_context *context, ovnha_msec deadline,
                    const struct ovnha_facts *facts, struct ovnha_guard_facts *guard)
{
    struct ovnha_err err;
    const enum ovnha_result result = ask_cluster(context, deadline, guard->guarded, &err);
    const bool known = result == OVNHA_OK;

    if (!known) {
        ovnha_log(LOG_WARNING,
                  "cannot check whether other instances run with guard=yes: %s",
                  err.text);
    }
    ovnha_text_copy(guard->promoted, sizeof guard->promoted, ovnha_source_node(facts));
    guard->expires = ovnha_deadline_after(
        ovnha_now(), known && !guard->guarded[0] ? ALLOWED_MS : BARRED_MS);
    guard->timed_out = result == OVNHA_ERR_TIMEOUT;
    guard->is_new = true;
}

void ovnha_mixed_guard_gather(const struct ovnha_context *context, ovnha_msec deadline,
                              struct ovnha_facts *facts)
{
    if (ovnha_facts_guarded(facts) || facts->action == OVNHA_STOP) {
        return;
    }
    load(context, &facts->guard);
    if (ovnha_mixed_guard_is_due(facts, ovnha_now())) {
        refresh(context, deadline, facts, &facts->guard);
    }
    facts->guard.in_container = facts->guard.guarded[0] && ovnha_container_is_guest();
}
