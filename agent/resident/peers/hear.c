/* SPDX-License-Identifier: Apache-2.0 */
/* Takes in what the helper of another node tells. */

#include "private.h"

#include <string.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/membership.h"
#include "agent/resident/roles.h"
#include "agent/resident/sync.h"
#include "libovnha/base/json_member.h"

struct told {
    int protocol, serving, stopped, unbroken, candidate, looked, populated, leaving;
    bool no_carrier, not_ready, answers_feeders;
    int unwritable, offered, kept_power, ranks_lagging;
    const char *node, *record, *content, *attachment, *confirmed, *barrier, *barrier_seen;
    const char *completed, *version, *unreadable, *member;
    json_t *tails;
};

/* Older helpers do not send all of these.  Without `candidate`, a node's copy outranks no
 * other; without `version`, the helper cannot be asked for its status; without `member`,
 * it reads records without members only. */
static bool read_told(json_t *message, struct told *told)
{
    told->candidate = false;
    told->version = "";
    told->unreadable = "";
    told->member = "";
    told->leaving = false;
    told->unwritable = false;
    told->no_carrier = json_is_true(json_object_get(message, "no-carrier"));
    told->not_ready = json_is_true(json_object_get(message, "not-ready"));
    told->answers_feeders = json_is_true(json_object_get(message, "answers-feeders"));
    told->offered = false;
    told->kept_power = false;
    told->ranks_lagging = false;
    return json_unpack(
               message,
               "{s:i,s:s,s:s,s:b,s:b,s:b,s?b,s:b,s:b,s:s,s:s,s:s,s:s,s:s,s:o,s:s,s?s,s?s,s?s,"
               "s?b,s?b,s?b,s?b,s?b}",
               "protocol", &told->protocol, "node", &told->node, "record", &told->record,
               "serving", &told->serving, "stopped", &told->stopped, "unbroken",
               &told->unbroken, "candidate", &told->candidate, "looked", &told->looked,
               "populated", &told->populated, "content", &told->content, "attachment",
               &told->attachment, "confirmed", &told->confirmed, "barrier",
               &told->barrier, "barrier-seen", &told->barrier_seen, "tails", &told->tails,
               "completed", &told->completed, "version", &told->version, "unreadable",
               &told->unreadable, "member", &told->member, "leaving", &told->leaving,
               "unwritable", &told->unwritable, "offered", &told->offered, "kept-power",
               &told->kept_power, "ranks-lagging", &told->ranks_lagging) == 0 &&
           told->protocol == RESIDENT_PROTOCOL;
}

static void take_in(struct resident_peer *peer, const struct told *told,
                    const struct ovnha_repl_state *record)
{
    const bool exists = ovnha_repl_exists(record);

    peer->state.present = true;
    peer->state.blank = told->looked && !exists && !told->unreadable[0];
    peer->state.leaves = told->leaving || told->stopped;
    ovnha_text_copy(peer->state.id, OVNHA_UUID_SIZE, told->member);
    ovnha_text_copy(peer->state.attachment, OVNHA_UUID_SIZE, told->attachment);
    ovnha_text_copy(peer->state.confirmed, OVNHA_UUID_SIZE, told->confirmed);
    ovnha_text_copy(peer->barrier, OVNHA_UUID_SIZE, told->barrier);
    ovnha_text_copy(peer->barrier_seen, OVNHA_UUID_SIZE, told->barrier_seen);
    ovnha_text_copy(peer->completed, OVNHA_UUID_SIZE, told->completed);
    if (!ovnha_resident_tails_read(told->tails, &peer->tails)) {
        qb_log(LOG_WARNING,
               "%s sent an invalid list of the rows written during its switchover: this "
               "replica cannot prove that it has all writes",
               told->node);
    }
    peer->state.kept = *record;
    ovnha_text_copy(peer->report.unreadable, sizeof peer->report.unreadable,
                    told->unreadable);
    ovnha_text_copy(peer->version, sizeof peer->version, told->version);
    peer->stopped = told->stopped;
    peer->impediments = ovnha_impediment_if(told->unwritable, OVNHA_IS_UNWRITABLE) |
                        ovnha_impediment_if(told->no_carrier, OVNHA_LACKS_CARRIER) |
                        ovnha_impediment_if(told->not_ready, OVNHA_IS_NOT_READY);
    peer->answers_feeders = told->answers_feeders;
    peer->offered = told->offered;
    peer->looked = told->looked;
    peer->report.populated = told->populated;
    peer->ranks_lagging = told->ranks_lagging;
    peer->report.unbroken = peer->state.unbroken = told->unbroken;
    peer->report.kept_power = told->kept_power;
    peer->report.candidate = told->candidate;
    ovnha_text_copy(peer->report.content, sizeof peer->report.content, told->content);
}

/* One host is one member: what it was called before it was renamed stands for nobody. */
static void forget_former_name(struct resident *r, const struct resident_peer *renamed)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        struct ovnha_partner *former = &r->peers->peer[i].state;

        if (!former->present && strcmp(former->id, renamed->state.id) == 0) {
            former->id[0] = '\0';
        }
    }
}

void ovnha_resident_hear(struct resident *r, uint32_t nodeid, json_t *message)
{
    struct ovnha_repl_state record;
    struct resident_peer *peer;
    struct ovnha_err err;
    struct told told;

    if (nodeid == r->peers->group->self) {
        return;
    }
    if (!read_told(message, &told)) {
        qb_log(
            LOG_WARNING,
            "invalid message from the daemon on node %u (expected protocol %d): install "
            "the same version of ovnha on all nodes",
            nodeid, RESIDENT_PROTOCOL);
        return;
    }
    if (ovnha_repl_parse(told.record, &record, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s sent an invalid replication state: %s", told.node,
               err.text);
        return;
    }
    ovnha_resident_hear_id(r, told.node, told.member, told.serving);
    ovnha_resident_learn_name(r, nodeid, told.node);
    peer = ovnha_resident_add_peer(r, told.node);
    if (peer) {
        peer->nodeid = nodeid;
        take_in(peer, &told, &record);
        ovnha_peers_take_drained(r, peer, json_object_get(message, "drained"));
        ovnha_peers_take_schemas(peer, json_object_get(message, "schemas"));
        peer->votes = !told.unwritable || json_is_true(json_object_get(message, "votes"));
        peer->state.has_failed_disk = json_is_true(json_object_get(message, "state-failed"));
        ovnha_text_copy(peer->report.final_barrier, OVNHA_UUID_SIZE,
                        ovnha_json_string_or_empty(message, "final-barrier"));
        forget_former_name(r, peer);
    }
    ovnha_sync_recall_failure(
        r, json_integer_value(json_object_get(json_object_get(message, "failures"),
                                              ovnha_instance_node(r))));
    ovnha_resident_obey_record(r, &record,
                               told.serving && strcmp(record.active, told.node) == 0);
}

void ovnha_resident_lose(struct resident *r, uint32_t nodeid)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].nodeid == nodeid) {
            r->peers->peer[i].state.present = r->peers->peer[i].state.blank = false;
            r->peers->peer[i].state.attachment[0] = '\0';
            r->peers->peer[i].state.confirmed[0] = '\0';
            r->peers->peer[i].barrier[0] = '\0';
            r->peers->peer[i].beat.ineligible = false;
            r->peers->peer[i].beat.claim = 0;
            memset(r->peers->peer[i].beat.stream, 0,
                   sizeof r->peers->peer[i].beat.stream);
            ovnha_resident_tails_clear(&r->peers->peer[i].tails);
        }
    }
}
