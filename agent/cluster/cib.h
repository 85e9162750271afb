/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_CIB_H
#define OVNHA_AGENT_CLUSTER_CIB_H

#include "provider.h"

/* What the helper reads in the CIB, and the record's copy there: a permanent crm_config
 * value, for everyone to see.
 *
 * The CIB takes writes on both sides of a partition and the side with the higher
 * epoch wins when it heals: it decides nothing by itself.  What it gives is one
 * order of writes among the members of a quorate partition. */

struct ovnha_cib;

/* For one resource.  The connection is made when it is first needed, and again
 * when it was lost.  That has no time limit, so the process needs one.
 * OVNHA_ERR_UNAVAILABLE when there is no CIB to talk to, OVNHA_ERR_LOST when the outcome
 * is unknown. */
struct ovnha_cib *ovnha_cib_new(const char *resource);
void ovnha_cib_free(struct ovnha_cib *cib);

/* *record does not exist when the CIB has none, and after a failure.  OVNHA_ERR_PROTOCOL
 * when the CIB has one that cannot be understood. */
enum ovnha_result ovnha_cib_read(struct ovnha_cib *cib, struct ovnha_repl_state *record,
                                 struct ovnha_err *err) OVNHA_MUST_USE;

/* Each call checks the CIB for changes, unless there is a snapshot.  That lasts until the
 * next one. */
enum ovnha_result ovnha_cib_take_snapshot(struct ovnha_cib *cib,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* A cluster property's text at the current time; "" when it is not set. */
enum ovnha_result ovnha_cib_property(struct ovnha_cib *cib, const char *name, char *value,
                                     size_t size, struct ovnha_err *err) OVNHA_MUST_USE;

/* The attribute `name` of `node`, or "". */
enum ovnha_result ovnha_cib_attribute(struct ovnha_cib *cib, const char *node,
                                      const char *name, char *value, size_t size,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* OVNHA_CIB_ADDRESS on that node. */
[[nodiscard]] enum ovnha_result ovnha_cib_address(struct ovnha_cib *cib, const char *node,
                                                  char *value, size_t size,
                                                  struct ovnha_err *err);

/* Whether Pacemaker manages the resource on `node`: not in maintenance, nor unmanaged.
 * *managed stays as it is after a failure. */
enum ovnha_result ovnha_cib_is_managed(struct ovnha_cib *cib, const char *node,
                                       bool *managed,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* What Pacemaker calls the nodes, by their ids: {ID: NAME}.  NULL after a failure. */
json_t *ovnha_cib_names(struct ovnha_cib *cib, struct ovnha_err *err);

/* The nodes that constraints bar from being promoted, as of ovnha_bans_read(); NULL
 * after a failure. */
json_t *ovnha_cib_bans(struct ovnha_cib *cib);

/* Write the configuration to `file`, without the state of the cluster and without what
 * `crm_resource --ban` has left: a node that is off, in standby, banned for now or where
 * a start has failed will be back. */
enum ovnha_result ovnha_cib_save_configuration(struct ovnha_cib *cib, const char *file,
                                               struct ovnha_err *err) OVNHA_MUST_USE;

enum ovnha_result ovnha_cib_node_state(struct ovnha_cib *cib, const char *node,
                                       struct ovnha_node_status *status,
                                       struct ovnha_err *err) OVNHA_MUST_USE;

/* Put `fresh` in the place of exactly `old`; OVNHA_ERR_CONFLICT when the CIB holds
 * anything else.  An `old` that does not exist means that there is none yet. */
enum ovnha_result ovnha_cib_swap(struct ovnha_cib *cib,
                                 const struct ovnha_repl_state *old,
                                 const struct ovnha_repl_state *fresh,
                                 struct ovnha_err *err) OVNHA_MUST_USE;

#endif
