/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the interface of the virtual IP, and reads its carrier. */
#include "interface.h"

#include <arpa/inet.h>
#include <glob.h>
#include <ifaddrs.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#define HAS_ADDRESS INT_MAX

struct address {
    int family;
    size_t size;
    unsigned char bytes[sizeof(struct in6_addr)];
};

static const unsigned char *bytes_of(const struct sockaddr *address, int family)
{
    return (const unsigned char *)address +
           (family == AF_INET ? offsetof(struct sockaddr_in, sin_addr)
                              : offsetof(struct sockaddr_in6, sin6_addr));
}

/* Returns HAS_ADDRESS, the prefix length of a subnet that contains `wanted`, or 0. */
static int match(const struct ifaddrs *entry, const struct address *wanted)
{
    if (!entry->ifa_addr || !entry->ifa_netmask || entry->ifa_flags & IFF_LOOPBACK ||
        entry->ifa_addr->sa_family != wanted->family) {
        return 0;
    }
    const unsigned char *own = bytes_of(entry->ifa_addr, wanted->family);
    const unsigned char *mask = bytes_of(entry->ifa_netmask, wanted->family);
    int length = 0;

    for (size_t i = 0; i < wanted->size; i++) {
        if ((own[i] ^ wanted->bytes[i]) & mask[i]) {
            return 0;
        }
        length += __builtin_popcount(mask[i]);
    }
    return memcmp(own, wanted->bytes, wanted->size) == 0 ? HAS_ADDRESS : length;
}

void ovnha_interface_find(const char *address, struct ovnha_interface *interface)
{
    const bool is_ipv6 = strchr(address, ':') != NULL;
    struct address wanted = {.family = is_ipv6 ? AF_INET6 : AF_INET,
                             .size = is_ipv6 ? sizeof(struct in6_addr)
                                             : sizeof(struct in_addr)};
    struct ifaddrs *list;

    if (inet_pton(wanted.family, address, wanted.bytes) != 1 || getifaddrs(&list) != 0) {
        return;
    }
    interface->had_address =
        interface->had_address && if_nametoindex(interface->name) != 0;
    int best = interface->had_address ? HAS_ADDRESS - 1 : 0;

    for (const struct ifaddrs *entry = list; entry; entry = entry->ifa_next) {
        const int quality = match(entry, &wanted);

        if (quality > best) {
            best = quality;
            interface->had_address = quality == HAS_ADDRESS;
            /* An IPv4 address can have a label, as "eth0:1". */
            snprintf(interface->name, sizeof interface->name, "%.*s",
                     (int)strcspn(entry->ifa_name, ":"), entry->ifa_name);
        }
    }
    freeifaddrs(list);
}

bool ovnha_interface_is_down(const struct ovnha_interface *interface)
{
    struct ifreq request = {0};
    const int fd =
        interface->name[0] ? socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0) : -1;

    if (fd < 0) {
        return false;
    }
    memcpy(request.ifr_name, interface->name, sizeof request.ifr_name);
    const bool is_down =
        ioctl(fd, SIOCGIFFLAGS, &request) == 0 && !(request.ifr_flags & IFF_RUNNING);

    close(fd);
    return is_down;
}

unsigned ovnha_interface_count_down_ports(const struct ovnha_interface *interface)
{
    char pattern[64 + IF_NAMESIZE];
    glob_t found = {0};
    unsigned n = 0;

    snprintf(pattern, sizeof pattern, "/sys/class/net/%s/{,lower_*/}lower_*",
             interface->name);
    (void)glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        struct ovnha_interface port;

        snprintf(port.name, sizeof port.name, "%s",
                 strrchr(found.gl_pathv[i], '/') + strlen("/lower_"));
        n += ovnha_interface_is_down(&port);
    }
    globfree(&found);
    return n;
}
