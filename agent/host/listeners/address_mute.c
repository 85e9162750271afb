/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps this host from answering for an address. */
#include "address_mute.h"

#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include <linux/netfilter.h>
#include <linux/netfilter_arp.h>

#include <ovnha/spawn.h>

#include "agent/base/log.h"
#include "drop_table.h"

#define REMOVE_MS 5000

static struct ovnha_drop_table table_for(const char *resource, const char *address)
{
    if (strchr(address, ':')) {
        return (struct ovnha_drop_table){resource, NFPROTO_IPV6, NF_INET_LOCAL_OUT};
    }
    return (struct ovnha_drop_table){resource, NFPROTO_ARP, NF_ARP_OUT};
}

/* Requests count too: a neighbor updates its cache from their sender. */
enum ovnha_result ovnha_address_mute(const char *resource, const char *address, int *fd,
                                     struct ovnha_err *err)
{
    const struct ovnha_drop_table table = table_for(resource, address);
    const struct ovnha_drop_rule rule = {address, IPPROTO_ICMPV6};

    return ovnha_drop_table_create(&table, &rule, 1, fd, err);
}

void ovnha_address_unmute(const char *resource, const char *address, int fd)
{
    const struct ovnha_drop_table table = table_for(resource, address);

    ovnha_drop_table_delete(&table, fd);
}

void ovnha_address_remove(const char *address)
{
    const char *const argv[] = {"ip", "address", "flush", "to", address, nullptr};
    struct ovnha_spawn_result ran;
    struct ovnha_err err;

    if (ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran,
                        ovnha_deadline_after(ovnha_now(), REMOVE_MS), &err) == OVNHA_OK) {
        ovnha_log(LOG_WARNING, "removed the virtual IP %s from this node", address);
    } else {
        ovnha_log(LOG_ERR, "cannot remove the virtual IP %s: %s", address, err.text);
    }
}
