/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_PRINTABLE_H
#define OVNHA_BASE_PRINTABLE_H

#include <stddef.h>
#include <stdio.h>

/* Text from a database or a log must not control a terminal or reorder a line.  The
 * unprintable characters are the C0, C1 and bidirectional controls, the line and
 * paragraph separators, and each byte that is not UTF-8. */

bool ovnha_is_printable(const char *text);

/* Replaces each tab or line end with a space, and any other such character with '?'. */
void ovnha_make_printable(char *text);

/* A json_dump_callback() to the stream `file`.  It escapes those characters, so the JSON
 * value stays the same. */
int ovnha_write_printable_json(const char *json, size_t size, void *file);

/* Writes the JSON text in that way.  After at most `limit` bytes of it, "..." follows. */
void ovnha_write_json_excerpt(const char *json, size_t limit, FILE *file);

#endif
