/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the words of ovnha's own messages that a report includes. */
#include "filter.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include <glib.h>

#include "libovnha/base/printable.h"

/* Apart from letters, digits and apostrophes. */
#define PUNCTUATION " \t!#%&()*+,-./:;<=>?@[]^_~"

bool ovnha_filter_lists(const char *patterns, const char *word)
{
    while (*patterns) {
        const size_t length = strcspn(patterns, " ");
        g_autofree char *pattern = g_strndup(patterns, length);

        if (fnmatch(pattern, word, FNM_EXTMATCH) == 0) {
            return true;
        }
        patterns += length + strspn(patterns + length, " ");
    }
    return false;
}

static char *cut(const char *text, size_t length)
{
    const bool needs_space = length > 0 && !strchr(" |=", text[length - 1]);
    const char *mark = needs_space ? " " OVNHA_OMITTED : OVNHA_OMITTED;
    const bool has_rest = text[length + strspn(text + length, " \t\r")] != '\0';
    char *kept = g_strdup_printf("%.*s%s", (int)length, text, has_rest ? mark : "");

    ovnha_make_printable(kept);
    return kept;
}

void ovnha_filter_write(FILE *out, const char *line, size_t length)
{
    g_autofree char *kept = cut(line, length);

    fprintf(out, "%s\n", kept);
}

/* The length of the part of a message at `at` that is included, or 0. */
static size_t measure_part(const char *message, const char *at)
{
    if (*at != '\'') {
        const unsigned char c = (unsigned char)*at;

        return isalnum(c) || !isascii(c) || (c && strchr(PUNCTUATION, c));
    }
    if (at > message && isalnum((unsigned char)at[-1])) {
        return 1; /* an apostrophe */
    }
    const bool is_command = g_str_has_prefix(at, "'ovnha ");
    const size_t length = 1 + strcspn(at + 1, is_command ? "'" : "' ");
    const bool is_included = is_command || at[1] == '/';

    return is_included && at[length] == '\'' ? length + 1 : 0;
}

size_t ovnha_filter_own_length(const char *message)
{
    /* OVSDB's errors name the values of rows without quotes. */
    static const char *const errors[] = {" violation", "syntax error", "domain error",
                                         "range error"};
    size_t length = 0;

    for (size_t part; (part = measure_part(message, message + length));) {
        length += part;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(errors); i++) {
        const char *error = g_strstr_len(message, (gssize)length, errors[i]);

        length = error ? (size_t)(error - message) + strlen(errors[i]) : length;
    }
    return length;
}

char *ovnha_filter_own_text(const char *message)
{
    return cut(message, ovnha_filter_own_length(message));
}

void ovnha_filter_own_line(FILE *out, const char *line)
{
    ovnha_filter_write(out, line, ovnha_filter_own_length(line));
}

void ovnha_filter_own_json(json_t *json)
{
    const char *key;
    json_t *member;
    size_t i;

    if (json_is_string(json)) {
        g_autofree char *text = ovnha_filter_own_text(json_string_value(json));

        json_string_set(json, text);
    }
    json_object_foreach(json, key, member)
    {
        ovnha_filter_own_json(member);
    }
    json_array_foreach(json, i, member)
    {
        ovnha_filter_own_json(member);
    }
}
