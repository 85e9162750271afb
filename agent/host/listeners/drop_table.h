/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_LISTENERS_DROP_TABLE_H
#define OVNHA_AGENT_HOST_LISTENERS_DROP_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/err.h>

/* The nftables table "ovnha-RESOURCE" of one family. */
struct ovnha_drop_table {
    const char *resource;
    uint8_t family; /* NFPROTO_* */
    unsigned hook;
};

struct ovnha_drop_rule {
    const char *source; /* a numeric address */
    uint8_t protocol;   /* ignored for ARP */
};

/* The table belongs to the socket *fd, so the kernel removes it when the process ends.
 * That needs Linux 5.12 and CAP_NET_ADMIN.  It has room for eight rules. */
[[nodiscard]] enum ovnha_result
ovnha_drop_table_create(const struct ovnha_drop_table *table,
                        const struct ovnha_drop_rule *rules, size_t n, int *fd,
                        struct ovnha_err *err);
/* Also closes `fd`. */
void ovnha_drop_table_delete(const struct ovnha_drop_table *table, int fd);

#endif
