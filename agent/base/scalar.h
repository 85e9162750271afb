/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_SCALAR_H
#define OVNHA_AGENT_BASE_SCALAR_H

/* Pacemaker's Booleans, scores and durations.  The resource agents use these parsers too,
 * so they need none of Pacemaker's libraries.  `text` may be NULL. */

/* Accepts true, yes, on, y, 1 and their opposites, in any case.  For any other text,
 * returns false and leaves *value unchanged. */
bool ovnha_parse_boolean(const char *text, bool *value);

/* The Boolean in `text`, or `otherwise` if there is none. */
bool ovnha_boolean_or(const char *text, bool otherwise);

#define OVNHA_SCORE_INFINITY 1000000

/* The score in `text`, limited to OVNHA_SCORE_INFINITY in both directions, or 0. */
long ovnha_parse_score(const char *text);

/* The milliseconds in "10" (seconds), "500ms", "2 min" or "PT1M30S".  Returns -1 if the
 * text is invalid or the result is too large. */
long long ovnha_parse_duration(const char *text);

#endif
