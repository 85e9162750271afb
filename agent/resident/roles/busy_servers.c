/* SPDX-License-Identifier: Apache-2.0 */
/* Kills the active node's servers that delay the recovery from a crash.
 *
 * A restart in place writes a marker to every database, and a demotion makes every server
 * read-only.  A server that does not respond would delay either until its request ends.
 * Its file has every acknowledged write, so it is killed and recovered with the others.
 */
#include "private.h"

#include <qb/qblog.h>

#include "agent/host/operation/hung_disk.h"
#include "agent/resident/instance.h"
#include "agent/resident/pacemaker.h"
#include "agent/resident/storage.h"
#include "agent/resident/view.h"
#include "libovnha/rules/busy_rule.h"

/* For an ordinary request to end, which spares the server's clients a new download.  It
 * is below the default of max_lag. */
#define PATIENCE_MS 3000

/* For a killed server to exit. */
#define EXIT_MS 3000

/* Otherwise the server's memory may have the only intact data. */
static bool has_intact_file(const struct resident *r, size_t i)
{
    return !ovnha_storage_needs_repair(r, i) && !*ovnha_storage_file_problem(r, i);
}

static bool may_kill(const struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);

    if (ovnha_view_is_unmanaged(r)) {
        return false;
    }
    if (ovnha_pacemaker_is_stopping(r)) {
        return false;
    }
    if (ovnha_instance_waits_for_disk(r)) {
        return false; /* a new server would wait too */
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const bool is_irreplaceable =
            ovnha_busy_is_silent(&facts->server[i]) && !has_intact_file(r, i);

        if (is_irreplaceable) {
            return false;
        }
    }
    return true;
}

static void kill_silent_servers(struct resident *r)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    struct ovnha_err err;

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (!ovnha_busy_is_silent(&facts->server[i])) {
            continue;
        }
        if (ovnha_kill_server(r->context, i, "it delays the recovery of a crashed server",
                              &err) != OVNHA_OK) {
            qb_log(LOG_ERR, "%s", err.text);
        }
    }
}

void ovnha_roles_kill_busy_servers(struct resident *r)
{
    struct resident_restart *restart = &r->roles->restart;
    const struct ovnha_facts *facts = ovnha_instance_facts(r);
    const bool is_delayed = facts->memory.role == OVNHA_ROLE_ACTIVE &&
                            ovnha_busy_hides_crash(facts) && may_kill(r);
    const bool is_overdue =
        ovnha_resident_lasts(&restart->delayed_since, is_delayed, PATIENCE_MS);

    if (!is_delayed) {
        return;
    }
    const ovnha_msec ends_by = restart->delayed_since + PATIENCE_MS + EXIT_MS;

    if (ovnha_deadline_passed(ends_by, ovnha_now())) {
        return; /* the next monitor fails */
    }
    /* A monitor would report the crash, and so move the role. */
    restart->near_until = ends_by;
    ovnha_pacemaker_interrupt_monitor(r);
    if (!is_overdue) {
        ovnha_resident_turn_by(r, restart->delayed_since + PATIENCE_MS);
    } else if (ovnha_resident_is_managed(r)) {
        kill_silent_servers(r);
    }
}

bool ovnha_roles_restart_was_delayed(const struct resident *r,
                                     const struct ovnha_operation *restart)
{
    const struct ovnha_facts *facts = ovnha_instance_facts(r);

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        const bool has_survived =
            restart->facts.server[i].presence == OVNHA_PRESENCE_RUNNING;
        const bool has_delayed =
            has_survived && (ovnha_busy_is_silent(&restart->facts.server[i]) ||
                             ovnha_busy_is_silent(&facts->server[i]));

        if (has_delayed) {
            return true;
        }
    }
    return false;
}
