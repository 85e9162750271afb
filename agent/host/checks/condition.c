/* SPDX-License-Identifier: Apache-2.0 */
/* Reports conditions that end with their cause in node attributes. */
#include "condition.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/cluster/publish.h"
#include "libovnha/base/subprocess.h"

/* The share of the remaining time for one of Pacemaker's tools. */
#define TOOL_PERCENT 25

/* The same for the report of a degraded result, which needs two tools. */
#define RESULT_PERCENT 50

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
bool ovnha_condition_report(const struct ovnha_invocation *invocation, const char *prefix,
                            const char *name, const char *text, ovnha_msec deadline)
{
    char flag[PATH_MAX];

    snprintf(flag, sizeof flag, "%s.%s", prefix, name);
    if (text[0]) {
        return (mknod(flag, S_IFREG | 0600, 0) == 0 || errno == EEXIST) &&
               publish(invocation, name, text, deadline);
    }
    return access(flag, F_OK) != 0 ||
           (publish(invocation, name, "none", deadline) && unlink(flag) == 0);
}

void ovnha_condition_report_database(const struct ovnha_invocation *invocation,
                                     const char *pidfile, bool is_fine,
                                     ovnha_msec deadline)
{
    if (is_fine) {
        ovnha_condition_report(invocation, pidfile, "degraded", "", deadline);
    }
    ovnha_condition_report(invocation, pidfile, "no-database", is_fine ? "" : "yes",
                           deadline);
}

struct degradation {
    const struct ovnha_invocation *invocation;
    const char *prefix;
    ovnha_msec deadline;
    char reason[OVNHA_ERR_SIZE];
};

static bool is_hidden_from_alert(const struct degradation *d)
{
    char xpath[OVNHA_NODE_SIZE + 200];
    const char *const argv[] = {"cibadmin", "--query", "--xpath", xpath, NULL};
    struct ovnha_spawn_result output;

    snprintf(xpath, sizeof xpath,
             "//alert[contains(@path, 'ovnha-alert')][not(select/select_attributes"
             "[not(*) or */@name='ovnha-%s-degraded'])]",
             d->invocation->resource);
    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &output,
                           ovnha_deadline_part(d->deadline, ovnha_now(), TOOL_PERCENT),
                           NULL) == OVNHA_OK;
}

/* Writes a byte to `fd` if the attribute can replace the exit code. */
static int publish_degradation(int fd, void *aux)
{
    struct degradation *d = aux;

    /* The reason may have been cut within a character, which XML does not allow. */
    for (char *c = d->reason; *c; c++) {
        if (*c < ' ' || *c > '~') {
            *c = '?';
        }
    }
    return is_hidden_from_alert(d) ||
           !ovnha_condition_report(d->invocation, d->prefix, "degraded", d->reason,
                                   d->deadline) ||
           write(fd, "", 1) != 1;
}

/* A child does it, because starting a program from a hung disk has no time limit. */
static bool report_degradation(struct degradation *d)
{
    static const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_TO_PARENT, .die_with_parent = true, .close_fds = true};
    const ovnha_msec limit =
        ovnha_deadline_part(d->deadline, ovnha_now(), RESULT_PERCENT);
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, publish_degradation, d, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        return false;
    }
    struct pollfd done = {.fd = child.fd, .events = POLLIN};

    if (poll(&done, 1, ovnha_deadline_left(limit, ovnha_now())) > 0) {
        (void)waitpid(child.pid, NULL, 0);
    }
    close(child.fd);
    return done.revents & POLLIN;
}

enum ovnha_ocf ovnha_condition_report_result(const struct ovnha_invocation *invocation,
                                             const char *prefix, enum ovnha_ocf code,
                                             const char *reason, ovnha_msec deadline)
{
    struct degradation degradation = {invocation, prefix, deadline, ""};

    /* Scripts that imitate Pacemaker do not set this. */
    if (!ovnha_env_parameter("CRM_meta_on_node_uuid", NULL)) {
        return code;
    }
    if (code != OVNHA_OCF_DEGRADED && code != OVNHA_OCF_DEGRADED_PROMOTED) {
        /* A container's file can be lost while the attribute of its host remains. */
        if (strcmp(invocation->action, "start") == 0 &&
            strcmp(invocation->attribute_node, invocation->node) != 0) {
            (void)publish(invocation, "degraded", "none", deadline);
        }
        ovnha_condition_report(invocation, prefix, "degraded", "", deadline);
        return code;
    }
    ovnha_text_copy(degradation.reason, sizeof degradation.reason, reason);
    if (!report_degradation(&degradation)) {
        return code;
    }
    return code == OVNHA_OCF_DEGRADED ? OVNHA_OCF_SUCCESS : OVNHA_OCF_RUNNING_PROMOTED;
}
