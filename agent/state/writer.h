/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_WRITER_H
#define OVNHA_AGENT_STATE_WRITER_H

#include <jansson.h>

#include <ovnha/err.h>

#include "bounded_io.h"
#include "files.h"
#include "libovnha/base/atomic_file.h"

/* Writes the files of files.h as their kind requires.  `path` is where `file` is.  Each
 * function that creates a file also creates the missing directories above it, and leaves
 * errno set after a failure. */

/* From now on, this process stops waiting for the replacement of a persistent file if
 * that makes no progress for `limit_ms` (bounded_io.h).  Its children still wait. */
void ovnha_state_bound_writes(int limit_ms);

/* Replaces the file atomically.  A persistent regular file is on disk on return.  For a
 * symbolic link, `text` is the target. */
[[nodiscard]] enum ovnha_result ovnha_state_write(enum ovnha_state_file file,
                                                  const char *path, const char *text,
                                                  struct ovnha_err *err);

/* `flags` are those of json_dumps(). */
[[nodiscard]] enum ovnha_result ovnha_state_write_json(enum ovnha_state_file file,
                                                       const char *path,
                                                       const json_t *json, size_t flags,
                                                       struct ovnha_err *err);

/* How long the daemon waits for a write that can continue in the background. */
#define OVNHA_STATE_BRIEFLY_MS 200

/* Converts the errno value of a write, which may be 0. */
[[nodiscard]] enum ovnha_result ovnha_state_result(int errnum, const char *path,
                                                   struct ovnha_err *err);

/* Appended to the name of a persistent file while it is written. */
#define OVNHA_STATE_TEMPORARY ".new"

/* For such a function: as ovnha_state_write(), without a limit.  Returns 0 or an errno
 * value. */
int ovnha_state_replace(enum ovnha_state_file file, const char *path, const char *text,
                        enum ovnha_durability durability);

/* Creates or removes a file that has no contents. */
[[nodiscard]] enum ovnha_result ovnha_state_set_flag(enum ovnha_state_file file,
                                                     const char *path, bool exists,
                                                     struct ovnha_err *err);

/* As open(2), for a file that is locked or changed in place. */
int ovnha_state_open(enum ovnha_state_file file, const char *path, int flags);

/* Creates a directory unless it exists.  Returns 0 or an errno value. */
int ovnha_state_make_directory(enum ovnha_state_file file, const char *path);

/* Opens the directory that contains `path`.  Returns a descriptor, or -1. */
int ovnha_state_open_parent(const char *path);

#endif
