/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps control characters out of printed text. */
#include "printable.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

/* Returns the length of the first character.  An invalid byte has the code 0. */
static size_t decode(const char *text, unsigned *code)
{
    const unsigned char first = (unsigned char)*text;
    const size_t length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    char valid[5];

    if (first < 0x80) {
        *code = first;
        return 1;
    }
    ovnha_text_copy_utf8(valid, length + 1, text);
    if (valid[0] != text[0]) {
        *code = 0;
        return 1;
    }
    *code = first & 0x7fU >> length;
    for (size_t i = 1; i < length; i++) {
        *code = *code << 6 | ((unsigned char)text[i] & 0x3f);
    }
    return length;
}

static bool is_control(unsigned code)
{
    return code < 0x20 || (code >= 0x7f && code <= 0x9f) || code == 0x61c ||
           code == 0x200e || code == 0x200f || (code >= 0x2028 && code <= 0x202e) ||
           (code >= 0x2066 && code <= 0x2069);
}

bool ovnha_is_printable(const char *text)
{
    unsigned code = ' ';

    while (*text && !is_control(code)) {
        text += decode(text, &code);
    }
    return !is_control(code);
}

void ovnha_make_printable(char *text)
{
    char *to = text;
    unsigned code;

    for (size_t length; *text; text += length) {
        length = decode(text, &code);
        if (is_control(code)) {
            *to++ = strchr("\t\r\n", *text) ? ' ' : '?';
        } else {
            to = (char *)memmove(to, text, length) + length;
        }
    }
    *to = '\0';
}

/* Jansson passes whole characters, and has escaped the C0 controls within strings. */
int ovnha_write_printable_json(const char *json, size_t size, void *file)
{
    unsigned code;

    for (size_t i = 0, length; i < size; i += length) {
        length = decode(json + i, &code);
        if (code >= ' ' && is_control(code)) {
            fprintf(file, "\\u%04X", code);
        } else {
            fwrite(json + i, 1, length, file);
        }
    }
    return ferror(file) ? -1 : 0;
}

void ovnha_write_json_excerpt(const char *json, size_t limit, FILE *file)
{
    const size_t length = ovnha_text_cut(json, limit);

    ovnha_write_printable_json(json, length, file);
    fputs(json[length] ? "..." : "", file);
}
