/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_PROXY_CONTROL_H
#define OVNHA_AGENT_PROXY_CONTROL_H

#include "wire.h"

/* Starts, checks and stops the cluster proxy (server.h) of the resource in `context`. */

/* /run/ovnha-proxy.RESOURCE, for the files that the container must not replace. */
void ovnha_proxy_directory(const struct ovnha_context *context,
                           char path[OVNHA_PATH_SIZE]);
void ovnha_proxy_pidfile(const struct ovnha_context *context,
                         char path[OVNHA_WIRE_PATH_SIZE]);

/* On the host.  OVNHA_ERR_UNAVAILABLE: the proxy is not running. */
[[nodiscard]] enum ovnha_result ovnha_proxy_check(const struct ovnha_context *context,
                                                  struct ovnha_err *err);
/* Replaces a proxy that does not respond.  OVNHA_ERR_UNAVAILABLE: there is no Corosync.
 */
[[nodiscard]] enum ovnha_result ovnha_proxy_start(const struct ovnha_context *context,
                                                  struct ovnha_err *err);
[[nodiscard]] enum ovnha_result ovnha_proxy_stop(const struct ovnha_context *context,
                                                 struct ovnha_err *err);

/* In the container: waits until the proxy responds. */
[[nodiscard]] enum ovnha_result ovnha_proxy_await(const struct ovnha_context *context,
                                                  ovnha_msec deadline,
                                                  struct ovnha_err *err);

#endif
