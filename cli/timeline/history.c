/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha history: the role changes that this node's daemon has recorded. */

#include "cli/base/common.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/state/role_change.h"
#include "cli/base/stamp.h"
#include "cli/view/kept_list.h"

/* By the state directory, so that the cluster need not be running. */
static bool choose_resource(const struct ovnha_cli *cli, char name[OVNHA_NODE_SIZE])
{
    const char *directory = ovnha_cli_durable_dir();
    char path[PATH_MAX];
    size_t n = 1;

    if (cli->resource && !ovnha_cli_choose_resource(cli, name)) {
        return false;
    }
    if (!cli->resource) {
        n = ovnha_cli_find_resources(OVNHA_STATE_HISTORY, name);
        n = n ? n : ovnha_cli_find_database_resources(name);
        n = n ? n : ovnha_cli_find_resources(OVNHA_STATE_DIRECTORY, name);
    }
    snprintf(path, sizeof path, "%s/%s", directory, n == 1 ? name : "");
    if (access(path, R_OK | X_OK) != 0 && errno == EACCES) {
        fprintf(stderr, "ovnha: cannot read %s: run this command as root\n", path);
    } else if (n > 1) {
        fprintf(stderr,
                "ovnha: %zu resources have state in %s: name one with --resource\n", n,
                directory);
    } else if (n == 0) {
        fprintf(stderr,
                "ovnha: no resource has state in %s: run this command on a node that "
                "has run the databases\n",
                directory);
    } else if (access(path, F_OK) != 0) {
        fprintf(stderr,
                "ovnha: resource '%s' has no state in %s: check the name, which is that "
                "of the primitive and not of the clone\n",
                name, directory);
    } else {
        return true;
    }
    return false;
}

static const char *format_duration(int64_t ms, char text[32])
{
    const long long seconds = ms / 1000;

    if (ms < 0) {
        snprintf(text, 32, "-");
    } else if (seconds < 60) {
        snprintf(text, 32, "%lld.%03d s", seconds, (int)(ms % 1000));
    } else if (seconds < 3600) {
        snprintf(text, 32, "%lld min %d s", seconds / 60, (int)(seconds % 60));
    } else {
        snprintf(text, 32, "%lld h %d min", seconds / 3600, (int)(seconds / 60 % 60));
    }
    return text;
}

static int widen(int width, const char *text)
{
    return (int)strlen(text) > width ? (int)strlen(text) : width;
}

/* The columns up to CAUSE are as released, and the later ones follow them. */
static void print_table(const struct ovnha_role_changes *list)
{
    int from = widen(0, "FROM"), to = widen(0, "TO"), cause = widen(0, "CAUSE");
    int width[OVNHA_N_TIMES] = {[OVNHA_TIME_DURATION] = widen(0, "DURATION"),
                                [OVNHA_TIME_NORTHD] = widen(0, "NORTHD"),
                                [OVNHA_TIME_IN_SYNC] = widen(0, "IN-SYNC")};
    char at[OVNHA_STAMP_SIZE], text[32];

    for (size_t i = 0; i < list->n; i++) {
        from = widen(from, list->change[i].from);
        to = widen(to, list->change[i].to);
        cause = widen(cause, ovnha_role_cause_describe(list->change[i].cause));
        for (size_t t = 0; t < OVNHA_N_TIMES; t++) {
            width[t] = widen(width[t], format_duration(list->change[i].ms[t], text));
        }
    }
    printf("%-19s  GENERATION  %-*s  %-*s  %*s  %-*s  %*s  %*s\n", "TIME", from, "FROM",
           to, "TO", width[OVNHA_TIME_DURATION], "DURATION", cause, "CAUSE",
           width[OVNHA_TIME_NORTHD], "NORTHD", width[OVNHA_TIME_IN_SYNC], "IN-SYNC");
    for (size_t i = 0; i < list->n; i++) {
        const struct ovnha_role_change *change = &list->change[i];

        ovnha_stamp_local(change->at * 1000, at);
        printf("%-19s  %10llu  %-*s  %-*s", at,
               (unsigned long long)change->generation.counter, from,
               change->from[0] ? change->from : "-", to, change->to);
        for (size_t t = 0; t < OVNHA_N_TIMES; t++) {
            printf("  %*s", width[t], format_duration(change->ms[t], text));
            if (t == OVNHA_TIME_DURATION) {
                printf("  %-*s", cause, ovnha_role_cause_describe(change->cause));
            }
        }
        putchar('\n');
    }
}

static void print_json(const char *resource, const struct ovnha_role_changes *list,
                       size_t n_damaged)
{
    json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_HISTORY), *changes = json_array();

    for (size_t i = 0; i < list->n; i++) {
        json_array_append_new(changes, ovnha_role_change_to_json(&list->change[i]));
    }
    json_object_set_new(all, "resource", json_string(resource));
    json_object_set_new(all, "changes", changes);
    json_object_set_new(all, "damaged_lines", json_integer((json_int_t)n_damaged));
    ovnha_cli_json_print(stdout, all);
}

int ovnha_cli_history(const struct ovnha_cli *cli)
{
    char resource[OVNHA_NODE_SIZE], path[PATH_MAX];
    struct ovnha_role_changes list;
    struct ovnha_err err;
    size_t n_damaged;

    if (!choose_resource(cli, resource)) {
        return EXIT_UNKNOWN;
    }
    ovnha_cli_state_path(resource, OVNHA_STATE_HISTORY, path);
    if (ovnha_role_changes_read(path, &list, &n_damaged, &err) != OVNHA_OK) {
        const bool is_denied = access(path, R_OK) != 0 && errno == EACCES;

        fprintf(stderr, "ovnha: %s%s\n", err.text,
                is_denied ? "; run this command as root" : "");
        return EXIT_UNKNOWN;
    }
    if (cli->json) {
        print_json(resource, &list, n_damaged);
    } else if (list.n > 0) {
        print_table(&list);
    } else {
        printf("This node has recorded no role changes of %s.\n", resource);
    }
    if (n_damaged) {
        fflush(stdout);
        fprintf(stderr,
                "ovnha: skipped %zu damaged line%s of %s; the ovnha daemon repairs the "
                "file at the next role change, and other nodes may have the missing "
                "entries\n",
                n_damaged, n_damaged == 1 ? "" : "s", path);
    }
    return n_damaged ? EXIT_WARNING : EXIT_OK;
}
