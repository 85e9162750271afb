/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the log messages that a report may contain. */
#include "redact.h"

#include <fnmatch.h>
#include <string.h>

#include "cli/timeline/events.h"

/* OVN's daemons quote rows in many messages and without a pattern, as in "Duplicate IP
 * set on switch NAME".  These are the messages that do not, as "MODULE|LEVEL|TEXT". */
static const char *const ovn_messages[] = {
    "coverage|*",
    "daemon_unix|*",
    "fatal_signal|*",
    "lockfile|*",
    "memory|*",
    "poll_loop|*",
    "reconnect|*",
    "socket_util|*",
    "socket_util_unix|*",
    "stream_fd|*",
    "stream_ssl|*",
    "timeval|*",
    "vlog|*",
    "jsonrpc|*|*: receive error: *",
    "jsonrpc|*|*: send error: *",
    "jsonrpc|*|excessive sending backlog*",
    "ovsdb|*|*: Database compaction took *",
    "ovsdb|*|*: compacting database*",
    "ovsdb_jsonrpc_server|*|*: listen failed: *",
    "ovsdb_server|*|ovsdb-server (Open vSwitch) *",
    "ovsdb_server|*|compacting * database by user request",
    "replication|INFO|Monitor re* received. Resetting local database",
    "ovn_northd|*|OVN internal version is *",
    "ovn_northd|*|OVN?B IDL reconnected, force recompute.",
    "ovn_northd|*|OVN?B commit failed, force recompute next time.",
    "ovn_northd|*|ovn-northd lock *",
    "ovn_northd|*|This ovn-northd instance is now *",
};

/* Other resource agents and fencing agents share Pacemaker's log. */
static const char *const programs[] = {"pacemaker*",   "pcmk-init",      "corosync*",
                                       "crm_*",        "cibadmin",       "systemd",
                                       "ovnha*",       "ovndb-servers*", "cluster-proxy*",
                                       "ovn-northd(*", "ovn-relay(*",    "IPaddr2(*"};

#define MATCHES(text, patterns)                                                          \
    matches(text, patterns, sizeof(patterns) / sizeof(patterns)[0])

static bool matches(const char *text, const char *const *patterns, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (fnmatch(patterns[i], text, 0) == 0) {
            return true;
        }
    }
    return false;
}

/* "TIME|SEQUENCE|MODULE(THREAD)|LEVEL|TEXT".  Returns false for any other line. */
static bool redact_ovn_line(FILE *out, const json_t *secrets, const char *line)
{
    char module[64], level[8], message[OVNHA_LOG_LINE_MAX + 80];
    int start = 0;

    if (sscanf(line, "%*[-0-9T:.Z]|%*[0-9]|%63[a-z0-9_()-]|%7[A-Z]|%n", module, level,
               &start) != 2 ||
        start == 0) {
        return false;
    }
    snprintf(message, sizeof message, "%.*s|%s|%s", (int)strcspn(module, "("), module,
             level, line + start);
    const bool is_harmless = strcmp(level, "DBG") != 0 && MATCHES(message, ovn_messages);

    fprintf(out, "%.*s", start, line);
    ovnha_redact_line(out, secrets, is_harmless ? line + start : OVNHA_REDACTED,
                      SIZE_MAX);
    return true;
}

/* The attribute manager has many messages with "NAME[NODE]" before a value. */
static const char *find_attribute(const char *line)
{
    const char *process = strstr(line, "attrd");
    const char *message = process ? strchr(process, ']') : NULL;
    const char *node = message ? strchr(message, '[') : NULL;

    return node ? memrchr(message, ' ', (size_t)(node - message)) : NULL;
}

/* Pacemaker logs the former values of node attributes, which the CIB no longer has, and
 * each line of an agent's output as "DEVICE[PID] [ LINE ]". */
static size_t harmless_length(const char *line)
{
    static const char *const changes[] = {" ", ": Setting ", " doing create ",
                                          " doing modify "};
    const char *cut = strstr(line, " [ ");
    char name[128];

    cut = cut ? cut + strlen(" [") : line + strlen(line);
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        const char *at = i == 0 ? find_attribute(line) : strstr(line, changes[i]);
        int end = 0;

        at = at ? at + strlen(changes[i]) : "";
        if (sscanf(at, "%127[^ =[]%*1[=[]%n", name, &end) == 1 && end > 0 &&
            at + end < cut && !ovnha_is_harmless_name(name)) {
            cut = at + end;
        }
    }
    return (size_t)(cut - line);
}

void ovnha_redact_log_line(FILE *out, const json_t *secrets, const char *line, time_t now)
{
    struct ovnha_log_entry entry;

    if (redact_ovn_line(out, secrets, line) ||
        !ovnha_log_entry_parse(line, now, &entry)) {
        return;
    }
    /* A shell agent's lines in the detail log have no host. */
    if (MATCHES(entry.program, programs) || fnmatch("IPaddr2(*", entry.host, 0) == 0) {
        ovnha_redact_line(out, secrets, line, harmless_length(line));
    }
}
