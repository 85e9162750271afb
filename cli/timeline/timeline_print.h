/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_TIMELINE_PRINT_H
#define OVNHA_CLI_TIMELINE_TIMELINE_PRINT_H

#include "chronicle.h"

#define OVNHA_DURATION_SIZE 32

/* Both return `text`.  A negative duration is a dash. */
const char *ovnha_duration_text(int64_t ms, char text[OVNHA_DURATION_SIZE]);
const char *ovnha_outage_text(const struct ovnha_incident *incident,
                              char text[OVNHA_DURATION_SIZE]);

/* Without `all`, details and repetitions are left out. */
void ovnha_timeline_text(FILE *out, const struct ovnha_incident *incident, bool all);

/* An element of "incidents" in `ovnha history --json`. */
json_t *ovnha_incident_json(const struct ovnha_incident *incident);

/* The same with the events, for `ovnha timeline --json`. */
json_t *ovnha_timeline_json(const struct ovnha_incident *incident, const char *resource);

void ovnha_timeline_svg(FILE *out, const struct ovnha_incident *incident);

#endif
