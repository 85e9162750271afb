/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a node attribute, the promotion score above all. */
#include "publish.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/eligibility.h>
#include <ovnha/spawn.h>

static enum ovnha_result update(const struct ovnha_context *context, const char *name,
                                const char *value, ovnha_msec deadline,
                                struct ovnha_err *err)
{
    const char *node = context->invocation->attribute_node;
    const char *const argv[] = {"attrd_updater", "-n", name, "-U",
                                value,           "-N", node, NULL};
    /* attrd_updater does not say that a node is remote, and Pacemaker 3 then never writes
     * the value to the CIB.  crm_attribute does, but depends on the CIB manager. */
    const char *const remote[] = {"crm_attribute", "-l", "reboot", "-n", name,
                                  "-v",            value, "-N",    node, NULL};
    const struct ovnha_spawn spawn = {
        .argv = context->invocation->attribute_node_is_remote ? remote : argv};
    struct ovnha_spawn_result output;

    return ovnha_spawn_run(&spawn, &output, deadline, err);
}

enum ovnha_result ovnha_publish_score(const struct ovnha_context *context, int score,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    char name[OVNHA_NODE_SIZE + 16], text[16];

    snprintf(name, sizeof name, OVNHA_SCORE_ATTRIBUTE, context->invocation->resource);
    ovnha_score_format(score, text);
    return update(context, name, text, deadline, err);
}

enum ovnha_result ovnha_publish_attribute(const struct ovnha_context *context,
                                          const char *what, const char *value,
                                          ovnha_msec deadline, struct ovnha_err *err)
{
    char name[OVNHA_NODE_SIZE + 32];
    char *ascii = strdupa(value);

    /* Pacemaker's tools may reject any other argument. */
    for (char *c = ascii; *c; c++) {
        if ((unsigned char)*c >= 0x80) {
            *c = '?';
        }
    }
    snprintf(name, sizeof name, "ovnha-%s-%s", context->invocation->resource, what);
    return update(context, name, ascii, deadline, err);
}

enum ovnha_result ovnha_publish_again(ovnha_msec deadline, struct ovnha_err *err)
{
    static const char *const argv[] = {"attrd_updater", "--refresh", NULL};
    struct ovnha_spawn_result output;

    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &output, deadline, err);
}
