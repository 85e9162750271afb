/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FENCING_REQUEST_H
#define OVNHA_AGENT_HOST_FENCING_REQUEST_H

#include "agent/base/context.h"

/* A node that cannot store a needed vote gets itself fenced by a failed stop.  The stop
 * runs without the daemon, so a runtime file tells it.  It fails only if the state
 * directory is still hung.  Without fencing, a failed stop would block the resource, so
 * there is no request. */

/* Logs a failure. */
void ovnha_fencing_request_set(const struct ovnha_context *context, bool exists);
bool ovnha_fencing_request_exists(const struct ovnha_context *context);

#endif
