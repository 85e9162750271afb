/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_TLS_VERSIONS_H
#define OVNHA_AGENT_HOST_TLS_VERSIONS_H

#include "agent/base/server_options.h"

/* Open vSwitch 3.6 removed TLSv1 and TLSv1.1, and rejects a setting that names them.  An
 * upgraded node leaves them out of ssl_protocols instead of failing to start. */

/* Returns the valid setting `protocols` without those versions, or "TLSv1.2+" if it has
 * no other.  Returns NULL if it has neither of them. */
const char *ovnha_tls_versions_without_obsolete(const char *protocols);

/* Returns the value of ssl_protocols for the installed programs.  Runs them only if the
 * value names an obsolete version. */
const char *ovnha_tls_versions_in_force(const struct ovnha_server_options *options);

#endif
