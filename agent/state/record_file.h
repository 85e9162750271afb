/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RECORD_RECORD_FILE_H
#define OVNHA_AGENT_RECORD_RECORD_FILE_H

#include "libovnha/protocol/repl_state.h"

/* The record's copy on this node's disk.  A write returns when it is there.  That takes
 * one flush, because the rename is not waited for: after a power loss, the record may
 * still be in the temporary file, where a read finds it. */

/* An absent file is a record that does not exist.  One that cannot be read or
 * understood is an error: history must not be taken for absent.  After an error *record
 * does not exist either. */
[[nodiscard]] enum ovnha_result ovnha_record_file_read(const char *path,
                                                       struct ovnha_repl_state *record,
                                                       struct ovnha_err *err);

/* `path` is absolute; directories that are missing are made.  Blocks for the disk, and
 * leaves errno set after a failure. */
[[nodiscard]] enum ovnha_result
ovnha_record_file_write(const char *path, const struct ovnha_repl_state *record,
                        struct ovnha_err *err);

/* Reads a short text file; one that is absent is "". */
[[nodiscard]] enum ovnha_result ovnha_text_file_read(const char *path, char *text,
                                                     size_t size, struct ovnha_err *err);

#endif
