/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_REPORT_REDACT_H
#define OVNHA_CLI_REPORT_REDACT_H

#include <stdint.h>
#include <stdio.h>
#include <time.h>

#include <jansson.h>
#include <libxml/tree.h>

/* Removes passwords, keys and database contents from what a report contains.  Where the
 * input has a structure, only what is known to be harmless is kept.  Free text is then
 * searched for `secrets`, a JSON array of the values removed from the CIB, and for
 * phrases that introduce a secret or a row. */

#define OVNHA_REDACTED "(removed)"

/* Whether a parameter or an option with this name may hold a secret. */
bool ovnha_is_secret_name(const char *name, size_t length);

/* Returns a new string; free() it.  Everything after `length` bytes is removed, too. */
char *ovnha_redact_string(const json_t *secrets, const char *line, size_t length);

/* Writes the same as one printable line. */
void ovnha_redact_line(FILE *out, const json_t *secrets, const char *line, size_t length);

/* Changes each string in `json`. */
void ovnha_redact_json(const json_t *secrets, json_t *json);

/* Whether the value of such a parameter or node attribute is kept (redact_cib.c). */
bool ovnha_is_harmless_name(const char *name);

/* Adds the values that ovnha_redact_cib() removes to `secrets`. */
void ovnha_cib_find_secrets(json_t *secrets, const xmlDoc *cib);

void ovnha_redact_cib(FILE *out, const json_t *secrets, const xmlDoc *cib);

/* Writes a line of Pacemaker, Corosync, the journal or an OVN daemon, with a newline
 * (redact_log.c).  A line without a time stamp continues an unknown message, and is
 * skipped.  `now` is for ovnha_stamp_read(). */
void ovnha_redact_log_line(FILE *out, const json_t *secrets, const char *line,
                           time_t now);

#endif
