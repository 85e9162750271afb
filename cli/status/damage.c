/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a failed monitor and a damaged file belong to the same incident. */
#include "damage.h"

#include <string.h>
#include <time.h>

#include "cli/base/stamp.h"
#include "cli/base/text_codes.h"

/* From the failed monitor to the next start: a demotion and a stop. */
#define RECOVERY_S 60

/* From the name of a preserved file, "ovnnb_db.20260131T235959Z.db"; or -1. */
static int64_t preserved_at(const char *path)
{
    const char *name = strrchr(path, '/');
    const char *dot = name ? strchr(name, '.') : NULL;
    struct tm utc = {0};

    return dot && strptime(dot, ".%Y%m%dT%H%M%SZ", &utc) ? timegm(&utc) : -1;
}

/* Pacemaker 2.1.5 writes local time as ctime() does, later versions ISO 8601; or -1. */
static int64_t failed_at(const struct ovnha_overview *o, const char *when)
{
    struct ovnha_stamp stamp;
    struct tm local = {.tm_isdst = -1};

    if (strptime(when, "%a %b %d %H:%M:%S %Y", &local)) {
        return mktime(&local);
    }
    return ovnha_stamp_read(when, (time_t)(o->cluster.now / 1000), &stamp)
               ? stamp.at / 1000
               : -1;
}

bool ovnha_damage_explains(const struct ovnha_overview *o,
                           const struct ovnha_overview_node *node,
                           const struct ovnha_overview_db *db,
                           const struct ovnha_cli_failure *failure)
{
    const int64_t found = preserved_at(db->damage.preserved);
    const int64_t failed = failed_at(o, failure->when);

    const bool crashed = ovnha_exit_cause(failure->reason) == OVNHA_EXIT_CRASH;

    return crashed && strcmp(failure->node, node->name) == 0 &&
           strcmp(failure->resource, o->resource) == 0 &&
           strcmp(failure->task, "monitor") == 0 && failed > 0 && found >= failed &&
           found - failed <= RECOVERY_S;
}
