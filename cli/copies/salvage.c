/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha salvage: preserved databases, and the changes that only they contain.
 *
 *   ovnha salvage                  list the preserved databases of this node
 *   ovnha salvage NAME...          print their lost changes, as commands or as JSON
 *   ovnha salvage --apply NAME...  preview the changes; send them with --yes
 *   ovnha salvage --done NAME...   mark them as reviewed
 *
 * It needs neither the daemon nor Pacemaker, unless NAME is the path of a backup. */

#include "cli/base/common.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>

#include <ovnha/aside_store.h>
#include <ovnha/text.h>

#include "cli/base/progress.h"
#include "libovnha/copies/kept_files.h"
#include "libovnha/copies/preserved_list.h"
#include "libovnha/copies/salvage_plan.h"
#include "salvage_backup.h"
#include "salvage_places.h"
#include "salvage_show.h"

static enum ovnha_result load(const char *resource, struct ovnha_aside_store *store,
                              struct ovnha_preserved_list *list, struct ovnha_err *err)
{
    char path[OVNHA_ASIDE_DIR_SIZE];
    enum ovnha_result result;

    ovnha_cli_state_path(resource, OVNHA_STATE_PRESERVED, path);
    const char *needed = resource[0] ? path : ovnha_cli_durable_dir();

    if (ovnha_cli_takes_root(needed)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "permission denied for %.300s: run this command as root",
                          needed);
    }
    result = ovnha_aside_store_load(path, store, err);
    if (result != OVNHA_OK) {
        return result;
    }
    ovnha_cli_localize_places(resource, store);
    return ovnha_preserved_read(store, list, err);
}

/*
 * The list.
 */

/* [{"db", "path", "time", "size"}, ...]: the content from before the last resyncs. */
static json_t *previous_files(const char *resource)
{
    struct ovnha_kept_list list = {0};
    char directory[PATH_MAX], when[OVNHA_ASIDE_TIME_SIZE];
    json_t *files = json_array();
    struct ovnha_err err;
    struct tm utc;

    ovnha_cli_state_path(resource, OVNHA_STATE_PREVIOUS, directory);
    if (resource[0] &&
        ovnha_kept_list_store(OVNHA_KEPT_PREVIOUS, directory, NULL, &list, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: warning: %s\n", err.text);
    }
    for (size_t i = 0; i < list.n; i++) {
        strftime(when, sizeof when, "%Y%m%dT%H%M%SZ", gmtime_r(&list.file[i].time, &utc));
        json_array_append_new(files, json_pack("{s:I,s:s,s:s,s:s,s:I}", "rows", (json_int_t)list.file[i].rows, "db", list.file[i].database->name,
                                               "path", list.file[i].path, "time", when,
                                               "size", (json_int_t)list.file[i].size));
    }
    free(list.file);
    return files;
}

static void print_previous(const char *resource)
{
    json_t *files = previous_files(resource), *file;
    size_t i;

    if (json_array_size(files) > 0) {
        printf("\nPrevious files, kept from before recent resyncs (no action needed):\n"
               "  %-16s %9s %12s  %s\n",
               "TIME", "ROWS", "BYTES", "PATH");
    }
    json_array_foreach(files, i, file)
    {
        printf("  %-16s %9lld %12lld  %s\n", json_string_value(json_object_get(file, "time")),
               (long long)json_integer_value(json_object_get(file, "rows")),
               (long long)json_integer_value(json_object_get(file, "size")),
               json_string_value(json_object_get(file, "path")));
    }
    json_decref(files);
}

static void print_json_list(const char *resource, const struct ovnha_aside_store *store,
                            const struct ovnha_preserved_list *list)
{
    json_t *json = ovnha_cli_json_begin(OVNHA_SCHEMA_SALVAGE), *copies = json_array();

    json_object_set_new(json, "resource", json_string(resource));
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_aside_entry *entry = &list->entry[i];

        json_array_append_new(
            copies,
            json_pack("{s:s,s:s,s:s,s:s,s:I,s:s,s:b,s:b,s:b,s:b,s:o}", "name", entry->name, "db",
                      entry->mark.db, "generation", entry->mark.generation, "time",
                      entry->mark.time, "size", (json_int_t)entry->mark.size, "path",
                      entry->path, "copied", entry->copied, "salvaged", entry->salvaged,
                      "unacknowledged", ovnha_salvage_is_unacknowledged(store, entry),
                      "in_doubt", ovnha_salvage_is_in_doubt(store, entry), "rows",
                      entry->rows >= 0 ? json_integer(entry->rows) : json_null()));
    }
    json_object_set_new(json, "copies", copies);
    json_object_set_new(json, "previous", previous_files(resource));
    ovnha_cli_json_print(stdout, json);
}

static const char *describe_state(const struct ovnha_aside_store *store,
                                  const struct ovnha_aside_entry *entry)
{
    if (!entry->copied) {
        return "not copied yet";
    }
    if (ovnha_salvage_is_unacknowledged(store, entry)) {
        return "never acknowledged, so no review is needed";
    }
    if (entry->salvaged) {
        return "salvaged";
    }
    return ovnha_salvage_is_in_doubt(store, entry) ? "in doubt" : "";
}

static void print_preserved(const struct ovnha_aside_store *store,
                            const struct ovnha_preserved_list *list)
{
    if (list->n == 0) {
        printf("There are no preserved databases (old files with lost writes) on this "
               "node.\n");
        return;
    }
    printf("%-34s %12s %8s\n", "NAME", "BYTES", "ROWS");
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_aside_entry *entry = &list->entry[i];
        char rows[24];

        snprintf(rows, sizeof rows, "%ld", entry->rows);
        printf("%-34s %12llu %8s  %s\n", entry->name,
               (unsigned long long)entry->mark.size, entry->rows >= 0 ? rows : "?",
               describe_state(store, entry));
    }
    printf("\nROWS counts the rows with a change that the active node lacks.\n"
           "Preview them with 'ovnha salvage --apply NAME'. After the review, run\n"
           "'ovnha salvage --done NAME'.\n");
}

/*
 * One copy.
 */

static int done(const struct ovnha_aside_store *store, struct ovnha_aside_entry *entry)
{
    struct ovnha_err err;

    if (!entry->copied) {
        fprintf(stderr,
                "ovnha: %s: cannot mark it as reviewed: the file is not copied yet from "
                "the database directory; retry once this node replicates from an active "
                "server\n",
                entry->name);
        return EXIT_CRITICAL;
    }
    entry->salvaged = true;
    if (ovnha_aside_note(store, entry, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        return EXIT_CRITICAL;
    }
    return EXIT_OK;
}

static int for_names(const struct ovnha_cli *cli, const char *resource,
                     const struct ovnha_aside_store *store,
                     struct ovnha_preserved_list *list)
{
    int code = EXIT_OK;

    for (size_t i = 0; i < cli->n_operands && code <= EXIT_WARNING; i++) {
        size_t n = 0;

        while (n < list->n && strcmp(list->entry[n].name, cli->operand[i]) != 0) {
            n++;
        }
        if (n == list->n && !strchr(cli->operand[i], '/') &&
            access(cli->operand[i], F_OK) != 0) {
            fprintf(stderr,
                    "ovnha: there is no preserved database '%s' on this node: 'ovnha "
                    "salvage' lists the names\n",
                    cli->operand[i]);
            return EXIT_UNKNOWN;
        }
        const int own =
            n == list->n ? ovnha_cli_salvage_backup(cli, cli->operand[i])
            : cli->done  ? done(store, &list->entry[n])
                         : ovnha_cli_salvage_show(cli, resource, store, &list->entry[n],
                                                  false);

        code = own > code ? own : code;
    }
    return code;
}

static size_t find_resources(char resource[OVNHA_NODE_SIZE])
{
    const size_t n = ovnha_cli_find_resources(OVNHA_STATE_PRESERVED, resource);

    return n > 0 ? n : ovnha_cli_find_resources(OVNHA_STATE_PREVIOUS, resource);
}

/* What is wrong with the options, or NULL. */
static const char *misuse(const struct ovnha_cli *cli)
{
    if (cli->apply && cli->done) {
        return "--apply and --done cannot be combined: apply, check the result, then use "
               "--done";
    }
    if (cli->yes && !cli->apply && !cli->done && cli->n_operands > 0) {
        return "--yes requires --apply";
    }
    if (cli->apply && cli->n_operands == 0) {
        return "--apply requires a name that 'ovnha salvage' lists";
    }
    return NULL;
}

int ovnha_cli_salvage(const struct ovnha_cli *cli)
{
    if (misuse(cli)) {
        fprintf(stderr, "ovnha: %s\n", misuse(cli));
        return EXIT_UNKNOWN;
    }
    struct ovnha_preserved_list list = {0};
    struct ovnha_aside_store store;
    struct ovnha_err err;
    char resource[OVNHA_NODE_SIZE] = "";
    int code = EXIT_OK;

    ovnha_activity_begin(cli);
    if (cli->resource) {
        ovnha_text_copy(resource, sizeof resource, cli->resource);
    } else if (find_resources(resource) > 1) {
        fprintf(stderr, "ovnha: this node has data of several resources: select one with "
                        "--resource\n");
        return EXIT_UNKNOWN;
    }
    if (load(resource, &store, &list, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
        code = EXIT_UNKNOWN;
    } else if (cli->done && cli->n_operands == 0) {
        fprintf(stderr, "ovnha: --done requires a name that 'ovnha salvage' lists\n");
        code = EXIT_UNKNOWN;
    } else if (cli->n_operands > 0) {
        code = for_names(cli, resource, &store, &list);
    } else if (cli->json) {
        print_json_list(resource, &store, &list);
    } else {
        print_preserved(&store, &list);
        print_previous(resource);
    }
    free(list.entry);
    return code;
}
