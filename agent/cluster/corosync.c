/* SPDX-License-Identifier: Apache-2.0 */
/* Corosync's list of nodes, and calls to it while it is busy. */
#include "corosync.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cmap.h>

#include <ovnha/text.h>

#define TRIES    200
#define PAUSE_MS 5

bool ovnha_corosync_is_busy(int error)
{
    return error == CS_ERR_TRY_AGAIN || error == CS_ERR_QUEUE_FULL;
}

bool ovnha_corosync_again(int error, int *tries)
{
    if (!ovnha_corosync_is_busy(error) || *tries == TRIES) {
        return false;
    }
    ++*tries;
    poll(NULL, 0, PAUSE_MS);
    return true;
}

/* The libraries say CS_ERR_LIBRARY when they find no socket of corosync's, and
 * CS_ERR_NOT_EXIST when it would be a file, as in a bundle (libqb's
 * force-filesystem-sockets). */
enum ovnha_result ovnha_corosync_fail(struct ovnha_err *err, int error, const char *doing)
{
    const bool absent = error == CS_ERR_LIBRARY || error == CS_ERR_NOT_EXIST;

    return ovnha_fail(err,
                      absent                          ? OVNHA_ERR_UNAVAILABLE
                      : ovnha_corosync_is_busy(error) ? OVNHA_ERR_TIMEOUT
                                                      : OVNHA_ERR_SYSTEM,
                      "cannot %s: %s", doing, cs_strerror((cs_error_t)error));
}

/*
 * The node list.  Keys are nodelist.node.INDEX.{nodeid,name,ringN_addr}, and
 * nodelist.local_node_pos is this node's index (corosync.conf(5), cmap_keys(7)).
 */

/* Absent is not an error: the value stays as it is. */
static cs_error_t get_text(cmap_handle_t cmap, const char *key, char *text, size_t size)
{
    char *value = NULL;
    cs_error_t error;
    int tries = 0;

    do {
        error = cmap_get_string(cmap, key, &value);
    } while (ovnha_corosync_again(error, &tries));
    if (error == CS_OK && !ovnha_text_copy(text, size, value)) {
        error = CS_ERR_NAME_TOO_LONG;
    }
    free(value);
    return error == CS_ERR_NOT_EXIST ? CS_OK : error;
}

static cs_error_t get_number(cmap_handle_t cmap, const char *key, uint32_t *number)
{
    cs_error_t error;
    int tries = 0;

    do {
        error = cmap_get_uint32(cmap, key, number);
    } while (ovnha_corosync_again(error, &tries));
    return error == CS_ERR_NOT_EXIST ? CS_OK : error;
}

/* Keys of one node follow each other, in any order. */
static cs_error_t take_key(cmap_handle_t cmap, const char *key, unsigned *index,
                           struct ovnha_listed_nodes *nodes)
{
    char what[CMAP_KEYNAME_MAXLEN + 1];
    unsigned at, link;
    struct ovnha_listed_node *node;

    if (sscanf(key, "nodelist.node.%u.%s", &at, what) != 2) {
        return CS_OK;
    }
    if (nodes->n == 0 || at != *index) {
        if (nodes->n == OVNHA_NODES_MAX) {
            return CS_ERR_TOO_BIG;
        }
        nodes->n++;
        *index = at;
    }
    node = &nodes->node[nodes->n - 1];
    if (strcmp(what, "nodeid") == 0) {
        return get_number(cmap, key, &node->id);
    }
    if (strcmp(what, "name") == 0) {
        return get_text(cmap, key, node->name, sizeof node->name);
    }
    return sscanf(what, "ring%u_addr", &link) == 1 && link < OVNHA_LINKS_MAX
               ? get_text(cmap, key, node->link[link], sizeof node->link[link])
               : CS_OK;
}

/* What has no address on any link is no node to corosync either. */
static void drop_unlinked(struct ovnha_listed_nodes *nodes)
{
    static const char none[sizeof nodes->node[0].link];
    size_t n = 0;

    for (size_t i = 0; i < nodes->n; i++) {
        if (memcmp(nodes->node[i].link, none, sizeof none) != 0) {
            nodes->node[n++] = nodes->node[i];
        }
    }
    nodes->n = n;
}

/* All of them or none: a majority of a part of the nodes is none. */
static cs_error_t get_nodes(cmap_handle_t cmap, struct ovnha_listed_nodes *nodes)
{
    cmap_iter_handle_t iter;
    char key[CMAP_KEYNAME_MAXLEN + 1];
    unsigned index = 0;
    cs_error_t error = cmap_iter_init(cmap, "nodelist.node.", &iter);

    if (error != CS_OK) {
        return error;
    }
    while (error == CS_OK &&
           (error = cmap_iter_next(cmap, iter, key, NULL, NULL)) == CS_OK) {
        error = take_key(cmap, key, &index, nodes);
    }
    cmap_iter_finalize(cmap, iter);
    drop_unlinked(nodes);
    return error == CS_ERR_NO_SECTIONS ? CS_OK : error;
}

static cs_error_t get_self(cmap_handle_t cmap, uint32_t *id)
{
    uint32_t at = UINT32_MAX;
    char key[CMAP_KEYNAME_MAXLEN + 1];
    const cs_error_t error = get_number(cmap, "nodelist.local_node_pos", &at);

    snprintf(key, sizeof key, "nodelist.node.%u.nodeid", at);
    return error == CS_OK ? get_number(cmap, key, id) : error;
}

enum ovnha_result ovnha_corosync_nodes(struct ovnha_listed_nodes *nodes,
                                       struct ovnha_err *err)
{
    cmap_handle_t cmap;
    cs_error_t error;
    int tries = 0;

    memset(nodes, 0, sizeof *nodes);
    do {
        error = cmap_initialize(&cmap);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return ovnha_corosync_fail(err, error, "read corosync's node list");
    }
    error = get_nodes(cmap, nodes);
    error = error == CS_OK ? get_self(cmap, &nodes->self) : error;
    cmap_finalize(cmap);
    if (error == CS_ERR_TOO_BIG) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL,
                          "corosync's node list has more than %d nodes, which this "
                          "version does not support",
                          OVNHA_NODES_MAX);
    }
    /* It was there a moment ago: not what OVNHA_ERR_UNAVAILABLE says. */
    if (error != CS_OK) {
        return ovnha_fail(err, OVNHA_ERR_LOST, "cannot read corosync's node list: %s",
                          cs_strerror(error));
    }
    return nodes->n > 0
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_PROTOCOL, "corosync's node list is empty");
}
