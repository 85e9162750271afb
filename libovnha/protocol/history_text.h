/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_HISTORY_TEXT_H
#define OVNHA_PROTOCOL_HISTORY_TEXT_H

#include <jansson.h>

#include "repl_state.h"

/* The member "history" of a replication state.  Returns NULL if there is no identity. */
json_t *ovnha_history_to_json(const struct ovnha_history *history);

/* Returns false if `json` is invalid.  NULL, or a later format, gives no identity. */
bool ovnha_history_from_json(json_t *json, struct ovnha_history *history);

/* In the CIB, the identity is a second property, which names the generation to which it
 * belongs. */

/* Returns NULL if the state has no identity.  The caller frees the result. */
char *ovnha_history_format_property(const struct ovnha_repl_state *state);

/* Gives `state` the identity in `text`, unless that is NULL, invalid or outdated. */
void ovnha_history_parse_property(const char *text, struct ovnha_repl_state *state);

#endif
