/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_COPIES_SALVAGE_PLACES_H
#define OVNHA_CLI_COPIES_SALVAGE_PLACES_H

#include <ovnha/aside_store.h>

/* The agent stores the paths of the databases' files and sockets as it sees them.  If it
 * runs in a bundle, this replaces them with paths that are valid on the host. */
void ovnha_cli_localize_places(const char *resource, struct ovnha_aside_store *store);

#endif
