/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_INSTANCE_DIVERGENCE_H
#define OVNHA_AGENT_RESIDENT_INSTANCE_DIVERGENCE_H

#include "agent/resident/resident.h"
#include "libovnha/protocol/promotion.h"

/* Keeps a replica that differs from the active server, according to `ovnha verify` or to
 * its server's log, out of the in-sync set until it has reloaded the affected databases.
 *
 * The finding is kept in the file "diverged" beside the record, so it outlives the
 * daemon.   */

void ovnha_divergence_load(struct resident *r);
void ovnha_divergence_free(struct resident *r);

/* `tables` is {DB: [TABLE...]}.  The next check of the servers ends the attachment. */
void ovnha_divergence_note(struct resident *r, const json_t *tables);

/* `preserved` is {DB: PATH}. */
void ovnha_divergence_note_preserved(struct resident *r, const json_t *preserved);

/* After each check of the servers: notices a reload, and drops the finding once the
 * reloaded files are compacted or an administrator has made this node active.
 * `is_loaded` means that the token of the current attachment was read back. */
void ovnha_divergence_update(struct resident *r, bool is_loaded);

/* Whether the replica must not count as attached. */
bool ovnha_divergence_excludes(const struct resident *r);

/* {DB: {"tables": [...], "preserved": PATH, ...}}, borrowed; NULL without a finding. */
json_t *ovnha_divergence_to_json(const struct resident *r);

/* "has diverged from ...", or "" without a finding. */
void ovnha_divergence_explain(const struct resident *r, char text[OVNHA_REASON_SIZE]);

#endif
