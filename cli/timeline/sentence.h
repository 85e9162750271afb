/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_SENTENCE_H
#define OVNHA_CLI_TIMELINE_SENTENCE_H

#include "events.h"

/* The agent's log lines are an interface, and keep the terms of the first release. People
 * get them in the terms of doc/concepts.md. */

struct ovnha_sentence {
    char text[OVNHA_EVENT_TEXT];
};

/* An event that is plain already, or that only a later version knows, keeps its text. */
struct ovnha_sentence ovnha_event_sentence(const struct ovnha_event *event);

#endif
