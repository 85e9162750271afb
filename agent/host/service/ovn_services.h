/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OVN_SERVICES_H
#define OVNHA_AGENT_HOST_OVN_SERVICES_H

#include "agent/base/context.h"
#include "service.h"

/* The services that ovn-ctl starts.  The descriptions borrow from `context`. */

struct ovnha_service ovnha_server_service(const struct ovnha_context *context, size_t i);
struct ovnha_service ovnha_northd_service(const struct ovnha_context *context);

/* Applies ovnha_service_prepare_start() to this process and to those of the services that
 * already run, which another agent may have started. */
void ovnha_ovn_services_adopt(const struct ovnha_context *context);

#endif
