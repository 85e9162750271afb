/* SPDX-License-Identifier: Apache-2.0 */
/* Compares every pair of lasting faults on two nodes with doing nothing.
 *
 * Each port is judged alone, so a move must not trade one database for the other.  Doing
 * nothing means that Pacemaker acts on no score of a node whose servers run.
 *
 * The pairs are numbered.  OVNHA_TEST_PAIRS=STEP[:FIRST] runs every STEP-th one, and
 * OVNHA_TEST_FAULT=TEXT only those with a fault whose name contains TEXT. */
#include "faults.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "disks.h"
#include "stories.h"

/* All times are in seconds. */
#define SWITCHOVERS 4   /* the pauses of a move and of its reversal */
#define STILL       70  /* without a role change; a busy port counts as failed after 60 */
#define TRIAL       150 /* for a new active node to be reached, or to give way */
#define RUN_MAX     600

#define SINGLES_MAX 128
#define USUAL_STEP  487 /* a prime, so that the sample has different faults */

struct moment {
    struct service service;
    bool is_on_trial; /* a node was promoted, whose fault nothing could show */
};

struct run_record {
    int n;
    bool has_moved;
    struct moment moment[RUN_MAX];
};

/*
 * The pairs.
 */

static size_t list_faults(struct timed_fault faults[SINGLES_MAX])
{
    size_t n = 0;

    for (enum fault_kind kind = 0; kind < N_FAULT_KINDS; kind++) {
        const bool has_ports = kind <= TAKEN_PORTS || kind == CRASH;
        const unsigned last_host = kind == UNMANAGED_ADDRESS ? 1 : 2;

        if (kind == STALLED_RUNTIME_DIRECTORY) {
            continue; /* it cannot last, because no timeout is simulated */
        }
        for (unsigned host = 1; host <= last_host; host++) {
            for (unsigned ports = has_ports ? NB : BOTH; ports <= BOTH; ports++) {
                assert(n < SINGLES_MAX);
                faults[n++] = (struct timed_fault){kind, host, has_ports ? ports : 0,
                                                   .until = kind == CRASH ? 1 : FOR_GOOD};
            }
        }
    }
    return n;
}

static bool is_of_relay(const struct timed_fault *fault)
{
    return fault->kind >= STOPPED_RELAY && fault->kind <= HUNG_RELAY;
}

static struct sequence make_pair(const struct timed_fault *a, const struct timed_fault *b)
{
    const unsigned ports = BOTH | (is_of_relay(a) || is_of_relay(b) ? RELAY : 0);

    return (struct sequence){.seed = 2,
                             .n_hosts = 2,
                             .mode = SYNCHRONOUS,
                             .variations = NORTHBOUND_ONLY,
                             .ports = ports,
                             .staying = ports,
                             .arriving = ports,
                             .database_bytes = 1000000,
                             .n_faults = 2,
                             .fault = {*a, *b}};
}

/*
 * A run.
 */

/* A replica does not listen for clients, so only a promotion tests these. */
static bool has_hidden_fault(const struct host *host)
{
    const struct path *path = path_of(host);

    return path->blocked || path->dropped;
}

/* A node whose disks hang is fenced, and cannot take the role back if the promotion
 * reveals a fault of the other node. */
static bool has_no_way_back(const struct host *first)
{
    const struct host *other = &hosts[first == hosts];
    const bool fails_promotion = other->failing_step && !other->write_ms;

    return first->write_ms && (has_hidden_fault(other) || fails_promotion);
}

/* A run outlasts a trial, or it could not show that the role fails to return. */
static bool has_settled(int calm, bool has_moved)
{
    return calm >= (has_moved && !are_all_served() ? TRIAL + 2 * SWITCHOVERS : STILL);
}

/* A `length` of 0 ends the run when nothing is going to change any more. */
static void run_pair(const struct sequence *pair, bool may_move, int length,
                     struct run_record *run)
{
    const struct host *first = begin_sequence(pair, may_move);
    const struct host *active = first;
    int calm = 0, trial = 0;

    run->has_moved = false;
    for (run->n = 0; run->n < (length ? length : RUN_MAX); run->n++) {
        if (!length && has_settled(calm, run->has_moved)) {
            break;
        }
        const unsigned changes = count_role_changes();

        apply_faults(pair, run->n);
        pass(1000);
        calm = count_role_changes() == changes ? calm + 1 : 0;
        run->has_moved |= calm == 0;
        active = promoted_host() ? promoted_host() : active;
        const bool is_tried = active != first && has_hidden_fault(active);

        trial += is_tried;
        const bool is_on_trial = (is_tried && trial <= TRIAL) || has_no_way_back(first);

        run->moment[run->n] = (struct moment){service_now(), is_on_trial};
    }
    tear_down_clients(NULL);
}

/*
 * The comparison.
 */

static bool is_worse(struct service moved, struct service unmoved, unsigned port)
{
    const unsigned lost =
        (unmoved.staying & ~moved.staying) | (unmoved.arriving & ~moved.arriving);

    return (lost & port) != 0;
}

static int count_worse(const struct run_record *run, const struct run_record *unmoved,
                       unsigned port)
{
    int worse = 0;

    for (int second = 0; second < run->n; second++) {
        const struct moment *now = &run->moment[second];

        worse += !now->is_on_trial &&
                 is_worse(now->service, unmoved->moment[second].service, port);
    }
    return worse;
}

/* The replica must take over from a hung disk, because the databases come first.  If it
 * has no working relay, that port alone may be served worse. */
static bool is_excused(const struct sequence *pair, unsigned port)
{
    const struct timed_fault *disk = &pair->fault[0], *relay = &pair->fault[1];
    const bool active_hangs = disk->kind == HUNG_DISK && hits(disk, &hosts[0]);
    const bool replica_lacks_relay = is_of_relay(relay) && hits(relay, &hosts[1]);

    return port == RELAY && active_hangs && replica_lacks_relay;
}

static bool is_never_worse(const struct sequence *pair)
{
    static const char *const names[N_PORTS] = {"nb", "sb", "privileged", "relay"};
    static struct run_record run, unmoved;
    bool is_good = true;

    run_pair(pair, true, 0, &run);
    if (!run.has_moved) {
        return true;
    }
    run_pair(pair, false, run.n, &unmoved);
    for (unsigned i = 0; i < N_PORTS; i++) {
        const int worse = count_worse(&run, &unmoved, 1U << i);

        if (worse > SWITCHOVERS && !is_excused(pair, 1U << i)) {
            printf("# %s is served worse than by doing nothing, for %d of %d s\n",
                   names[i], worse, run.n);
            is_good = false;
        }
    }
    return is_good;
}

static bool is_selected(const struct sequence *pair)
{
    const char *text = getenv("OVNHA_TEST_FAULT");

    return !text || strstr(name_fault(pair->fault[0].kind), text) ||
           strstr(name_fault(pair->fault[1].kind), text);
}

/* Unlike abort(), this removes the hosts' directories. */
static void exit_on_abort(int signal_number)
{
    (void)signal_number;
    exit(EXIT_FAILURE); // NOLINT(bugprone-signal-handler,cert-*): only abort() raises it
}

/* A broken promise ends its process, so each pair has one of its own. */
static bool passes(const struct sequence *pair)
{
    int status;

    fflush(NULL);
    const pid_t child = fork();

    assert_true(child >= 0);
    if (child == 0) {
        setenv("CMOCKA_TEST_ABORT", "1", 1); /* or it would go on to the next test */
        signal(SIGABRT, exit_on_abort);
        exit(is_never_worse(pair) ? EXIT_SUCCESS : EXIT_FAILURE);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    return status == 0;
}

static void test_pairs_of_faults(void **state)
{
    const char *given = getenv("OVNHA_TEST_PAIRS");
    char *end = NULL;
    const unsigned long step = given ? strtoul(given, &end, 10) : USUAL_STEP;
    const unsigned long first = end && *end == ':' ? strtoul(end + 1, NULL, 10) : 0;
    struct timed_fault faults[SINGLES_MAX];
    const size_t n = list_faults(faults);
    unsigned number = 0, n_run = 0, n_bad = 0;

    (void)state;
    if (step == 0) {
        fail_msg("OVNHA_TEST_PAIRS: expected STEP[:FIRST]");
        return;
    }
    for (size_t a = 0; a < n; a++) {
        for (size_t b = a + 1; b < n; b++, number++) {
            const struct sequence pair = make_pair(&faults[a], &faults[b]);

            if (number % step != first % step || !is_selected(&pair)) {
                continue;
            }
            printf("# pair %u\n", number);
            print_sequence(&pair);
            if (!passes(&pair)) {
                printf("# pair %u has failed\n", number);
                n_bad++;
            }
            n_run++;
        }
    }
    printf("# %u of %u pairs were run, and %u failed\n", n_run, number, n_bad);
    assert_int_not_equal(n_run, 0);
    assert_int_equal(n_bad, 0);
}

static const struct CMUnitTest tests[] = {cmocka_unit_test(test_pairs_of_faults)};

const struct stories pair_tests = {tests, 1};
