/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and reports the record of an unfinished restore. */
#include "restore_mark.h"

#include <string.h>

#include "libovnha/base/json_member.h"
#include "libovnha/base/shell_word.h"

static const char *read_value(const struct ovnha_database *database, const char *resource,
                              json_t *root)
{
    char key[OVNHA_NODE_SIZE + sizeof OVNHA_RESTORE_KEY];

    snprintf(key, sizeof key, OVNHA_RESTORE_KEY, resource);
    return ovnha_connection_key(root, database->marker_column, key);
}

static bool names_at(json_t *mark, size_t i, const struct ovnha_database *database)
{
    const char *name =
        json_string_value(json_array_get(json_object_get(mark, "databases"), i));

    return name && strcmp(name, database->name) == 0;
}

json_t *ovnha_restore_mark_read(const struct ovnha_database *database,
                                const char *resource, json_t *root)
{
    json_t *mark = json_loads(read_value(database, resource, root), 0, NULL);

    if (!names_at(mark, 0, database)) {
        json_decref(mark);
        return NULL;
    }
    return mark;
}

/* The first database that is known to lack the transaction of this restore, or NULL. */
static const char *find_unrestored(const struct ovnha_overview *overview,
                                   const struct ovnha_settings *settings, json_t *mark,
                                   const char *value)
{
    for (size_t k = 0; k < json_array_size(json_object_get(mark, "databases")); k++) {
        for (size_t i = 0; i < settings->n_dbs; i++) {
            const struct ovnha_database *database = settings->db[i].database;
            const struct ovnha_cli_listeners *rows = &overview->listeners[i];

            if (names_at(mark, k, database) && rows->results &&
                strcmp(read_value(database, settings->resource, rows->root), value) !=
                    0) {
                return database->name;
            }
        }
    }
    return NULL;
}

static void report(struct ovnha_findings *findings, json_t *mark, const char *restored,
                   const char *unrestored)
{
    const char *node = ovnha_cli_word_or(ovnha_json_string(mark, "node"), "NODE");

    ovnha_findings_add(findings, OVNHA_WARNING, OVNHA_FINDING_UNFINISHED_RESTORE, "",
                       "a restore is in progress or was interrupted: %s is restored, but "
                       "%s %s",
                       restored, unrestored ? unrestored : "the command",
                       unrestored ? "is not" : "has not finished");
    ovnha_advise(
        findings,
        "on %.64s, which has the files and must be active (ovnha switchover %.70s), "
        "finish it: ovnha restore "
        "--yes %.235s, or roll back: ovnha restore --yes %.200s",
        node, OVNHA_SHELL(node), OVNHA_SHELL(ovnha_json_string_or_empty(mark, "source")),
        OVNHA_SHELL(ovnha_json_string_or_empty(mark, "rollback")));
}

void ovnha_find_unfinished_restore(struct ovnha_findings *findings,
                                   const struct ovnha_overview *overview)
{
    struct ovnha_params params;
    const struct ovnha_settings *settings = &params.settings;

    if (!overview->cluster_known) {
        return;
    }
    ovnha_cli_params(&overview->cluster, &params);
    for (size_t i = 0; i < settings->n_dbs; i++) {
        const struct ovnha_database *database = settings->db[i].database;
        json_t *root = overview->listeners[i].root;
        json_t *mark = ovnha_restore_mark_read(database, settings->resource, root);

        if (mark) {
            report(findings, mark, database->name,
                   find_unrestored(overview, settings, mark,
                                   read_value(database, settings->resource, root)));
        }
        json_decref(mark);
    }
}
