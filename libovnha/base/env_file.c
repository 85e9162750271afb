/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a variable from an environment file. */
#include "env_file.h"

#include <string.h>

#include <ovnha/text.h>

#include "cleanup.h"

#define BLANKS    " \t"
#define LINE_ENDS "\r\n"

/* A value is unescaped in place, so `to` never passes `from`. */
struct cursor {
    char *from, *to;
};

static bool is_one_of(char c, const char *set)
{
    return c != '\0' && strchr(set, c);
}

static void copy_quoted(struct cursor *cursor)
{
    const char quote = *cursor->from++;

    while (*cursor->from) {
        const char c = *cursor->from++;
        const bool may_escape = c == '\\' && quote == '"';

        if (c == quote) {
            return;
        }
        if (may_escape && *cursor->from == '\n') {
            cursor->from++;
        } else if (may_escape && is_one_of(*cursor->from, "\"\\`$")) {
            *cursor->to++ = *cursor->from++;
        } else {
            *cursor->to++ = c;
        }
    }
}

/* Consumes the rest of the line, and drops the blanks at its end. */
static void copy_unquoted(struct cursor *cursor)
{
    char *end = cursor->to;

    while (*cursor->from) {
        const char c = *cursor->from++;

        if (is_one_of(c, LINE_ENDS)) {
            break;
        }
        if (c != '\\') {
            *cursor->to++ = c;
        } else if (is_one_of(*cursor->from, LINE_ENDS)) {
            cursor->from++;
        } else if (*cursor->from) {
            *cursor->to++ = *cursor->from++;
        }
        if (!is_one_of(c, BLANKS)) {
            end = cursor->to;
        }
    }
    cursor->to = end;
}

/* Turns the start of `text` into the value as a string.  Returns the following line. */
static char *unescape_value(char *text)
{
    struct cursor cursor = {.from = text + strspn(text, BLANKS), .to = text};

    while (is_one_of(*cursor.from, "\"'")) {
        copy_quoted(&cursor);
        cursor.from += strspn(cursor.from, BLANKS);
    }
    copy_unquoted(&cursor);
    *cursor.to = '\0';
    return cursor.from;
}

static bool assigns(const char *line, const char *name)
{
    const size_t length = strlen(name);

    if (strncmp(line, name, length) != 0) {
        return false;
    }
    return line[length + strspn(line + length, BLANKS)] == '=';
}

bool ovnha_env_stream_get(FILE *file, const char *name, char *value, size_t size)
{
    OVNHA_AUTO_FREE char *text = nullptr;
    size_t capacity = 0;

    value[0] = '\0';
    if (fseek(file, 0, SEEK_SET) != 0 || getdelim(&text, &capacity, '\0', file) < 0) {
        // NOLINTNEXTLINE(clang-analyzer-unix.Malloc): freed by scope
        return false;
    }
    for (char *rest = text; *rest;) {
        char *line = rest + strspn(rest, BLANKS LINE_ENDS);
        const bool is_comment = is_one_of(*line, "#;");
        char *sign = line + strcspn(line, is_comment ? LINE_ENDS : "=" LINE_ENDS);

        if (*sign != '=') {
            rest = sign;
            continue;
        }
        rest = unescape_value(sign + 1);
        if (assigns(line, name)) {
            ovnha_text_copy(value, size, sign + 1);
        }
    }
    // NOLINTNEXTLINE(clang-analyzer-unix.Malloc): freed by scope
    return value[0] != '\0';
}

bool ovnha_env_file_get(const char *path, const char *name, char *value, size_t size)
{
    OVNHA_AUTO_FCLOSE FILE *file = fopen(path, "re");

    value[0] = '\0';
    return file && ovnha_env_stream_get(file, name, value, size);
}
