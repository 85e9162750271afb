/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the cases of the role decision, and then runs them with each row mutated.
 *
 *   test_decision                 all cases, and all mutations
 *   test_decision --answer FILE   prints FILE with the answers that the code gives */
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "facts.h"

#define ROWS_MAX 128

/* The rows that the cases have reached. */
static struct row {
    const char *name;
    bool has_applied, has_failed;
} rows[ROWS_MAX];
static size_t n_rows;

static const struct row *mutated;
static bool mutated_applies;

bool row_applies(const char *name, bool applies)
{
    struct row *row = rows;

    while (row < rows + n_rows && strcmp(row->name, name) != 0) {
        row++;
    }
    if (mutated) {
        return row == mutated ? mutated_applies : applies;
    }
    if (row == rows + n_rows && n_rows++ == ROWS_MAX) {
        abort();
    }
    *row = (struct row){name, row->has_applied || applies, row->has_failed || !applies};
    return applies;
}

/*
 * The cases.
 */

/* The answers are the lines that begin with two spaces. */
static void print_answer(FILE *out, const struct scene *scene, bool has_order,
                         const struct ovnha_role_decision *d)
{
    static const char *const roles[] = {"inactive", "replica", "writable", "silent",
                                        "serving"};
    static const char *const holders[] = {"gone", "yields", "stays"};
    static const char *const publications[] = {"no", "yes", "again"};
    static const char *const responses[] = {"run",    "wait", "claim",
                                            "demote", "skip", "refuse"};
    static const char *const states[] = {[OVNHA_ACTIVE_RETIRED] = "retired",
                                         [OVNHA_ACTIVE_UNHEARD] = "unheard",
                                         [OVNHA_ACTIVE_SERVING] = "serving"};
    char score[16];

    fprintf(out, "  role: %s%s%s; holder: %s, %s%s%s\n", roles[d->role],
            scene->memory.is_candidate ? ", candidate" : "",
            scene->memory.is_ineligible ? ", ineligible" : "", holders[d->holder],
            states[d->active_state], d->probes_holder ? ", probed" : "",
            d->outlasts_daemon ? ", outlasts this daemon" : "");
    fprintf(out, "  verdict: %s, %s", ovnha_candidacy_to_str(d->verdict.candidacy),
            ovnha_reason_name(d->code));
    for (size_t i = 0; i < d->verdict.n_awaited; i++) {
        fprintf(out, " %s", d->verdict.awaited[i]);
    }
    if (d->verdict.candidacy != OVNHA_MAY &&
        strcmp(d->verdict.reason, d->score.reason) != 0) {
        fprintf(out, ", %s", d->verdict.reason);
    }
    ovnha_score_format(d->score.score, score);
    fprintf(out, "\n  score: %s, %s\n  publish: %s\n", score, d->score.reason,
            publications[d->publication]);
    if (d->asks_about != OVNHA_NO_PEER) {
        fprintf(out, "  forecast: %s\n", scene->facts.peer[d->asks_about].name);
    }
    if (has_order) {
        fprintf(out, "  response: %s\n", responses[d->response]);
    }
}

static void print_service(FILE *out, const struct ovnha_role_decision *d)
{
    static const char *const services[] = {"continues", "stays",  "waits",
                                           "stops",     "pauses", "leaves"};
    char score[16];

    ovnha_score_format(d->score.score, score);
    fprintf(out, "  %s with score %s%s: %s\n", services[d->service], score,
            d->asks_for_proofs ? ", asks for proofs" : "", d->row.service.reason);
}

static void print_row(FILE *out, const char *table, const struct ovnha_deciding_row *row)
{
    if (row->name) {
        fprintf(out, "  %s: %s, %s\n", table, row->name, row->reason);
    }
}

static void run_line(FILE *out, struct scene *scene, char *line)
{
    static struct ovnha_role_decision decision;
    const char *key = strsep(&line, ":");

    if (!line) {
        fprintf(out, "  unknown word '%s'\n", key);
        return;
    }
    const char *unknown = scene_apply(scene, key, line);

    if (unknown) {
        fprintf(out, "  unknown word '%s'\n", unknown);
    } else if (strcmp(key, "case") == 0) {
        scene_init(scene);
    } else if (strcmp(key, "decide") == 0) {
        const bool has_order = scene->facts.order;

        scene_decide(scene, &decision);
        print_answer(out, scene, has_order, &decision);
    } else if (strcmp(key, "serve") == 0) {
        scene_decide(scene, &decision);
        print_service(out, &decision);
    } else if (strcmp(key, "rows") == 0) {
        print_row(out, "verdict", &decision.row.verdict);
        print_row(out, "service", &decision.row.service);
        print_row(out, "score", &decision.row.score);
        print_row(out, "publication", &decision.row.publication);
        print_row(out, "response", &decision.row.response);
    }
}

/* Copies the case to `given`, and to `answered` with the answers of the code. */
static void answer_case(const char *path, FILE *given, FILE *answered)
{
    static struct scene scene;
    FILE *file = fopen(path, "re");
    char line[LINE_SIZE];

    if (!file) {
        perror(path);
        exit(EXIT_FAILURE);
    }
    scene_init(&scene);
    while (fgets(line, sizeof line, file)) {
        if (given) {
            fputs(line, given);
        }
        if (line[0] == ' ') {
            continue;
        }
        fputs(line, answered);
        line[strcspn(line, "\n")] = '\0';
        if (line[0] && line[0] != '#') {
            run_line(answered, &scene, line);
        }
    }
    fclose(file);
}

/* Returns the number of the first line with another answer, or 0. */
static int find_difference(const char *path)
{
    char *text[2];
    size_t size[2];
    FILE *given = open_memstream(&text[0], &size[0]);
    FILE *answered = open_memstream(&text[1], &size[1]);
    size_t i = 0;
    int line = 1;

    if (!given || !answered) {
        abort();
    }
    answer_case(path, given, answered);
    fclose(given);
    fclose(answered);
    for (; text[0][i] && text[0][i] == text[1][i]; i++) {
        line += text[0][i] == '\n';
    }
    line = text[0][i] == text[1][i] ? 0 : line;
    free(text[0]);
    free(text[1]);
    return line;
}

/*
 * The tests.
 */

static unsigned n_tests, n_failed;

static void report(bool ok, const char *subject, const char *text)
{
    n_failed += !ok;
    printf("%s %u - %s: %s\n", ok ? "ok" : "not ok", ++n_tests, subject, text);
}

/* The name of the deciding row changes with any mutation, so rows.case does not count. */
static void test_mutation(const glob_t *cases, const struct row *row, bool applies)
{
    bool is_noticed = false;

    mutated = row;
    mutated_applies = applies;
    for (size_t i = 0; i < cases->gl_pathc && !is_noticed; i++) {
        is_noticed = !strstr(cases->gl_pathv[i], "/rows.case") &&
                     find_difference(cases->gl_pathv[i]);
    }
    report(is_noticed, row->name,
           applies ? "a case notices if the row always applies"
                   : "a case notices if the row never applies");
}

static bool is_in_manual(const char *path, const char *name)
{
    FILE *file = fopen(path, "re");
    char line[LINE_SIZE], cell[LINE_SIZE];
    bool is_found = false;

    if (!file) {
        return false;
    }
    snprintf(cell, sizeof cell, "| `%s` |", name);
    while (!is_found && fgets(line, sizeof line, file)) {
        is_found = strstr(line, cell);
    }
    fclose(file);
    return is_found;
}

int main(int argc, char *argv[])
{
    const char *source = getenv("OVNHA_SRCDIR");
    char text[LINE_SIZE];
    glob_t cases;
    size_t n_tables = 0;

    if (argc == 3 && strcmp(argv[1], "--answer") == 0) {
        answer_case(argv[2], NULL, stdout);
        return EXIT_SUCCESS;
    }
    snprintf(text, sizeof text, "%s/tests/decision/*.case", source ? source : ".");
    if (glob(text, 0, NULL, &cases) != 0) {
        printf("Bail out! no file matches %s\n", text);
        return EXIT_FAILURE;
    }
    for (size_t i = 0; i < cases.gl_pathc; i++) {
        const int line = find_difference(cases.gl_pathv[i]);

        snprintf(text, sizeof text, "differs from the output of --answer in line %d",
                 line);
        report(!line, strrchr(cases.gl_pathv[i], '/') + 1, line ? text : "as expected");
    }
    /* The last row of a table always applies, and mutating another row reaches it. */
    for (const struct row *row = rows; row < rows + n_rows; row++) {
        n_tables += !row->has_failed;
        if (row->has_failed) {
            test_mutation(&cases, row, false);
            test_mutation(&cases, row, true);
        }
    }
    snprintf(text, sizeof text, "%s/doc/development/decision.md", source ? source : ".");
    for (const struct row *row = rows; row < rows + n_rows; row++) {
        report(is_in_manual(text, row->name), row->name, "the manual describes the row");
    }
    report(n_tables == 5, "tables", "the cases reach the last row of each");
    globfree(&cases);
    printf("1..%u\n", n_tests);
    return n_failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
