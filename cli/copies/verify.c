/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha verify: checks all nodes' database files, and compares the servers' contents. */

#include <stdio.h>
#include <string.h>

#include "cli/base/common.h"
#include "cli/base/progress.h"
#include "cli/base/verification.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/shell_word.h"

#define TIMEOUT_MS (180L * 1000)

static void print_table(const json_t *results)
{
    int width = (int)strlen("NODE");

    for (size_t i = 0; i < json_array_size(results); i++) {
        const int length =
            (int)strlen(ovnha_json_string_or_empty(json_array_get(results, i), "node"));

        width = length > width ? length : width;
    }
    printf("%-*s  %-8s  %-11s  %9s  %s\n", width, "NODE", "DATABASE", "FILE", "ROWS",
           "CONTENT");
    for (size_t i = 0; i < json_array_size(results); i++) {
        const json_t *result = json_array_get(results, i);
        const json_t *rows = json_object_get(result, "rows");
        char count[24] = "-";

        if (json_is_integer(rows)) {
            snprintf(count, sizeof count, "%" JSON_INTEGER_FORMAT,
                     json_integer_value(rows));
        }
        printf("%-*s  %-8s  %-11s  %9s  %s\n", width,
               ovnha_json_string_or_empty(result, "node"),
               ovnha_json_string_or_empty(result, "database"),
               ovnha_json_string_or_empty(result, "file"), count,
               ovnha_json_string_or_empty(result, "content"));
    }
}

static void print_details(const json_t *result)
{
    const char *node = ovnha_json_string_or_empty(result, "node"),
               *db = ovnha_json_string_or_empty(result, "database");
    const char *content = ovnha_json_string_or_empty(result, "content"),
               *reason = ovnha_json_string_or_empty(result, "reason");
    const json_t *tables = json_object_get(result, "tables");

    if (*ovnha_json_string_or_empty(result, "file_problem")) {
        printf(
            "\n%s, %s: %s\n  next: check the disk; if 'ovnha status' does not show the "
            "file as repaired within a minute: %sovnha reinit %s\n",
            node, db, ovnha_json_string_or_empty(result, "file_problem"),
            strcmp(content, "reference") == 0 ? "ovnha switchover, then " : "", node);
    }
    if (!*reason) {
        return;
    }
    printf("\n%s, %s: %s: %s\n", node, db, content, reason);
    for (size_t i = 0; i < json_array_size(tables); i++) {
        printf("%s%s%s", i == 0 ? "  tables: " : ", ",
               json_string_value(json_array_get(tables, i)),
               i + 1 == json_array_size(tables) ? "\n" : "");
    }
    if (*ovnha_json_string_or_empty(result, "preserved")) {
        printf("  quarantined on %s: %s\n", node,
               ovnha_json_string_or_empty(result, "preserved"));
    }
    if (strcmp(content, "diverged") == 0) {
        printf("  next: if the active server has the correct data: ovnha reinit %s\n",
               OVNHA_SHELL(node));
    }
}

int ovnha_cli_verify(const struct ovnha_cli *cli)
{
    static const char *const names[] = {[EXIT_OK] = "OK",
                                        [EXIT_WARNING] = "WARNING",
                                        [EXIT_CRITICAL] = "CRITICAL",
                                        [EXIT_UNKNOWN] = "UNKNOWN"};
    const ovnha_msec deadline = ovnha_deadline_after(
        ovnha_now(), cli->timeout_ms > 0 ? cli->timeout_ms : TIMEOUT_MS);
    struct ovnha_verify_session session;
    char resource[OVNHA_NODE_SIZE] = "";
    struct ovnha_err err = {"no resource could be selected on this node"};
    json_auto_t *results = NULL;

    if (ovnha_cli_choose_resource(cli, resource)) {
        ovnha_verify_session_init(&session, resource);
        session.ms_per_mb = cli->timeout_ms > 0 ? 0 : OVNHA_VERIFY_MS_PER_MB;
        ovnha_activity_begin(cli);
        const enum ovnha_result result =
            ovnha_verification_run(&session, &results, deadline, &err);

        ovnha_activity_hide();
        if (result != OVNHA_OK) {
            fprintf(stderr, "ovnha: cannot verify %s: %s\n", resource, err.text);
        }
    }
    const int code = ovnha_verification_exit_code(results);

    if (cli->json) {
        json_t *answer = ovnha_cli_json_begin(OVNHA_SCHEMA_VERIFY);

        json_object_update_new(
            answer, json_pack("{s:s,s:s,s:s*,s:o}", "resource", resource, "status",
                              names[code], "error", results ? NULL : err.text, "results",
                              results ? json_incref(results) : json_array()));
        ovnha_cli_json_print(stdout, answer);
    } else if (results) {
        printf("%s: verification of %s\n\n", names[code], resource);
        print_table(results);
        for (size_t i = 0; i < json_array_size(results); i++) {
            print_details(json_array_get(results, i));
        }
    }
    return code;
}
