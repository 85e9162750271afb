/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_PRESERVE_BEST_KEPT_H
#define OVNHA_AGENT_HOST_PRESERVE_BEST_KEPT_H

#include <jansson.h>

#include "agent/base/context.h"

/* Returns {DB: {"live": SUMMARY, "best": SUMMARY}} with the summaries (file_summary.h) of
 * each database's file and of its best kept file, for the preview of "ovnha accept-loss".
 * Files that were kept because of damage do not count. */
json_t *ovnha_best_kept_to_json(const struct ovnha_context *context);

#endif
