/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_BASE_CONTAINER_H
#define OVNHA_AGENT_BASE_CONTAINER_H

#include <jansson.h>

#include "context.h"
#include "ocf.h"

/* The container that this process runs in, and what its bundle has to provide. */

/* Whether `path` is on the container's own root file system, and is lost with it.  A
 * missing file counts as its directory.  False outside a container, and if unknown. */
bool ovnha_container_holds(const char *path);

/* Whether Pacemaker runs this operation in a container that is a guest node. */
bool ovnha_container_is_guest(void);

/* For a guest: logs how to make its bundle guarded. */
void ovnha_container_warn_unguarded(const struct ovnha_context *context);

/* Before the start of a proxied instance: fails if the bundle lacks something that safety
 * depends on, and logs whatever else it lacks.  Each message has the pcs command. */
enum ovnha_ocf ovnha_container_check(const struct ovnha_context *context,
                                     struct ovnha_err *err);

/* A new object {"missing-capabilities": [NAME...], "missing-mounts": [PATH...]}. */
json_t *ovnha_container_to_json(const struct ovnha_context *context);

#endif
