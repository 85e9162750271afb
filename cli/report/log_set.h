/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_REPORT_LOG_SET_H
#define OVNHA_CLI_REPORT_LOG_SET_H

#include <stdio.h>
#include <sys/types.h>

#include <glib.h>

/* The logs that become one file of a report.  Initialize it with a limit. */
struct ovnha_log_set {
    off_t limit;   /* of each log with its rotated files, in bytes */
    GSList *texts; /* oldest first; each FILE is at the start of the part to copy */
    bool is_cut;   /* a log exceeds the limit */
};

/* Adds the log at the absolute `path` and its rotated files ("PATH.1",
 * "PATH-20260131.gz"), and warns on stderr about those that cannot be read. */
void ovnha_log_set_add_rotated(struct ovnha_log_set *set, const char *path);

/* Adds the last week of systemd's journal, if there is one. */
void ovnha_log_set_add_journal(struct ovnha_log_set *set);

/* Writes what a report may include of each line. */
void ovnha_log_set_copy(const struct ovnha_log_set *set, FILE *out);

void ovnha_log_set_clear(struct ovnha_log_set *set);

#endif
