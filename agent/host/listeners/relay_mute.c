/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the relays from sending from a virtual IP that has left this host. */
#include "relay_mute.h"

#include <arpa/inet.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "libovnha/base/glob_prefix.h"
#include "libovnha/ovsdb/file_lock.h"
#include "relay_ports.h"

/* Interface indexes.  A socket that is bound to loopback has no route to other hosts. */
enum { UNBOUND = 0, LOOPBACK = 1 };

static bool is_session(int fd, const struct in6_addr *address,
                       const struct ovnha_relay_ports *ports, struct sockaddr_in6 *peer)
{
    struct sockaddr_in6 end = {0};
    socklen_t size = sizeof end;

    return getsockname(fd, (struct sockaddr *)&end, &size) == 0 &&
           end.sin6_family == AF_INET6 && IN6_ARE_ADDR_EQUAL(&end.sin6_addr, address) &&
           ovnha_relay_ports_have(ports, ntohs(end.sin6_port)) &&
           getpeername(fd, (struct sockaddr *)peer, &size) == 0;
}

static bool is_listed(const struct sockaddr_in6 *peer, const struct ovnha_client *client,
                      size_t n)
{
    char address[INET6_ADDRSTRLEN] = "";

    inet_ntop(AF_INET6, &peer->sin6_addr, address, sizeof address);
    for (size_t i = 0; i < n; i++) {
        if (client[i].port == ntohs(peer->sin6_port) &&
            strcmp(client[i].addr, address) == 0) {
            return true;
        }
    }
    return false;
}

/* A socket that is bound to another interface, such as a VRF, stays there. */
static void bind_to(int fd, int interface)
{
    int bound = UNBOUND;
    socklen_t size = sizeof bound;

    if (getsockopt(fd, SOL_SOCKET, SO_BINDTOIFINDEX, &bound, &size) == 0 &&
        bound <= LOOPBACK) {
        (void)setsockopt(fd, SOL_SOCKET, SO_BINDTOIFINDEX, &interface, sizeof interface);
    }
}

void ovnha_relay_mute(const struct ovnha_params *params,
                      const struct ovnha_client *client, size_t n)
{
    const struct ovnha_relay_ports ports = ovnha_relay_ports_find_all(params->ovn_rundir);
    struct in6_addr address;
    glob_t pidfiles = {0};

    if (inet_pton(AF_INET6, params->settings.master_ip, &address) != 1) {
        return;
    }
    /* Only unbinding needs CAP_NET_RAW, so nothing is bound without it. */
    const int raw = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_RAW);

    if (raw >= 0) {
        close(raw);
    } else if (n > 0) {
        return;
    }
    ovnha_glob_prefix(params->ovn_rundir, "/relay-*.pid", 0, &pidfiles);
    for (size_t i = 0; i < pidfiles.gl_pathc; i++) {
        struct ovnha_socket_walk walk =
            ovnha_socket_walk_begin(ovnha_pidfile_holder(pidfiles.gl_pathv[i]));

        for (int fd; (fd = ovnha_socket_walk_borrow(&walk, OVNHA_ANY_SOCKET)) >= 0;
             close(fd)) {
            struct sockaddr_in6 peer = {0};

            if (is_session(fd, &address, &ports, &peer)) {
                bind_to(fd, is_listed(&peer, client, n) ? LOOPBACK : UNBOUND);
            }
        }
        ovnha_socket_walk_end(&walk);
    }
    globfree(&pidfiles);
}

void ovnha_relay_unmute(const char *pidfile)
{
    struct ovnha_socket_walk walk =
        ovnha_socket_walk_begin(ovnha_pidfile_holder(pidfile));

    for (int fd; (fd = ovnha_socket_walk_borrow(&walk, OVNHA_ANY_SOCKET)) >= 0;
         close(fd)) {
        bind_to(fd, UNBOUND);
    }
    ovnha_socket_walk_end(&walk);
}

bool ovnha_relay_keep_alive(const struct ovnha_params *params, uint32_t inode)
{
    glob_t pidfiles = {0};
    bool is_set = false;

    ovnha_glob_prefix(params->ovn_rundir, "/relay-*.pid", 0, &pidfiles);
    for (size_t i = 0; i < pidfiles.gl_pathc; i++) {
        is_set |=
            ovnha_socket_keep_alive(ovnha_pidfile_holder(pidfiles.gl_pathv[i]), inode);
    }
    globfree(&pidfiles);
    return is_set;
}

bool ovnha_relay_is_muted(const struct ovnha_socket *session)
{
    return session->message->id.idiag_if == LOOPBACK;
}
