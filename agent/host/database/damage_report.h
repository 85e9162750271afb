/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DAMAGE_REPORT_H
#define OVNHA_AGENT_HOST_DAMAGE_REPORT_H

#include <jansson.h>

#include "file_integrity.h"

/* Reports of damaged database files, for "ovnha status".  A report outlives the repair,
 * because the disk needs attention, and lasts until "ovnha salvage --done" deletes it, or
 * the preserved file is gone.  It is a JSON file in the quarantine directory:
 *
 *   {"format": 1, "database": "nb", "file": PATH, "offset": N, "problem": TEXT,
 *    "time": SECONDS, "preserved": PATH or "", "running": BOOLEAN, "replaced": BOOLEAN}
 *
 * "running" means that the server still had all the data in memory.  "replaced", which
 * older reports lack, means that another file was put in place; "offset" is then 0. */

/* Blocks on the disk and does not log. */
[[nodiscard]] enum ovnha_result
ovnha_damage_report_write(const struct ovnha_context *context, size_t i,
                          const struct ovnha_integrity_verdict *verdict,
                          const char *preserved, bool running, struct ovnha_err *err);

/* Reports that 'preserved' was put in place under a running server, unless that file has
 * a report already. */
[[nodiscard]] enum ovnha_result
ovnha_damage_report_replaced(const struct ovnha_context *context, size_t i,
                             const char *preserved, struct ovnha_err *err);

/* The latest report for database 'i' with its own path added as "report" (new
 * reference), or NULL. */
json_t *ovnha_damage_report_latest(const struct ovnha_context *context, size_t i);

/* Writes "PATH is damaged at offset N: PROBLEM". */
void ovnha_damage_describe(const char *path,
                           const struct ovnha_integrity_verdict *verdict,
                           char text[OVNHA_ERR_SIZE]);

#endif
