/* SPDX-License-Identifier: Apache-2.0 */
/* Tells programs who is the active, and where clients reach it, whenever that changes. */
#include "private.h"

#include <string.h>

#include <ovnha/endpoint.h>
#include <ovnha/text.h>

#include "agent/resident/membership.h"
#include "agent/resident/peers.h"

/* Another one when a key goes or changes its meaning. */
#define SCHEMA 1

/* From when the group has settled to the active's next beat. */
#define NEXT_BEAT_MS 1000

/* The helper of an active may be replaced while its servers go on: what it said last
 * counts for as long as its host is there. */
static bool serves(const struct resident *r, const char *node)
{
    const struct resident_peer *peer = ovnha_resident_peer(r, node);

    return strcmp(node, ovnha_instance_node(r)) == 0 ? ovnha_resident_may_acknowledge(r)
                                                     : peer && peer->beat.serves;
}

/* That nobody serves, a helper knows only when the others had time to say that they do.
 */
static bool is_known(const struct resident *r, const char *active)
{
    return active ||
           (ovnha_peers_settled_at(r) &&
            ovnha_deadline_passed(ovnha_peers_settled_at(r) + NEXT_BEAT_MS, ovnha_now()));
}

/* Where somebody has configured it to be, or else by corosync's first link, as replicas
 * reach it; NULL: it is not known. */
static const char *address_of(const struct resident *r, const char *node)
{
    const struct ovnha_node_list *given = &r->context->params.node_addresses;
    const struct ovnha_cluster_node *known =
        ovnha_nodes_find(ovnha_membership_nodes(r), node);

    for (size_t i = 0; i < given->n; i++) {
        if (strcmp(given->node[i].name, node) == 0) {
            return given->node[i].addr;
        }
    }
    return known && known->link[0].addr[0] ? known->link[0].addr : NULL;
}

/* Without master_ip clients go to the active itself. */
static json_t *address_to_json(const struct resident *r, size_t i, const char *active)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    const struct ovnha_db_settings *db = &settings->db[i];
    const char *addr = settings->master_ip;
    char method[OVNHA_METHOD_SIZE];

    if (active && !addr[0]) {
        addr = address_of(r, active);
    }
    if (!active || !addr) {
        return json_null();
    }
    ovnha_method_active(method, db->protocol, addr, db->port);
    return json_string(method);
}

static void write_where(const struct resident *r, const char *active,
                        char text[RESIDENT_WHERE_SIZE])
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    json_t *addresses = json_object(), *where;

    for (size_t i = 0; i < settings->n_dbs; i++) {
        json_object_set_new(addresses, settings->db[i].database->name,
                            address_to_json(r, i, active));
    }
    where = json_pack("{s:i,s:s,s:s,s:s?,s:o}", "schema", SCHEMA, "resource",
                      settings->resource, "node", ovnha_instance_node(r), "active",
                      active, "addresses", addresses);
    const size_t length = json_dumpb(where, text, RESIDENT_WHERE_SIZE, 0);

    text[length < RESIDENT_WHERE_SIZE ? length : 0] = '\0';
    json_decref(where);
}

void ovnha_resident_tell_where(struct resident *r)
{
    struct resident_where *where = &r->reporting->where;
    const char *active =
        serves(r, ovnha_sync_record(r)->active) ? ovnha_sync_record(r)->active : NULL;
    const bool known = is_known(r, active);
    char text[RESIDENT_WHERE_SIZE];
    size_t n = 0;

    if (where->n_waiters == 0) {
        return;
    }
    write_where(r, active, text);
    for (size_t i = 0; i < where->n_waiters; i++) {
        struct resident_waiter *waiter = &where->waiter[i];
        const bool has_news = known && strcmp(waiter->known, text) != 0;

        if (has_news || !ovnha_request_is_awaited(waiter->request)) {
            ovnha_request_reply(waiter->request, text);
        } else {
            where->waiter[n++] = *waiter;
        }
    }
    where->n_waiters = n;
}

void ovnha_resident_say_where(struct resident *r, struct ovnha_request *request,
                              const char *known)
{
    struct resident_where *where = &r->reporting->where;

    if (where->n_waiters == RESIDENT_WAITERS_MAX) {
        ovnha_request_refuse(
            request, "too many programs are watching for role changes: stop some of "
                     "them");
        return;
    }
    struct resident_waiter *waiter = &where->waiter[where->n_waiters++];

    waiter->request = request;
    ovnha_text_copy(waiter->known, sizeof waiter->known, known);
    ovnha_resident_tell_where(r);
}

void ovnha_resident_end_where(struct resident *r)
{
    for (size_t i = 0; i < r->reporting->where.n_waiters; i++) {
        ovnha_request_refuse(r->reporting->where.waiter[i].request,
                             "the ovnha daemon is stopping");
    }
    r->reporting->where.n_waiters = 0;
}
