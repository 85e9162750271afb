/* SPDX-License-Identifier: Apache-2.0 */
/* Creates and deletes an nftables table that drops packets. */
#include "drop_table.h"

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <netinet/if_ether.h>
#include <netinet/ip.h>
#include <netinet/ip6.h>
#include <stdio.h>
#include <string.h>

#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>

#include "libovnha/base/close.h"

#define CHAIN "filter"

/* One transaction of nftables.  Its library is under the GPL, and its program cannot
 * leave a table to the process that has called it. */
struct batch {
    alignas(struct nlmsghdr) char bytes[8192];
    size_t size;
    struct nlmsghdr *message; /* the last one */
    uint8_t family;
    char table[NFT_TABLE_MAXNAMELEN];
};

static void *append(struct batch *batch, const void *data, size_t size)
{
    assert(batch->size + NLMSG_ALIGN(size) <= sizeof batch->bytes);
    char *place = memcpy(batch->bytes + batch->size, data, size);

    batch->size += NLMSG_ALIGN(size);
    batch->message->nlmsg_len += NLMSG_ALIGN(size);
    return place;
}

static void add_message(struct batch *batch, uint16_t type, uint16_t flags)
{
    const struct nlmsghdr header = {.nlmsg_type = type,
                                    .nlmsg_flags = NLM_F_REQUEST | flags};
    const struct nfgenmsg subsystem = {.nfgen_family = batch->family,
                                       .res_id = htons(NFNL_SUBSYS_NFTABLES)};

    batch->message = (void *)(batch->bytes + batch->size);
    append(batch, &header, sizeof header);
    append(batch, &subsystem, sizeof subsystem);
}

static void add_bytes(struct batch *batch, uint16_t type, const void *data, size_t size)
{
    const struct nlattr header = {(uint16_t)(sizeof header + size), type};

    append(batch, &header, sizeof header);
    append(batch, data, size);
}

static void add_text(struct batch *batch, uint16_t type, const char *text)
{
    add_bytes(batch, type, text, strlen(text) + 1);
}

static void add_number(struct batch *batch, uint16_t type, uint32_t number)
{
    add_bytes(batch, type, &(uint32_t){htonl(number)}, sizeof number);
}

/* Opens a nested attribute.  end_nest() closes it. */
static struct nlattr *begin_nest(struct batch *batch, uint16_t type)
{
    const struct nlattr header = {.nla_type = NLA_F_NESTED | type};

    return append(batch, &header, sizeof header);
}

static void end_nest(const struct batch *batch, struct nlattr *nest)
{
    nest->nla_len = (uint16_t)(batch->bytes + batch->size - (char *)nest);
}

/* The first attribute of a table, a chain and a rule is the name of the table. */
static void add_command(struct batch *batch, uint16_t command, uint16_t flags)
{
    add_message(batch, NFNL_SUBSYS_NFTABLES << 8 | command, flags);
    add_text(batch, NFTA_TABLE_NAME, batch->table);
}

struct expression {
    struct nlattr *element, *data;
};

static struct expression begin_expression(struct batch *batch, const char *name)
{
    struct nlattr *element = begin_nest(batch, NFTA_LIST_ELEM);

    add_text(batch, NFTA_EXPR_NAME, name);
    return (struct expression){element, begin_nest(batch, NFTA_EXPR_DATA)};
}

static void end_expression(const struct batch *batch, struct expression expression)
{
    end_nest(batch, expression.data);
    end_nest(batch, expression.element);
}

/* The rule continues only if the network header has these bytes at `offset`. */
static void add_match(struct batch *batch, size_t offset, const void *bytes, size_t size)
{
    const struct expression load = begin_expression(batch, "payload");

    add_number(batch, NFTA_PAYLOAD_DREG, NFT_REG_1);
    add_number(batch, NFTA_PAYLOAD_BASE, NFT_PAYLOAD_NETWORK_HEADER);
    add_number(batch, NFTA_PAYLOAD_OFFSET, (uint32_t)offset);
    add_number(batch, NFTA_PAYLOAD_LEN, (uint32_t)size);
    end_expression(batch, load);

    const struct expression compare = begin_expression(batch, "cmp");

    add_number(batch, NFTA_CMP_SREG, NFT_REG_1);
    add_number(batch, NFTA_CMP_OP, NFT_CMP_EQ);
    struct nlattr *value = begin_nest(batch, NFTA_CMP_DATA);

    add_bytes(batch, NFTA_DATA_VALUE, bytes, size);
    end_nest(batch, value);
    end_expression(batch, compare);
}

static void add_drop(struct batch *batch)
{
    const struct expression drop = begin_expression(batch, "immediate");

    add_number(batch, NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT);
    struct nlattr *value = begin_nest(batch, NFTA_IMMEDIATE_DATA);
    struct nlattr *verdict = begin_nest(batch, NFTA_DATA_VERDICT);

    add_number(batch, NFTA_VERDICT_CODE, NF_DROP);
    end_nest(batch, verdict);
    end_nest(batch, value);
    end_expression(batch, drop);
}

static void add_chain(struct batch *batch, unsigned hook_number)
{
    add_command(batch, NFT_MSG_NEWCHAIN, NLM_F_CREATE);
    add_text(batch, NFTA_CHAIN_NAME, CHAIN);
    add_text(batch, NFTA_CHAIN_TYPE, "filter");
    struct nlattr *hook = begin_nest(batch, NFTA_CHAIN_HOOK);

    add_number(batch, NFTA_HOOK_HOOKNUM, hook_number);
    add_number(batch, NFTA_HOOK_PRIORITY, 0);
    end_nest(batch, hook);
}

static void add_rule(struct batch *batch, const struct ovnha_drop_rule *rule)
{
    add_command(batch, NFT_MSG_NEWRULE, NLM_F_CREATE);
    add_text(batch, NFTA_RULE_CHAIN, CHAIN);
    struct nlattr *expressions = begin_nest(batch, NFTA_RULE_EXPRESSIONS);
    struct in6_addr bytes = {};

    if (inet_pton(AF_INET, rule->source, &bytes) == 1) {
        const bool is_arp = batch->family == NFPROTO_ARP;

        if (!is_arp) {
            add_match(batch, offsetof(struct iphdr, protocol), &rule->protocol, 1);
        }
        add_match(batch,
                  is_arp ? offsetof(struct ether_arp, arp_spa)
                         : offsetof(struct iphdr, saddr),
                  &bytes, sizeof(struct in_addr));
    } else {
        inet_pton(AF_INET6, rule->source, &bytes);
        add_match(batch, offsetof(struct ip6_hdr, ip6_nxt), &rule->protocol, 1);
        add_match(batch, offsetof(struct ip6_hdr, ip6_src), &bytes, sizeof bytes);
    }
    add_drop(batch);
    end_nest(batch, expressions);
}

static void begin_batch(struct batch *batch, const struct ovnha_drop_table *table)
{
    *batch = (struct batch){.family = table->family};
    snprintf(batch->table, sizeof batch->table, "ovnha-%s", table->resource);
    add_message(batch, NFNL_MSG_BATCH_BEGIN, 0);
}

/* Returns 0 or an errno value.  The kernel replies at once, and only to an error. */
static int commit(struct batch *batch, int fd)
{
    struct {
        struct nlmsghdr header;
        struct nlmsgerr result;
    } reply;

    add_message(batch, NFNL_MSG_BATCH_END, 0);
    if (send(fd, batch->bytes, batch->size, 0) < 0) {
        return errno;
    }
    return recv(fd, &reply, sizeof reply, MSG_DONTWAIT) > 0 ? -reply.result.error : 0;
}

enum ovnha_result ovnha_drop_table_create(const struct ovnha_drop_table *table,
                                          const struct ovnha_drop_rule *rules, size_t n,
                                          int *fd, struct ovnha_err *err)
{
    struct batch batch;

    begin_batch(&batch, table);
    add_command(&batch, NFT_MSG_NEWTABLE, NLM_F_CREATE | NLM_F_EXCL);
    add_number(&batch, NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
    add_chain(&batch, table->hook);
    for (size_t i = 0; i < n; i++) {
        add_rule(&batch, &rules[i]);
    }
    *fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_NETFILTER);
    const int errnum = *fd < 0 ? errno : commit(&batch, *fd);

    if (errnum) {
        ovnha_close(*fd);
        return ovnha_fail_errno(err, errnum, "cannot create the nftables table %s",
                                batch.table);
    }
    return OVNHA_OK;
}

/* Closing is not enough, because a child process may have inherited the socket. */
void ovnha_drop_table_delete(const struct ovnha_drop_table *table, int fd)
{
    struct batch batch;

    begin_batch(&batch, table);
    add_command(&batch, NFT_MSG_DELTABLE, 0);
    (void)commit(&batch, fd);
    ovnha_close(fd);
}
