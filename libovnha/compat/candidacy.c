/* SPDX-License-Identifier: Apache-2.0 */
/* Implements <ovnha/candidacy.h> with protocol/promotion. */
#include <ovnha/candidacy.h>

#include <stdlib.h>
#include <string.h>

#include "libovnha/protocol/promotion.h"
#include "record_convert.h"

/* Too large for a thread's stack. */
struct imported {
    struct ovnha_promotion_facts facts;
    struct ovnha_repl_state record[]; /* of each report */
};

static void import_report(struct ovnha_node_report *to, struct ovnha_repl_state *record,
                          const struct ovnha_report *from)
{
    memcpy(to->node, from->node, sizeof to->node);
    to->id = "";
    to->record = ovnha_compat_import(record, &from->record);
    memcpy(to->unreadable, from->unreadable, sizeof to->unreadable);
    to->populated = from->populated;
    memcpy(to->content, from->content, sizeof to->content);
    to->unbroken = from->unbroken;
    to->candidate = from->candidate;
}

/* Returns NULL if memory is exhausted.  The caller frees the result. */
static struct imported *import_facts(const struct ovnha_candidacy_facts *from)
{
    struct imported *imported =
        calloc(1, sizeof *imported + from->n_reports * sizeof imported->record[0]);

    if (!imported) {
        return NULL;
    }
    struct ovnha_promotion_facts *to = &imported->facts;

    memcpy(to->self, from->self, sizeof to->self);
    to->quorate = from->quorate;
    to->n_configured = from->n_configured;
    memcpy(to->configured, from->configured, sizeof to->configured);
    to->n_reports = from->n_reports;
    for (size_t i = 0; i < from->n_reports; i++) {
        import_report(&to->report[i], &imported->record[i], &from->report[i]);
    }
    ovnha_compat_import(&to->shared, &from->shared);
    memcpy(to->former_active, from->former_active, sizeof to->former_active);
    to->standing = from->lived_through ? OVNHA_STANDING_CURRENT : OVNHA_STANDING_INTACT;
    to->lag_unsupported = true;
    memcpy(to->withdrawn, from->withdrawn, sizeof to->withdrawn);
    to->marks_known = from->marks_known;
    to->replaced = from->replaced;
    to->n_dbs = from->n_dbs;
    memcpy(to->marks, from->marks, sizeof to->marks);
    return imported;
}

void ovnha_candidacy(const struct ovnha_candidacy_facts *facts,
                     struct ovnha_candidacy_verdict *verdict)
{
    struct imported *imported = import_facts(facts);

    if (imported) {
        ovnha_promotion_decide(&imported->facts, verdict);
    } else {
        *verdict = (struct ovnha_candidacy_verdict){
            .candidacy = OVNHA_MUST_WAIT, .reason = "cannot be evaluated: out of memory"};
    }
    free(imported);
}

bool ovnha_candidacy_newest(const struct ovnha_candidacy_facts *facts,
                            struct ovnha_record *newest)
{
    struct imported *imported = import_facts(facts);
    struct ovnha_repl_state state = {.revision = 0};
    const bool found = imported && ovnha_promotion_newest(&imported->facts, &state);

    ovnha_compat_export(newest, &state);
    free(imported);
    return found;
}

/* This cannot report an allocation failure, so it does not use import_facts(). */
uint64_t ovnha_candidacy_counter(const struct ovnha_candidacy_facts *facts)
{
    uint64_t highest = ovnha_record_counter(&facts->shared);

    for (size_t i = 0; i < facts->n_reports; i++) {
        const uint64_t counter = ovnha_record_counter(&facts->report[i].record);

        highest = counter > highest ? counter : highest;
    }
    return highest;
}
