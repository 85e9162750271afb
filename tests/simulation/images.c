/* SPDX-License-Identifier: Apache-2.0 */
/* Saves and restores the disks of hosts. */
#include "images.h"

#include <stdio.h>
#include <stdlib.h>

#include <ovnha/spawn.h>

#include "stories.h"

#define PATH_SIZE 96

struct image {
    char directory[PATH_SIZE];
    struct copy copy[DATABASES];
    struct ovnha_repl_state shared;
    uint64_t epoch;
    struct image *next;
};

static struct image *images;

static void copy_directory(const char *from, const char *to)
{
    const char *const argv[] = {"cp", "-r", from, to, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    struct ovnha_spawn_result result;

    assert_int_equal(ovnha_spawn_run(&spawn, &result, INT64_MAX, NULL), OVNHA_OK);
}

static void copy_databases(const struct copy from[DATABASES], struct copy to[DATABASES])
{
    for (size_t i = 0; i < DATABASES; i++) {
        json_decref(to[i].keys);
        to[i] = from[i];
        to[i].keys = json_copy(from[i].keys);
    }
}

const struct image *take_image(const struct host *host)
{
    static unsigned n_taken;
    struct image *image = calloc(1, sizeof *image);
    char state[PATH_SIZE];

    image->next = images;
    images = image;
    snprintf(state, sizeof state, "%s/lib", host->directory);
    snprintf(image->directory, PATH_SIZE, "%s/image%u", host->directory, ++n_taken);
    copy_directory(state, image->directory);
    copy_databases(host->copy, image->copy);
    image->shared = host->shared;
    image->epoch = host->epoch;
    return image;
}

void restore_image(struct host *host, const struct image *image)
{
    char state[PATH_SIZE];

    assert_false(host->is_on);
    replace_disk(host);
    snprintf(state, sizeof state, "%s/lib", host->directory);
    copy_directory(image->directory, state);
    copy_databases(image->copy, host->copy);
    host->shared = image->shared;
    host->epoch = image->epoch;
    allow_older_record(host);
}

int lineage_of_image(const struct image *image)
{
    return image->copy[0].lineage;
}

void free_images(void)
{
    while (images) {
        struct image *image = images;

        images = image->next;
        for (size_t i = 0; i < DATABASES; i++) {
            json_decref(image->copy[i].keys);
        }
        free(image);
    }
}
