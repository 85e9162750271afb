/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes an action that Pacemaker should have preceded with a demote. */
#include "omitted_demote.h"

#include <stdlib.h>
#include <string.h>

#include "agent/base/memory.h"
#include "agent/host/database/ask.h"

/* Of the demote's time.  A failover may be waiting for the stop. */
#define ANSWER_PERCENT 10

/* Reads only /run, so that a replica's hung disk does not delay the promotion. */
static bool was_active(const struct ovnha_invocation *invocation)
{
    struct ovnha_context context = {0};
    struct ovnha_memory memory;

    ovnha_context_init_for_helper(&context, invocation);
    ovnha_memory_load(&context, &memory);
    return memory.role == OVNHA_ROLE_ACTIVE;
}

bool ovnha_notification_needs_demote(const struct ovnha_invocation *invocation)
{
    const struct ovnha_notification *notify = &invocation->notify;

    return notify->type == OVNHA_NOTIFY_PRE &&
           strcmp(notify->operation, "promote") == 0 && notify->promote.n > 0 &&
           !ovnha_names_contain(&notify->promote, invocation->node) &&
           !ovnha_names_contain(&notify->promoted, invocation->node) &&
           was_active(invocation);
}

/* A stop also follows a demote that has failed, so only the daemon can tell. */
bool ovnha_stop_needs_demote(const struct ovnha_context *context)
{
    static const struct ovnha_unixctl_command command = {.method = "ovnha/needs-demote"};
    const ovnha_msec deadline =
        ovnha_deadline_part(context->deadline, ovnha_now(), ANSWER_PERCENT);
    char *reply;
    const bool needs = ovnha_ask_daemon(context->paths.helper, &command, 1, &reply,
                                        deadline, NULL) == OVNHA_OK &&
                       strcmp(reply, "true") == 0;

    free(reply);
    return needs;
}
