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
#include "libovnha/base/wall_clock.h"
#include "libovnha/protocol/outdated.h"

#define TEXT(member, key) ovnha_text_copy(member, sizeof(member), ovnha_json_string_or_empty(message, key))
#define FLAG(key) json_is_true(json_object_get(message, key))

static bool is_valid(json_t *message)
{
    return json_integer_value(json_object_get(message, "protocol")) == RESIDENT_PROTOCOL &&
           ovnha_json_string_or_empty(message, "member")[0] &&
           json_unpack_ex(message, NULL, JSON_VALIDATE_ONLY,
                          "{s:s,s:s,s:b,s:b,s:b,s:b,s:b,s:s,s:s,s:s,s:s,s:s,s:o,s:s}", "node",
                          "record", "serving", "stopped", "unbroken", "looked", "populated",
                          "content", "attachment", "confirmed", "barrier", "barrier-seen",
                          "tails", "completed") == 0;
}

/* The node gets no vote and cannot be in sync.  Its heartbeats are still taken, so that
 * a replica of such an active node withdraws when it falls behind. */
static void refuse(struct resident *r, uint32_t nodeid, const char *node, const char *version)
{
    struct resident_peer *peer = ovnha_resident_add_peer(r, node);

    if (!peer) {
        return;
    }
    if (strncmp(peer->version, version, sizeof peer->version - 1) != 0) {
        qb_log(LOG_ERR,
               "%s runs ovnha %s, which is not supported beside " PACKAGE_VERSION
               ": install " RESIDENT_OLDEST_PEER " or " PACKAGE_VERSION " on that node",
               node, version);
    }
    ovnha_resident_learn_name(r, nodeid, node);
    ovnha_text_copy(peer->version, sizeof peer->version, version);
    peer->nodeid = nodeid;
    peer->state.present = false;
    peer->state.leaves = false;
    peer->stopped = false;
    ovnha_peers_note_refused(r, peer);
}

static void take_in(struct resident_peer *peer, json_t *message,
                    const struct ovnha_repl_state *record)
{
    TEXT(peer->version, "version");
    TEXT(peer->state.id, "member");
    TEXT(peer->state.attachment, "attachment");
    TEXT(peer->state.confirmed, "confirmed");
    TEXT(peer->barrier, "barrier");
    TEXT(peer->barrier_seen, "barrier-seen");
    TEXT(peer->completed, "completed");
    TEXT(peer->report.final_barrier, "final-barrier");
    TEXT(peer->report.unreadable, "unreadable");
    TEXT(peer->report.content, "content");
    TEXT(peer->report.marker, "marker");
    TEXT(peer->report.last_barrier, "barrier-seen");
    peer->stopped = FLAG("stopped");
    peer->looked = FLAG("looked");
    peer->offered = FLAG("offered");
    peer->votes = FLAG("votes");
    peer->report.was_barrier_missed = FLAG("final-barrier-missed");
    peer->report.populated = FLAG("populated");
    peer->report.unbroken = FLAG("unbroken");
    peer->state.may_be_awaited = peer->report.unbroken;
    peer->report.kept_power = FLAG("kept-power");
    peer->report.candidate = FLAG("candidate");
    peer->report.serves = FLAG("serving");
    peer->report.written_at_ms = json_integer_value(json_object_get(message, "written-at"));
    const json_int_t clock = json_integer_value(json_object_get(message, "clock"));
    const int64_t now = ovnha_wall_clock_ms();

    peer->report.has_same_clock =
        clock >= now - OVNHA_SAME_CLOCK_MS && clock <= now + OVNHA_SAME_CLOCK_MS;
    peer->state.present = true;
    peer->state.kept = *record;
    json_t *removal = json_object_get(message, "removal");
    const char *generation = json_string_value(json_array_get(removal, 0));

    ovnha_text_copy(peer->state.removal.generation, OVNHA_UUID_SIZE,
                    generation ? generation : "");
    peer->state.removal.revision = (uint64_t)json_integer_value(json_array_get(removal, 1));
    peer->state.leaves = FLAG("leaving") || peer->stopped;
    peer->state.has_failed_disk = FLAG("state-failed");
    peer->impediments = ovnha_impediment_if(FLAG("unwritable"), OVNHA_IS_UNWRITABLE) |
                        ovnha_impediment_if(FLAG("no-carrier"), OVNHA_LACKS_CARRIER) |
                        ovnha_impediment_if(FLAG("not-ready"), OVNHA_IS_NOT_READY);
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        const char *version = json_string_value(json_array_get(json_object_get(message, "schemas"), i));

        ovnha_text_copy(peer->schema[i], sizeof peer->schema[i], version ? version : "");
    }
    if (!ovnha_resident_tails_read(json_object_get(message, "tails"), &peer->tails)) {
        qb_log(LOG_WARNING,
               "%s sent an invalid list of the rows written during its switchover: this "
               "replica cannot prove that it has all writes",
               peer->state.node);
    }
}

static void take_drained(const struct resident *r, struct resident_drained *drained,
                         const json_t *message)
{
    TEXT(drained->generation, "generation");
    TEXT(drained->barrier, "barrier");
    message = json_object_get(message, "attachments");
    TEXT(drained->attachment, ovnha_instance_node(r));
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
    const char *node = ovnha_json_string(message, "node");
    const char *version = ovnha_json_string(message, "version");

    if (nodeid == r->peers->group->self) {
        return;
    }
    if (!version) {
        version = "(unknown)";
    }
    if (node && strverscmp(version, RESIDENT_OLDEST_PEER) < 0) {
        refuse(r, nodeid, node, version);
        return;
    }
    if (!is_valid(message)) {
        qb_log(
            LOG_WARNING,
            "invalid message from the daemon on node %u (expected protocol %d): install "
            "the same version of ovnha on all nodes",
            nodeid, RESIDENT_PROTOCOL);
        return;
    }
    if (ovnha_repl_parse(ovnha_json_string(message, "record"), &record, &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "%s sent an invalid replication state: %s", node, err.text);
        return;
    }
    ovnha_resident_hear_id(r, node, ovnha_json_string_or_empty(message, "member"), FLAG("serving"));
    ovnha_resident_learn_name(r, nodeid, node);
    peer = ovnha_resident_add_peer(r, node);
    if (peer) {
        peer->nodeid = nodeid;
        take_in(peer, message, &record);
        take_drained(r, &peer->drained, json_object_get(message, "drained"));
        forget_former_name(r, peer);
        ovnha_peers_note_heard(r, peer);
    }
    ovnha_sync_recall_failure(
        r, json_integer_value(json_object_get(json_object_get(message, "failures"),
                                              ovnha_instance_node(r))));
    if (peer) {
        ovnha_sync_hear_peer(r, peer);
    }
}

void ovnha_resident_lose(struct resident *r, uint32_t nodeid, bool has_exited)
{
    for (size_t i = 0; i < r->peers->n_peers; i++) {
        if (r->peers->peer[i].nodeid == nodeid) {
            r->peers->peer[i].state.present = r->peers->peer[i].state.blank = false;
            r->peers->peer[i].state.attachment[0] = '\0';
            r->peers->peer[i].state.confirmed[0] = '\0';
            r->peers->peer[i].barrier[0] = '\0';
            r->peers->peer[i].beat.ineligible = false;
            r->peers->peer[i].beat.claim = 0;
            ovnha_resident_tails_clear(&r->peers->peer[i].tails);
            ovnha_peers_note_lost(r, &r->peers->peer[i], has_exited);
        }
    }
}
