/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_OVSDB_UNIX_BIND_H
#define OVNHA_OVSDB_UNIX_BIND_H

/* Like bind(2).  As in ovsdb-server, `path` may be longer than sun_path. */
int ovnha_unix_bind(int fd, const char *path);

#endif
