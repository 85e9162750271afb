/* SPDX-License-Identifier: Apache-2.0 */
/* Applies renewed TLS files during a monitor operation. */
#include "tls_monitor.h"

#include "agent/base/log.h"
#include "condition.h"

static void log_trouble(const struct ovnha_tls_report *report)
{
    if (report->trouble.text[0]) {
        ovnha_log(LOG_WARNING, "TLS: %s", report->trouble.text);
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
        report = ovnha_tls_renew(&process);
    }
    log_trouble(&report);
    ovnha_condition_report(invocation, pidfile, "tls-trouble", report.trouble.text,
                           deadline);
}

void ovnha_tls_monitor_databases(const struct ovnha_context *context)
{
    const struct ovnha_tls_report report = ovnha_tls_renew_databases(context);

    log_trouble(&report);
}
