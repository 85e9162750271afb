/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_SHELL_WORD_H
#define OVNHA_BASE_SHELL_WORD_H

#include <limits.h>
#include <stdio.h>

/* Every path or value in a printed command goes through this file, so that a shell reads
 * it as one word and expands nothing in it. */

/* Prints `text` in single quotes. */
void ovnha_shell_print_quoted(FILE *out, const char *text);

/* Returns `text` if it needs no quotes, and otherwise its quoted form in `word`.  A text
 * that is too long, or has control characters, becomes "UNPRINTABLE". */
const char *ovnha_shell_word(const char *text, char word[PATH_MAX]);

/* The same, with a buffer that lasts until the end of the enclosing block. */
#define OVNHA_SHELL(text) ovnha_shell_word(text, (char[PATH_MAX]){0})

#endif
