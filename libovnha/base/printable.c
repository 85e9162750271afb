/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps control characters out of printed text. */
#include "printable.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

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
        text += ovnha_text_decode(text, &code);
    }
    return !is_control(code);
}

void ovnha_make_printable(char *text)
{
    char *to = text;
    unsigned code;

    for (size_t length; *text; text += length) {
        length = ovnha_text_decode(text, &code);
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
        length = ovnha_text_decode(json + i, &code);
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
