/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_REPORT_FILTER_H
#define OVNHA_CLI_REPORT_FILTER_H

#include <stdio.h>

#include <jansson.h>
#include <libxml/tree.h>

/* Selects what a report may contain.  Each source has a list of what is included, and
 * nothing is searched for secrets: whatever no list names is omitted. */

#define OVNHA_OMITTED "(omitted)"

/* `patterns` are those of fnmatch(), separated by spaces. */
bool ovnha_filter_lists(const char *patterns, const char *word);

/* Writes the first `length` bytes of `line`, marks any rest as omitted, and ends the
 * line. */
void ovnha_filter_write(FILE *out, const char *line, size_t length);

/* The length of ovnha's own words in one of its messages.  They end where it quotes
 * anything but a path or its own command: a value, a row or another program's log. */
size_t ovnha_filter_own_length(const char *message);

/* Returns those words as a new string, with the mark; g_free() it. */
char *ovnha_filter_own_text(const char *message);

/* Does so with each string in `json`. */
void ovnha_filter_own_json(json_t *json);

/* Whether the value of a property, a meta attribute, a node attribute or a parameter of
 * another agent is included (filter_cib.c). */
bool ovnha_filter_includes_setting(const char *name);

void ovnha_filter_cib(FILE *out, const xmlDoc *cib);

/* Each of the following writes what is included of one line, if anything. */

void ovnha_filter_own_line(FILE *out, const char *line);
void ovnha_filter_corosync_line(FILE *out, const char *line);

/* Of Pacemaker, Corosync, systemd's journal or an OVN daemon.  A longer line is omitted.
 */
#define OVNHA_LOG_LINE_MAX 4096

void ovnha_filter_log_line(FILE *out, const char *line);

#endif
