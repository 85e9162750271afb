/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha kept: lists the database files that this node keeps. */
#include "cli/base/common.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/text.h>

#include "cli/base/stamp.h"
#include "cli/view/kept_list.h"
#include "salvage_places.h"
#include "libovnha/base/shell_word.h"
#include "libovnha/base/json_member.h"
#include "libovnha/copies/undo_plan.h"

#define COMMAND_SIZE (PATH_MAX + 128)
#define WORD_SIZE    24

/* The limit for reading the undo history. */
#define HISTORY_MS 10000

#define MINUTE 60LL
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)

static const struct {
    const char *reason, *text;
} reasons[] = {
    {"lost", "has changes that are lost or in doubt"},
    {"uncompared", "not compared with the active database"},
    {"reviewed", "reviewed, or has only unacknowledged changes"},
    {"resync", "contents before a resync"},
    {"converted", "contents before a schema conversion"},
    {"compacted", "Northbound's history, for 'ovnha undo'"},
    {"diverged", "differed from the active database"},
    {"replaced", "was put in place under a running server"},
    {"reinit", "was replaced by 'ovnha reinit'"},
    {"damaged", "was damaged when its server started"},
    {"repaired", "was rewritten from its server's memory"},
    {"unknown", "was damaged, had diverged or was replaced by 'ovnha reinit'"},
};

static size_t find_reason(const struct ovnha_kept_file *file)
{
    size_t i = 0;

    while (i + 1 < sizeof reasons / sizeof reasons[0] &&
           strcmp(reasons[i].reason, file->reason) != 0) {
        i++;
    }
    return i;
}

static bool is_for_restore(const struct ovnha_kept_file *file)
{
    return !ovnha_kept_may_be_damaged(file) && !file->name[0] &&
           file->store != OVNHA_KEPT_UNDO;
}

/* Whether the local daemon reports that it does not serve, so that a restore is refused.
 */
static bool is_replica(const char *resource)
{
    json_auto_t *reply = resource[0] ? ovnha_cli_try_judge(resource) : NULL;

    return json_is_false(json_object_get(reply, "serving"));
}

/* Whether `file` has another schema than the live file, as after an OVN upgrade. */
static bool needs_conversion(const struct ovnha_aside_store *store,
                             const struct ovnha_kept_file *file)
{
    const struct ovnha_aside_place *place =
        ovnha_aside_store_place(store, file->database->name);
    json_t *kept = NULL, *live = NULL;
    bool differs = file->store == OVNHA_KEPT_CONVERSION;

    if (place && ovnha_saved_copy_schema(place->file, &live, NULL) == OVNHA_OK &&
        ovnha_saved_copy_schema(file->path, &kept, NULL) == OVNHA_OK) {
        differs = strcmp(ovnha_json_string_or_empty(kept, "cksum"),
                         ovnha_json_string_or_empty(live, "cksum")) != 0;
    }
    json_decref(kept);
    json_decref(live);
    return differs;
}

/* The earliest time that `ovnha undo` accepts, in ms since 1970.  The time of a file does
 * not tell it: the file may be damaged, or precede another database or schema.  That time
 * is used only if the history cannot be read. */
static int64_t find_undo_start(const struct ovnha_aside_store *store,
                               const struct ovnha_kept_list *list)
{
    const struct ovnha_kept_file *oldest = NULL;
    char directory[PATH_MAX];
    json_t *schema = NULL;
    int64_t earliest = 0;

    for (size_t i = 0; i < list->n && !oldest; i++) {
        oldest = list->file[i].store == OVNHA_KEPT_UNDO ? &list->file[i] : NULL;
    }
    if (!oldest) {
        return 0;
    }
    const struct ovnha_aside_place *place =
        ovnha_aside_store_place(store, oldest->database->name);
    enum ovnha_result result =
        place ? ovnha_saved_copy_schema(place->file, &schema, NULL) : OVNHA_ERR_MISSING;

    if (result == OVNHA_OK) {
        const char *name = strrchr(oldest->path, '/');

        snprintf(directory, sizeof directory, "%.*s", (int)(name - oldest->path),
                 oldest->path);
        const struct ovnha_undo_request request = {
            .database = oldest->database,
            .file = place->file,
            .directory = directory,
            .deadline = ovnha_deadline_after(ovnha_now(), HISTORY_MS)};

        result = ovnha_undo_find_earliest(&request, schema, &earliest, NULL);
    }
    json_decref(schema);
    return result == OVNHA_OK ? earliest : (int64_t)oldest->time * 1000;
}

/* None of these commands changes anything.  A restore refuses a damaged file. */
static void format_command(const struct ovnha_cli *cli,
                           const struct ovnha_aside_store *store,
                           const struct ovnha_kept_file *file, int64_t undo_start,
                           char command[COMMAND_SIZE])
{
    const char *option = cli->resource ? " --resource " : "";
    const char *resource = cli->resource ? OVNHA_SHELL(cli->resource) : "";
    char since[OVNHA_STAMP_ZONED_SIZE];

    if (ovnha_kept_may_be_damaged(file)) {
        snprintf(command, COMMAND_SIZE, "ovsdb-tool show-log -m %s",
                 OVNHA_SHELL(file->path));
    } else if (file->store == OVNHA_KEPT_UNDO) {
        snprintf(command, COMMAND_SIZE, "ovnha undo%s%s --since %s", option, resource,
                 ovnha_stamp_iso(undo_start, since));
    } else if (file->name[0]) {
        snprintf(command, COMMAND_SIZE, "ovnha salvage%s%s %s", option, resource,
                 OVNHA_SHELL(file->name));
    } else {
        snprintf(command, COMMAND_SIZE, "ovnha restore%s%s%s %s", option, resource,
                 needs_conversion(store, file) ? " --convert" : "",
                 OVNHA_SHELL(file->path));
    }
}

static void format_age(time_t time, time_t now, char text[WORD_SIZE])
{
    const long long age = now > time ? now - time : 0;

    if (age < 2 * MINUTE) {
        snprintf(text, WORD_SIZE, "%lld s", age);
    } else if (age < 2 * HOUR) {
        snprintf(text, WORD_SIZE, "%lld min", age / MINUTE);
    } else if (age < 2 * DAY) {
        snprintf(text, WORD_SIZE, "%lld h", age / HOUR);
    } else {
        snprintf(text, WORD_SIZE, "%lld d", age / DAY);
    }
}

static void format_size(uint64_t bytes, char text[WORD_SIZE])
{
    if (bytes < 1000000) {
        snprintf(text, WORD_SIZE, "%.0f kB", (double)bytes / 1e3);
    } else {
        snprintf(text, WORD_SIZE, "%.1f MB", (double)bytes / 1e6);
    }
}

/* The undo history is one row, with the time of its oldest file.  Returns false for its
 * other files. */
static bool find_row_size(const struct ovnha_kept_list *list, size_t i, uint64_t *size)
{
    const bool is_history = list->file[i].store == OVNHA_KEPT_UNDO;

    *size = list->file[i].size;
    for (size_t k = 0; k < list->n && is_history; k++) {
        if (k != i && list->file[k].store == OVNHA_KEPT_UNDO) {
            if (k < i) {
                return false;
            }
            *size += list->file[k].size;
        }
    }
    return true;
}

static void print_text(const struct ovnha_cli *cli, const struct ovnha_aside_store *store,
                       const struct ovnha_kept_list *list, bool replica)
{
    const int64_t undo_start = find_undo_start(store, list);
    char command[COMMAND_SIZE], age[WORD_SIZE], size[WORD_SIZE];
    uint64_t bytes;

    if (list->n == 0) {
        printf("This node keeps no database files.\n");
        return;
    }
    printf("%-10s  %-5s  %7s  %9s  %s\n", "STORE", "DB", "AGE", "SIZE", "REASON");
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_kept_file *file = &list->file[i];

        if (!find_row_size(list, i, &bytes)) {
            continue;
        }
        format_age(file->time, time(NULL), age);
        format_size(bytes, size);
        format_command(cli, store, file, undo_start, command);
        printf("%-10s  %-5s  %7s  %9s  %s\n    %s%s\n",
               ovnha_kept_kinds[file->store].name, file->database->name, age, size,
               reasons[find_reason(file)].text,
               replica && is_for_restore(file)
                   ? "copy the file to the active node, then run there: "
                   : "",
               command);
    }
    format_size(ovnha_kept_bytes(list), size);
    printf("\n%zu %s, %s. The commands above only show a preview.\n", list->n,
           list->n == 1 ? "file" : "files", size);
}

static void print_json(const struct ovnha_cli *cli, const char *resource,
                       const struct ovnha_aside_store *store,
                       const struct ovnha_kept_list *list, bool replica)
{
    json_t *json = ovnha_cli_json_begin(OVNHA_SCHEMA_KEPT), *files = json_array();
    const int64_t undo_start = find_undo_start(store, list);
    char command[COMMAND_SIZE];

    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_kept_file *file = &list->file[i];

        format_command(cli, store, file, undo_start, command);
        json_array_append_new(
            files,
            json_pack("{s:s,s:s,s:s,s:s,s:I,s:I,s:s,s:b}", "path", file->path, "store",
                      ovnha_kept_kinds[file->store].name, "database",
                      file->database->name, "reason", file->reason, "time",
                      (json_int_t)file->time, "size", (json_int_t)file->size, "command",
                      command, "copy_to_active", replica && is_for_restore(file)));
    }
    json_object_set_new(json, "resource", json_string(resource));
    json_object_set_new(json, "files", files);
    ovnha_cli_json_print(stdout, json);
}

/* The store of preserved databases lists its places only once it has been used. */
static void add_missing_places(const char *directory, struct ovnha_aside_store *store)
{
    char link[PATH_MAX], databases[OVNHA_ASIDE_DIR_SIZE - 32] = "";

    snprintf(link, sizeof link, "%s/databases", directory);
    if (store->n_places > 0 || readlink(link, databases, sizeof databases - 1) <= 0) {
        return;
    }
    for (size_t i = 0; i < ovnha_n_databases && i < OVNHA_DB_MAX; i++) {
        struct ovnha_aside_place *place = &store->place[store->n_places++];

        ovnha_text_copy(place->db, sizeof place->db, ovnha_databases[i].name);
        snprintf(place->file, sizeof place->file, "%s/%.24s.db", databases,
                 ovnha_databases[i].basename);
    }
}

static enum ovnha_result load(const struct ovnha_cli *cli, char resource[OVNHA_NODE_SIZE],
                              struct ovnha_aside_store *store,
                              struct ovnha_kept_list *list, struct ovnha_err *err)
{
    char directory[OVNHA_ASIDE_DIR_SIZE], aside[OVNHA_ASIDE_DIR_SIZE];
    struct ovnha_err unreadable;

    if (cli->resource) {
        ovnha_text_copy(resource, OVNHA_NODE_SIZE, cli->resource);
    } else if (ovnha_cli_find_database_resources(resource) > 1) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "this node has data of several resources: select one with "
                          "--resource");
    }
    ovnha_state_directory(ovnha_cli_durable_dir(), resource, directory);
    if (ovnha_cli_takes_root(directory)) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "permission denied for %s: run this command as root",
                          directory);
    }
    if (!resource[0]) {
        return OVNHA_OK;
    }
    if (access(directory, F_OK) != 0) {
        return ovnha_fail(
            err, OVNHA_ERR_MISSING,
            "this node has no data of a resource '%s' in %s: check the name", resource,
            ovnha_cli_durable_dir());
    }
    ovnha_cli_state_path(resource, OVNHA_STATE_PRESERVED, aside);
    if (ovnha_aside_store_load(aside, store, &unreadable) != OVNHA_OK) {
        fprintf(stderr, "ovnha: warning: %s\n", unreadable.text);
    }
    add_missing_places(directory, store);
    ovnha_cli_localize_places(resource, store);
    return ovnha_cli_list_kept(resource, store, list, err);
}

int ovnha_cli_kept(const struct ovnha_cli *cli)
{
    char resource[OVNHA_NODE_SIZE] = "";
    struct ovnha_aside_store store = {.n_places = 0};
    struct ovnha_kept_list list = {0};
    struct ovnha_err err;
    const enum ovnha_result result = load(cli, resource, &store, &list, &err);

    if (result == OVNHA_OK || list.n > 0) {
        const bool replica = list.n > 0 && is_replica(resource);

        if (cli->json) {
            print_json(cli, resource, &store, &list, replica);
        } else {
            print_text(cli, &store, &list, replica);
        }
    }
    free(list.file);
    if (result != OVNHA_OK) {
        fprintf(stderr, "ovnha: %s\n", err.text);
    }
    return result == OVNHA_OK ? EXIT_OK : EXIT_UNKNOWN;
}
