/* SPDX-License-Identifier: Apache-2.0 */
/* Translates the stored paths of a bundle's databases for the host. */
#include "salvage_places.h"

#include <string.h>

#include <ovnha/text.h>

#include "cli/base/container.h"
#include "cli/view/bundle.h"

/* Salvage must also work while Pacemaker hangs. */
#define CIB_MS 3000

#define UNIX "unix:"

/* 'path' has OVNHA_ASIDE_DIR_SIZE bytes, of which 'prefix' come before the path. */
static void localize(const struct ovnha_cli_cluster *cluster, pid_t container, char *path,
                     size_t prefix)
{
    char local[PATH_MAX];

    if (ovnha_cli_in_bundle(cluster) &&
        ovnha_cli_host_path(cluster, "", path + prefix, local)) {
        ovnha_text_copy(path + prefix, OVNHA_ASIDE_DIR_SIZE - prefix, local);
    } else if (container) {
        ovnha_cli_container_path(container, path + prefix, local);
        ovnha_text_copy(path + prefix, OVNHA_ASIDE_DIR_SIZE - prefix, local);
    }
}

static bool runs_on_host(const struct ovnha_aside_place *place)
{
    return ovnha_cli_listener_pid(place->control) > 0 &&
           !ovnha_cli_container_at(place->control);
}

void ovnha_cli_localize_places(const char *resource, struct ovnha_aside_store *store)
{
    const struct ovnha_cli_limit limit = {.deadline =
                                              ovnha_deadline_after(ovnha_now(), CIB_MS)};
    const pid_t container = ovnha_cli_container_of(resource);
    struct ovnha_cli_cluster cluster;

    if (store->n_places == 0 || (!container && runs_on_host(&store->place[0]))) {
        return;
    }
    /* After a failure, the cluster has no bundle. */
    (void)!ovnha_cli_cluster_read_configuration(resource, limit, &cluster, NULL);
    for (size_t i = 0; i < store->n_places; i++) {
        struct ovnha_aside_place *place = &store->place[i];

        localize(&cluster, container, place->file, 0);
        localize(&cluster, container, place->control, 0);
        if (strncmp(place->socket, UNIX, strlen(UNIX)) == 0) {
            localize(&cluster, container, place->socket, strlen(UNIX));
        }
    }
    ovnha_cli_cluster_free(&cluster);
}
