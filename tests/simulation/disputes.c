/* SPDX-License-Identifier: Apache-2.0 */
/* The events that bring different histories together. */
#include "disputes.h"

#define RESTART_MS 3000

/* More changes than the site makes until the host boots. */
#define EPOCH_LEAD 1000

void restart_in_place(int times)
{
    for (int i = 0; i < times; i++) {
        struct host *active = the_active();
        const uint64_t before = active->helper->sync->record.generation.counter;

        kill_server(active, 0);
        pass(RESTART_MS);
        assert_ptr_equal(the_active(), active);
        assert_true(active->helper->sync->record.generation.counter > before);
    }
}

static void stop_replicas(void)
{
    const struct host *active = the_active();

    for (size_t i = 0; i < n_hosts; i++) {
        hosts[i].managed.is_standby = &hosts[i] != active;
    }
    pass(RESTART_MS);
}

const struct image *run_test_cluster(int n_restarts, enum cluster_end end)
{
    const struct image *own[HOSTS_MAX] = {NULL};

    for (size_t i = 0; i < n_hosts; i++) {
        own[i] = hosts[i].epoch ? take_image(&hosts[i]) : NULL;
    }
    enter_test_cluster();
    power_on_all();
    pass(STEP_MS);
    restart_in_place(n_restarts);
    if (end == REPLICAS_FIRST) {
        stop_replicas();
    }
    const struct image *image = take_image(the_active());

    power_off_all();
    leave_test_cluster();
    for (size_t i = 0; i < n_hosts; i++) {
        replace_disk(&hosts[i]);
        allow_older_record(&hosts[i]);
        if (own[i]) {
            restore_image(&hosts[i], own[i]);
        }
    }
    return image;
}

void install_image(struct host *host, const struct image *image, enum cib_on_disk cib)
{
    power_off(host);
    restore_image(host, image);
    if (cib == NO_CIB) {
        host->shared = (struct ovnha_repl_state){.revision = 0};
        host->epoch = 0;
        return;
    }
    for (size_t i = 0; i < n_hosts; i++) {
        if (host->epoch < hosts[i].epoch) {
            host->epoch = hosts[i].epoch;
        }
    }
    host->epoch += EPOCH_LEAD;
}

void boot_alone(struct host *host)
{
    power_on(host);
    force_quorum(host);
    pass(STEP_MS);
}

void join_without_pause(struct host *host)
{
    must_serve = the_active();
    power_on(host);
    pass(2 * STEP_MS);
    must_serve = NULL;
}

bool has_reason(struct host *host, const char *code)
{
    json_t *status = ask_helper(host, "ovnha/status", "");
    const json_t *node = json_object_get(json_object_get(status, "nodes"), host->name);
    const char *found = json_string_value(json_object_get(node, "reason-code"));
    const bool has = found && strcmp(found, code) == 0;

    json_decref(status);
    return has;
}
