/* SPDX-License-Identifier: Apache-2.0 */
/* Finds other machines that answer for an address. */
#include "address_probe.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/endpoint.h>

#define WAIT_MS 300

struct probe {
    int family;
    unsigned char address[sizeof(struct in6_addr)];
    struct ifaddrs *interfaces;
    int index; /* of the interface */
};

/* The option follows the message, with its type and its length in units of 8 bytes. */
struct neighbor_message {
    struct nd_neighbor_solicit head; /* an advertisement has the same layout */
    unsigned char option, length, mac[ETH_ALEN];
};

static const unsigned char *bytes_of(const struct sockaddr *address)
{
    const void *any = address;

    return address->sa_family == AF_INET
               ? (const unsigned char *)&((const struct sockaddr_in *)any)->sin_addr
               : ((const struct sockaddr_in6 *)any)->sin6_addr.s6_addr;
}

static bool is_in_subnet(const struct probe *probe, const struct ifaddrs *one)
{
    bool is = one->ifa_addr && one->ifa_netmask &&
              one->ifa_addr->sa_family == probe->family &&
              !(one->ifa_flags & (IFF_LOOPBACK | IFF_NOARP));

    for (size_t i = 0; is && i < (probe->family == AF_INET ? 4 : 16); i++) {
        is = !((bytes_of(one->ifa_addr)[i] ^ probe->address[i]) &
               bytes_of(one->ifa_netmask)[i]);
    }
    return is;
}

/* The link address of the first interface with the index or the MAC address, or NULL. */
static const struct sockaddr_ll *find_link(const struct probe *probe, int index,
                                           const unsigned char *mac)
{
    for (const struct ifaddrs *one = probe->interfaces; one; one = one->ifa_next) {
        const struct sockaddr_ll *link = (const void *)one->ifa_addr;

        if (link && link->sll_family == AF_PACKET && link->sll_halen == ETH_ALEN &&
            (mac ? memcmp(link->sll_addr, mac, ETH_ALEN) == 0
                 : link->sll_ifindex == index)) {
            return link;
        }
    }
    return NULL;
}

/* A request without a sender address changes no cache (RFC 5227). */
static int send_arp(const struct probe *probe, const unsigned char *mac)
{
    struct sockaddr_ll to = {.sll_family = AF_PACKET,
                             .sll_protocol = htons(ETH_P_ARP),
                             .sll_ifindex = probe->index,
                             .sll_halen = ETH_ALEN};
    struct ether_arp request = {.ea_hdr = {htons(ARPHRD_ETHER), htons(ETH_P_IP), ETH_ALEN,
                                           sizeof request.arp_tpa, htons(ARPOP_REQUEST)}};
    const int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    memset(to.sll_addr, 0xff, ETH_ALEN);
    memcpy(request.arp_sha, mac, ETH_ALEN);
    memcpy(request.arp_tpa, probe->address, sizeof request.arp_tpa);
    if (fd >= 0 && bind(fd, (const void *)&to, sizeof to) == 0) {
        (void)sendto(fd, &request, sizeof request, 0, (const void *)&to, sizeof to);
    }
    return fd;
}

static int send_solicitation(const struct probe *probe, const unsigned char *mac)
{
    struct sockaddr_in6 to = {.sin6_family = AF_INET6,
                              .sin6_scope_id = (uint32_t)probe->index};
    struct neighbor_message request = {.option = ND_OPT_SOURCE_LINKADDR, .length = 1};
    const int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_ICMPV6), hops = 255;

    inet_pton(AF_INET6, "ff02::1:ff00:0", &to.sin6_addr);
    memcpy(to.sin6_addr.s6_addr + 13, probe->address + 13, 3);
    request.head.nd_ns_type = ND_NEIGHBOR_SOLICIT;
    memcpy(&request.head.nd_ns_target, probe->address, sizeof probe->address);
    memcpy(request.mac, mac, ETH_ALEN);
    if (fd >= 0 &&
        setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops) == 0) {
        (void)sendto(fd, &request, sizeof request, 0, (const void *)&to, sizeof to);
    }
    return fd;
}

/* Returns false if the packet is not an answer for the address. */
static bool receive(const struct probe *probe, int fd, unsigned char mac[ETH_ALEN])
{
    union {
        struct neighbor_message nd;
        struct ether_arp arp;
    } in;

    memset(&in, 0, sizeof in);
    (void)!recv(fd, &in, sizeof in, MSG_DONTWAIT);
    if (probe->family == AF_INET) {
        memcpy(mac, in.arp.arp_sha, ETH_ALEN);
        return in.arp.arp_op == htons(ARPOP_REPLY) &&
               memcmp(in.arp.arp_spa, probe->address, sizeof in.arp.arp_spa) == 0;
    }
    memcpy(mac, in.nd.mac, ETH_ALEN);
    return in.nd.head.nd_ns_type == ND_NEIGHBOR_ADVERT &&
           in.nd.option == ND_OPT_TARGET_LINKADDR &&
           memcmp(&in.nd.head.nd_ns_target, probe->address, sizeof probe->address) == 0;
}

/* Returns the number of other machines that have answered, apart from the `ignored`. */
static size_t collect(const struct probe *probe, int fd, const char *ignored,
                      char claimants[OVNHA_CLI_CLAIMANTS_SIZE])
{
    const ovnha_msec deadline = ovnha_deadline_after(ovnha_now(), WAIT_MS);
    struct pollfd wait = {.fd = fd, .events = POLLIN};
    size_t n = 0;

    while (!ovnha_deadline_passed(deadline, ovnha_now()) &&
           poll(&wait, 1, (int)ovnha_deadline_left(deadline, ovnha_now())) > 0) {
        const size_t used = strlen(claimants);
        unsigned char m[ETH_ALEN];
        char text[3 * ETH_ALEN];

        if (!receive(probe, fd, m) || find_link(probe, 0, m)) {
            continue;
        }
        snprintf(text, sizeof text, "%02x:%02x:%02x:%02x:%02x:%02x", m[0], m[1], m[2],
                 m[3], m[4], m[5]);
        if (!strstr(claimants, text) && !strstr(ignored, text)) {
            snprintf(claimants + used, OVNHA_CLI_CLAIMANTS_SIZE - used, "%s%s",
                     n++ ? ", " : "", text);
        }
    }
    return n;
}

static size_t ask(const struct probe *probe, const char *ignored,
                  char claimants[OVNHA_CLI_CLAIMANTS_SIZE])
{
    const struct sockaddr_ll *link = find_link(probe, probe->index, NULL);
    const int fd = !link                      ? -1
                   : probe->family == AF_INET ? send_arp(probe, link->sll_addr)
                                              : send_solicitation(probe, link->sll_addr);

    if (fd < 0) {
        return 0;
    }
    const size_t n = collect(probe, fd, ignored, claimants);

    close(fd);
    return n;
}

/* A machine that also answers for this node's own address is a router or a cloud's proxy.
 */
static void find_proxies(struct probe probe, char proxies[OVNHA_CLI_CLAIMANTS_SIZE])
{
    const size_t size = probe.family == AF_INET ? 4 : 16;

    for (const struct ifaddrs *one = probe.interfaces; one; one = one->ifa_next) {
        if (is_in_subnet(&probe, one) &&
            memcmp(bytes_of(one->ifa_addr), probe.address, size) != 0) {
            memcpy(probe.address, bytes_of(one->ifa_addr), size);
            (void)ask(&probe, "", proxies);
            return;
        }
    }
}

/* Returns whether it has succeeded.  The caller then frees probe->interfaces. */
static bool prepare(const char *address, struct probe *probe)
{
    char canonical[OVNHA_ADDR_SIZE];
    enum ovnha_family family;

    *probe = (struct probe){0};
    if (ovnha_addr_parse(address, canonical, &family, NULL) != OVNHA_OK ||
        getifaddrs(&probe->interfaces) != 0) {
        return false;
    }
    probe->family = family == OVNHA_IPV6 ? AF_INET6 : AF_INET;
    inet_pton(probe->family, canonical, probe->address);
    for (const struct ifaddrs *one = probe->interfaces; one && !probe->index;
         one = one->ifa_next) {
        probe->index = is_in_subnet(probe, one) ? (int)if_nametoindex(one->ifa_name) : 0;
    }
    return true;
}

void ovnha_cli_find_claimants(const char *address, bool is_remote,
                              char claimants[OVNHA_CLI_CLAIMANTS_SIZE])
{
    char proxies[OVNHA_CLI_CLAIMANTS_SIZE] = "";
    struct probe probe;

    claimants[0] = '\0';
    if (!prepare(address, &probe)) {
        return;
    }
    find_proxies(probe, proxies);
    if (ask(&probe, proxies, claimants) <= (size_t)is_remote) {
        claimants[0] = '\0';
    }
    freeifaddrs(probe.interfaces);
}

bool ovnha_cli_neighbor_answers(const char *address)
{
    char machines[OVNHA_CLI_CLAIMANTS_SIZE] = "";
    struct probe probe;

    if (!prepare(address, &probe)) {
        return false;
    }
    const size_t n = ask(&probe, "", machines);

    freeifaddrs(probe.interfaces);
    return n > 0;
}
