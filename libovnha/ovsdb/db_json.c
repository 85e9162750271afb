/* SPDX-License-Identifier: Apache-2.0 */
/* Translates the JSON that ovsdb-server accepts into the JSON that jansson accepts. */
#include "db_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "datum.h"
#include "json_nesting.h"

#define DEPTH_MAX 1000 /* of ovsdb-server */

/* Whether `text` begins with \uDxxx, where the second digit is one of `digits`. */
static bool is_surrogate(const char *text, const char *digits)
{
    return strncasecmp(text, "\\ud", 3) == 0 && text[3] && strchr(digits, text[3]) &&
           strspn(text + 4, "0123456789abcdefABCDEF") >= 2;
}

/* The server accepts the second half of a surrogate pair by itself, but not the first. */
static void replace_invalid(char *text)
{
    (void)ovnha_text_copy_utf8(text, strlen(text) + 1, text);
    for (char *at = text; (at = strchr(at, '\\')) && at[1];) {
        if (is_surrogate(at, "cdefCDEF")) {
            memcpy(at + 2, (const char[]){'0', '0', '3', 'f'}, 4);
        }
        at += is_surrogate(at, "89abAB") ? strnlen(at, 8) : 2;
    }
}

static void put_number(struct datum_buffer *out, const char *text, size_t n)
{
    json_auto_t *valid =
        json_loadb(text, n, JSON_DECODE_ANY | JSON_DECODE_INT_AS_REAL, NULL);
    const long double value = strtold(text, NULL);
    char number[32];

    if (valid) {
        n = value >= -0x1p63L && value < 0x1p63L && value == (long long)value
                ? (size_t)snprintf(number, sizeof number, "%lld", (long long)value)
                : (size_t)snprintf(number, sizeof number, "%.16e",
                                   json_real_value(valid));
    }
    datum_buffer_put(out, valid ? number : text, n);
}

/* Returns false if `text` is nested too deeply. */
static bool translate(struct datum_buffer *out, const char *text, size_t n, size_t depth)
{
    struct json_nesting nesting = {.depth = depth};
    size_t copied = 0;

    for (size_t i = 0; i < n && nesting.depth <= DEPTH_MAX;) {
        const bool is_number =
            !nesting.in_string && (text[i] == '-' || (text[i] >= '0' && text[i] <= '9'));
        const size_t length = is_number ? strspn(text + i, "-+.0123456789eE") : 1;

        if (is_number && (length > 18 || strcspn(text + i, ".eE,]}") < length)) {
            datum_buffer_put(out, text + copied, i - copied);
            put_number(out, text + i, length);
            copied = i + length;
        }
        json_nesting_step(&nesting, text[i]);
        i += length;
    }
    datum_buffer_put(out, text + copied, n - copied);
    return nesting.depth <= DEPTH_MAX;
}

json_t *ovnha_db_json_parse(const char *bytes, size_t n, enum ovnha_db_part part,
                            json_error_t *error)
{
    char *text = strndup(bytes, n);
    struct datum_buffer out = {0};
    json_t *json = NULL;

    if (text && part != OVNHA_DB_ROW) {
        replace_invalid(text);
    }
    const char *problem = memchr(bytes, '\0', n)                    ? "null byte"
                          : text && !translate(&out, text, n, part) ? "nested too deeply"
                          : !text || out.out_of_memory              ? "out of memory"
                                                                    : NULL;

    if (!problem) {
        json = json_loadb(out.bytes, out.size, JSON_DECODE_ANY, error);
    } else if (error) {
        ovnha_text_copy(error->text, sizeof error->text, problem);
    }
    free(out.bytes);
    free(text);
    return json;
}
