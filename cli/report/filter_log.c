/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the log messages that a report may contain. */
#include "filter.h"

#include <fnmatch.h>
#include <string.h>

#include <glib.h>

#include "cli/base/stamp.h"

#define WORD_SIZE 256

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

/* How the messages of Pacemaker, Corosync and systemd begin.  Each word is a pattern for
 * one word, and only these words are included: an agent's output or the value of a
 * parameter can follow.  A final "..." includes the rest.  The first match counts. */
static const char *const cluster_messages[] = {
    /* Operations. */
    "executing - rsc:* action:* call_id:*",
    "* * (call * PID * exited with status ...",
    "* process (PID * timed out",
    "Initiating * operation * on *",
    "Initiating * operation * locally on *",
    "Requesting local execution of * operation for * on *",
    "Result of * operation for * on * * (failed)",
    "Result of * operation for * on * @(not|Not|Timed|Invalid) *",
    "Result of * operation for * on * *",
    "High CPU load detected: ...",
    "New throttle mode: ...",
    /* Scheduling. */
    "Actions: ...",
    "Calculated transition ...",
    "Transition * (Complete=* ...",
    "Transition * aborted by",
    "State transition * -> *",
    "Forcing * away from * after ...",
    "* cannot run on * due to reaching migration threshold ...",
    /* Membership and fencing. */
    "Node * state is now ...",
    "Our peer on the DC * is dead",
    "Quorum @(lost|acquired|retained|still) ...",
    "Cluster node * @(will|is) ...",
    "Scheduling @(node|Node) * for *",
    "Scheduling shutdown of ...",
    "Requesting fencing * @(of|targeting) node *",
    "Requesting that * perform * action targeting * using *",
    "Requesting that * perform * action targeting *",
    "Operation * targeting * using * returned *",
    "Operation * \\[*] targeting * using * returned *",
    "Operation * targeting * by * for * *",
    "Operation * targeting * by * *",
    "Peer * was terminated * by *",
    "Peer * was not terminated * by *",
    "Waiting * for * to self-fence *",
    "Self-fencing * by * for * assumed complete",
    "We were allegedly just fenced by * for *",
    "Starting Pacemaker *",
    "Shutting down Pacemaker",
    "Shutdown complete",
    "Caught * signal",
    /* Corosync. */
    "A processor failed, forming new configuration* ...",
    "A new membership * was formed. ...",
    "Token has not been received in ...",
    "Failed to receive the leave message. ...",
    "Retransmit List: ...",
    "@(link|host|rx|pmtud): @(host:|Resetting|PMTUD|Global) ...",
    "Sync @(members|left|joined)\\[* ...",
    "Members\\[* ...",
    "This node is within the ...",
    "Completed service synchronization, ...",
    "Waiting for all cluster members. ...",
    "waiting for quorum device ...",
    "lost contact with quorum device *",
    "Corosync main process was not scheduled ...",
    "Corosync Cluster Engine ...",
    /* systemd. */
    "@(Starting|Started|Stopping|Stopped) *.@(service|scope)",
    "*.@(service|scope): @(Main|Failed|Deactivated) ...",
};

/* Other resource agents and fencing agents share Pacemaker's log. */
static const char cluster_programs[] = "pacemaker* pcmk-init corosync* systemd";
static const char own_programs[] =
    "@(ovndb-servers|cluster-proxy|ovn-northd|ovn-relay|IPaddr2)* ovnha!(-alert*)";

static bool is_listed_ovn_message(const char *message)
{
    for (size_t i = 0; i < G_N_ELEMENTS(ovn_messages); i++) {
        if (fnmatch(ovn_messages[i], message, 0) == 0) {
            return true;
        }
    }
    return false;
}

/* "TIME|SEQUENCE|MODULE(THREAD)|LEVEL|TEXT".  Returns false for any other line. */
static bool filter_ovn_line(FILE *out, const char *line)
{
    char module[64], level[8], message[OVNHA_LOG_LINE_MAX + 80];
    int start = 0;

    sscanf(line, "%*[-0-9T:.Z]|%*[0-9]|%63[a-z0-9_()-]|%7[A-Z]|%n", module, level,
           &start);
    if (start == 0) {
        return false;
    }
    snprintf(message, sizeof message, "%.*s|%s|%s", (int)strcspn(module, "("), module,
             level, line + start);
    const bool is_included = strcmp(level, "DBG") != 0 && is_listed_ovn_message(message);

    ovnha_filter_write(out, line, is_included ? strlen(line) : (size_t)start);
    return true;
}

/* Copies the next word, and returns what follows it. */
static const char *take_word(const char *text, char word[WORD_SIZE])
{
    text += strspn(text, " ");
    const size_t length = strcspn(text, " ");

    snprintf(word, WORD_SIZE, "%.*s", (int)length, text);
    return text + length;
}

/* The length of the beginning of `message` that matches, or 0. */
static size_t match_words(const char *patterns, const char *message)
{
    char pattern[WORD_SIZE], word[WORD_SIZE];
    const char *rest = message;

    while (*patterns) {
        patterns = take_word(patterns, pattern);
        if (strcmp(pattern, "...") == 0) {
            return strlen(message);
        }
        rest = take_word(rest, word);
        if (fnmatch(pattern, word, FNM_EXTMATCH) != 0) {
            return 0;
        }
    }
    return (size_t)(rest - message);
}

/* "Setting NAME[NODE]: OLD -> NEW". */
static bool changes_included_attribute(const char *message)
{
    char name[128];

    return sscanf(message, "Setting %127[^ []", name) == 1 &&
           ovnha_filter_includes_setting(name);
}

static size_t measure_cluster_message(const char *message)
{
    size_t length = changes_included_attribute(message) ? strlen(message) : 0;

    for (size_t i = 0; i < G_N_ELEMENTS(cluster_messages) && !length; i++) {
        length = match_words(cluster_messages[i], message);
    }
    return length;
}

/* The replication state has quotes, but only names and IDs. */
static size_t measure_own_message(const char *message)
{
    const bool has_state =
        fnmatch("@(records|obeys|has recorded, perhaps not in the CIB,) {*", message,
                FNM_EXTMATCH) == 0;

    return has_state ? strlen(message) : ovnha_filter_own_length(message);
}

/* What follows the time: Corosync's PID, the host, the program, its PID, the function and
 * the priority.  Corosync has its subsystem behind that. */
static GRegex *origin_pattern(void)
{
    static GRegex *pattern;

    if (!pattern) {
        pattern = g_regex_new(
            "^\\s+(?:\\[[^]]*+]\\s*)?(\\S++)\\s+([^\\s[:]++)\\s*(?:\\[[^]]*+]\\s*)?:?\\s*"
            "(?:\\([^)]*+\\)\\s*)?"
            "(?:(?:trace|debug|info|notice|warning|error|crit|emerg|alert)(?::|(?=\\s*\\[))\\s*)?"
            "(?:\\[[A-Z ]++]\\s*)?",
            G_REGEX_RAW, 0, nullptr);
    }
    return pattern;
}

void ovnha_filter_log_line(FILE *out, const char *line)
{
    g_autoptr(GMatchInfo) origin = nullptr;
    struct ovnha_stamp stamp;
    int length;

    if (filter_ovn_line(out, line)) {
        return;
    }
    const char *rest = ovnha_stamp_read(line, time(nullptr), &stamp);

    if (!rest || !g_regex_match(origin_pattern(), rest, 0, &origin)) {
        return; /* it continues an unknown message */
    }
    g_match_info_fetch_pos(origin, 0, nullptr, &length);
    g_autofree char *host = g_match_info_fetch(origin, 1);
    g_autofree char *program = g_match_info_fetch(origin, 2);
    const char *message = rest + length;
    const size_t start = (size_t)(message - line);

    if (ovnha_filter_lists(cluster_programs, program)) {
        ovnha_filter_write(out, line, start + measure_cluster_message(message));
    } else if (ovnha_filter_lists(own_programs, program)) {
        ovnha_filter_write(out, line, start + measure_own_message(message));
    } else if (g_str_has_prefix(host, "IPaddr2(")) {
        ovnha_filter_own_line(out, line); /* a shell agent logs no host */
    }
}
