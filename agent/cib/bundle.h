/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_BUNDLE_H
#define OVNHA_AGENT_CIB_BUNDLE_H

#include <libxml/tree.h>

/* Bundles in the status XML of crm_mon and crm_simulate.  All strings belong to the
 * document. */

/* Whether `element` is an instance of `resource`, such as "ovndb" or "ovndb:2". */
bool ovnha_status_is_instance(const xmlNode *element, const char *resource);

/* The <bundle> below `status` that contains `resource`, or NULL. */
const xmlNode *ovnha_bundle_find(const xmlNode *status, const char *resource);
/* The node that runs a <replica>'s container, or "". */
const char *ovnha_bundle_replica_host(const xmlNode *replica);
/* The node that runs the container of `guest`, which is in a <replica> below `status`.
 * "" if it is stopped or is not a guest. */
const char *ovnha_bundle_host_of(const xmlNode *status, const char *guest);
/* Whether `node` is the guest of a <replica> below `status`. */
bool ovnha_bundle_is_guest(const xmlNode *status, const char *node);

#endif
