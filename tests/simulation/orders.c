/* SPDX-License-Identifier: Apache-2.0 */
/* Random sequences of faults that end, after which all must be well. */
#include "stories.h"

#include "commands.h"
#include "disks.h"

static void move(void)
{
    struct host *active = promoted_host();

    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = &hosts[i] == active;
    }
}

static void stall_all_replicas(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].is_stuck = &hosts[i] != promoted_host();
    }
}

static size_t any_synchronous(void)
{
    return is_synchronous(1) ? (size_t)any_of(DATABASES) : 0;
}

static void hang_gate(struct modelled_gate *gate)
{
    gate->is_hung = gate->pid != 0;
}

static void do_anything(void)
{
    struct host *host = &hosts[any_of((int)n_hosts)];
    const int event = any_of(synchronous_mode ? 23 : 20);

    print_message("#   %.3f: event %d, %s\n", (double)ovnha_now() / 1000, event,
                  host->name);
    switch (event) {
    case 0:
        move();
        break;
    case 1:
        kill_helper(host);
        break;
    case 2:
        kill_server(host, (size_t)any_of(DATABASES));
        break;
    case 3:
        cut_off(host);
        break;
    case 4:
        heal();
        break;
    case 5:
        power_off(host);
        break;
    case 6:
        host->managed.is_standby = !host->managed.is_standby;
        break;
    case 7:
        host->has_full_disk = !host->has_full_disk;
        break;
    case 8:
        end_corosync(host);
        break;
    case 9:
        power_off_all();
        break;
    case 10:
        host->is_stuck = !host->is_stuck;
        break;
    case 11:
        host->has_silent_cib = !host->has_silent_cib;
        break;
    case 12:
        set_back_cib(host);
        break;
    case 13:
        silence_server(host, (size_t)any_of(DATABASES), any_of(2), 5000 * any_of(8));
        break;
    case 14:
        host->loses_worker = true;
        break;
    case 15:
        host->managed.is_left_alone = !host->managed.is_left_alone;
        break;
    case 16:
        disturb_view(host);
        break;
    case 20:
        kill_gate(promoted_host() ? promoted_host() : host, any_synchronous());
        break;
    case 21:
        hang_gate(&host->gate[any_synchronous()]);
        break;
    case 22:
        stall_all_replicas();
        break;
    default:
        if (!host->is_on) {
            power_on(host);
        }
    }
}

static enum synchronous_mode choose_mode(unsigned seed, unsigned variations)
{
    if (variations & WITHOUT_GATES) {
        return ASYNCHRONOUS;
    }
    return seed % 3 == 0 ? STRICTLY_SYNCHRONOUS : SYNCHRONOUS;
}

static void disturb_disks(unsigned variations)
{
    if (is_durable && any_of(4) == 0) {
        disturb_flushes(&hosts[any_of((int)n_hosts)]);
    }
    if (variations & WITH_DIRECTORY_FAULTS && any_of(2) == 0) {
        disturb_directory(&hosts[any_of((int)n_hosts)]);
    }
}

void run_any_order(unsigned seed, unsigned variations)
{
    static const int pauses[] = {10, 100, 1000, 5000, 30000};

    begin(2 + seed % 2, seed);
    set_varied_mode(choose_mode(seed, variations), variations);
    has_fencing = n_hosts == 2 || any_of(3) > 0;
    power_on_all();
    pass(SETTLE_MS);
    for (int i = 0; i < 12; i++) {
        disturb_disks(variations);
        do_anything();
        pass(pauses[any_of(5)]);
        if (any_of(3) == 0) {
            rewrite_any_bookkeeping(&hosts[any_of((int)n_hosts)]);
            pass(pauses[any_of(4)]);
        }
    }
    heal();
    power_on_all();
    complete_cluster();
    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_banned = hosts[i].managed.is_standby = false;
        hosts[i].managed.is_left_alone = false;
        hosts[i].has_full_disk = hosts[i].is_stuck = hosts[i].has_silent_cib = false;
        hosts[i].database_flush_ms = 0;
        restore_directories(&hosts[i]);
        restore_view(&hosts[i]);
    }
    assert_all_is_well_after_removals();
    end_hosts();
}
