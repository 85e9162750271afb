/* SPDX-License-Identifier: Apache-2.0 */
/* The names of enum values, in their order.  Files and messages contain them. */
#include <ovnha/candidacy.h>
#include <ovnha/condition.h>
#include <ovnha/recovery.h>

#define N(array) (sizeof(array) / sizeof((array)[0]))

static const char *name(const char *const *names, size_t n, size_t value)
{
    return value < n ? names[value] : "?";
}

const char *ovnha_role_to_str(enum ovnha_role role)
{
    static const char *const names[] = {"unknown", "stopped", "backup", "active"};

    return name(names, N(names), role);
}

const char *ovnha_action_to_str(enum ovnha_action action)
{
    static const char *const names[] = {
        "start",        "stop",        "monitor", "promote",    "demote", "post-promote",
        "reload-agent", "keep-northd", "restart", "load-later", "follow"};

    return name(names, N(names), action);
}

const char *ovnha_northd_status_to_str(enum ovnha_northd_status status)
{
    static const char *const names[] = {"unknown", "absent",  "silent",
                                        "active",  "standby", "paused"};

    return name(names, N(names), status);
}

const char *ovnha_tristate_to_str(enum ovnha_tristate value)
{
    static const char *const names[] = {"unknown", "no", "yes"};

    return name(names, N(names), value);
}

const char *ovnha_condition_to_str(enum ovnha_condition condition)
{
    static const char *const names[] = {"unknown",       "foreign", "stopped",
                                        "silent",        "partial", "mixed",
                                        "self-promoted", "active",  "backup"};

    return name(names, N(names), condition);
}

const char *ovnha_candidacy_to_str(enum ovnha_candidacy candidacy)
{
    static const char *const names[] = {"may not be promoted", "waits",
                                        "may be promoted"};

    return name(names, N(names), candidacy);
}

const char *ovnha_recovery_to_str(enum ovnha_recovery recovery)
{
    static const char *const names[] = {"nothing is done", "the role moves",
                                        "it is started again in place",
                                        "nothing is decided yet"};

    return name(names, N(names), recovery);
}

const char *ovnha_presence_to_str(enum ovnha_presence presence)
{
    static const char *const names[] = {"unknown", "absent", "running", "foreign"};

    return name(names, N(names), presence);
}

const char *ovnha_stall_verdict_to_str(enum ovnha_stall_verdict verdict)
{
    static const char *const names[] = {"not stalled", "still", "busy", "hung"};

    return name(names, N(names), verdict);
}

const char *ovnha_sync_state_to_str(enum ovnha_sync_state state)
{
    static const char *const names[] = {"unknown", "active", "backup", "mixed"};

    return name(names, N(names), state);
}

const char *ovnha_sync_link_to_str(enum ovnha_sync_link link)
{
    static const char *const names[] = {"none", "connecting", "replicating"};

    return name(names, N(names), link);
}
