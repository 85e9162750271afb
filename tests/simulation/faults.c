/* SPDX-License-Identifier: Apache-2.0 */
/* Draws a sequence of faults, and applies it to the hosts. */
#include "faults.h"

#include <errno.h>
#include <stdio.h>

#include "disks.h"
#include "stories.h"

#define BOOT_MS 30000 /* of a host that was fenced */

static const char *const names[N_FAULT_KINDS] = {
    [BLOCKED_PORTS] = "new connections are dropped",
    [DROPPED_PORTS] = "all traffic is dropped",
    [CLIENTS_ONLY_PORTS] = "only clients are admitted",
    [TAKEN_PORTS] = "another program listens",
    [BLIND_OBSERVER] = "blind observer",
    [LOST_NETWORK] = "lost client network",
    [LOST_CARRIER] = "lost carrier",
    [OTHER_CA] = "another CA",
    [EXPIRED_FILES] = "expired certificate",
    [EXPIRED_IN_SERVERS] = "the servers hold an expired certificate",
    [SERVER_ONLY_CERTIFICATE] = "certificate for servers only",
    [WRONG_KEY] = "the key file does not match",
    [FULL_DISK] = "full disk",
    [HUNG_DISK] = "hung disk",
    [CRASH] = "crash",
    [FULL_RUN] = "full /run",
    [FAILING_PROMOTION] = "failing promotion",
    [BAN] = "ban",
    [LOST_HOST] = "lost host",
    [UNMANAGED_ADDRESS] = "unmanaged address",
    [FAILING_GATE] = "failing gate",
    [STOPPED_RELAY] = "stopped relay",
    [CUT_OFF_RELAY] = "cut-off relay",
    [HUNG_RELAY] = "hung relay",
    [FAILED_STATE_DIRECTORY] = "failed state directory",
    [STALLED_STATE_DIRECTORY] = "stalled state directory",
    [FULL_RUNTIME_DIRECTORY] = "full runtime directory",
    [STALLED_RUNTIME_DIRECTORY] = "stalled runtime directory",
};

/*
 * Drawing.
 */

static uint64_t random_state;

/* SplitMix64, which gives unrelated sequences for consecutive seeds. */
static unsigned draw(size_t n)
{
    uint64_t z = random_state += 0x9e3779b97f4a7c15;

    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return (unsigned)((z ^ z >> 31) % n);
}

/* Never the empty set. */
static unsigned draw_subset(unsigned set)
{
    unsigned subset;

    do {
        subset = draw(set + 1) & set;
    } while (!subset);
    return subset;
}

/* Faults of single ports are the most varied, and a crash meets every other fault, so
 * they are drawn more often. */
static enum fault_kind draw_kind(const struct sequence *sequence)
{
    for (;;) {
        const unsigned n = draw(N_GENERAL_KINDS + 6);
        const enum fault_kind kind = n < N_GENERAL_KINDS       ? n
                                     : n < N_GENERAL_KINDS + 2 ? CRASH
                                                               : n % 2;

        if ((kind != FAILING_GATE || sequence->mode) &&
            (kind < STOPPED_RELAY || sequence->ports & RELAY)) {
            return kind;
        }
    }
}

/* The first host is active at the start.  A fault that all hosts share, as after a change
 * by configuration management, is one that no move can cure. */
static unsigned draw_hosts(const struct sequence *sequence, enum fault_kind kind)
{
    const unsigned all = (1U << sequence->n_hosts) - 1, choice = draw(3);

    if (choice == 0) {
        return 1;
    }
    if (kind == LOST_HOST || kind == BAN) {
        return 1U << draw(sequence->n_hosts);
    }
    return choice == 1 ? all : draw_subset(all);
}

static enum fault_kind draw_directory_kind(void)
{
    return N_GENERAL_KINDS + draw(N_FAULT_KINDS - N_GENERAL_KINDS);
}

static void add_fault(struct sequence *sequence, int from, bool is_of_directory)
{
    static const int durations[] = {3, 25, 70, FOR_GOOD, FOR_GOOD};
    struct timed_fault *fault = &sequence->fault[sequence->n_faults++];
    int duration = durations[draw(sizeof durations / sizeof durations[0])];

    fault->kind = is_of_directory ? draw_directory_kind() : draw_kind(sequence);
    fault->hosts = draw_hosts(sequence, fault->kind);
    if (fault->kind <= TAKEN_PORTS) {
        fault->ports =
            draw_subset(sequence->ports & ~(fault->kind == TAKEN_PORTS ? RELAY : 0));
    } else if (fault->kind == CRASH) {
        fault->ports = draw_subset(BOTH);
        duration = 1;
    } else if (fault->kind == STALLED_RUNTIME_DIRECTORY) {
        duration = 1 + (int)draw(RUNTIME_STALL_MAX_S);
    }
    fault->from = from;
    fault->until = duration == FOR_GOOD ? FOR_GOOD : from + duration;

    const int change = duration == FOR_GOOD ? from : fault->until;

    if (change > sequence->last_change) {
        sequence->last_change = change;
    }
}

struct sequence draw_sequence(unsigned seed, unsigned variations)
{
    static const int pauses[] = {0, 2, 10, 40, 70};
    struct sequence sequence = {.seed = seed, .n_hosts = 2 + seed % 2, .ports = BOTH};

    random_state = seed;
    sequence.variations = variations;
    sequence.mode = draw(4) && variations & NOT_DURABLE ? ASYNCHRONOUS : SYNCHRONOUS;
    sequence.ports |= draw(3) ? 0 : PRIVILEGED;
    sequence.ports |= draw(2) ? 0 : RELAY;
    sequence.staying =
        draw(2) ? sequence.ports & ~PRIVILEGED : draw(ALL_PORTS + 1) & sequence.ports;
    sequence.arriving = !draw(3) || !sequence.staying ? draw_subset(sequence.ports) : 0;
    sequence.route_ms = draw(4) ? 0 : 20000;
    const unsigned n_faults = 2 + draw(FAULTS_MAX - 1);
    const unsigned of_directory =
        variations & WITH_DIRECTORY_FAULTS ? draw(n_faults) : n_faults;
    int from = 0;

    for (unsigned i = 0; i < n_faults; i++) {
        add_fault(&sequence, from, i == of_directory);
        from += pauses[draw(sizeof pauses / sizeof pauses[0])];
    }
    sequence.database_bytes = draw(2) ? 1000000 : 20000000;
    return sequence;
}

/*
 * Printing.
 */

const char *name_fault(enum fault_kind kind)
{
    return names[kind];
}

static void print_set(const char *title, unsigned set, const char *const members[],
                      size_t n)
{
    printf("%s", set ? title : "");
    for (size_t i = 0; i < n; i++) {
        if (set >> i & 1) {
            printf(" %s", members[i]);
        }
    }
}

void print_sequence(const struct sequence *sequence)
{
    static const char *const ports[N_PORTS] = {"nb", "sb", "privileged", "relay"};
    static const char *const nodes[HOSTS_MAX] = {"node1", "node2", "node3"};

    printf("# %zu hosts, %ssynchronous, route %d ms", sequence->n_hosts,
           sequence->mode ? "" : "a", sequence->route_ms);
    printf("%s", sequence->variations & NORTHBOUND_ONLY ? ", Northbound only" : "");
    printf("%s", sequence->variations & NOT_DURABLE ? ", not durable" : "");
    printf(", %d MB", (int)(sequence->database_bytes / 1000000));
    print_set("; ports:", sequence->ports, ports, N_PORTS);
    print_set("; clients stay on:", sequence->staying, ports, N_PORTS);
    print_set("; clients arrive on:", sequence->arriving, ports, N_PORTS);
    for (size_t i = 0; i < sequence->n_faults; i++) {
        const struct timed_fault *fault = &sequence->fault[i];

        printf("\n#   from %d s", fault->from);
        if (fault->until != FOR_GOOD) {
            printf(" to %d s", fault->until);
        }
        printf(": %s", names[fault->kind]);
        print_set(" on", fault->ports, ports, N_PORTS);
        print_set(" at", fault->hosts, nodes, HOSTS_MAX);
    }
    printf("\n");
}

/*
 * Applying.
 */

bool hits(const struct timed_fault *fault, const struct host *host)
{
    return fault->kind == UNMANAGED_ADDRESS || fault->hosts >> (host - hosts) & 1;
}

unsigned crashes_at(const struct sequence *sequence, const struct host *host, int second)
{
    unsigned ports = 0;

    for (size_t i = 0; i < sequence->n_faults; i++) {
        const struct timed_fault *fault = &sequence->fault[i];

        if (fault->kind == CRASH && fault->from == second && hits(fault, host)) {
            ports |= fault->ports;
        }
    }
    return ports;
}

static void apply_to_path(struct path *path, const bool has[], const unsigned ports[])
{
    *path = (struct path){
        .blocked = ports[BLOCKED_PORTS],
        .dropped = has[LOST_NETWORK] ? ALL_PORTS : ports[DROPPED_PORTS],
        .clients_only = ports[CLIENTS_ONLY_PORTS],
        .taken = ports[TAKEN_PORTS],
        .is_blind = has[BLIND_OBSERVER] || has[LOST_NETWORK],
        .lacks_carrier = has[LOST_CARRIER],
        .has_other_ca = has[OTHER_CA],
        .has_expired = has[EXPIRED_FILES],
        .holds_expired = has[EXPIRED_IN_SERVERS],
        .is_server_only = has[SERVER_ONLY_CERTIFICATE],
        .relay = has[STOPPED_RELAY]   ? RELAY_STOPPED
                 : has[HUNG_RELAY]    ? RELAY_HUNG
                 : has[CUT_OFF_RELAY] ? RELAY_CUT_OFF
                                      : RELAY_SOUND,
    };
}

static bool has_booted(const struct host *host)
{
    return !host->fenced_at || ovnha_now() >= host->fenced_at + BOOT_MS;
}

static void apply_to_host(struct host *host, const bool has[])
{
    static const struct ovnha_step opening = {.kind = OVNHA_STEP_OPEN_CLIENTS};
    static const struct ovnha_step starting = {.kind = OVNHA_STEP_START_SERVER};

    if (has[LOST_HOST] && host->is_on) {
        power_off(host);
    } else if (!has[LOST_HOST] && !host->is_on && has_booted(host)) {
        power_on(host);
    }
    host->has_taken_port = has[TAKEN_PORTS];
    host->has_unusable_key = has[WRONG_KEY];
    host->has_full_disk = has[FULL_DISK];
    host->write_ms = has[HUNG_DISK] ? FOR_GOOD * 1000 : 0;
    host->has_full_run = has[FULL_RUN];
    /* A write cannot both fail at once and never return. */
    host->state_directory =
        has[FAILED_STATE_DIRECTORY]
            ? (struct directory_fault){EIO, false}
            : (struct directory_fault){0, has[STALLED_STATE_DIRECTORY]};
    host->runtime_directory = (struct directory_fault){
        has[FULL_RUNTIME_DIRECTORY] ? ENOSPC : 0, has[STALLED_RUNTIME_DIRECTORY]};
    host->failing_step = has[HUNG_DISK]           ? &starting
                         : has[FAILING_PROMOTION] ? &opening
                                                  : NULL;
    host->managed.is_banned = has[BAN];
    host->cannot_start_gate = has[FAILING_GATE];
    host->obstacle = has[FAILING_GATE] ? "the gate cannot start" : NULL;
    if (has[FAILING_GATE] && host->gate[0].pid) {
        kill_gates(host);
    }
}

void apply_faults(const struct sequence *sequence, int second)
{
    for (size_t h = 0; h < n_hosts; h++) {
        bool has[N_FAULT_KINDS] = {false};
        unsigned ports[N_FAULT_KINDS] = {0};

        for (size_t i = 0; i < sequence->n_faults; i++) {
            const struct timed_fault *fault = &sequence->fault[i];

            if (hits(fault, &hosts[h]) && fault->from <= second &&
                second < fault->until) {
                has[fault->kind] = true;
                ports[fault->kind] |= fault->ports;
            }
        }
        apply_to_path(path_of(&hosts[h]), has, ports);
        apply_to_host(&hosts[h], has);
        clients.is_address_unmanaged = has[UNMANAGED_ADDRESS];
        for (size_t db = 0; db < DATABASES; db++) {
            if (ports[CRASH] >> db & 1 && hosts[h].world.server[db].process != GONE) {
                kill_server(&hosts[h], db);
            }
        }
    }
}
