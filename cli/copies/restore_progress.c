/* SPDX-License-Identifier: Apache-2.0 */
/* Records and reports how far a restore has come. */
#include "restore_progress.h"

#include <stdlib.h>

#include <ovnha/marks.h>

#include "cli/base/progress.h"
#include "cli/view/restore_mark.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/patience.h"
#include "libovnha/base/shell_word.h"
#include "libovnha/ovsdb/ask_once.h"

void ovnha_restore_progress_add(struct ovnha_restore_progress *progress,
                                const struct ovnha_cli_server *server)
{
    progress->server[progress->n_servers++] = server;
}

void ovnha_restore_progress_free(struct ovnha_restore_progress *progress)
{
    json_decref(progress->mark);
}

/* Takes over `operations`. */
static enum ovnha_result transact(const char *method,
                                  const struct ovnha_database *database,
                                  json_t *operations, json_t **results,
                                  struct ovnha_err *err)
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), OVNHA_SILENCE_MS);

    return ovnha_ask_database(method, database->schema, operations, results, deadline,
                              err);
}

/* After an unfinished restore, this run's backup already has restored data. */
static enum ovnha_result inherit_rollback(struct ovnha_restore_progress *progress,
                                          const struct ovnha_cli_server *server,
                                          struct ovnha_err *err)
{
    json_t *results;
    const enum ovnha_result result =
        transact(server->local_socket, server->database,
                 ovnha_marks_query(server->database), &results, err);
    json_auto_t *earlier = ovnha_restore_mark_read(
        server->database, progress->site->view.resource,
        json_array_get(json_object_get(json_array_get(results, 0), "rows"), 0));

    if (ovnha_json_string(earlier, "rollback")) {
        json_object_set(progress->mark, "rollback", json_object_get(earlier, "rollback"));
        printf("unfinished   a restore on %s; the data from before it is there in %s\n",
               ovnha_cli_word_or(ovnha_json_string(earlier, "node"), "another node"),
               OVNHA_SHELL(ovnha_json_string(earlier, "rollback")));
    }
    json_decref(results);
    return result;
}

enum ovnha_result ovnha_restore_progress_begin(struct ovnha_restore_progress *progress,
                                               const struct ovnha_cli_site *site,
                                               const char *source, const char *saved,
                                               struct ovnha_err *err)
{
    char *absolute = realpath(source, NULL);
    json_t *names = json_array();
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < progress->n_servers; i++) {
        json_array_append_new(names, json_string(progress->server[i]->database->name));
    }
    progress->site = site;
    progress->source = source;
    progress->saved = saved;
    /* A path that is not UTF-8 is omitted. */
    progress->mark = json_pack("{s:o,s:s,s:o*,s:o*,s:o*}", "databases", names, "node",
                               site->view.self, "source", json_string(absolute), "saved",
                               json_string(saved), "rollback", json_string(saved));
    free(absolute);
    for (size_t i = 0; i < site->n_servers && result == OVNHA_OK; i++) {
        result = inherit_rollback(progress, &site->server[i], err);
    }
    return result;
}

/* Removes the key if `value` is NULL. */
static json_t *set_key(const struct ovnha_restore_progress *progress,
                       const struct ovnha_database *database, const char *value)
{
    const char *column = database->marker_column;
    json_auto_t *key = json_sprintf(OVNHA_RESTORE_KEY, progress->site->view.resource);
    json_t *mutations = json_pack("[[s,s,O]]", column, "delete", key);

    if (value) {
        json_array_append_new(mutations, json_pack("[s,s,[s,[[O,s]]]]", column, "insert",
                                                   "map", key, value));
    }
    return json_pack("{s:s,s:s,s:[],s:o}", "op", "mutate", "table", database->root_table,
                     "where", "mutations", mutations);
}

json_t *ovnha_restore_progress_operation(const struct ovnha_restore_progress *progress,
                                         const struct ovnha_database *database)
{
    OVNHA_AUTO_FREE char *value = json_dumps(progress->mark, JSON_COMPACT);
    json_t *operation = set_key(progress, database, value);

    return operation;
}

static enum ovnha_result remove_key(const struct ovnha_restore_progress *progress,
                                    const struct ovnha_cli_server *server,
                                    struct ovnha_err *err)
{
    json_t *results;
    const enum ovnha_result result = transact(
        server->local_default_socket, server->database,
        json_pack("[o]", set_key(progress, server->database, NULL)), &results, err);

    json_decref(results);
    return result;
}

enum ovnha_result
ovnha_restore_progress_end(const struct ovnha_restore_progress *progress,
                           struct ovnha_err *err)
{
    enum ovnha_result result = remove_key(progress, progress->server[0], err);

    for (size_t i = 0; i < progress->site->n_servers && result == OVNHA_OK; i++) {
        if (&progress->site->server[i] != progress->server[0]) {
            result = remove_key(progress, &progress->site->server[i], err);
        }
    }
    return result;
}

/*
 * Messages.
 */

static const char *rollback_of(const struct ovnha_restore_progress *progress)
{
    const char *path = ovnha_json_string(progress->mark, "rollback");

    return path ? path : progress->saved;
}

static void print_uncovered(const struct ovnha_restore_progress *progress)
{
    for (size_t i = 0; i < progress->site->n_servers; i++) {
        const struct ovnha_cli_server *server = &progress->site->server[i];
        bool is_covered = false;

        for (size_t k = 0; k < progress->n_servers; k++) {
            is_covered = is_covered || progress->server[k] == server;
        }
        if (!is_covered) {
            printf("%s is not part of this restore, and keeps its contents.\n",
                   server->database->schema);
        }
    }
}

void ovnha_restore_print_preview(const struct ovnha_restore_progress *progress,
                                 bool converts)
{
    printf("\nThis command replaces the contents of the databases on all nodes.\n");
    print_uncovered(progress);
    printf("With --yes, it saves the databases again, to a new directory. All changes\n"
           "that it discards, even those made while it runs, will remain only there.\n"
           "Stop the clients that write to the databases first. To continue:\n"
           "    ovnha restore --yes %s%s\n",
           converts ? "--convert " : "", OVNHA_SHELL(progress->source));
}

void ovnha_restore_print_success(const struct ovnha_restore_progress *progress)
{
    print_uncovered(progress);
    printf("Everything that this command has replaced is in %s.\n"
           "The restore is complete, and a new generation has started: only nodes\n"
           "with the restored data can be promoted. To roll back:\n"
           "    ovnha restore %s\n\n",
           progress->saved, OVNHA_SHELL(rollback_of(progress)));
}

void ovnha_restore_print_failure(const struct ovnha_restore_progress *progress,
                                 const struct ovnha_err *err)
{
    ovnha_activity_hide();
    fflush(stdout);
    fprintf(stderr, "ovnha: the restore did not finish: %s\n", err->text);
    for (size_t i = 0; i < progress->n_servers; i++) {
        fprintf(stderr, "%s is %s.\n", progress->server[i]->database->schema,
                i < progress->n_restored    ? "restored"
                : i == progress->n_restored ? "either unchanged or fully restored"
                                            : "unchanged");
    }
    fprintf(stderr,
            "Stop the clients that write to the databases and run the command again, or\n"
            "roll back with:\n"
            "    ovnha restore --yes %s\n",
            OVNHA_SHELL(rollback_of(progress)));
}
