/* SPDX-License-Identifier: Apache-2.0 */
/* Quotes the words of printed commands for a shell. */
#include "shell_word.h"

#include <string.h>

#include "printable.h"

#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+.,:/@%="

void ovnha_shell_print_quoted(FILE *out, const char *text)
{
    putc('\'', out);
    for (; *text; text++) {
        if (*text == '\'') {
            fputs("'\\''", out);
        } else {
            putc(*text, out);
        }
    }
    putc('\'', out);
}

const char *ovnha_shell_word(const char *text, char word[PATH_MAX])
{
    if (text[0] && !text[strspn(text, PLAIN)]) {
        return text;
    }
    FILE *out = ovnha_is_printable(text) ? fmemopen(word, PATH_MAX, "w") : NULL;
    bool fits = false;

    if (out) {
        ovnha_shell_print_quoted(out, text);
        fits = putc('\0', out) != EOF && fflush(out) == 0 && ftell(out) < PATH_MAX;
        fclose(out);
    }
    return fits ? word : "UNPRINTABLE";
}
