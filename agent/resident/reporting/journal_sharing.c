/* SPDX-License-Identifier: Apache-2.0 */
/* Exchanges events with the other daemons until all have the same journal.
 *
 * A heartbeat has the sender's new events and the digest of its journal.  It can be
 * dropped, and a node can have been away.  While the digests differ, each node therefore
 * repeats its journal in pages, newest first. */
#include "journal_state.h"

#include "agent/resident/peers.h"

#define PAGE_EVENTS 40

/* Heartbeats that cross each other differ for a shorter time. */
#define DIFFERS_MS (BEAT_MS / 2)

/* After this time without a difference, all nodes that are heard agree. */
#define AGREES_MS ((ovnha_msec)2 * BEAT_MS)

static bool agrees(const struct journal_sharing *sharing)
{
    return ovnha_deadline_passed(sharing->differed_at + AGREES_MS, ovnha_now());
}

/* During a role change, the group is left to the replication state. */
static bool page_is_due(const struct resident *r, const struct journal_sharing *sharing)
{
    if (agrees(sharing) || !ovnha_resident_is_steady(r)) {
        return false;
    }
    return sharing->differed_at - sharing->differs_since >= DIFFERS_MS &&
           ovnha_deadline_passed(sharing->page_at, ovnha_now());
}

static void add_page(struct resident_journal *journal, json_t *events)
{
    struct journal_sharing *sharing = &journal->sharing;
    const struct ovnha_journal *all = &journal->events;

    if (sharing->n_repeated >= all->n) {
        sharing->n_repeated = 0;
    }
    for (size_t i = 0; i < PAGE_EVENTS && sharing->n_repeated < all->n; i++) {
        sharing->n_repeated++;
        json_array_append_new(
            events,
            json_loads(all->entry[all->n - sharing->n_repeated].line, 0, nullptr));
    }
    sharing->page_at = ovnha_deadline_after(ovnha_now(), DIFFERS_MS);
}

json_t *ovnha_journal_tell(struct resident *r)
{
    struct resident_journal *journal = r->reporting->journal;

    if (!journal) {
        return nullptr;
    }
    json_t *events = journal->sharing.news;

    journal->sharing.news = json_array();
    if (page_is_due(r, &journal->sharing)) {
        add_page(journal, events);
    }
    return json_pack("{s:I,s:o}", "digest",
                     (json_int_t)ovnha_journal_digest(&journal->events), "events",
                     events);
}

void ovnha_journal_hear(struct resident *r, json_t *member)
{
    struct resident_journal *journal = r->reporting->journal;
    json_int_t digest;
    json_t *events;

    if (!journal) {
        return;
    }
    if (json_unpack(member, "{s:I,s:o}", "digest", &digest, "events", &events) != 0) {
        return; /* version 1.4.0 has no journal */
    }
    for (size_t i = 0; i < json_array_size(events); i++) {
        ovnha_journal_take(journal, json_array_get(events, i));
    }
    if (digest == ovnha_journal_digest(&journal->events)) {
        return;
    }
    if (agrees(&journal->sharing)) {
        journal->sharing.differs_since = ovnha_now();
        journal->sharing.n_repeated = 0;
    }
    journal->sharing.differed_at = ovnha_now();
}

bool ovnha_journal_has_news(const struct resident *r)
{
    const struct resident_journal *journal = r->reporting->journal;

    return journal && json_array_size(journal->sharing.news) > 0;
}
