/* SPDX-License-Identifier: Apache-2.0 */
/* Random sequences of faults, accept-loss and disks from elsewhere. */
#include "disputes.h"

#include "disks.h"

#define N_EVENTS 10

static const struct image *foreign; /* from a test cluster */
static const struct image *earlier; /* from the site, after its first start */

/*
 * Faults.
 */

static void move_role(struct host *host)
{
    (void)host;
    const struct host *active = promoted_host();

    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = &hosts[i] == active;
    }
}

static void crash_server(struct host *host)
{
    kill_server(host, (size_t)any_of(DATABASES));
}

static void toggle_standby(struct host *host)
{
    host->managed.is_standby = !host->managed.is_standby;
}

static void boot_if_off(struct host *host)
{
    if (!host->is_on) {
        power_on(host);
    }
}

static void reboot_all(struct host *host)
{
    (void)host;
    power_off_all();
    power_on_all();
}

static void repair_all(struct host *host)
{
    (void)host;
    heal();
    power_on_all();
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = hosts[i].managed.is_standby = false;
    }
}

/*
 * Choices.
 */

static void try_accept_loss(struct host *host)
{
    if (host->helper && accept_loss(host)) {
        print_message("#     chosen: lineage %d\n", lineage_of(host));
    }
}

/* Alone and with quorum, such a host cannot tell that it has left its own cluster. */
static bool knows_only_test_cluster(const struct host *host)
{
    const bool has_cib_of_site =
        ovnha_repl_exists(&host->shared) && !is_foreign(lineage_of_state(&host->shared));

    return is_foreign(lineage_of(host)) && !has_cib_of_site;
}

/* The host misses some writes, and is then the only one that returns. */
static void survive_alone(struct host *host)
{
    if (knows_only_test_cluster(host)) {
        return;
    }
    power_off(host);
    pass(any_of(2) ? STEP_MS : 0);
    power_off_all();
    boot_alone(host);
    try_accept_loss(host);
}

static void reinit_if_advised(struct host *host)
{
    if (host->helper && has_reason(host, "other-history")) {
        print_message("#     reinit: %s\n", reinit_node(host) ? "done" : "refused");
    }
}

/*
 * Disks.
 */

/* Returns the active node if the other hosts do not need this one, or else NULL. */
static const struct host *find_active_without(const struct host *host)
{
    const struct host *active = promoted_host();

    if (!active || active == host) {
        return NULL;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *other = &hosts[i];

        if (other == host) {
            continue;
        }
        if (!other->helper || !is_reached(active, other)) {
            return NULL;
        }
        if (!active->helper || !is_in_sync(active, other)) {
            return NULL;
        }
    }
    return accepts_writes(active) ? active : NULL;
}

/* The administrator first repairs the site, and keeps the only disk with its data. */
static void install(struct host *host, const struct image *image)
{
    repair_all(host);
    pass(2 * STEP_MS);
    const struct host *active = find_active_without(host);

    if (!active || lineage_of(active) == lineage_of_image(image)) {
        return;
    }
    const enum cib_on_disk cib = any_of(2) ? NEWER_CIB : NO_CIB;
    const bool joins_now = any_of(2);

    print_message("#     installed %s a CIB%s\n", cib == NO_CIB ? "without" : "with",
                  joins_now ? ", and booted" : "");
    install_image(host, image, cib);
    pass(STEP_MS);
    if (joins_now) {
        join_without_pause(host);
    }
}

static void install_foreign(struct host *host)
{
    install(host, foreign);
}

static void install_earlier(struct host *host)
{
    install(host, earlier);
}

/*
 * The sequence.
 */

static void run_any_event(void)
{
    static const struct {
        const char *name;
        void (*run)(struct host *host);
    } events[] = {
        {"move of the role, from", move_role},
        {"daemon crash on", kill_helper},
        {"server crash on", crash_server},
        {"standby or its end on", toggle_standby},
        {"partition of", cut_off},
        {"power cut of", power_off},
        {"boot of", boot_if_off},
        {"reboot of all, from", reboot_all},
        {"repair of all, from", repair_all},
        {"accept-loss on", try_accept_loss},
        {"loss of all but", survive_alone},
        {"loss of all but", survive_alone},
        {"advised reinit of", reinit_if_advised},
        {"foreign disk for", install_foreign},
        {"foreign disk for", install_foreign},
        {"earlier image for", install_earlier},
    };
    struct host *host = &hosts[any_of((int)n_hosts)];
    const int event = any_of(sizeof events / sizeof events[0]);

    print_message("#   %.3f: %s %s\n", (double)ovnha_now() / 1000, events[event].name,
                  host->name);
    events[event].run(host);
}

/* The administrator follows the advice of `ovnha status`, and no other. */
static void end_disputes(void)
{
    repair_all(NULL);
    pass(SETTLE_MS);
    const size_t first = (size_t)any_of((int)n_hosts);

    for (size_t i = 0; i < n_hosts && !somebody_serves(); i++) {
        struct host *host = &hosts[(first + i) % n_hosts];

        if (has_reason(host, "histories-differ")) {
            assert_true(accept_loss(host));
            pass(2 * STEP_MS);
        }
    }
    for (size_t i = 0; i < n_hosts; i++) {
        reinit_if_advised(&hosts[i]);
    }
}

void run_any_disputes(unsigned seed, unsigned variations)
{
    static const int pauses[] = {10, 100, 1000, 5000, STEP_MS};

    begin(2 + seed % 2, seed);
    set_varied_mode(variations & NOT_DURABLE && seed / 2 % 2 == 0 ? ASYNCHRONOUS
                                                                  : SYNCHRONOUS,
                    variations);
    write_every_ms = 500;
    foreign = run_test_cluster(any_of(4), seed / 4 % 2 ? REPLICAS_FIRST : ALL_AT_ONCE);
    has_fencing = n_hosts == 2 || any_of(3) > 0;
    power_on_all();
    pass(STEP_MS);
    earlier = take_image(&hosts[any_of((int)n_hosts)]);
    for (int i = 0; i < N_EVENTS; i++) {
        run_any_event();
        pass(pauses[any_of(sizeof pauses / sizeof pauses[0])]);
    }
    end_disputes();
    assert_all_is_well();
    end_hosts();
}
