/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_PROTOCOL_VOTERS_H
#define OVNHA_PROTOCOL_VOTERS_H

#include <stddef.h>

#include <ovnha/record.h>

/* A voter is a node whose copy of the replication state counts toward a majority.
 *
 * A voter is identified by a random ID that is stored next to its state file, because a
 * host can be renamed and a Corosync node ID can be reused. */

struct ovnha_voter {
    char node[OVNHA_NODE_SIZE];
    char id[OVNHA_UUID_SIZE]; /* "": identified by its name only */
};

struct ovnha_voters {
    size_t n;
    struct ovnha_voter voter[OVNHA_NODES_MAX];
};

/* Compares the ID if the voter has one, otherwise the name. */
bool ovnha_voter_is(const struct ovnha_voter *voter, const char *node, const char *id);

/* Whether ovnha_voter_is() holds for any of the voters. */
bool ovnha_voters_have(const struct ovnha_voters *voters, const char *node,
                       const char *id);

/* Ignores the order, and the names of voters that have an ID. */
bool ovnha_voters_same(const struct ovnha_voters *a, const struct ovnha_voters *b);

const struct ovnha_voter *ovnha_voters_find(const struct ovnha_voters *voters,
                                            const char *node);
const struct ovnha_voter *ovnha_voters_find_id(const struct ovnha_voters *voters,
                                               const char *id);

/* Replaces a voter with the same name.  Does nothing if the set is full. */
void ovnha_voters_put(struct ovnha_voters *voters, const char *node, const char *id);
void ovnha_voters_remove(struct ovnha_voters *voters, const char *node);

#endif
