/* SPDX-License-Identifier: Apache-2.0 */
/* Picks some of the hosts whose clients use the virtual IP. */
#include "remote_clients.h"

#include <string.h>

#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "libovnha/base/socket_diag.h"

struct search {
    const struct ovnha_client_side *side;
    struct ovnha_ping *hosts; /* in descending order, so that unused ones come last */
    size_t max;
};

/* A listener on "::" accepts IPv4 too. */
static const char *unmapped(const char *address)
{
    return strchr(address, '.') && strchr(address, ':') ? strrchr(address, ':') + 1
                                                        : address;
}

/* Packets that the other node loses do not show whose cable is bad. */
static bool is_node(const struct ovnha_client_side *side, const char *address)
{
    for (size_t i = 0; i < OVNHA_LINKS_MAX; i++) {
        if (strcmp(side->peer[i], address) == 0) {
            return true;
        }
    }
    return ovnha_client_address_is_here(address);
}

static void insert(const struct search *search, const char *address)
{
    for (size_t i = 0; i < search->max; i++) {
        struct ovnha_ping *place = &search->hosts[i];
        const int order = strcmp(address, place->address);

        if (order < 0) {
            continue;
        }
        if (order > 0 && !is_node(search->side, address)) {
            memmove(place + 1, place, (search->max - i - 1) * sizeof *place);
            ovnha_text_copy(place->address, sizeof place->address, address);
        }
        return;
    }
}

static bool take_socket(const struct ovnha_socket *socket, void *aux)
{
    const struct search *search = aux;

    if (strcmp(unmapped(socket->local), search->side->virtual_ip) == 0) {
        insert(search, unmapped(socket->remote));
    }
    return true;
}

size_t ovnha_remote_clients(const struct ovnha_client_side *side,
                            struct ovnha_ping hosts[], size_t max)
{
    static const unsigned char families[] = {AF_INET, AF_INET6};
    struct search search = {side, hosts, max};
    size_t n = 0;

    memset(hosts, 0, max * sizeof *hosts);
    for (size_t i = 0; i < sizeof families; i++) {
        struct ovnha_diag_question question;

        ovnha_diag_ask_for(&question, families[i], OVNHA_TCP_ESTABLISHED, NLM_F_DUMP);
        ovnha_diag_query(&question, take_socket, &search);
    }
    for (size_t i = 0; i < max; i++) {
        n += hosts[i].address[0] != '\0';
    }
    return n;
}
