/* SPDX-License-Identifier: Apache-2.0 */
/* Quotes the words of printed commands for a shell. */
#include "shell_word.h"

#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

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

static bool skip(const char **format, const char *conversion)
{
    const size_t length = strlen(conversion);
    const bool is_next = strncmp(*format, conversion, length) == 0;

    *format += is_next ? length : 0;
    return is_next;
}

static void print_command(FILE *out, const char *format, va_list args)
{
    while (*format) {
        if (skip(&format, "%s")) {
            const char *text = va_arg(args, const char *);

            fputs(text[0] ? OVNHA_SHELL(text) : "", out);
        } else if (skip(&format, "%-s")) {
            fputs(va_arg(args, const char *), out);
        } else if (skip(&format, "%d")) {
            fprintf(out, "%d", va_arg(args, int));
        } else if (skip(&format, "%lld")) {
            fprintf(out, "%lld", va_arg(args, long long));
        } else if (skip(&format, "%zu")) {
            fprintf(out, "%zu", va_arg(args, size_t));
        } else if (skip(&format, "%g")) {
            fprintf(out, "%g", va_arg(args, double));
        } else if (skip(&format, "%%")) {
            putc('%', out);
        } else if (*format == '%') {
            abort(); /* the types of the remaining arguments are unknown */
        } else {
            putc(*format++, out);
        }
    }
}

size_t ovnha_shell_vformat(char *command, size_t size, const char *format, va_list args)
{
    char *text = nullptr;
    size_t length;
    FILE *out = open_memstream(&text, &length);

    if (!out) {
        abort();
    }
    print_command(out, format, args);
    if (fclose(out) != 0) {
        abort();
    }
    ovnha_text_copy(command, size, text);
    free(text);
    return length;
}

size_t ovnha_shell_format(char *command, size_t size, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    const size_t length = ovnha_shell_vformat(command, size, format, args);
    va_end(args);
    return length;
}
