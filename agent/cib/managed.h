/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_MANAGED_H
#define OVNHA_AGENT_CIB_MANAGED_H

#include "config.h"

/* Whether Pacemaker manages a resource on a node.  It does not if the cluster, the node
 * or the resource is in maintenance, or if the resource has is-managed=false.
 *
 * There are two inputs.  The daemon queries the CIB, which needs no new process.  The
 * agent and the command use the status XML that they already get from crm_mon.
 * tests/integration/test_managed_real.c compares the answers. */

/*
 * From the CIB.
 */

/* `node` may be "".  An unknown setting does not make the resource unmanaged, because an
 * unmanaged instance stays writable without quorum. */
bool ovnha_managed_in_cib(const struct ovnha_config *config, const char *resource,
                          const char *node);
/* The number of instances that Pacemaker promotes, as it is written; or NULL. */
const char *ovnha_promoted_max(const struct ovnha_config *config, const char *resource);

/*
 * From the output of "crm_mon --output-as=xml".  'status' is its root element.
 */

bool ovnha_status_in_maintenance_mode(const xmlNode *status);

/* For a node or a resource instance, including the clone, group or bundle that contains
 * it.  Does not consider the maintenance mode of the cluster. */
bool ovnha_status_element_is_managed(const xmlNode *element);

/* Considers the cluster, 'node', the containers of 'resource', and its instances on
 * 'node'.  A setting on the primitive thus has no effect where no instance runs. */
bool ovnha_managed_in_status(const xmlNode *status, const char *resource,
                             const char *node);

#endif
