/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_SHELL_WORD_H
#define OVNHA_BASE_SHELL_WORD_H

#include <limits.h>
#include <stdarg.h>
#include <stdio.h>

#include <ovnha/err.h>

/* Every path or value in a printed command goes through this file, so that a shell reads
 * it as one word and expands nothing in it. */

/* Prints `text` in single quotes. */
void ovnha_shell_print_quoted(FILE *out, const char *text);

/* Returns `text` if it needs no quotes, and otherwise its quoted form in `word`.  A text
 * that is too long, or has control characters, becomes "UNPRINTABLE". */
const char *ovnha_shell_word(const char *text, char word[PATH_MAX]);

/* The same, with a buffer that lasts until the end of the enclosing block. */
#define OVNHA_SHELL(text) ovnha_shell_word(text, (char[PATH_MAX]){0})

/* Like vsnprintf(), but each %s is quoted in that way, unless it is empty.  %-s inserts a
 * part of a command that needs no more quotes.  The other conversions are %d, %lld, %zu,
 * %g and %%. */
size_t ovnha_shell_vformat(char *command, size_t size, const char *format, va_list args)
    OVNHA_PRINTF(3, 0);
size_t ovnha_shell_format(char *command, size_t size, const char *format, ...)
    OVNHA_PRINTF(3, 4);

#endif
