/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the whole copy, from those of its servers. */
#include <ovnha/condition.h>

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct count {
    size_t unknown, foreign, absent, silent, active, backup, mixed;
};

static struct count count_servers(const struct ovnha_facts *facts)
{
    struct count count = {0};

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &facts->server[i];
        const enum ovnha_sync_state state = server->sync.state;
        const bool runs = server->presence == OVNHA_PRESENCE_RUNNING;
        const bool speaks = runs && server->answered && state != OVNHA_SYNC_UNKNOWN;

        count.unknown += server->presence == OVNHA_PRESENCE_UNKNOWN;
        count.foreign += server->presence == OVNHA_PRESENCE_FOREIGN;
        count.absent += server->presence == OVNHA_PRESENCE_ABSENT;
        count.silent += runs && !speaks;
        count.active += speaks && state == OVNHA_SYNC_ACTIVE;
        count.backup += speaks && state == OVNHA_SYNC_BACKUP;
        count.mixed += speaks && state == OVNHA_SYNC_MIXED;
    }
    return count;
}

enum ovnha_condition ovnha_condition(const struct ovnha_facts *facts)
{
    const struct count count = count_servers(facts);
    const size_t all = facts->settings.n_dbs;

    if (count.unknown) {
        return OVNHA_COPY_UNKNOWN;
    }
    if (count.foreign) {
        return OVNHA_COPY_FOREIGN;
    }
    if (count.absent == all) {
        return OVNHA_COPY_STOPPED;
    }
    if (count.silent) {
        return OVNHA_COPY_SILENT;
    }
    if (count.absent) {
        return OVNHA_COPY_PARTIAL;
    }
    if (count.backup == all) {
        return OVNHA_COPY_BACKUP;
    }
    if (count.active == all) {
        return facts->memory.role == OVNHA_ROLE_BACKUP ? OVNHA_COPY_SELF_PROMOTED
                                                       : OVNHA_COPY_ACTIVE;
    }
    return OVNHA_COPY_MIXED;
}

bool ovnha_condition_is_of_others(const struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].presence == OVNHA_PRESENCE_FOREIGN &&
            facts->server[i].trouble[0]) {
            return true;
        }
    }
    return false;
}

static const char *state_in_words(enum ovnha_sync_state state)
{
    switch (state) {
    case OVNHA_SYNC_ACTIVE:
        return "is active";
    case OVNHA_SYNC_BACKUP:
        return "is a replica";
    case OVNHA_SYNC_MIXED:
        return "is partly active";
    case OVNHA_SYNC_UNKNOWN:
        break;
    }
    return "reports an unknown state";
}

static const char *server_in_words(const struct ovnha_server_facts *server)
{
    switch (server->presence) {
    case OVNHA_PRESENCE_UNKNOWN:
        return "cannot be checked";
    case OVNHA_PRESENCE_FOREIGN:
        return server->trouble[0]
                   ? "does not belong to this resource"
                   : "is locked by a server that this resource did not start";
    case OVNHA_PRESENCE_ABSENT:
        return server->stale_pidfile ? "has died (stale pidfile)" : "is not running";
    case OVNHA_PRESENCE_RUNNING:
        break;
    }
    if (server->answered) {
        return state_in_words(server->sync.state);
    }
    return server->stalled == OVNHA_HUNG   ? "is hung (running but not responding)"
           : server->stalled == OVNHA_BUSY ? "is busy and not responding yet"
                                           : "is running but not responding";
}

/* What is wrong with all servers together, where their own states do not say it; and what
 * is done about it, or by whom. */
static const struct {
    const char *whole, *next_step;
} words[] = {
    [OVNHA_COPY_UNKNOWN] = {"", "; no action is taken until the check succeeds"},
    [OVNHA_COPY_FOREIGN] = {"", "; stop that server, then clean up this failure"},
    [OVNHA_COPY_STOPPED] = {"", "; see the ovsdb-server log"},
    [OVNHA_COPY_SILENT] = {"", ""},
    [OVNHA_COPY_PARTIAL] = {"", "; see the ovsdb-server log"},
    [OVNHA_COPY_MIXED] = {"the databases have different roles: ", ""},
    [OVNHA_COPY_SELF_PROMOTED] = {"the servers became active without a promotion: ",
                                  "; their writes are preserved at the next resync"},
};

OVNHA_PRINTF(2, 3)
static void append(char text[OVNHA_ERR_SIZE], const char *format, ...)
{
    const size_t used = strlen(text);
    va_list args;

    va_start(args, format);
    vsnprintf(text + used, OVNHA_ERR_SIZE - used, format, args);
    va_end(args);
}

void ovnha_condition_explain(const struct ovnha_facts *facts, char text[OVNHA_ERR_SIZE])
{
    const enum ovnha_condition condition = ovnha_condition(facts);

    text[0] = '\0';
    if (condition == OVNHA_COPY_ACTIVE || condition == OVNHA_COPY_BACKUP) {
        return;
    }
    append(text, "%s", words[condition].whole);
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const struct ovnha_server_facts *server = &facts->server[i];

        append(text, "%s%s %s", i ? ", " : "", facts->settings.db[i].database->name,
               server_in_words(server));
        if (server->trouble[0]) {
            append(text, " (%s)", server->trouble);
        }
    }
    if (!ovnha_condition_is_of_others(facts) || condition != OVNHA_COPY_FOREIGN) {
        append(text, "%s", words[condition].next_step);
    }
}

void ovnha_condition_unfit(const struct ovnha_facts *facts, char text[OVNHA_ERR_SIZE])
{
    text[0] = '\0';
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (facts->server[i].unfit[0]) {
            append(text, "%s%s cannot replicate: %s", text[0] ? ", " : "",
                   facts->settings.db[i].database->name, facts->server[i].unfit);
        }
    }
}

static size_t count_stalled(const struct ovnha_facts *facts,
                            enum ovnha_stall_verdict verdict)
{
    size_t n = 0;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        n += facts->server[i].presence == OVNHA_PRESENCE_RUNNING &&
             !facts->server[i].answered && facts->server[i].stalled == verdict;
    }
    return n;
}

/* Whether there are such, and all others are in the role that the copy was given. */
static bool others_are_right(const struct ovnha_facts *facts, size_t n_stalled)
{
    const struct count count = count_servers(facts);
    const size_t n_others = facts->settings.n_dbs - n_stalled;

    return n_stalled > 0 &&
           ((facts->memory.role == OVNHA_ROLE_ACTIVE && count.active == n_others) ||
            (facts->memory.role == OVNHA_ROLE_BACKUP && count.backup == n_others));
}

bool ovnha_condition_is_busy(const struct ovnha_facts *facts)
{
    return others_are_right(facts, count_stalled(facts, OVNHA_BUSY));
}

bool ovnha_condition_may_be_busy(const struct ovnha_facts *facts)
{
    return others_are_right(facts, count_stalled(facts, OVNHA_BUSY) +
                                       count_stalled(facts, OVNHA_STILL));
}

bool ovnha_condition_hangs(const struct ovnha_facts *facts)
{
    return count_stalled(facts, OVNHA_HUNG) > 0;
}

bool ovnha_condition_may_write(const struct ovnha_facts *facts)
{
    const struct count count = count_servers(facts);

    return count.active || count.mixed || count.silent || count.unknown;
}

bool ovnha_condition_active_may_write(const struct ovnha_facts *facts)
{
    return facts->memory.role == OVNHA_ROLE_ACTIVE && ovnha_condition_may_write(facts);
}
