/* SPDX-License-Identifier: Apache-2.0 */
/* Reports a mistyped command or option, and finds the nearest valid one. */
#include "spelling.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "libovnha/base/printable.h"

/* More of a word is neither compared nor printed. */
#define WORD_MAX 40

struct search {
    char typed[WORD_MAX + 1];
    const char *nearest; /* NULL while no word is similar */
    size_t cost;
};

static struct search begin_search(const char *typed, size_t length)
{
    struct search search = {.nearest = NULL};

    snprintf(search.typed, sizeof search.typed, "%.*s", (int)length, typed);
    ovnha_make_printable(search.typed);
    return search;
}

static bool is_same(char a, char b)
{
    return tolower((unsigned char)a) == tolower((unsigned char)b);
}

/* The number of insertions, deletions, replacements and swaps of adjacent letters. */
static size_t count_edits(const char *a, const char *b)
{
    const size_t m = strnlen(a, WORD_MAX), n = strnlen(b, WORD_MAX);
    size_t d[WORD_MAX + 1][WORD_MAX + 1] = {{0}};

    for (size_t i = 0; i <= m; i++) {
        for (size_t k = 0; k <= n; k++) {
            if (i == 0 || k == 0) {
                d[i][k] = i + k;
                continue;
            }
            d[i][k] = MIN(d[i - 1][k], d[i][k - 1]) + 1;
            d[i][k] = MIN(d[i][k], d[i - 1][k - 1] + !is_same(a[i - 1], b[k - 1]));
            if (i > 1 && k > 1 && is_same(a[i - 1], b[k - 2]) &&
                is_same(a[i - 2], b[k - 1])) {
                d[i][k] = MIN(d[i][k], d[i - 2][k - 2] + 1);
            }
        }
    }
    return d[m][n];
}

/* A word is similar if it starts with what was typed, or if at most half of it differs.
 * Of equally near words, the first one counts. */
static void consider(struct search *search, const char *word)
{
    const size_t length = strlen(search->typed);
    const bool is_start = length > 0 && strncasecmp(word, search->typed, length) == 0;
    const size_t cost = is_start ? 0 : count_edits(search->typed, word);

    if (cost <= strlen(word) / 2 && (!search->nearest || cost < search->cost)) {
        search->nearest = word;
        search->cost = cost;
    }
}

void ovnha_cli_report_command(const char *typed, const char *const *commands, size_t n)
{
    struct search search = begin_search(typed, strlen(typed));

    for (size_t i = 0; i < n; i++) {
        consider(&search, commands[i]);
    }
    if (search.nearest) {
        fprintf(stderr, "ovnha: unknown command '%s'; did you mean '%s'?\n", search.typed,
                search.nearest);
    } else {
        fprintf(stderr,
                "ovnha: unknown command '%s'; 'ovnha --help' lists the commands\n",
                search.typed);
    }
}

static void report_unknown_option(const char *name, const struct option *options)
{
    struct search search = begin_search(name, strcspn(name, "="));
    char matches[256] = "";

    for (const struct option *one = options; one->name; one++) {
        const size_t used = strlen(matches);

        consider(&search, one->name);
        if (strncmp(one->name, search.typed, strlen(search.typed)) == 0) {
            snprintf(matches + used, sizeof matches - used, " --%s", one->name);
        }
    }
    if (matches[0]) {
        fprintf(stderr, "ovnha: option '--%s' is ambiguous; it can mean:%s\n",
                search.typed, matches);
    } else if (search.nearest) {
        fprintf(stderr, "ovnha: unrecognized option '--%s'; did you mean '--%s'?\n",
                search.typed, search.nearest);
    } else {
        fprintf(stderr,
                "ovnha: unrecognized option '--%s'; 'ovnha COMMAND --help' lists the "
                "options\n",
                search.typed);
    }
}

void ovnha_cli_report_option(char *const *argv, const struct option *options)
{
    if (!optopt) {
        report_unknown_option(argv[optind - 1] + strlen("--"), options);
        return;
    }
    for (const struct option *one = options; one->name; one++) {
        if (one->val == optopt) {
            fprintf(stderr, "ovnha: option '--%s' %s\n", one->name,
                    one->has_arg ? "requires an argument" : "takes no argument");
            return;
        }
    }
    fprintf(stderr,
            "ovnha: invalid option '-%c'; a long option starts with '--', and 'ovnha "
            "COMMAND --help' lists the options\n",
            isgraph((unsigned char)optopt) ? optopt : '?');
}
