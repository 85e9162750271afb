/* SPDX-License-Identifier: Apache-2.0 */
/* Volumes that are mounted under running servers. */
#include "person_stories.h"

#include <stdio.h>

#include <ovnha/spawn.h>

#include "agent/host/database/open_file.h"

static struct volume {
    struct copy copy[DATABASES]; /* until a server loads it */
    bool is_mounted, has_state;
} volumes[HOSTS_MAX];

static bool is_unloaded(const struct host *host, size_t i)
{
    return volumes[host - hosts].is_mounted && volumes[host - hosts].copy[i].keys;
}

bool has_unloaded_files(const struct host *host)
{
    return is_unloaded(host, 0) || is_unloaded(host, 1);
}

void load_file(struct host *host, size_t i)
{
    struct volume *volume = &volumes[host - hosts];

    if (is_unloaded(host, i)) {
        json_decref(host->copy[i].keys);
        host->copy[i] = volume->copy[i];
        volume->copy[i].keys = NULL;
        host->has_other_files = false;
    }
}

MOCK(void, ovnha_open_file_check, const struct ovnha_context *context, size_t i,
     struct ovnha_open_file *file)
{
    (void)context;
    file->relation = here->world.server[i].process == GONE ? OVNHA_FILE_NO_SERVER
                     : is_unloaded(here, i)                ? OVNHA_FILE_MOVED
                                                           : OVNHA_FILE_OWN;
}

static void move_directory(const struct host *host, const char *from, const char *to)
{
    const char *const argv[] = {
        "sh", "-c", "cd $0 && rm -rf $2 && mv $1 $2", host->directory, from, to, NULL};
    struct ovnha_spawn_result result;

    assert_int_equal(
        ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &result, INT64_MAX, NULL),
        OVNHA_OK);
}

/* The host must be off. */
static void boot_without_volume(struct host *host, bool has_state)
{
    struct volume *volume = &volumes[host - hosts];

    *volume = (struct volume){.has_state = has_state};
    for (size_t i = 0; i < DATABASES; i++) {
        volume->copy[i] = host->copy[i];
        host->copy[i] = (struct copy){.keys = json_object()};
    }
    if (has_state) {
        move_directory(host, "lib", "volume");
    }
    host->has_other_files = !has_state;
    power_on(host);
}

static void mount_volume(struct host *host)
{
    volumes[host - hosts].is_mounted = true;
    if (volumes[host - hosts].has_state) {
        move_directory(host, "volume", "lib");
        host->mounted_at = ovnha_now();
    }
}

static void boot_all_without_volume(bool has_state)
{
    struct host *others[2];

    (void)start(others);
    for (size_t i = 0; i < n_hosts; i++) {
        power_off(&hosts[i]);
    }
    for (size_t i = 0; i < n_hosts; i++) {
        boot_without_volume(&hosts[i], has_state);
    }
    pass(SETTLE_MS);
    assert_false(somebody_serves());
    json_t *status = ask_helper(&hosts[0], "ovnha/status", "");

    for (size_t i = 0; i < n_hosts; i++) {
        const json_t *node =
            json_object_get(json_object_get(status, "nodes"), hosts[i].name);

        assert_true(json_is_true(json_object_get(node, "unverified")));
    }
    json_decref(status);
}

void instances_restart_on_a_late_mount(void **state)
{
    (void)state;
    boot_all_without_volume(true);
    for (size_t i = 0; i < n_hosts; i++) {
        mount_volume(&hosts[i]);
        pass(any_of(15000));
    }
    assert_all_is_well();
}

void no_loss_is_accepted_for_files_that_are_not_loaded(void **state)
{
    (void)state;
    boot_all_without_volume(false);
    put_off_monitors();
    for (size_t i = 0; i < n_hosts; i++) {
        mount_volume(&hosts[i]);
    }
    assert_null(ask_helper(&hosts[0], "ovnha/accept-loss", ""));
    pass(SETTLE_MS);
    assert_all_is_well();
}

/* The host has resynced into its empty directory, and the volume is outdated. */
void a_late_mount_under_the_active_node_loses_nothing(void **state)
{
    struct host *others[2], *active = start(others);

    (void)state;
    power_off(others[0]);
    boot_without_volume(others[0], false);
    assert_all_is_well();
    active->managed.is_banned = others[1]->managed.is_banned = true;
    pass(SETTLE_MS);
    assert_ptr_equal(the_active(), others[0]);
    active->managed.is_banned = others[1]->managed.is_banned = false;
    mount_volume(others[0]);
    assert_all_is_well();
    assert_false(has_unloaded_files(others[0]));
}
