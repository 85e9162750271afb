/* SPDX-License-Identifier: Apache-2.0 */
/* Judges this host's cables by their carriers, and by pings to the witness and some
 * clients. */
#include "own_path.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>

#include "agent/state/writer.h"
#include "ping.h"

#define N_LOST_PINGS 2 /* a sound path can lose one */

/* The quorum device kills a heuristic after half its timeout: 250 ms in the fast profile.
 */
#define PING_MS 150

/* The quorum device runs the heuristic at most once a second, but an interruption of half
 * that time can split the ring. */
#define SAMPLE_EVERY_MS 300
#define N_LATER_SAMPLES 3

/* A flapping cable works between its faults. */
#define DISTRUST_MS 20000

/* A host that stays connected without answering well for so long ignores or limits pings.
 */
#define IGNORING_MS 60000

/* The last host of a kind that has answered well. */
struct answer {
    char address[INET6_ADDRSTRLEN];
    json_int_t at;
};

/* Times are 0 if there was no such event since the boot. */
struct history {
    json_int_t n_carriers;
    struct answer witness, client;
    json_int_t failed_at;
};

#define LAYOUT "{s:i,s:I,s:[s,I],s:[s,I],s:I}"

static struct history load(const char *path)
{
    json_auto_t *json = json_load_file(path, 0, nullptr);
    struct history history;
    const char *witness, *client;
    int format;

    if (json_unpack(json, LAYOUT, "format", &format, "carriers", &history.n_carriers,
                    "witness", &witness, &history.witness.at, "client", &client,
                    &history.client.at, "failed", &history.failed_at) != 0) {
        return (struct history){};
    }
    ovnha_text_copy(history.witness.address, sizeof history.witness.address, witness);
    ovnha_text_copy(history.client.address, sizeof history.client.address, client);
    return history;
}

/* Without the file, only the present sample counts. */
static void store(const char *path, const struct history *history)
{
    json_auto_t *json =
        json_pack(LAYOUT, "format", OVNHA_STATE_FORMAT(OVNHA_STATE_OWN_PATH), "carriers",
                  history->n_carriers, "witness", history->witness.address,
                  history->witness.at, "client", history->client.address,
                  history->client.at, "failed", history->failed_at);

    (void)!ovnha_state_write_json(OVNHA_STATE_OWN_PATH, path, json, JSON_COMPACT,
                                  nullptr);
}

/* Ports of virtual machines and containers have at most a link-local address. */
static bool is_routable(const struct sockaddr *address)
{
    if (!address) {
        return false;
    }
    if (address->sa_family == AF_INET6) {
        return !IN6_IS_ADDR_LINKLOCAL(&((const struct sockaddr_in6 *)address)->sin6_addr);
    }
    return address->sa_family == AF_INET;
}

/* An IPv4 address can have a label, as "eth0:1". */
static json_int_t count_carriers(void)
{
    json_auto_t *names = json_object();
    struct ifaddrs *list = nullptr;

    (void)!getifaddrs(&list);
    for (const struct ifaddrs *entry = list; entry; entry = entry->ifa_next) {
        if (is_routable(entry->ifa_addr) && entry->ifa_flags & IFF_RUNNING) {
            json_object_setn_nocheck(names, entry->ifa_name,
                                     strcspn(entry->ifa_name, ":"), json_true());
        }
    }
    freeifaddrs(list);
    return (json_int_t)json_object_size(names);
}

static bool is_within(ovnha_msec time, int ms)
{
    return time && !ovnha_deadline_passed(time + ms, ovnha_now());
}

/* One host that answers well shows that this host's cable is sound.  Only one that used
 * to can show the opposite. */
static bool all_lose_packets(const struct ovnha_ping pings[], size_t n,
                             struct answer *last)
{
    bool misses_answers = false;

    for (size_t i = 0; i < n; i++) {
        if (OVNHA_N_PINGS - pings[i].n_replies < N_LOST_PINGS) {
            ovnha_text_copy(last->address, sizeof last->address, pings[i].address);
            last->at = ovnha_now();
            return false;
        }
        misses_answers |= strcmp(pings[i].address, last->address) == 0;
    }
    return misses_answers && is_within(last->at, IGNORING_MS);
}

/* Samples can overlap, so the file is read only after the wait for the replies. */
bool ovnha_own_path_is_sound(const char *root, const char *witness,
                             const struct ovnha_client_side *side)
{
    struct ovnha_ping pings[OVNHA_PINGED_MAX] = {};
    struct ovnha_ping *clients = &pings[1];
    const size_t n_clients = ovnha_remote_clients(side, clients, OVNHA_PINGED_MAX - 1);
    char path[OVNHA_PATH_SIZE];

    ovnha_text_copy(pings[0].address, sizeof pings[0].address, witness);
    ovnha_ping(pings, 1 + n_clients, PING_MS);

    struct history history =
        load(ovnha_state_path(root, OVNHA_STATE_OWN_PATH, nullptr, path));
    const json_int_t n_carriers = count_carriers();
    const bool has_lost_carrier = n_carriers < history.n_carriers;
    const bool misses_witness = all_lose_packets(pings, 1, &history.witness);
    const bool misses_clients = all_lose_packets(clients, n_clients, &history.client);

    history.n_carriers = n_carriers;
    if (has_lost_carrier || misses_witness || misses_clients) {
        history.failed_at = ovnha_now();
    }
    store(path, &history);
    return !is_within(history.failed_at, DISTRUST_MS);
}

void ovnha_own_path_keep_sampling(const char *root, const char *witness,
                                  const struct ovnha_client_side *side)
{
    const struct timespec pause = {.tv_nsec = SAMPLE_EVERY_MS * 1000000L};

    if (fork() != 0) {
        return;
    }
    for (int i = 0; i < N_LATER_SAMPLES; i++) {
        nanosleep(&pause, nullptr);
        if (!ovnha_own_path_is_sound(root, witness, side)) {
            break;
        }
    }
    _exit(EXIT_SUCCESS);
}
