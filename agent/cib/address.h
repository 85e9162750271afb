/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_ADDRESS_H
#define OVNHA_AGENT_CIB_ADDRESS_H

#include "config.h"

/* "fd00:0::1", "[fd00::1]" and "FD00::1" are equal.  False if either is invalid. */
bool ovnha_address_equal(const char *a, const char *b);

/* Whether `resource` is an address that must be on `node` if the primitive `db` is
 * promoted there.  That is a primitive with the parameter `ip`, if it is the only address
 * that `db` listens on, or if it is running, and it or its group is colocated with the
 * promoted role. */
bool ovnha_address_must_follow(const struct ovnha_config *config, const xmlNode *resource,
                               const xmlNode *db, const char *node, bool is_running);

/* The IPaddr or IPaddr2 resource that has the master_ip of the primitive `db` on `node`,
 * or NULL.  A cloned one does not count, because it is meant to be on several nodes. */
const xmlNode *ovnha_address_find(const struct ovnha_config *config, const char *db,
                                  const char *node);

/* Whether Pacemaker manages that resource on `node`, and runs it only with quorum. */
bool ovnha_address_needs_quorum(const struct ovnha_config *config, const xmlNode *address,
                                const char *node);

#endif
