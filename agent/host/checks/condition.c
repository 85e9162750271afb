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

/* The same for the child that runs the tool, and that must have time to end it. */
#define CHILD_PERCENT 35

#define CIBADMIN_NO_MATCH 105

struct request {
    bool (*run)(const struct request *request);
    const struct ovnha_invocation *invocation;
    const char *name, *value;
    ovnha_msec deadline;
};

/* Writes a byte to `fd` on success. */
static int child_main(int fd, void *aux)
{
    struct request *request = aux;

    request->deadline = ovnha_deadline_part(request->deadline, ovnha_now(), TOOL_PERCENT);
    return !request->run(request) || write(fd, "", 1) != 1;
}

/* Starting a program from a hung disk has no time limit. */
static bool run_in_child(struct request request)
{
    static const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_TO_PARENT, .die_with_parent = true, .close_fds = true};
    const ovnha_msec limit =
        ovnha_deadline_part(request.deadline, ovnha_now(), CHILD_PERCENT);
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, child_main, &request, &child) !=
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

static bool update(const struct request *request)
{
    struct ovnha_context context;

    ovnha_context_init_for_helper(&context, request->invocation);
    return ovnha_publish_attribute(&context, request->name, request->value,
                                   request->deadline, NULL) == OVNHA_OK;
}

static bool publish(const struct ovnha_invocation *invocation, const char *name,
                    const char *value, ovnha_msec deadline)
{
    return run_in_child((struct request){update, invocation, name, value, deadline});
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

/* Of the alert agents that receive resource events, only ovnha-alert can use the
 * attribute instead. */
static bool no_alert_needs_code(const struct request *request)
{
    char xpath[OVNHA_NODE_SIZE + 200];
    const char *const argv[] = {"cibadmin", "--query", "--xpath", xpath, NULL};
    struct ovnha_spawn_result output;

    snprintf(xpath, sizeof xpath,
             "//alert[not(select/*) or select/select_resources]"
             "[not(contains(@path, 'ovnha-alert') and select/select_attributes"
             "[not(*) or */@name='ovnha-%s-degraded'])]",
             request->invocation->resource);
    return ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &output,
                           request->deadline, NULL) == OVNHA_ERR_REFUSED &&
           WIFEXITED(output.status) && WEXITSTATUS(output.status) == CIBADMIN_NO_MATCH;
}

enum ovnha_ocf ovnha_condition_report_result(const struct ovnha_invocation *invocation,
                                             const char *prefix, enum ovnha_ocf code,
                                             const char *reason, ovnha_msec deadline)
{
    const struct request check = {no_alert_needs_code, invocation, .deadline = deadline};
    char text[OVNHA_ERR_SIZE];

    if (!ovnha_env_variable(OVNHA_ORDER_VARIABLE, NULL)) {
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
    /* The reason may have been cut within a character, which XML does not allow. */
    ovnha_text_copy(text, sizeof text, reason);
    for (char *c = text; *c; c++) {
        if (*c < ' ' || *c > '~') {
            *c = '?';
        }
    }
    if (!run_in_child(check) ||
        !ovnha_condition_report(invocation, prefix, "degraded", text, deadline)) {
        return code;
    }
    return code == OVNHA_OCF_DEGRADED ? OVNHA_OCF_SUCCESS : OVNHA_OCF_RUNNING_PROMOTED;
}
