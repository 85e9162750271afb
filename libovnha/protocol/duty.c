/* SPDX-License-Identifier: Apache-2.0 */
/* The next change that the active node must make to the replication state. */
#include "duty.h"

#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "lag.h"
#include "majority.h"

static struct ovnha_duty duty(enum ovnha_duty_kind kind, const char *node,
                              const char *attachment)
{
    struct ovnha_duty duty = {.kind = kind};

    ovnha_text_copy(duty.node, sizeof duty.node, node);
    ovnha_text_copy(duty.attachment, sizeof duty.attachment, attachment);
    return duty;
}

/*
 * Voters and peers.
 */

static bool has_format_1(const struct ovnha_duty_facts *facts)
{
    return facts->record.voters.n == 0;
}

static const struct ovnha_voters *current_voters(const struct ovnha_duty_facts *facts)
{
    return has_format_1(facts) ? &facts->configured : &facts->record.voters;
}

static bool is_voter(const struct ovnha_duty_facts *facts,
                     const struct ovnha_partner *partner)
{
    return ovnha_voters_have(&facts->record.voters, partner->node, partner->id);
}

static const struct ovnha_partner *find_partner(const struct ovnha_duty_facts *facts,
                                                const char *node)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (strcmp(facts->partner[i]->node, node) == 0) {
            return facts->partner[i];
        }
    }
    return NULL;
}

static const struct ovnha_partner *partner_of(const struct ovnha_duty_facts *facts,
                                              const struct ovnha_voter *voter)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (ovnha_voter_is(voter, facts->partner[i]->node, facts->partner[i]->id)) {
            return facts->partner[i];
        }
    }
    return NULL;
}

/*
 * Whether the record is committed.
 */

/* Only its daemon's reports tie a session to a voter. */
static bool has_receipt(const struct ovnha_duty_facts *facts,
                        const struct ovnha_partner *partner)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (facts->partner[i] == partner) {
            return partner->present && facts->has_receipt[i];
        }
    }
    return false;
}

/* A node that stores a later attempt of the same generation also honors this record. */
static bool stores(const struct ovnha_duty_facts *facts,
                   const struct ovnha_partner *partner)
{
    const struct ovnha_repl_state *record = &facts->record;

    if (has_receipt(facts, partner)) {
        return true;
    }
    return ovnha_repl_same(&partner->kept, record) ||
           (strcmp(partner->kept.generation.uuid, record->generation.uuid) == 0 &&
            ovnha_repl_supersedes(&partner->kept, record, false));
}

/* Like a node that has rebooted, it cannot be promoted without the reports of others. */
static bool has_heard_removal(const struct ovnha_partner *partner,
                              const struct ovnha_repl_state *record)
{
    if (ovnha_repl_is_listed(record, partner->node)) {
        return false;
    }
    return partner->removal.generation[0] &&
           partner->removal.revision == record->revision &&
           strcmp(partner->removal.generation, record->generation.uuid) == 0;
}

/* Without fencing, a node that has no quorum is the one that counts as off. */
static bool counts_as_off(const struct ovnha_duty_facts *facts,
                          const struct ovnha_partner *partner, bool final)
{
    const bool is_off = ovnha_partner_is_off(partner);

    if (is_off && ovnha_evidence_is_final(partner->evidence)) {
        return true;
    }
    if (final) {
        return false;
    }
    return (is_off && facts->quorate != OVNHA_NO) ||
           has_heard_removal(partner, &facts->record);
}

static struct ovnha_tally count(const struct ovnha_duty_facts *facts,
                                const struct ovnha_voters *voters, bool final)
{
    struct ovnha_tally tally = {.members = voters->n};

    for (size_t i = 0; i < voters->n; i++) {
        const struct ovnha_voter *voter = &voters->voter[i];
        const struct ovnha_partner *partner = partner_of(facts, voter);

        if (ovnha_voter_is(voter, facts->self, facts->id) ||
            (partner && stores(facts, partner))) {
            tally.with++;
        } else if (partner) {
            tally.off += partner->blank || counts_as_off(facts, partner, final);
        } else if (strcmp(voter->node, facts->self) == 0) {
            /* This host has a new ID, as after a reinit. */
            tally.off += voter->id[0] && facts->id[0];
        } else {
            /* The host has a new ID, so the voter's disk and its record are gone. */
            const struct ovnha_partner *host = find_partner(facts, voter->node);

            tally.off +=
                voter->id[0] && host && host->present && strcmp(host->id, voter->id) != 0;
        }
    }
    return tally;
}

static bool is_alone(const struct ovnha_duty_facts *facts)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (facts->partner[i]->present) {
            return false;
        }
    }
    return ovnha_repl_has_only(&facts->record, facts->self);
}

/* With `final`, an absent voter counts as off only if it was fenced or shut down cleanly.
 * Without fencing, it may be running in another partition. */
static bool is_stored_by_enough(const struct ovnha_duty_facts *facts, bool final)
{
    const struct ovnha_tally now = count(facts, current_voters(facts), final);
    const struct ovnha_tally before = count(facts, &facts->record.before, final);

    return ovnha_tally_may_write(&now) &&
           (before.members == 0 || ovnha_tally_may_write(&before));
}

bool ovnha_repl_is_committed(const struct ovnha_duty_facts *facts)
{
    return is_alone(facts) || is_stored_by_enough(facts, false);
}

bool ovnha_repl_is_abandoned(const struct ovnha_duty_facts *facts,
                             char why[OVNHA_ERR_SIZE])
{
    const struct ovnha_tally now = count(facts, current_voters(facts), false);
    const struct ovnha_tally before = count(facts, &facts->record.before, false);
    const struct ovnha_tally *tally = ovnha_tally_is_hopeless(&now) ? &now : &before;

    snprintf(why, OVNHA_ERR_SIZE,
             "only %zu of %zu voters %s the replication state; %zu are required",
             tally->with, tally->members, tally->with == 1 ? "stores" : "store",
             tally->members / 2 + 1);
    return ovnha_tally_is_hopeless(tally) && !is_alone(facts);
}

static bool are_mostly_off(const struct ovnha_duty_facts *facts,
                           const struct ovnha_voters *voters)
{
    struct ovnha_tally at_best = {.members = voters->n, .with = voters->n};

    for (size_t i = 0; i < voters->n; i++) {
        const struct ovnha_partner *partner = partner_of(facts, &voters->voter[i]);

        if (!partner || stores(facts, partner)) {
            continue;
        }
        at_best.with -= counts_as_off(facts, partner, true);
    }
    return ovnha_tally_is_hopeless(&at_best);
}

bool ovnha_repl_lacks_voters(const struct ovnha_duty_facts *facts)
{
    return are_mostly_off(facts, current_voters(facts)) ||
           are_mostly_off(facts, &facts->record.before);
}

/*
 * The in-sync set.
 */

/* With synchronous mode off, no replica is held back or removed because of a gate. */
static enum ovnha_gate_coverage coverage(const struct ovnha_duty_facts *facts,
                                         const struct ovnha_partner *partner)
{
    for (size_t i = 0; i < facts->n_partners && facts->synchronous; i++) {
        if (facts->partner[i] == partner) {
            return facts->coverage[i];
        }
    }
    return OVNHA_GATE_COVERED;
}

static bool is_attached(const struct ovnha_duty_facts *facts,
                        const struct ovnha_partner *partner)
{
    return ovnha_repl_lists_attachment(&facts->record, partner->node,
                                       partner->attachment);
}

static bool is_current(const struct ovnha_duty_facts *facts,
                       const struct ovnha_partner *partner)
{
    return is_attached(facts, partner) && partner->present && !partner->late &&
           coverage(facts, partner) != OVNHA_GATE_STALLED;
}

/* In synchronous mode, any current replica releases the clients that are waiting. */
static bool has_current_replica(const struct ovnha_duty_facts *facts)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (is_current(facts, facts->partner[i]) && !facts->partner[i]->slow &&
            (facts->synchronous || !facts->is_impeded[i])) {
            return true;
        }
    }
    return false;
}

/* The other replica may be lagging too: while a session is missing, none can join. */
static bool has_substitute(const struct ovnha_duty_facts *facts,
                           const struct ovnha_partner *partner)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        const struct ovnha_partner *other = facts->partner[i];
        const bool is_listed = ovnha_repl_is_listed(&facts->record, other->node);
        const bool works = other->present && coverage(facts, other) != OVNHA_GATE_STALLED;

        if (other != partner && is_listed && works) {
            return true;
        }
    }
    return false;
}

/* Its attachment has ended, but it lacks less than max_lag.
 *
 * In synchronous mode, clients wait for such a replica, until the gates give it up.  In
 * strict mode they would wait without it too, so it stays until another replica can
 * release them.  It has every write that a gate acknowledged only if it has kept its
 * power. */
static bool may_lag(const struct ovnha_duty_facts *facts,
                    const struct ovnha_partner *partner)
{
    if (!ovnha_repl_is_listed(&facts->record, partner->node)) {
        return false;
    }
    if (!partner->present || !partner->within_lag || partner->leaves) {
        return false;
    }
    if (!facts->synchronous) {
        return !is_attached(facts, partner);
    }
    const bool is_needed = facts->strict && !has_substitute(facts, partner);
    const bool is_awaited = is_needed || coverage(facts, partner) != OVNHA_GATE_STALLED;

    return is_awaited && partner->may_be_awaited && !is_current(facts, partner);
}

static bool is_provisional(const struct ovnha_duty_facts *facts,
                           const struct ovnha_partner *partner)
{
    return partner->provisional && ovnha_repl_is_lagging(&facts->record, partner->node);
}

static bool begins_to_lag(const struct ovnha_duty_facts *facts,
                          const struct ovnha_partner *partner)
{
    return may_lag(facts, partner) &&
           ovnha_repl_is_current(&facts->record, partner->node);
}

/* Pacemaker must not choose a lagging replica while it can choose one that has
 * everything. */
static bool is_superseded(const struct ovnha_duty_facts *facts,
                          const struct ovnha_partner *partner)
{
    return may_lag(facts, partner) && has_current_replica(facts);
}

/* The last replica keeps its place while its daemon is being replaced. */
static bool may_return(const struct ovnha_duty_facts *facts,
                       const struct ovnha_partner *partner)
{
    return partner && partner->within_lag && !partner->leaves &&
           coverage(facts, partner) != OVNHA_GATE_STALLED && !has_current_replica(facts);
}

/* An in-sync node that is gone, or that lacks more than max_lag or an unknown amount. */
static bool is_lost(const struct ovnha_duty_facts *facts, const char *node)
{
    const struct ovnha_partner *partner = find_partner(facts, node);

    if (strcmp(node, facts->self) == 0) {
        return false;
    }
    if (partner && partner->present) {
        return !is_current(facts, partner) && !may_lag(facts, partner);
    }
    /* Its reports are refused, so nothing would notice that it falls behind. */
    if (partner && partner->evidence == OVNHA_EVIDENCE_UNSUPPORTED) {
        return true;
    }
    /* With two voters, an absent one may be serving too, and each would remove the other,
     * so it must be known to be off. */
    return (current_voters(facts)->n > 2 && !may_return(facts, partner)) ||
           (partner && ovnha_partner_is_off(partner));
}

static const struct ovnha_member *find_lost(const struct ovnha_duty_facts *facts)
{
    for (size_t i = 0; i < facts->record.in_sync.n; i++) {
        const struct ovnha_member *member = &facts->record.in_sync.member[i];

        if (is_lost(facts, member->node)) {
            return member;
        }
    }
    return NULL;
}

/* A node that does not store this generation could not remember that it joined. */
static bool stores_generation(const struct ovnha_duty_facts *facts,
                              const struct ovnha_partner *partner)
{
    return strcmp(partner->kept.generation.uuid, facts->record.generation.uuid) == 0;
}

static bool is_confirmed(const struct ovnha_duty_facts *facts,
                         const struct ovnha_partner *partner)
{
    const char *entry = ovnha_repl_entry(&facts->record, partner->node);

    /* After a restart in place, the replica may not know yet that its session is gone. */
    return partner->present && !partner->late && partner->attachment[0] &&
           strcmp(partner->attachment, partner->confirmed) == 0 &&
           coverage(facts, partner) == OVNHA_GATE_COVERED &&
           stores_generation(facts, partner) &&
           (has_format_1(facts) || is_voter(facts, partner)) &&
           !(entry && ovnha_lag_same_id(entry, partner->attachment));
}

static bool lacks_token(const struct ovnha_duty_facts *facts,
                        const struct ovnha_partner *partner)
{
    (void)facts;
    return partner->present && partner->attachment[0] &&
           strcmp(partner->attachment, partner->token) != 0;
}

/*
 * Changing the voters.
 */

static bool should_admit(const struct ovnha_duty_facts *facts,
                         const struct ovnha_partner *partner)
{
    return partner->present && partner->attachment[0] && !partner->leaves &&
           !partner->has_failed_disk && stores_generation(facts, partner) &&
           !is_voter(facts, partner);
}

/* Whether the other voters could complete the removal of 'partner'.  One that they
 * cannot complete blocks every later change, including its own return after a restart. */
static bool others_can_settle(const struct ovnha_duty_facts *facts,
                              const struct ovnha_partner *partner)
{
    struct ovnha_voters others = facts->record.voters;
    const struct ovnha_voter *voter =
        ovnha_voters_find_id(&facts->record.voters, partner->id);

    ovnha_voters_remove(&others, voter ? voter->node : partner->node);
    const struct ovnha_tally tally = count(facts, &others, true);

    return ovnha_tally_may_write(&tally);
}

/* Whether the others are a majority of the present voters too. */
static bool is_dispensable(const struct ovnha_duty_facts *facts,
                           const struct ovnha_partner *partner)
{
    const struct ovnha_tally tally = count(facts, &facts->record.voters, true);

    return 2 * (tally.with - stores(facts, partner)) > tally.members;
}

/* Unlike a host with an empty disk, it is not admitted in the place of its former ID. */
static bool has_other_history(const struct ovnha_partner *partner)
{
    return partner->blank && ovnha_repl_exists(&partner->kept);
}

/* A voter that cannot vote would only raise the majority. */
static bool should_dismiss(const struct ovnha_duty_facts *facts,
                           const struct ovnha_partner *partner)
{
    if (has_other_history(partner)) {
        return ovnha_voters_find(&facts->record.voters, partner->node) &&
               others_can_settle(facts, partner);
    }
    return is_voter(facts, partner) &&
           (partner->removed || (partner->leaves && others_can_settle(facts, partner)) ||
            (partner->has_failed_disk && is_dispensable(facts, partner)));
}

/* A replica that is to be dismissed withdraws, or cannot be promoted in any case. */
static bool has_lost_candidate(const struct ovnha_duty_facts *facts)
{
    for (size_t i = 0; i < facts->record.in_sync.n; i++) {
        const char *node = facts->record.in_sync.member[i].node;
        const struct ovnha_partner *partner = find_partner(facts, node);
        const bool is_dismissed = partner && should_dismiss(facts, partner);

        if (!is_dismissed && is_lost(facts, node)) {
            return true;
        }
    }
    return false;
}

/* Format 2 names each voter by its ID, which only that node's daemon can report. */
static bool have_all_reported(const struct ovnha_duty_facts *facts)
{
    for (size_t i = 0; i < facts->candidates.n; i++) {
        const char *node = facts->candidates.voter[i].node;
        const struct ovnha_partner *partner = find_partner(facts, node);
        const bool is_present = partner && partner->present;

        if (!is_present && strcmp(node, facts->self) != 0) {
            return false;
        }
    }
    return ovnha_voters_find(&facts->candidates, facts->self);
}

typedef bool partner_test(const struct ovnha_duty_facts *facts,
                          const struct ovnha_partner *partner);

static const struct ovnha_partner *find(const struct ovnha_duty_facts *facts,
                                        partner_test *test)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (test(facts, facts->partner[i])) {
            return facts->partner[i];
        }
    }
    return NULL;
}

/* Voters change one at a time, and only from a committed record. */
static bool may_change_voters(const struct ovnha_duty_facts *facts)
{
    return facts->record.before.n == 0 && is_stored_by_enough(facts, true);
}

/* Dismissals are more urgent, so ovnha_next_duty() handles them first. */
static struct ovnha_duty change_voters(const struct ovnha_duty_facts *facts)
{
    const struct ovnha_partner *partner;

    if (!may_change_voters(facts)) {
        return duty(OVNHA_DUTY_NOTHING, "", "");
    }
    if (has_format_1(facts)) {
        return duty(have_all_reported(facts) ? OVNHA_DUTY_NAME_MEMBERS
                                             : OVNHA_DUTY_NOTHING,
                    "", "");
    }
    partner = find(facts, should_admit);
    return partner ? duty(OVNHA_DUTY_ADMIT, partner->node, "")
                   : duty(OVNHA_DUTY_NOTHING, "", "");
}

/*
 * Choosing the next duty.
 */

static struct ovnha_duty lag_duty(const struct ovnha_duty_facts *facts)
{
    const struct ovnha_partner *superseded = find(facts, is_superseded);
    const struct ovnha_partner *lagging = find(facts, begins_to_lag);
    struct ovnha_duty next = superseded ? duty(OVNHA_DUTY_LEAVE, superseded->node, "")
                             : lagging  ? duty(OVNHA_DUTY_LAG, lagging->node, "")
                                        : duty(OVNHA_DUTY_NOTHING, "", "");

    next.can_wait = true;
    return next;
}

struct ovnha_duty ovnha_next_duty(const struct ovnha_duty_facts *facts)
{
    const struct ovnha_partner *partner;
    const struct ovnha_member *lost;

    partner = find(facts, is_provisional);
    if (partner && facts->quorate == OVNHA_YES &&
        (facts->serving || facts->silent || facts->has_acknowledged)) {
        struct ovnha_duty leave = duty(OVNHA_DUTY_LEAVE, partner->node, "");

        leave.can_wait = leave.is_urgent = true;
        return leave;
    }
    if (!(facts->serving || facts->silent) || facts->quorate != OVNHA_YES) {
        return duty(OVNHA_DUTY_NOTHING, "", "");
    }
    partner = find(facts, should_dismiss);
    if (partner && may_change_voters(facts)) {
        struct ovnha_duty dismiss = duty(OVNHA_DUTY_DISMISS, partner->node, "");

        dismiss.precedes_removal = has_lost_candidate(facts);
        return dismiss;
    }
    lost = find_lost(facts);
    if (lost) {
        return duty(OVNHA_DUTY_LEAVE, lost->node, lost->attachment);
    }
    /* A join writes to no database, so it need not wait for a server that is busy sending
     * one to another replica. */
    partner = find(facts, is_confirmed);
    if (partner) {
        return duty(OVNHA_DUTY_JOIN, partner->node, partner->attachment);
    }
    const struct ovnha_duty lag = lag_duty(facts);

    if (lag.kind != OVNHA_DUTY_NOTHING || facts->silent) {
        return lag;
    }
    partner = find(facts, lacks_token);
    if (partner) {
        return duty(OVNHA_DUTY_WRITE_TOKEN, partner->node, partner->attachment);
    }
    return (facts->record.leaving.n > 0 || facts->record.before.n > 0) &&
                   is_stored_by_enough(facts, true)
               ? duty(OVNHA_DUTY_SETTLE, "", "")
               : change_voters(facts);
}

/*
 * Applying a duty.
 */

static const char *id_of(const struct ovnha_duty_facts *facts, const char *node)
{
    const struct ovnha_partner *partner = find_partner(facts, node);

    return strcmp(node, facts->self) == 0 ? facts->id : partner ? partner->id : "";
}

static void name_all(const struct ovnha_duty_facts *facts,
                     const struct ovnha_voters *nodes, struct ovnha_voters *named)
{
    named->n = 0;
    for (size_t i = 0; i < nodes->n; i++) {
        const char *node = nodes->voter[i].node;

        ovnha_voters_put(named, node, id_of(facts, node));
    }
}

/* All at once, because each revision is synced to disk. */
static void leave_provisional(const struct ovnha_duty_facts *facts,
                              struct ovnha_repl_state *fresh)
{
    for (size_t i = 0; i < facts->n_partners; i++) {
        if (is_provisional(facts, facts->partner[i])) {
            ovnha_repl_leave(fresh, facts->partner[i]->node);
        }
    }
}

bool ovnha_duty_fulfil(const struct ovnha_duty_facts *facts,
                       const struct ovnha_duty *duty, struct ovnha_repl_state *fresh)
{
    const char *id = id_of(facts, duty->node);
    const struct ovnha_voter *voter = ovnha_voters_find_id(&facts->record.voters, id);
    struct ovnha_voters named = {.n = 0};

    *fresh = facts->record;
    switch (duty->kind) {
    case OVNHA_DUTY_LEAVE:
        ovnha_repl_leave(fresh, duty->node);
        leave_provisional(facts, fresh);
        return true;
    case OVNHA_DUTY_LAG:
        ovnha_repl_lag(fresh, duty->node);
        return true;
    case OVNHA_DUTY_JOIN:
        ovnha_voters_put(&named, duty->node, id);
        ovnha_repl_rename(fresh, &named);
        ovnha_repl_join(fresh, duty->node, duty->attachment);
        return true;
    case OVNHA_DUTY_SETTLE:
        ovnha_repl_settle(fresh);
        return true;
    case OVNHA_DUTY_ADMIT:
        fresh->before = fresh->voters;
        ovnha_voters_put(&fresh->voters, duty->node, id);
        break;
    case OVNHA_DUTY_DISMISS:
        /* The host may have been renamed. */
        ovnha_repl_dismiss(fresh, voter ? voter->node : duty->node);
        return true;
    case OVNHA_DUTY_NAME_MEMBERS:
        /* Nodes that never run the resource vote in format 1, but not in format 2. */
        name_all(facts, &facts->candidates, &fresh->voters);
        name_all(facts, &facts->configured, &fresh->before);
        if (ovnha_voters_same(&fresh->voters, &fresh->before)) {
            fresh->before.n = 0;
        }
        break;
    case OVNHA_DUTY_NOTHING:
    case OVNHA_DUTY_WRITE_TOKEN:
        return false;
    }
    fresh->revision++;
    return true;
}

const char *ovnha_duty_to_str(enum ovnha_duty_kind kind)
{
    static const char *const names[] = {
        [OVNHA_DUTY_NOTHING] = "nothing",
        [OVNHA_DUTY_LEAVE] = "leave",
        [OVNHA_DUTY_WRITE_TOKEN] = "write-token",
        [OVNHA_DUTY_JOIN] = "join",
        [OVNHA_DUTY_SETTLE] = "settle",
        [OVNHA_DUTY_ADMIT] = "admit",
        [OVNHA_DUTY_DISMISS] = "dismiss",
        [OVNHA_DUTY_NAME_MEMBERS] = "name-members",
        [OVNHA_DUTY_LAG] = "lag",
    };

    return names[kind];
}
