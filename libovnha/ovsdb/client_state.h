/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_CLIENT_STATE_H
#define OVNHA_OVSDB_CLIENT_STATE_H

#include "jsonrpc_socket.h"

/* Internal: the types that <ovnha/ovsdb.h> and <ovnha/unixctl.h> leave opaque. */

struct ovnha_ovsdb {
    struct jsonrpc_socket sock;
    json_int_t next_id;
};

struct ovnha_unixctl {
    struct jsonrpc_socket sock;
    json_int_t next_id;
};

#endif
