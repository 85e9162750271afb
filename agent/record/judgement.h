/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RECORD_JUDGEMENT_H
#define OVNHA_AGENT_RECORD_JUDGEMENT_H

#include <ovnha/candidacy.h>

#include "full_record.h"
#include "lag.h"

/* Who may be promoted: ovnha_candidacy() over the members of the newest record, not over
 * the lines of a configuration file; and only where the attempt can count. */

struct ovnha_judgement_facts {
    /* Its `configured` are the nodes that may have a copy: the members of a record of
     * format 1, and all whom a first start awaits.  The records of its reports are filled
     * in here, from `kept`. */
    struct ovnha_candidacy_facts copy;
    const struct ovnha_full_record *kept[OVNHA_NODES_MAX]; /* of each report */
    const char *id[OVNHA_NODES_MAX];                       /* ... */
    struct ovnha_full_record shared;
    struct ovnha_voters off;              /* absent, and known to be off */
    struct ovnha_attachments attachments; /* of this node */
    bool lagging_is_offered; /* Pacemaker may promote another node that is lagging */
};

/* The newest record, with the names that the members have now: what an attempt is made
 * from.  As of ovnha_candidacy_newest(). */
bool ovnha_judgement_newest(const struct ovnha_judgement_facts *facts,
                            struct ovnha_full_record *newest);

/* The highest counter that anybody keeps: what the next attempt has to be above. */
uint64_t ovnha_judgement_counter(const struct ovnha_judgement_facts *facts);

/* Of the very first record: all who have reported, if each of them knows what a member
 * is. */
void ovnha_judgement_name_first_members(const struct ovnha_judgement_facts *facts,
                                        struct ovnha_full_record *first);

void ovnha_judge(struct ovnha_judgement_facts *facts,
                 struct ovnha_candidacy_verdict *verdict);

#endif
