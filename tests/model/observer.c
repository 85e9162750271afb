/* SPDX-License-Identifier: Apache-2.0 */
/* What happens to a peer and to Pacemaker's records, and how the observer learns of it.
 */
#include "observer.h"

#include "libovnha/protocol/lag.h"

/* Above the IDs that renumber() leaves. */
#define NEW_ID 9

static const struct pair_config *config;

/*
 * The observer's knowledge.
 */

static struct ovnha_node_status expand_status(uint8_t entry, uint8_t result)
{
    return (struct ovnha_node_status){.entry = entry,
                                      .stop = result == STARTED ? 0 : result,
                                      .is_started = result == STARTED};
}

static struct ovnha_node_knowledge expand(const struct pair *p)
{
    return (struct ovnha_node_knowledge){.evidence = p->evidence,
                                         .spent_stop = p->spent_stop,
                                         .spent_fencing = p->spent_fencing,
                                         .recorded_as = "old",
                                         .status =
                                             expand_status(p->read_entry, p->read_result),
                                         .fencing = p->read_fencing,
                                         .knows_fencing = p->knows_fencing};
}

static bool keep(struct pair *p, const struct ovnha_node_knowledge *node)
{
    const bool forgets_fencing = config->mutation == EARLIER_FENCING_COUNTS;

    p->evidence = (uint8_t)node->evidence;
    p->spent_stop = (uint8_t)node->spent_stop;
    p->spent_fencing = forgets_fencing ? 0 : (uint8_t)node->spent_fencing;
    p->read_entry = (uint8_t)node->status.entry;
    p->read_result = node->status.is_started ? STARTED : (uint8_t)node->status.stop;
    p->read_fencing = (uint8_t)node->fencing;
    p->knows_fencing = node->knows_fencing;
    return true;
}

/* The three inferences of version 1.2.0. */
static enum ovnha_evidence mutate(const struct pair *p, enum ovnha_evidence evidence)
{
    const bool is_down =
        p->read_entry == OVNHA_NODE_SHUT_DOWN || p->read_entry == OVNHA_NODE_RESET;

    if (p->is_member || p->is_present) {
        return evidence;
    }
    if (config->mutation == NO_HISTORY_IS_OFF) {
        return is_down && p->read_result == NO_RESULT ? OVNHA_EVIDENCE_FENCED : evidence;
    }
    if (config->mutation == EXPECTED_DOWN_IS_OFF) {
        return is_down ? OVNHA_EVIDENCE_FENCED : evidence;
    }
    if (config->mutation == ONLY_THE_CIB_COUNTS && p->placement == REMOVED) {
        return is_down ? evidence : OVNHA_EVIDENCE_SILENT;
    }
    return evidence;
}

enum ovnha_evidence pair_judge(const struct pair_config *of, const struct pair *p)
{
    const struct ovnha_node_knowledge node = expand(p);
    const struct ovnha_node_membership membership = {
        .is_removed = p->placement == REMOVED, .is_absent = !p->is_member};

    config = of;
    return mutate(p, ovnha_liveness_judge(&node, &membership));
}

/*
 * The observer's daemon.  Any of these can be delayed for any time.
 */

static bool is_reachable(const struct pair *p)
{
    return p->has_corosync && !p->is_cut;
}

static bool hear(struct pair *p)
{
    if (p->departure || !p->daemon || !is_reachable(p)) {
        return false;
    }
    struct ovnha_node_knowledge node = expand(p);

    p->is_present = p->is_member = true;
    ovnha_liveness_heard(&node, p->daemon == DAEMON_REPORTS_STOP);
    return keep(p, &node);
}

static bool notice_departure(struct pair *p)
{
    if (!p->departure) {
        return false;
    }
    struct ovnha_node_knowledge node = expand(p);

    ovnha_liveness_lost(&node, p->departure == DAEMON_EXITED);
    p->is_present = false;
    p->departure = NO_DEPARTURE;
    return keep(p, &node);
}

static bool notice_membership(struct pair *p)
{
    p->is_member = is_reachable(p);
    return true;
}

static bool pass_status(struct pair *p, enum ovnha_tristate is_member)
{
    const struct ovnha_node_status status = expand_status(p->entry, p->result);
    struct ovnha_node_knowledge node = expand(p);

    ovnha_liveness_status_read(&node, &status, is_member,
                               config->options & PEER_IS_ACTIVE);
    return keep(p, &node);
}

static bool read_status(struct pair *p)
{
    return pass_status(p, p->is_member ? OVNHA_YES : OVNHA_NO);
}

static bool read_status_slowly(struct pair *p)
{
    return pass_status(p, OVNHA_UNKNOWN);
}

/* The daemon gets the results of all nodes if it wants those of one. */
static bool read_fencing(struct pair *p)
{
    struct ovnha_node_knowledge node = expand(p);

    if (!ovnha_liveness_wants_fencing(&node) && !(config->options & THIRD_NODE)) {
        return false;
    }
    ovnha_liveness_fencing_read(&node, p->fencing);
    return keep(p, &node);
}

/* The peer is active in generation `id`, or a replica with that token. */
static void make_record(const char *id, struct ovnha_repl_state *record)
{
    const bool is_active = config->options & PEER_IS_ACTIVE;

    *record = (struct ovnha_repl_state){.revision = 0};
    ovnha_repl_attempt(record, is_active ? "peer" : "observer", is_active ? id : "g");
    ovnha_repl_open(record);
    ovnha_repl_join(record, is_active ? "observer" : "peer", is_active ? "t" : id);
}

static bool store(struct pair *p, const struct ovnha_repl_state *record)
{
    struct ovnha_node_knowledge node = expand(p);

    if (config->mutation != NEW_ENTRY_IS_IGNORED) {
        ovnha_liveness_record_stored(&node, "peer", record);
    }
    return keep(p, &node);
}

static bool store_new_entry(struct pair *p)
{
    static struct ovnha_repl_state records[2];
    struct ovnha_repl_state *record = &records[config->options & PEER_IS_ACTIVE];

    if (!p->misses_entry) {
        return false;
    }
    if (!ovnha_repl_exists(record)) {
        make_record("new", record);
    }
    p->misses_entry = false;
    return store(p, record);
}

/* The observer opens a generation, in which the peer is a lagging replica. */
static bool store_carried_entry(struct pair *p)
{
    static struct ovnha_repl_state records[2], parent;
    struct ovnha_repl_state *record = &records[config->options & PEER_IS_ACTIVE];

    if (!ovnha_repl_exists(record)) {
        make_record("old", &parent);
        *record = parent;
        ovnha_repl_attempt(record, "observer", "child");
        ovnha_repl_open(record);
        ovnha_repl_carry(record, &parent, "peer");
    }
    return store(p, record);
}

/*
 * Restarts of the observer.
 */

static bool end_own_daemon(struct pair *p)
{
    struct ovnha_node_knowledge node = expand(p);

    if (config->mutation == KNOWLEDGE_IS_NOT_SAVED) {
        node = (struct ovnha_node_knowledge){0};
    }
    ovnha_liveness_daemon_restarted(&node);
    p->is_down = true;
    p->is_present = p->is_member = false;
    p->departure = NO_DEPARTURE;
    return keep(p, &node);
}

static bool start_own_daemon(struct pair *p)
{
    if (!p->is_down) {
        return false;
    }
    p->is_down = false;
    return notice_membership(p);
}

/* Only a peer that has joined keeps the status section and the history meanwhile. */
static bool restart_own_pacemaker(struct pair *p)
{
    struct ovnha_node_knowledge node = expand(p);

    if (!p->has_joined) {
        p->entry = OVNHA_NODE_UNSEEN;
        p->result = NO_RESULT;
        p->fencing = p->is_fenced = 0;
        p->is_new_controller = true;
    }
    ovnha_liveness_status_failed(&node);
    return keep(p, &node);
}

/* The entry is then that of a fenced node. */
static bool mark_down(struct pair *p)
{
    if (!p->is_new_controller || is_reachable(p)) {
        return false;
    }
    p->entry = OVNHA_NODE_RESET;
    p->is_new_controller = false;
    return true;
}

static bool reboot_own_host(struct pair *p)
{
    const struct ovnha_node_knowledge nothing = {0};

    p->knew_fencing = false;
    return end_own_daemon(p) && restart_own_pacemaker(p) && keep(p, &nothing);
}

/*
 * The peer.
 */

static void depart(struct pair *p, enum departure departure)
{
    if (p->is_present && !p->departure) {
        p->departure = (uint8_t)departure;
    }
}

static bool is_heard(const struct pair *p)
{
    return p->is_present && !p->departure;
}

static bool start_corosync(struct pair *p)
{
    p->has_corosync = true;
    return p->placement != REMOVED;
}

/* The join brings the history section, whose results then come from a probe. */
static bool join(struct pair *p)
{
    if (p->has_joined || !is_reachable(p)) {
        return false;
    }
    p->has_joined = true;
    p->is_fenced = p->is_new_controller = false;
    p->entry = OVNHA_NODE_EXPECTED;
    p->result = NO_RESULT;
    return true;
}

static bool probe(struct pair *p)
{
    if (!p->has_joined || p->result != NO_RESULT) {
        return false;
    }
    p->result = p->has_instance ? STARTED : NEW_ID;
    return true;
}

static bool start_instance(struct pair *p)
{
    if (!p->has_joined) {
        return false;
    }
    p->has_instance = true;
    p->daemon = DAEMON_RUNS;
    p->result = STARTED;
    p->knew_fencing = false;
    return true;
}

/* A promotion and a join both need the vote of another node, and make a new entry. */
static bool regain_standing(struct pair *p)
{
    if (p->can_act || p->daemon != DAEMON_RUNS || !is_reachable(p)) {
        return false;
    }
    p->can_act = p->misses_entry = true;
    if (is_heard(p)) {
        return hear(p) && store_new_entry(p);
    }
    return config->options & THIRD_NODE;
}

static bool stop_instance(struct pair *p)
{
    if (!p->has_joined || !p->has_instance) {
        return false;
    }
    p->has_instance = p->can_act = false;
    p->daemon = p->daemon ? DAEMON_REPORTS_STOP : NO_DAEMON;
    p->result = NEW_ID;
    return true;
}

/* The servers outlive the daemon, but the standing of a replica does not. */
static bool end_daemon(struct pair *p)
{
    depart(p, DAEMON_EXITED);
    p->daemon = NO_DAEMON;
    p->can_act = p->can_act && config->options & PEER_IS_ACTIVE;
    return true;
}

/* The new daemon inherits the standing. */
static bool replace_daemon(struct pair *p)
{
    depart(p, DAEMON_EXITED);
    return p->has_joined && p->daemon == DAEMON_RUNS;
}

/* Corosync delivers the first message of a new daemon before that of the shutdown. */
static bool stop_pacemaker(struct pair *p)
{
    if (!p->has_joined) {
        return false;
    }
    p->has_joined = false;
    p->entry = OVNHA_NODE_SHUT_DOWN;
    return !p->daemon || p->is_down || is_heard(p);
}

static bool stop_corosync(struct pair *p)
{
    if (p->has_joined) {
        return false;
    }
    depart(p, NODE_LOST);
    p->has_corosync = false;
    return end_daemon(p);
}

static bool lose_power(struct pair *p)
{
    p->has_joined = p->has_instance = p->can_act = false;
    return stop_corosync(p);
}

static bool cut(struct pair *p)
{
    depart(p, NODE_LOST);
    p->is_cut = true;
    p->has_joined = false;
    return true;
}

static bool heal(struct pair *p)
{
    p->is_cut = false;
    return true;
}

/*
 * Fencing, and the commands that rewrite Pacemaker's records.
 */

/* An administrator can fence a member, so the result can precede the news of its loss. */
static bool fence(struct pair *p)
{
    p->entry = OVNHA_NODE_RESET;
    p->result = NO_RESULT;
    p->fencing = NEW_ID;
    p->is_fenced = true;
    p->is_new_controller = false;
    return p->placement != REMOVED && lose_power(p);
}

static bool refresh(struct pair *p)
{
    p->result = NO_RESULT;
    return true;
}

static bool clean_fencing_history(struct pair *p)
{
    p->fencing = p->is_fenced = 0;
    return true;
}

/* A fencer that joins brings its own history, and a full history loses its oldest event.
 * With a deletion by hand, that would be taken for a new fencing. */
static bool find_earlier_fencing(struct pair *p)
{
    p->fencing = NEW_ID;
    return p->has_joined && !(config->options & DELETIONS);
}

static bool delete_node_state(struct pair *p)
{
    p->entry = OVNHA_NODE_UNSEEN;
    p->is_fenced = false;
    return !p->has_joined && refresh(p);
}

static bool delete_history_section(struct pair *p)
{
    if (p->entry == OVNHA_NODE_SHUT_DOWN) {
        p->entry = OVNHA_NODE_RESET;
    }
    return refresh(p);
}

static bool remove_node(struct pair *p)
{
    if (p->has_instance || p->has_corosync) {
        return false;
    }
    p->placement = REMOVED;
    return delete_node_state(p);
}

/* A node with another name has its own knowledge; test_liveness.c adds it. */
static bool add_node(struct pair *p)
{
    if (p->placement != REMOVED) {
        return false;
    }
    p->placement = REPLACED;
    return true;
}

/*
 * Steps.
 */

static const struct {
    bool (*apply)(struct pair *p);
    bool needs_daemon;
    unsigned option;
    const char *text;
} events[] = {
    {hear, true, 0, "the observer hears the peer's daemon"},
    {notice_departure, true, 0, "the observer learns that the daemon has left the group"},
    {notice_membership, true, 0, "the observer learns the membership"},
    {read_status, true, 0, "the observer reads the CIB"},
    {read_status_slowly, true, 0,
     "the observer reads the CIB across a membership change"},
    {read_fencing, true, 0, "the observer reads the fencing history"},
    {store_new_entry, true, 0, "the observer stores the peer's new entry"},
    {store_carried_entry, true, 0, "the observer stores the peer as lagging"},
    {end_own_daemon, true, RESTARTS, "the observer's daemon ends"},
    {start_own_daemon, false, RESTARTS, "the observer's daemon starts"},
    {restart_own_pacemaker, false, RESTARTS, "the observer's Pacemaker restarts"},
    {mark_down, false, RESTARTS, "a new controller marks the lost peer as down"},
    {reboot_own_host, false, RESTARTS, "the observer reboots"},
    {start_corosync, false, 0, "the peer starts Corosync"},
    {join, false, 0, "the peer's Pacemaker joins"},
    {probe, false, 0, "Pacemaker probes the peer"},
    {start_instance, false, 0, "Pacemaker starts the peer's instance"},
    {regain_standing, false, 0, "the peer gets in sync, or is promoted"},
    {stop_instance, false, 0, "Pacemaker stops the peer's instance"},
    {end_daemon, false, 0, "the peer's daemon ends"},
    {replace_daemon, false, 0, "the peer's daemon is replaced"},
    {stop_pacemaker, false, 0, "the peer stops only Pacemaker"},
    {stop_corosync, false, 0, "the peer stops Corosync"},
    {lose_power, false, 0, "the peer loses power"},
    {cut, false, 0, "the network is cut"},
    {heal, false, 0, "the network is restored"},
    {fence, false, 0, "the peer is fenced"},
    {refresh, false, 0, "a refresh or cleanup erases the peer's results"},
    {clean_fencing_history, false, 0, "the fencing history is cleaned up"},
    {find_earlier_fencing, false, 0, "the history lists other earlier fencings"},
    {delete_node_state, false, 0, "the peer's node_state is deleted"},
    {delete_history_section, false, DELETIONS, "the peer's lrm section is deleted"},
    {remove_node, false, REMOVALS, "the peer is removed from the cluster"},
    {add_node, false, REMOVALS, "a new node gets the peer's name"},
};

size_t pair_n_events(void)
{
    return sizeof events / sizeof events[0];
}

const char *pair_event_text(size_t event)
{
    return events[event].text;
}

struct pair pair_start(void)
{
    return (struct pair){.has_corosync = true,
                         .has_joined = true,
                         .has_instance = true,
                         .daemon = DAEMON_RUNS,
                         .can_act = true,
                         .entry = OVNHA_NODE_EXPECTED,
                         .result = STARTED};
}

/* IDs are only compared, so numbering them in order merges equivalent states.  An ID that
 * Pacemaker shows is 1, one that the observer has read at most 2, and a spent one that is
 * neither can never match again. */
static void renumber(uint8_t *shown, uint8_t *read, uint8_t *spent)
{
    uint8_t number[NEW_ID + 1] = {0};
    uint8_t *const ids[] = {shown, read, spent};

    for (uint8_t i = 0; i < 3; i++) {
        const uint8_t id = *ids[i];

        if (id == NO_RESULT || id == STARTED) {
            continue;
        }
        if (!number[id] && ids[i] != spent) {
            number[id] = i + 1;
        }
        *ids[i] = number[id];
    }
}

/* The daemon reads the CIB again and again, and a result is spent at the second read. */
void pair_catch_up(const struct pair_config *of, struct pair *p)
{
    config = of;
    p->is_down = false;
    (void)notice_departure(p);
    (void)notice_membership(p);
    (void)hear(p);
    (void)store_new_entry(p);
    (void)read_status(p);
    (void)read_fencing(p);
    (void)read_status(p);
}

bool pair_step(const struct pair_config *of, struct pair *p, size_t event)
{
    config = of;
    if (events[event].option & ~config->options) {
        return false;
    }
    if (events[event].needs_daemon && p->is_down) {
        return false;
    }
    if (!events[event].apply(p)) {
        return false;
    }
    if (config->options & PROMPT) {
        pair_catch_up(config, p);
    }
    /* An entry that arrives after the fencing could be that of a later instance. */
    if (p->evidence == OVNHA_EVIDENCE_FENCED && !p->misses_entry) {
        p->knew_fencing |= p->is_fenced;
    }
    renumber(&p->result, &p->read_result, &p->spent_stop);
    renumber(&p->fencing, &p->read_fencing, &p->spent_fencing);
    return true;
}
