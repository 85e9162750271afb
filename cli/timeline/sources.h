/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_SOURCES_H
#define OVNHA_CLI_TIMELINE_SOURCES_H

#include "agent/state/journal.h"

/* Both functions add to `journal`.  If that names no resource yet, they choose the only
 * one. */

/* This node's journal and role history.  The cluster need not be running. */
[[nodiscard]] enum ovnha_result ovnha_journal_add_local(struct ovnha_journal *journal,
                                                        struct ovnha_err *err);

/* An archive of `ovnha report`, its unpacked directory, or a journal file. */
[[nodiscard]] enum ovnha_result ovnha_journal_add_report(struct ovnha_journal *journal,
                                                         const char *path,
                                                         struct ovnha_err *err);

/* Warns of skipped lines, and returns the exit code. */
int ovnha_journal_warn(const struct ovnha_journal *journal);

#endif
