/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_OPEN_FILE_H
#define OVNHA_AGENT_HOST_OPEN_FILE_H

#include <sys/stat.h>

#include <ovnha/facts.h>

/* Whether the server that holds 'pidfile' has 'file' open.  OVNHA_UNKNOWN if no server
 * runs or it cannot be inspected. */
enum ovnha_tristate ovnha_server_has_open(const char *pidfile, const struct stat *file);

#endif
