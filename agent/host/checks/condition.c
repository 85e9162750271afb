/* SPDX-License-Identifier: Apache-2.0 */
/* Reports conditions that end with their cause in node attributes. */
#include "condition.h"

#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/cluster/publish.h"

/* The share of the remaining time for one of Pacemaker's tools. */
#define TOOL_PERCENT 25

static bool publish(const struct ovnha_invocation *invocation, const char *name,
                    const char *value, ovnha_msec deadline)
{
    struct ovnha_context context;

    ovnha_context_init_for_helper(&context, invocation);
    return ovnha_publish_attribute(
               &context, name, value,
               ovnha_deadline_part(deadline, ovnha_now(), TOOL_PERCENT),
               NULL) == OVNHA_OK;
}

/* Every monitor repeats a report, because a restart of Pacemaker deletes it. */
void ovnha_condition_report(const struct ovnha_invocation *invocation, const char *prefix,
                            const char *name, const char *text, ovnha_msec deadline)
{
    char flag[PATH_MAX];

    snprintf(flag, sizeof flag, "%s.%s", prefix, name);
    if (text[0]) {
        (void)mknod(flag, S_IFREG | 0600, 0);
        (void)publish(invocation, name, text, deadline);
    } else if (access(flag, F_OK) == 0 && publish(invocation, name, "none", deadline)) {
        (void)unlink(flag);
    }
}

void ovnha_condition_report_database(const struct ovnha_invocation *invocation,
                                     const char *pidfile, bool is_fine,
                                     ovnha_msec deadline)
{
    ovnha_condition_report(invocation, pidfile, "no-database", is_fine ? "" : "yes",
                           deadline);
}
