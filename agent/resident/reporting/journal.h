/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_REPORTING_JOURNAL_H
#define OVNHA_AGENT_RESIDENT_REPORTING_JOURNAL_H

#include "agent/resident/base.h"
#include "agent/state/event.h"
#include "agent/state/role_change.h"

/* The daemon's journal, for `ovnha history` and `ovnha timeline`.
 *
 * Events travel in the heartbeats that are sent anyway, and a child process writes the
 * files, so nothing here can delay or fail an operation.  All functions do nothing before
 * ovnha_journal_open(). */

void ovnha_journal_open(struct resident *r);
/* Starts writing what is still unwritten, without waiting for it. */
void ovnha_journal_close(struct resident *r);
/* Call at the end of each turn. */
void ovnha_journal_write(struct resident *r);

/* Records an event of this node, now unless it has a time. */
void ovnha_journal_note(struct resident *r, struct ovnha_event event);
/* Adds an entry to this node's role history, or completes one. */
void ovnha_journal_note_change(struct resident *r,
                               const struct ovnha_role_change *change);

/* journal_watch.c: records what has changed.  Call after each check of the servers. */
void ovnha_journal_watch(struct resident *r);

/* journal_sharing.c: the member "journal" of a heartbeat. */
json_t *ovnha_journal_tell(struct resident *r);
void ovnha_journal_hear(struct resident *r, json_t *member);
/* Whether this node has events that no heartbeat has carried yet. */
bool ovnha_journal_has_news(const struct resident *r);

#endif
