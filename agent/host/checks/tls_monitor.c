/* SPDX-License-Identifier: Apache-2.0 */
/* Applies renewed TLS files during a monitor operation. */
#include "tls_monitor.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/base/log.h"
#include "agent/cluster/publish.h"

/* The shares of the remaining time for the checks, and then for the attribute. */
#define CHECK_PERCENT   50
#define PUBLISH_PERCENT 25

static bool publish(const struct ovnha_invocation *invocation, const char *value,
                    ovnha_msec deadline)
{
    struct ovnha_context context;

    ovnha_context_init_for_helper(&context, invocation);
    return ovnha_publish_attribute(
               &context, "tls-trouble", value,
               ovnha_deadline_part(deadline, ovnha_now(), PUBLISH_PERCENT),
               NULL) == OVNHA_OK;
}

static void log_trouble(const struct ovnha_tls_report *report)
{
    if (report->trouble.text[0]) {
        ovnha_log(LOG_WARNING, "TLS: %s", report->trouble.text);
    }
}

/* Every monitor repeats a report, because a restart of Pacemaker deletes it.  A flag
 * remains until the report is withdrawn, which may be for a later process. */
static void report_trouble(const struct ovnha_invocation *invocation, const char *pidfile,
                           const char *trouble, ovnha_msec deadline)
{
    char flag[OVNHA_TLS_NOTE_PATH_SIZE + 16];

    snprintf(flag, sizeof flag, "%s.tls-trouble", pidfile);
    if (trouble[0]) {
        (void)mknod(flag, S_IFREG | 0600, 0);
        (void)publish(invocation, trouble, deadline);
    } else if (access(flag, F_OK) == 0 && publish(invocation, "none", deadline)) {
        (void)unlink(flag);
    }
}

/* The peers of such a process can have another CA than the one that it trusts. */
void ovnha_tls_monitor(const struct ovnha_invocation *invocation, const char *pidfile,
                       const struct ovnha_tls_files *tls, bool is_server, bool is_client,
                       ovnha_msec deadline)
{
    const struct ovnha_tls_process process = {
        .pidfile = pidfile,
        .tls = tls,
        .concerns = OVNHA_TLS_UNLOADABLE | OVNHA_TLS_OUT_OF_DATE | OVNHA_TLS_LACKS_CHAIN |
                    (is_server ? OVNHA_TLS_NO_SERVER : 0) |
                    (is_client ? OVNHA_TLS_NO_CLIENT : 0),
        .reports_expiry = true};
    struct ovnha_tls_report report = {.due = 0};

    if (tls) {
        report = ovnha_tls_renew(
            &process, ovnha_deadline_part(deadline, ovnha_now(), CHECK_PERCENT));
    }
    log_trouble(&report);
    report_trouble(invocation, pidfile, report.trouble.text, deadline);
}

void ovnha_tls_monitor_databases(const struct ovnha_invocation *invocation,
                                 ovnha_msec deadline)
{
    struct ovnha_context context;

    ovnha_context_init_leniently(&context, invocation);
    const struct ovnha_tls_report report = ovnha_tls_renew_databases(
        &context, ovnha_deadline_part(deadline, ovnha_now(), CHECK_PERCENT));

    log_trouble(&report);
}
