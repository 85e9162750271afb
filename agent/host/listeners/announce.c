/* SPDX-License-Identifier: Apache-2.0 */
/* Sends a gratuitous ARP request, or an unsolicited neighbor advertisement. */
#include "announce.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>
#include <string.h>
#include <sys/ioctl.h>

#include "interface.h"
#include "libovnha/base/close.h"

/* Neighbors discard an advertisement with another hop limit. */
#define HOP_LIMIT 255

struct link {
    unsigned index;
    unsigned char mac[ETH_ALEN];
};

static bool read_link(const char name[IF_NAMESIZE], struct link *link)
{
    struct ifreq request = {0};
    const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    memcpy(request.ifr_name, name, sizeof request.ifr_name);
    const bool is_read = fd >= 0 && ioctl(fd, SIOCGIFHWADDR, &request) == 0;

    ovnha_close(fd);
    memcpy(link->mac, request.ifr_hwaddr.sa_data, sizeof link->mac);
    link->index = if_nametoindex(name);
    return is_read && request.ifr_hwaddr.sa_family == ARPHRD_ETHER;
}

/* Closes `fd`, which may be -1.  Returns 0 or an errno. */
static int send_once(int fd, const void *packet, size_t size, const void *to,
                     socklen_t to_size)
{
    const bool is_sent =
        fd >= 0 && sendto(fd, packet, size, MSG_DONTWAIT, to, to_size) >= 0;
    const int errnum = is_sent ? 0 : errno;

    ovnha_close(fd);
    return errnum;
}

static int announce_ipv4(const struct link *link, const struct in_addr *address)
{
    struct ether_arp request = {.ea_hdr = {.ar_hrd = htons(ARPHRD_ETHER),
                                           .ar_pro = htons(ETHERTYPE_IP),
                                           .ar_hln = ETH_ALEN,
                                           .ar_pln = sizeof *address,
                                           .ar_op = htons(ARPOP_REQUEST)}};
    struct sockaddr_ll everyone = {.sll_family = AF_PACKET,
                                   .sll_protocol = htons(ETHERTYPE_ARP),
                                   .sll_ifindex = (int)link->index,
                                   .sll_halen = ETH_ALEN};

    memset(everyone.sll_addr, 0xff, ETH_ALEN);
    memcpy(request.arp_sha, link->mac, sizeof request.arp_sha);
    memcpy(request.arp_spa, address, sizeof request.arp_spa);
    memcpy(request.arp_tpa, address, sizeof request.arp_tpa);
    return send_once(socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0), &request,
                     sizeof request, &everyone, sizeof everyone);
}

/* The kernel adds the checksum. */
static int announce_ipv6(const struct link *link, const struct in6_addr *address)
{
    static const int hop_limit = HOP_LIMIT;
    struct {
        struct nd_neighbor_advert header;
        struct nd_opt_hdr option;
        unsigned char mac[ETH_ALEN];
    } advertisement = {
        .option = {.nd_opt_type = ND_OPT_TARGET_LINKADDR, .nd_opt_len = 1}};
    const struct sockaddr_in6 everyone = {
        .sin6_family = AF_INET6,
        .sin6_addr.s6_addr = {0xff, 0x02, [15] = 1}, /* ff02::1 */
        .sin6_scope_id = link->index};
    const int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_ICMPV6);

    advertisement.header.nd_na_type = ND_NEIGHBOR_ADVERT;
    advertisement.header.nd_na_flags_reserved = ND_NA_FLAG_OVERRIDE;
    advertisement.header.nd_na_target = *address;
    memcpy(advertisement.mac, link->mac, sizeof advertisement.mac);
    if (fd >= 0) {
        (void)setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hop_limit,
                         sizeof hop_limit);
    }
    return send_once(fd, &advertisement, sizeof advertisement, &everyone,
                     sizeof everyone);
}

enum ovnha_result ovnha_announce_address(const char *address, struct ovnha_err *err)
{
    struct ovnha_interface interface = {.name = ""};
    struct in_addr ipv4;
    struct in6_addr ipv6;
    struct link link;
    int errnum = 0;

    ovnha_interface_find(address, &interface);
    if (!interface.had_address || !read_link(interface.name, &link)) {
        return OVNHA_OK;
    }
    if (inet_pton(AF_INET, address, &ipv4) == 1) {
        errnum = announce_ipv4(&link, &ipv4);
    } else if (inet_pton(AF_INET6, address, &ipv6) == 1) {
        errnum = announce_ipv6(&link, &ipv6);
    }
    if (errnum) {
        return ovnha_fail_errno(err, errnum, "cannot announce %s on %s", address,
                                interface.name);
    }
    return OVNHA_OK;
}
