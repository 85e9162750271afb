/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SAVED_FILE_H
#define OVNHA_CLI_COPIES_SAVED_FILE_H

#include <stdbool.h>
#include <stddef.h>

#include <ovnha/err.h>

#define OVNHA_SAVED_HEAD_SIZE 512

/* An archive or a compressed file. */
struct ovnha_packing {
    size_t offset;
    const char *magic, *name;
    const char *tool;   /* that unpacks it */
    const char *suffix; /* of a compressed file; NULL for an archive */
};

/* Reads the start of a file, and fills the rest of `head` with zeros.  Returns its
 * packing, or NULL. */
const struct ovnha_packing *ovnha_saved_file_peek(const char *path,
                                                  char head[OVNHA_SAVED_HEAD_SIZE]);

/* Fails with the cause and the remedy if a file of a backup is unreadable, missing or
 * compressed, or is a database file with CRLF line endings. */
enum ovnha_result ovnha_saved_file_check(const char *path,
                                         struct ovnha_err *err) OVNHA_MUST_USE;

#endif
