/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the replication protocol that the daemon runs; see doc/development/protocol.md.
 *
 * Every row of `explorations`, `synchronous`, `slow_cib` and `histories` must satisfy the
 * invariants.  Every row of `mutations` removes one rule and must violate them, which
 * shows that the model can detect the fault.
 *
 * The rows of `explorations` run in the product's default mode, which is synchronous and
 * durable, and again in asynchronous mode.  The other rows state their mode.
 *
 *   test_model                        the bounds of ./bootstrap check
 *   test_model sample N EVENTS SEED   print N walks for tests/field/test-model-traces
 *
 * OVNHA_MODEL_STATES    states per breadth-first search
 * OVNHA_MODEL_WALKS     random walks per exploration
 * OVNHA_MODEL_VERBOSE   print the state after each step of a trace
 * OVNHA_TEST_ONLY       run only the rows whose name matches this pattern */

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "explore.h"

#define STATES_DEFAULT  100000
#define WALKS_DEFAULT   500
#define WALK_LENGTH     150
#define WALKS_PER_RESET 100 /* fewer than would exhaust the record numbers */
#define MUTATION_STATES 1000000
#define SLOW_SHARE      5

#define N(array) (sizeof(array) / sizeof((array)[0]))

#define NETWORK    (PARTITIONS | LOST_CIB)
#define TWO_NODE   (NETWORK | FENCING)
#define EVERYTHING (NETWORK | STOPS | DISKS | LAG)

/* A search begins after the steps of `scene`. */
struct row {
    const char *name;
    struct config config;
    enum start start;
    const char *scene;
};

#define DEFAULT_MODE (DURABLE | SYNCHRONOUS)

#define B_IS_OUT "crash B, notice A B, leave A B, receive B"
#define B_IS_JOINING                                                                     \
    B_IS_OUT ", settle A, attach B A, token A B, load B, confirm B, receive B"
#define B_IS_PROMOTED  "power-off A, begin B, attempt B, receive C, mark B"
#define A_IS_RESTARTED "crash A, begin A, attempt A, receive B, mark A"
#define ALL_WERE_OFF   "write A, replicate B, sync A, sync B, blackout"
#define TWO_REVISIONS                                                                    \
    "write A, sync A, crash B, notice A B, leave A B 1, begin B, attempt B, boot A"
#define A_HAS_REBOOTED "write A, replicate B, acknowledge A, power-off A, boot A"
#define B_HAS_REBOOTED "write A, replicate B, replicate C, power-off B, boot B"
#define A_IS_REVERTED  "write A, replicate B, replicate C, revert A, boot A, boot B"
#define C_IS_DISMISSED "stop C, dismiss A C"
#define C_IS_GONE      C_IS_DISMISSED ", receive B, settle A, receive B, exit C"
#define C_IS_ADMITTED  "attach C A, receive C, token A C, admit A C"
#define C_IS_REPLACED                                                                    \
    "power-off C, leave A C, receive B, settle A, receive B, new-disk C, boot C, " C_IS_ADMITTED

static const struct row explorations[] = {
    {"2 hosts, wait_for_all", {2, TWO_NODE | WAIT_FOR_ALL | STOPS, 0, 0}, SERVING, ""},
    {"2 hosts", {2, TWO_NODE | STOPS, 0, 0}, SERVING, ""},
    {"2 hosts, no partitions", {2, FENCING | LOST_CIB, 0, 0}, SERVING, ""},
    {"2 hosts, a quorum device", {2, NETWORK | WITNESS | STOPS, 0, 0}, SERVING, ""},
    {"2 hosts, a replica joins", {2, TWO_NODE | STOPS, 0, 0}, SERVING, B_IS_JOINING},
    {"2 hosts, conflicting revisions",
     {2, TWO_NODE | STOPS, 0, 0},
     SERVING,
     TWO_REVISIONS},
    {"2 hosts, a cold start", {2, TWO_NODE | STOPS, 0, 0}, SERVING, ALL_WERE_OFF},
    {"2 hosts, a disk is replaced",
     {2, PARTITIONS | FENCING | DISKS | STOPS, 0, 0},
     SERVING,
     ""},
    {"2 hosts, the first start", {2, TWO_NODE | STOPS, 0, 0}, EMPTY, ""},
    {"2 hosts, lagging replicas",
     {2, TWO_NODE | LAG | STOPS, 0, 0},
     SERVING,
     A_IS_RESTARTED},
    {"2 hosts, format 1", {2, TWO_NODE | STOPS, 0, 0}, SERVING_FORMAT_1, ""},
    {"3 hosts", {3, NETWORK | STOPS, 0, 0}, SERVING, ""},
    {"3 hosts, one replica is out",
     {3, NETWORK | STOPS, 0, 0},
     SERVING,
     B_IS_OUT ", receive C"},
    {"3 hosts, in a promotion", {3, NETWORK | STOPS, 0, 0}, SERVING, B_IS_PROMOTED},
    {"3 hosts, conflicting revisions",
     {3, NETWORK | STOPS, 0, 0},
     SERVING,
     TWO_REVISIONS},
    {"3 hosts, a cold start",
     {3, NETWORK | FENCING | STOPS, 0, 0},
     SERVING,
     ALL_WERE_OFF},
    {"3 hosts, a replica has rebooted",
     {3, NETWORK | STOPS, 0, 0},
     SERVING,
     B_HAS_REBOOTED ", crash A"},
    {"3 hosts, a disk is replaced", {3, NETWORK | DISKS, 0, 0}, SERVING, ""},
    {"3 hosts, a new disk is admitted",
     {3, NETWORK | DISKS | STOPS, 0, 0},
     SERVING,
     C_IS_REPLACED},
    {"3 hosts, a disk has failed", {3, NETWORK | FAILED_DISK | STOPS, 0, 0}, SERVING, ""},
    {"3 hosts, a voter with a failed disk is dismissed",
     {3, NETWORK | FAILED_DISK | FENCING | STOPS, 0, 0},
     SERVING,
     "dismiss A C"},
    {"3 hosts, an unordered CIB", {3, NETWORK | UNORDERED_CIB, 0, 0}, SERVING, ""},
    {"3 hosts, lagging replicas",
     {3, NETWORK | LAG | STOPS, 0, 0},
     SERVING,
     A_IS_RESTARTED},
    {"3 hosts, lagging replicas after a failover",
     {3, NETWORK | LAG | STOPS, 0, 0},
     SERVING,
     "write A, replicate B, replicate C, " B_IS_PROMOTED},
    {"3 hosts, the first start", {3, NETWORK | STOPS, 0, 0}, EMPTY, ""},
    {"3 hosts, the first start with data", {3, NETWORK | STOPS, 0, 0}, POPULATED, ""},
    {"3 hosts, a voter is dismissed",
     {3, NETWORK | FENCING | STOPS, 0, 0},
     SERVING,
     C_IS_DISMISSED},
    {"3 hosts and a witness",
     {3, NETWORK | WITNESS | FENCING | STOPS, 0, 0},
     SERVING,
     ""},
    {"3 hosts and a witness, a voter is admitted",
     {3, NETWORK | WITNESS | FENCING | STOPS, 0, 0},
     SERVING_NEW_HOST,
     C_IS_ADMITTED},
    {"3 hosts, one is removed",
     {3, NETWORK | FENCING | REMOVALS | STOPS, 0, 0},
     SERVING,
     "power-off C"},
    {"3 hosts, format 1", {3, NETWORK | STOPS, 0, 0}, SERVING_FORMAT_1, ""},
    {"3 hosts, from format 1 to 2",
     {3, NETWORK | STOPS, 0, 0},
     SERVING_FORMAT_1,
     "stop C, exit C, start C, leave A C, receive B, settle A, receive B"},
    {"2 hosts, old state", {2, TWO_NODE | STOPS | OLD_STATE, 0, 0}, SERVING, "write A"},
    {"3 hosts, old state in the CIB",
     {3, NETWORK | STOPS | OLD_STATE, 0, 0},
     SERVING,
     "push"},
    {"3 hosts, old state on a disk",
     {3, NETWORK | STOPS | OLD_STATE, 0, 0},
     SERVING,
     A_IS_REVERTED},
    {"3 hosts, all options", {3, EVERYTHING | FENCING, 0, 0}, SERVING, ""},
    {"4 hosts and a witness, one is new",
     {4, LOST_CIB | WITNESS | FENCING | STOPS, 0, 0},
     SERVING_NEW_HOST,
     ""},
    {"4 hosts and a witness",
     {4, LOST_CIB | WITNESS | FENCING | STOPS, 0, 0},
     SERVING,
     ""},
    {"5 hosts and a witness, one is new",
     {5, LOST_CIB | WITNESS | FENCING | STOPS, 0, 0},
     SERVING_NEW_HOST,
     ""},
    {"5 hosts and a witness",
     {5, LOST_CIB | WITNESS | FENCING | STOPS, 0, 0},
     SERVING,
     ""},
};

#define GATED (SYNCHRONOUS | STOPS)
#define B_IS_BACK                                                                        \
    B_IS_OUT ", receive C, await A, attach B A, token A B, load B, confirm B"

#define RETURNING    (SYNCHRONOUS | DAEMONS | LAG)
#define B_IS_LAGGING "new-gate A, notice A B, lag A B ~, receive B"
#define B_HAS_HEARD  "write A, stall A B, leave A B 2, hear B A"

static const struct row synchronous[] = {
    {"durable, 2 hosts",
     {2, DURABLE | RETURNING | TWO_NODE | STOPS, 0, 0},
     SERVING,
     "write A, sync A"},
    {"durable, 2 hosts, the replica returns",
     {2, DURABLE | RETURNING | TWO_NODE, 0, 0},
     SERVING,
     B_IS_LAGGING ", attach B A, load B, write A, await A"},
    {"durable, 3 hosts",
     {3, DURABLE | GATED | NETWORK | LAG, 0, 0},
     SERVING,
     "write A, sync A, replicate C, sync C"},
    {"standing, 2 hosts", {2, RETURNING | TWO_NODE, 0, 0}, SERVING, "write A"},
    {"standing, 2 hosts, a removal is heard",
     {2, RETURNING | TWO_NODE, 0, 0},
     SERVING,
     B_HAS_HEARD},
    {"standing, 2 hosts, the replica returns",
     {2, RETURNING | TWO_NODE, 0, 0},
     SERVING,
     B_IS_LAGGING ", attach B A, load B, write A, await A"},
    {"standing, 2 hosts, the replica is shut out",
     {2, RETURNING | TWO_NODE, 0, 0},
     SERVING,
     "write A, kill B, cut B, shut-out B"},
    {"standing, 2 hosts, a lone node stops",
     {2, RETURNING | TWO_NODE | STOPS, 0, 0},
     SERVING,
     "write A, cut B, stop B"},
    {"standing, 2 hosts and a quorum device",
     {2, RETURNING | NETWORK | WITNESS, 0, 0},
     SERVING,
     "write A, kill B"},
    {"standing, 3 hosts",
     {3, RETURNING | NETWORK, 0, 0},
     SERVING,
     "new-gate A, notice A B, notice A C, lag A B ~, lag A C ~, receive B, attach B A, load B, write A"},
    {"standing, 4 hosts and a witness",
     {4, RETURNING | LOST_CIB | WITNESS | FENCING, 0, 0},
     SERVING,
     "write A, replicate C, power-off D, leave A D, stall A B, leave A B 2, hear B A"},
    {"synchronous, 2 hosts", {2, GATED | TWO_NODE, 0, 0}, SERVING, "write A"},
    {"synchronous, 2 hosts, a replica joins",
     {2, GATED | TWO_NODE, 0, 0},
     SERVING,
     B_IS_JOINING ", await A 1, write A"},
    {"synchronous, 2 hosts, strict, lagging replicas",
     {2, GATED | STRICT | TWO_NODE | LAG, 0, 0},
     SERVING,
     A_IS_RESTARTED},
    {"synchronous, 2 hosts, strict, the replica fails",
     {2, GATED | STRICT | TWO_NODE | LAG, 0, 0},
     SERVING,
     "write A"},
    {"synchronous, 3 hosts, strict, the replicas are lagging",
     {3, GATED | STRICT | NETWORK | LAG, 0, 0},
     SERVING,
     "write A, replicate B, stall A B, stall A C, lag A B ~, lag A C ~"},
    {"synchronous, 3 hosts, lagging replicas after a failover",
     {3, GATED | NETWORK | LAG, 0, 0},
     SERVING,
     "write A, replicate B, " B_IS_PROMOTED ", open B ~, receive C"},
    {"synchronous, 2 hosts, the active host has rebooted",
     {2, GATED | TWO_NODE, 0, 0},
     SERVING,
     A_HAS_REBOOTED},
    {"synchronous, 3 hosts", {3, GATED | NETWORK, 0, 0}, SERVING, "write A, replicate C"},
    {"synchronous, 3 hosts, a replica is excluded",
     {3, GATED | NETWORK | WITNESS | FENCING, 0, 0},
     SERVING,
     "write A, replicate C, stall A B, leave A B 2"},
    {"synchronous, 3 hosts, a replica joins",
     {3, GATED | NETWORK | DISKS, 0, 0},
     SERVING,
     B_IS_BACK ", write A, replicate C"},
};

#define SLOW (SLOW_CIB | STOPS)
#define RIVAL_ATTEMPTS                                                                   \
    "write A, sync A, crash A, begin A, begin B, attempt A 3, attempt B 3"

#define SILENT    (SILENCES | SLOW_CIB | DEFAULT_MODE)
#define C_IS_LATE "write A, replicate B, sync A, sync B, silence, stall A C, leave A C 3"
#define C_IS_EXCLUDED      C_IS_LATE ", heed B, await A 1, acknowledge A"
#define C_ATTEMPTS_UNAWARE C_IS_EXCLUDED ", power-off A, begin C, attempt C 3, crash C"
#define C_RIVALS_EXCLUSION                                                               \
    "write A, replicate B, sync A, sync B, leave-out A, begin C, attempt C, receive B, mark C, notice A C, leave A C 3"

/* The CIB does not order the revisions and attempts, so only the voters do. */
static const struct row slow_cib[] = {
    {"slow CIB, 2 hosts", {2, SLOW | TWO_NODE, 0, 0}, SERVING, RIVAL_ATTEMPTS},
    {"slow CIB, 2 hosts, format 1",
     {2, SLOW | TWO_NODE, 0, 0},
     SERVING_FORMAT_1,
     "write A, sync A, crash B, notice A B, leave A B 3"},
    {"slow CIB, 2 hosts, synchronous",
     {2, SLOW | GATED | TWO_NODE, 0, 0},
     SERVING,
     "write A, stall A B, leave A B 3"},
    {"slow CIB, 3 hosts", {3, SLOW | NETWORK, 0, 0}, SERVING, RIVAL_ATTEMPTS},
    {"slow CIB, 3 hosts, format 1",
     {3, SLOW | NETWORK, 0, 0},
     SERVING_FORMAT_1,
     RIVAL_ATTEMPTS},
    {"slow CIB, 3 hosts and a witness, a voter is admitted",
     {3, SLOW | NETWORK | WITNESS | FENCING | DISKS, 0, 0},
     SERVING_NEW_HOST,
     C_IS_ADMITTED " 3"},
    {"slow CIB, 3 hosts, synchronous",
     {3, SLOW | GATED | NETWORK | LAG, 0, 0},
     SERVING,
     "write A, replicate C, stall A B, leave A B 3"},
    {"silence, 3 hosts",
     {3, SILENT | NETWORK, 0, 0},
     SERVING,
     "write A, sync A, silence"},
    {"silence, 3 hosts, in an exclusion",
     {3, SILENT | NETWORK | STOPS | LAG, 0, 0},
     SERVING,
     C_IS_LATE},
    {"silence, 3 hosts, after an exclusion",
     {3, SILENT | NETWORK | DAEMONS | DISKS | FENCING, 0, 0},
     SERVING,
     C_IS_EXCLUDED},
    {"silence, 3 hosts, the excluded host attempts a promotion",
     {3, SILENT | NETWORK, 0, 0},
     SERVING,
     C_ATTEMPTS_UNAWARE},
    {"silence, 3 hosts, the active host is left out",
     {3, SILENT | LOST_CIB | LAG, 0, 0},
     SERVING,
     "write A, replicate B, sync A, sync B, leave-out A"},
    {"silence, 3 hosts, a promotion and an exclusion at once",
     {3, SILENT | LOST_CIB, 0, 0},
     SERVING,
     C_RIVALS_EXCLUSION},
    {"silence, 4 hosts and a witness",
     {4, SILENT | LOST_CIB | WITNESS | FENCING | STOPS, 0, 0},
     SERVING,
     C_IS_LATE ", replicate D, sync D, heed B, heed D, await A 1, acknowledge A"},
};

#define CHOOSING (CHOICES | FENCING | LOST_CIB)

/* Of two hosts, the other one is off. */
#define PROMOTE(h) "begin " h ", attempt " h ", mark " h ", open " h ", listen " h
#define RESTART(h) "crash " h ", " PROMOTE(h)

/* B has a higher number than the choice on A, which never learned of B's generations. */
#define B_WAS_ALONE                                                                      \
    "power-off A, " PROMOTE("B") ", " RESTART("B") ", " RESTART("B") ", settle B"
#define A_IS_CHOSEN B_WAS_ALONE ", power-off B, boot A 1, accept-loss A"
#define A_SERVES_CHOICE                                                                  \
    A_IS_CHOSEN ", " PROMOTE("A") ", rewrite A, write A, sync A, await A, acknowledge A"
#define BOTH_ARE_CHOSEN                                                                  \
    A_IS_CHOSEN ", " PROMOTE("A") ", power-off A, boot B 1, accept-loss B"
#define B_SERVES_DISCARDED A_IS_CHOSEN ", power-off A, boot B 1, " PROMOTE("B")
#define B_TAKES_OVER "receive A, begin B, attempt B, receive A, mark B, open B, receive A"
#define B_IS_GONE    "write A, sync A, power-off B, leave A B, settle A"
#define C_IS_OFF     "power-off C, leave A C, receive B, settle A, receive B"
#define A_WAS_ALONE_IN_1_3                                                               \
    "power-off B, switch B, " RESTART("A") ", " RESTART("A") ", power-off A, switch A"

/* C misses the admission of A, which then opens a generation without an identity. */
#define A_CONTINUES_CHOICE_IN_1_3                                                        \
    "power-off A, accept-loss B, receive C, begin B, attempt B, receive C, mark B, "     \
    "open B, receive C, listen B, rewrite B, boot A, receive A, power-off A, switch A, " \
    "boot A, power-off C, attach A B, token B A, load A, confirm A, admit B A, "         \
    "receive A, join B A, receive A, settle B, receive A, demote B, begin A, "           \
    "attempt A, receive B, mark A, open A, receive B, listen A"

/* C still has a discarded generation without an identity, whose author is a voter. */
#define A_RESTARTS_WITH_C                                                                \
    "crash A, begin A, attempt A, receive C, mark A, open A, receive C, listen A, "
#define AUTHOR_IS_READMITTED                                                             \
    "power-off B, switch B, " A_RESTARTS_WITH_C A_RESTARTS_WITH_C A_RESTARTS_WITH_C      \
    "power-off C, power-off A, switch A, switch C, boot B 1, accept-loss B, boot A, "    \
    "receive A, " PROMOTE("B") ", receive A, attach A B, token B A, admit B A, write B"

static const struct row histories[] = {
    {"histories, 2 hosts", {2, CHOOSING | PARTITIONS | STOPS, 0, 0}, SERVING, "crash A"},
    {"histories, 2 hosts, the discarded host returns",
     {2, CHOOSING | DEFAULT_MODE, 0, 0},
     SERVING,
     A_SERVES_CHOICE},
    {"histories, 2 hosts, the discarded host has served since",
     {2, CHOOSING | PARTITIONS, 0, 0},
     SERVING,
     B_SERVES_DISCARDED},
    {"histories, 2 hosts, a host is admitted after a reinit",
     {2, CHOOSING, 0, 0},
     SERVING,
     B_SERVES_DISCARDED
     ", rewrite B, boot A, reinit A B, receive A, attach A B, token B A, admit B A, load A, confirm A, join B A, receive A"},
    {"histories, 2 hosts, both are chosen",
     {2, CHOOSING | PARTITIONS, 0, 0},
     SERVING,
     BOTH_ARE_CHOSEN},
    {"histories, 3 hosts",
     {3, CHOICES | NETWORK, 0, 0},
     SERVING,
     C_IS_OFF ", power-off A, boot C, accept-loss C"},
    {"histories, 2 hosts, a foreign disk",
     {2, CHOOSING | FOREIGN | STOPS, 0, 0},
     SERVING,
     "write A, sync A, power-off B"},
    {"histories, 2 hosts, a foreign disk replaces the only voter",
     {2, CHOOSING | FOREIGN | STOPS, 0, 0},
     SERVING,
     "stop B, dismiss A B, receive B, settle A, exit B, power-off A"},
    {"histories, 3 hosts, a foreign disk",
     {3, CHOICES | FOREIGN | NETWORK, 0, 0},
     SERVING,
     "write A, replicate B, sync A, sync B, power-off C"},
    {"histories, 2 hosts, a clone", {2, CHOOSING | CLONES, 1, 0}, SERVING, B_IS_GONE},
    {"histories, 3 hosts, a clone", {3, CHOOSING | CLONES, 1, 0}, SERVING, C_IS_OFF},
    {"histories, 2 hosts, a clone is exposed",
     {2, CHOOSING | CLONES | PARTITIONS, 0, 0},
     SERVING,
     B_IS_GONE ", clone B, receive B"},
    {"histories, 3 hosts, a clone is exposed",
     {3, CHOICES | CLONES | NETWORK, 0, 0},
     SERVING,
     C_IS_OFF ", clone C, receive C"},
    {"histories, 2 hosts, a choice after the upgrade",
     {2, CHOOSING | MIXED, 0, 0},
     SERVING_1_3,
     A_WAS_ALONE_IN_1_3 ", boot B 1, accept-loss B"},
    {"histories, 3 hosts, a choice after the upgrade",
     {3, CHOOSING | WITNESS | MIXED, 0, 0},
     SERVING_1_3,
     AUTHOR_IS_READMITTED},
    {"histories, 3 hosts, mixed versions",
     {3, NETWORK | MIXED | STOPS, 0, 0},
     SERVING_1_3,
     "power-off C, switch C, boot C"},
    {"histories, 3 hosts, a downgrade after a choice",
     {3, CHOOSING | MIXED, 0, 0},
     SERVING,
     A_CONTINUES_CHOICE_IN_1_3 ", write A, sync A"},
};

static const struct row mutations[] = {
    {"the token is not checked",
     {3, 0, 2, NO_TOKEN_CHECK},
     SERVING,
     "crash B, crash C, notice A B, notice A C, leave A B, leave A C, receive C, write A, "
     "sync A, attach B A, token A B, load B, confirm B, receive B, join A B, receive C, blackout, boot B, boot C"},
    {"the marker is not checked",
     {3, DISKS, 2, NO_MARKER_CHECK},
     SERVING,
     "write A, replicate B, replicate C, sync A, sync B, sync C, blackout, new-disk A, "
     "boot A, boot B, boot C"},
    {"a promotion waits for no host",
     {2, PARTITIONS | FENCING, 0, NO_WAITING},
     SERVING,
     "write A, sync A, power-off B"},
    {"a promotion waits for no voter",
     {3, WITNESS | FENCING | LOST_CIB | STOPS, 3, NO_WAITING},
     SERVING,
     C_IS_GONE ", power-off B, leave A B, write A, sync A, power-off A"},
    {"no host is pending removal",
     {2, FENCING | LOST_CIB, 2, NO_LEAVING},
     SERVING,
     "crash B, notice A B, leave A B 1, begin B, attempt B, mark B, open B, listen B, "
     "write B, sync B"},
    {"an older record is accepted", {2, TWO_NODE, 0, OBEY_LOWER}, SERVING, ""},
    {"a host serves before its generation is committed",
     {2, PARTITIONS | FENCING, 3, LISTEN_EARLY},
     SERVING,
     "write A, crash A, begin A, attempt A, receive B"},
    {"a replica joins without a token",
     {2, PARTITIONS | FENCING, 0, JOIN_BY_STATUS},
     SERVING,
     B_IS_OUT},
    {"the CIB is written before the file",
     {2, FENCING | LOST_CIB, 2, CIB_FIRST},
     SERVING,
     B_IS_JOINING ", join A B 2, receive B, power-off A, begin B, attempt B, mark B, "
                  "open B, listen B, write B, sync B"},
    {"an outdated confirmation counts",
     {3, 0, 1, JOIN_LATE},
     SERVING,
     B_IS_OUT ", receive C, write A, replicate C, sync A, sync C"},
    {"the record is only in the CIB", {2, FENCING | LOST_CIB, 0, NO_FILE}, SERVING, ""},
    {"an unfenced peer counts as off",
     {2, PARTITIONS | FENCING, 3, ABSENT_IS_OFF},
     SERVING,
     "write A, sync A"},
    {"the marker is not synced", {3, 0, 0, MARKER_NOT_SYNCED}, SERVING, ""},
    {"the marker does not name its parent", {2, FENCING, 0, NO_PARENT}, SERVING, ""},
    {"a generation opens before its attempt is committed",
     {3, LOST_CIB, 2, OPEN_UNPROMISED},
     SERVING,
     "power-off A, begin B, attempt B, mark B, open B 1, boot B, begin B, attempt B, "
     "mark B, open B 1, power-off C, boot C 2, boot A, begin A, attempt A, receive C, "
     "mark A, open A, receive C, listen A, write A, sync A"},
    {"an empty disk accepts any record",
     {3, DISKS | LOST_CIB, 2, TRUST_BLANK},
     SERVING_FORMAT_1,
     "crash B, notice A B, leave A B, receive C, write A, replicate C, sync A, sync C, "
     "blackout, new-disk A, boot A, boot B 1"},
    /* Only B and C store B's generation.  C's new disk then gets the old record from A,
     * which is still active without quorum.  The commit rule does not count C's new ID
     * either, so it takes four voters: A and D are half, and can commit without C. */
    {"a host with a new ID reports as the old voter",
     {4, PARTITIONS | DISKS | STOPS, 1, NO_ID_CHECK},
     SERVING,
     "cut A, stop D, exit D, begin B, attempt B, receive C, mark B, open B, receive C, "
     "listen B, write B, sync B, power-off B, power-off C, power-off D, new-disk C, "
     "heal 1, boot C, receive C, boot D"},
    {"a host that kept power has no precedence",
     {3, 0, 3, POWER_IS_NO_RANK},
     SERVING,
     ""},
    {"a host that rebooted does not wait for a replica whose server is down",
     {2, GATED | FENCING, 1, AWAIT_ONLY_CANDIDATES},
     SERVING,
     A_HAS_REBOOTED},
    {"a host that rebooted does not wait for a replica whose daemon is down",
     {3, STOPS, 1, AWAIT_ONLY_REPORTED},
     SERVING,
     B_HAS_REBOOTED ", power-off A, boot A, stop C, exit C"},
    {"a host that rebooted does not wait for a delayed report",
     {3, STOPS, 1, AWAIT_ONLY_REPORTED},
     SERVING,
     B_HAS_REBOOTED ", power-off A, boot A"},
    {"a lagging host that rebooted does not wait for another lagging one",
     {3, LAG, 1, LAGGING_HAS_NO_RANK},
     SERVING,
     "write A, replicate B, replicate C, " B_IS_PROMOTED
     ", open B ~, receive C, boot A, receive A"},
    {"a lagging host does not wait for one that is in sync",
     {3, LAG, 2, LAGGING_WAITS_FOR_NONE},
     SERVING,
     A_IS_RESTARTED ", open A ~, receive B, listen A"},
    {"a generation opens without its lagging replicas",
     {3, LAG, 1, OPEN_ALONE},
     SERVING,
     ""},
    {"old state in the CIB is stored",
     {2, FENCING | OLD_STATE, 2, OBEY_FOREIGN},
     SERVING,
     ""},
    {"old state on a disk needs no final barrier",
     {3, OLD_STATE, 1, NO_FINAL_BARRIER},
     SERVING,
     A_IS_REVERTED},
    {"a promise is broken",
     {3, PARTITIONS | UNORDERED_CIB, 1, BREAK_PROMISE},
     SERVING,
     B_IS_PROMOTED ", cut B, boot A, begin C, attempt C, receive A, mark C, heal"},
    {"a promise is broken while the CIB is slow",
     {3, PARTITIONS | SLOW_CIB, 1, BREAK_PROMISE},
     SERVING,
     B_IS_PROMOTED ", cut B, boot A, begin C, attempt C 3, receive A, mark C, heal"},
    {"the new voters alone commit a change of voters",
     {3, WITNESS | FENCING | LOST_CIB | STOPS, 3, NO_OLD_VOTERS},
     SERVING_NEW_HOST,
     "attach C A, receive C, token A C, admit A C 2, crash B, notice A B, leave A B 2, "
     "receive C, write A, sync A, power-off A, power-off C"},
    {"a promotion waits only for the new voters",
     {3, WITNESS | FENCING | LOST_CIB, 1, OLD_VOTERS_UNHEARD},
     SERVING_NEW_HOST,
     "attach C A, receive C, token A C, admit A C 2, receive C, power-off A, power-off C, "
     "begin B, attempt B, mark B, open B, listen B, write B, sync B, power-off B, "
     "boot A 1, boot C"},
    {"a removal is settled before it is committed",
     {2, FENCING | LOST_CIB, 2, SETTLE_EARLY},
     SERVING,
     "crash B, notice A B, leave A B 2, settle A 1, begin B, attempt B, mark B, open B, "
     "listen B, write B, sync B"},
    {"an uncommitted revision takes effect",
     {3, WITNESS | FENCING | LOST_CIB, 3, ACKNOWLEDGE_UNCOMMITTED},
     SERVING,
     "crash B, notice A B, leave A B 2, write A, replicate C, sync A, sync C, power-off A"},
    {"durable, the active host does not flush",
     {2, DURABLE | GATED | FENCING, 1, ACTIVE_NOT_FLUSHED},
     SERVING,
     ""},
    {"durable, the replica does not flush",
     {2, DURABLE | GATED | FENCING, 1, REPLICA_NOT_FLUSHED},
     SERVING,
     ""},
    {"synchronous mode is off", {2, GATED | FENCING, 1, NO_GATE}, SERVING, ""},
    {"synchronous, a replica joins before it is awaited",
     {2, GATED | FENCING, 1, JOIN_UNAWAITED},
     SERVING,
     B_IS_JOINING ", await A 1, join A B, write A"},
    {"synchronous, a replica joins before it has caught up",
     {2, GATED | FENCING, 1, JOIN_BEHIND},
     SERVING,
     B_IS_JOINING ", await A 1, write A, acknowledge A"},
    {"synchronous, an uncommitted removal releases clients",
     {2, GATED | FENCING, 2, RELEASE_UNCOMMITTED},
     SERVING,
     "write A, stall A B"},
    {"synchronous, an earlier removal releases clients",
     {2, GATED | FENCING, 2, RELEASE_FOR_EVER},
     SERVING,
     B_IS_JOINING ", await A, join A B, receive B, write A, stall A B"},
    {"synchronous, a closed session releases clients",
     {2, GATED | FENCING, 2, RELEASE_CLOSED},
     SERVING,
     "write A"},
    {"synchronous, a timeout releases clients",
     {2, GATED | FENCING, 2, RELEASE_STALLED},
     SERVING,
     "write A"},
    {"synchronous, a lagging replica is not awaited",
     {2, GATED | FENCING | LAG, 1, RELEASE_LAGGING},
     SERVING,
     A_IS_RESTARTED ", open A ~, receive B, listen A, write A"},
    {"synchronous, a new daemon ignores pending removals",
     {2, GATED | FENCING, 2, RESTART_RELEASES},
     SERVING,
     "write A, stall A B, leave A B 2"},
    {"synchronous, a new gate holds nothing",
     {2, GATED | FENCING, 2, NEW_GATE_IS_OPEN},
     SERVING,
     "write A"},
    {"synchronous, an unfenced peer counts as off",
     {2, GATED | PARTITIONS | FENCING, 1, ABSENT_IS_OFF},
     SERVING,
     "write A, cut B, leave A B"},
    {"silence, a removal raises the revision by one",
     {3, SILENT, 1, NO_STRIDE},
     SERVING,
     C_ATTEMPTS_UNAWARE ", begin C, attempt C 3, deliver, receive B, mark C, open C"},
    {"silence, a receipt precedes the write to the disk",
     {3, SILENT, 1, RECEIPT_BEFORE_STORING},
     SERVING,
     C_IS_LATE},
    {"silence, an announcement breaks a promise",
     {3, SILENT, 1, ANNOUNCEMENT_BREAKS_PROMISE},
     SERVING,
     C_RIVALS_EXCLUSION},
    {"standing, the ring is ignored",
     {2, RETURNING | PARTITIONS | FENCING, 2, RING_IGNORED},
     SERVING,
     "write A, kill B, cut B, shut-out B, leave A B, await A, acknowledge A, power-off A"},
    {"standing, a removal that is heard changes nothing",
     {2, RETURNING | FENCING, 1, HEARING_KEEPS_STANDING},
     SERVING,
     B_HAS_HEARD},
    {"standing, a removal is reported before the claim is removed",
     {2, RETURNING | FENCING, 2, REPORT_BEFORE_STORING},
     SERVING,
     B_HAS_HEARD ", await A 1"},
    {"standing, a rebooted host outranks a lagging replica",
     {2, RETURNING | FENCING, 1, LAGGING_RANKS_LAST},
     SERVING,
     B_IS_LAGGING ", attach B A, load B, write A, await A, replicate B, acknowledge A"},
    {"synchronous, strict mode removes its last replica",
     {2, GATED | STRICT | FENCING | LAG, 1, STRICT_REMOVES},
     SERVING,
     "write A"},
    {"synchronous, strict mode continues without a replica",
     {2, GATED | STRICT | FENCING, 1, STRICT_IGNORED},
     SERVING,
     "write A"},
    {"histories, by number alone, the discarded host stops the chosen one",
     {2, CHOOSING | DEFAULT_MODE, 1, ORDER_BY_NUMBER},
     SERVING,
     A_SERVES_CHOICE},
    {"histories, by number alone, the discarded host overwrites the chosen one",
     {2, CHOOSING | DEFAULT_MODE, 1, ORDER_BY_NUMBER},
     SERVING,
     A_SERVES_CHOICE ", boot B, " B_TAKES_OVER},
    {"histories, by number alone, a foreign host overwrites the active one",
     {2, CHOOSING | FOREIGN, 1, ORDER_BY_NUMBER},
     SERVING,
     B_IS_GONE ", foreign B, " B_TAKES_OVER},
    {"histories, by number alone, a foreign host is promoted",
     {2, CHOOSING | FOREIGN, 1, ORDER_BY_NUMBER},
     SERVING,
     B_IS_GONE ", power-off A, boot A"},
    {"histories, accept-loss names nothing",
     {2, CHOOSING | DEFAULT_MODE, 1, CHOICE_NAMES_NOTHING},
     SERVING,
     A_SERVES_CHOICE},
    {"histories, the later of two choices wins",
     {2, CHOOSING, 1, CHOICE_NAMES_UNSEEN},
     SERVING,
     BOTH_ARE_CHOSEN ", " PROMOTE("B")},
    {"histories, a held host connects",
     {2, CHOOSING | FOREIGN, 1, HELD_CONNECTS},
     SERVING,
     B_IS_GONE ", power-off A, foreign B 1, " PROMOTE("B")},
    {"histories, a held host connects to the discarded one",
     {2, CHOOSING, 1, HELD_CONNECTS},
     SERVING,
     A_IS_CHOSEN
     ", " PROMOTE("A") ", write A, sync A, power-off A, boot B 1, " PROMOTE("B")},
    {"histories, the vote of a held host is awaited",
     {2, CHOOSING, 1, HELD_IS_AWAITED},
     SERVING,
     B_SERVES_DISCARDED},
    {"histories, an undecided host is promoted",
     {2, CHOOSING, 1, DISPUTE_IGNORED},
     SERVING,
     BOTH_ARE_CHOSEN},
    {"histories, a lone host ignores the history in the CIB",
     {2, CHOOSING | FOREIGN, 1, CIB_HISTORY_IGNORED},
     SERVING,
     B_IS_GONE ", power-off A"},
    {"histories, a choice stops a host that has begun to serve",
     {2, CHOOSING, 1, SERVING_IGNORED},
     SERVING,
     B_WAS_ALONE ", crash B, begin B, attempt B, mark B, open B, boot A"},
    {"histories, a choice holds against later writes",
     {2, CHOOSING, 1, WRITE_TIME_IGNORED},
     SERVING,
     B_SERVES_DISCARDED},
    {"histories, a clone counts as a failover",
     {2, CHOOSING | CLONES, 1, NO_FORK_RULE},
     SERVING,
     B_IS_GONE},
    {"histories, the identity of an exposed clone is not stored",
     {2, CHOOSING | CLONES, 1, FORK_NOT_STORED},
     SERVING,
     B_IS_GONE ", clone B, receive B"},
    {"histories, a superseded host keeps its voter ID",
     {3, CHOOSING | WITNESS | MIXED, 1, SUPERSEDED_KEEPS_ID},
     SERVING_1_3,
     AUTHOR_IS_READMITTED ", boot C"},
    {"histories, reinit keeps the replication state",
     {2, CHOOSING | FOREIGN, 2, REINIT_KEEPS_STATE},
     SERVING,
     B_IS_GONE},
};

static unsigned n_tests, n_failed;

static size_t parse_number(const char *what, const char *text)
{
    char *end;
    const long number = strtol(text, &end, 10);

    if (*end || end == text || number < 0) {
        printf("Bail out! invalid %s '%s': expected a number\n", what, text);
        exit(EXIT_FAILURE);
    }
    return (size_t)number;
}

static size_t bound(const char *variable, size_t otherwise)
{
    const char *text = getenv(variable);
    const size_t number = text ? parse_number(variable, text) : 0;

    return number ? number : otherwise;
}

/* The explorations in the default mode get this part of the bounds, to save time. */
#define DEFAULT_MODE_SHARE 2

static size_t mode_share = 1;

/* A slow CIB doubles the steps of a state, and a choice multiplies the work of the check
 * for recovery.  Their rows get smaller bounds to save time. */
static size_t share_of(const struct row *row, size_t whole)
{
    const bool is_slow = row->config.options & (SLOW_CIB | CHOICES | MIXED);
    const size_t parts = mode_share * (is_slow ? SLOW_SHARE : 1);

    return (whole + parts - 1) / parts;
}

static struct world set_scene(const struct row *row)
{
    struct world world;

    protocol_reset();
    world_start(&row->config, row->start, &world);
    const char *rest = world_play(&row->config, row->scene, &world);

    if (rest) {
        printf("Bail out! the scene of \"%s\" is impossible at \"%s\"\n", row->name,
               rest);
        world_print(&row->config, &world);
        exit(EXIT_FAILURE);
    }
    return world;
}

static void report(bool ok, const char *method, const struct row *row,
                   const struct outcome *outcome)
{
    n_failed += !ok;
    printf("%s %u - %s: %s (depth %u, %zu states, %zu need accept-loss)\n",
           ok ? "ok" : "not ok", ++n_tests, method, row->name, outcome->depth,
           outcome->states, outcome->refused);
    fflush(stdout);
}

static void test_search(const struct row *row)
{
    const struct world world = set_scene(row);
    const size_t states = share_of(row, bound("OVNHA_MODEL_STATES", STATES_DEFAULT));
    const struct outcome outcome = explore_all(&row->config, &world, UINT32_MAX, states);

    report(!outcome.violation, "every ordering", row, &outcome);
}

static void test_walks(const struct row *row)
{
    const size_t walks = share_of(row, bound("OVNHA_MODEL_WALKS", WALKS_DEFAULT));
    struct outcome total = {.depth = WALK_LENGTH};

    for (size_t done = 0; done < walks && !total.violation; done += WALKS_PER_RESET) {
        const struct world world = set_scene(row);
        const struct outcome outcome =
            explore_walks(&row->config, &world,
                          walks - done < WALKS_PER_RESET ? walks - done : WALKS_PER_RESET,
                          WALK_LENGTH, done + 1);

        total.violation = outcome.violation;
        total.states += outcome.states;
        total.refused += outcome.refused;
    }
    report(!total.violation, "random walks", row, &total);
}

/* With the rule in place, the scene must be impossible or the same search must pass. */
static bool holds_without_mutation(const struct row *row, unsigned depth)
{
    struct config config = row->config;
    struct world world;

    config.mutation = NO_MUTATION;
    world_start(&config, row->start, &world);
    if (world_play(&config, row->scene, &world)) {
        return true;
    }
    const struct outcome outcome = explore_all(&config, &world, depth, MUTATION_STATES);

    return !outcome.violation && outcome.states <= MUTATION_STATES;
}

static void test_mutation(const struct row *row)
{
    const struct world world = set_scene(row);
    const struct outcome outcome =
        explore_all(&row->config, &world, UINT32_MAX, MUTATION_STATES);

    report(outcome.violation && holds_without_mutation(row, outcome.depth + 1), "caught",
           row, &outcome);
}

static void run(void (*test)(const struct row *), const struct row *rows, size_t n)
{
    const char *only = getenv("OVNHA_TEST_ONLY");

    for (size_t i = 0; i < n; i++) {
        if (!only || fnmatch(only, rows[i].name, 0) == 0) {
            test(&rows[i]);
        }
    }
}

static void explore_in_mode(const char *prefix, unsigned mode)
{
    mode_share = mode == DEFAULT_MODE ? DEFAULT_MODE_SHARE : 1;
    for (size_t i = 0; i < N(explorations); i++) {
        struct row row = explorations[i];
        char name[128];

        snprintf(name, sizeof name, "%s%s", prefix, row.name);
        row.name = name;
        row.config.options |= mode;
        run(test_walks, &row, 1);
        run(test_search, &row, 1);
    }
    mode_share = 1;
}

static int sample(size_t n, size_t events, size_t seed)
{
    const struct row row = {"a sample", {3, PARTITIONS, 0, NO_MUTATION}, SERVING, ""};

    for (size_t i = 0; i < n; i++) {
        const struct world world = set_scene(&row);

        printf("walk %zu:", seed + i);
        if (!explore_sample(&row.config, &world, (unsigned)events, seed + i)) {
            return EXIT_FAILURE;
        }
    }
    return EXIT_SUCCESS;
}

int main(int argc, char *argv[])
{
    if (argc == 5 && strcmp(argv[1], "sample") == 0) {
        return sample(parse_number("N", argv[2]), parse_number("EVENTS", argv[3]),
                      parse_number("SEED", argv[4]));
    }
    run(test_mutation, mutations, N(mutations));
    explore_in_mode("", DEFAULT_MODE);
    run(test_walks, synchronous, N(synchronous));
    run(test_search, synchronous, N(synchronous));
    explore_in_mode("asynchronous, ", 0);
    run(test_walks, slow_cib, N(slow_cib));
    run(test_search, slow_cib, N(slow_cib));
    run(test_walks, histories, N(histories));
    run(test_search, histories, N(histories));
    printf("1..%u\n", n_tests);
    return n_failed || !n_tests ? EXIT_FAILURE : EXIT_SUCCESS;
}
