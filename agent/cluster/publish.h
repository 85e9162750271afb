/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CLUSTER_PUBLISH_H
#define OVNHA_AGENT_CLUSTER_PUBLISH_H

#include "agent/base/context.h"

/* As in pcmk_promotion_score_name(); the resource agents do not load libcrmcommon. */
#define OVNHA_SCORE_ATTRIBUTE "master-%s"

/* Set the promotion score.  attrd has no public API for updates, so this runs
 * attrd_updater. */
enum ovnha_result ovnha_publish_score(const struct ovnha_context *context, int score,
                                      ovnha_msec deadline,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* Set one of this resource's own node attributes: ovnha-RESOURCE-WHAT. */
enum ovnha_result ovnha_publish_attribute(const struct ovnha_context *context,
                                          const char *what, const char *value,
                                          ovnha_msec deadline,
                                          struct ovnha_err *err) OVNHA_MUST_USE;

/* Has attrd write all attributes to the CIB.  The DC erases those of a node whose controller
 * restarts, but before Pacemaker 3.0.2, attrd keeps them and ignores an unchanged value. */
enum ovnha_result ovnha_publish_again(ovnha_msec deadline, struct ovnha_err *err) OVNHA_MUST_USE;

#endif
