/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_IMAGES_H
#define OVNHA_TESTS_SIMULATION_IMAGES_H

#include "hosts.h"

/* An image of a host's disk: its databases, its state directory and its CIB.  It is valid
 * until end_hosts(), and can be restored to any host. */
struct image;

const struct image *take_image(const struct host *host);
/* The host must be off. */
void restore_image(struct host *host, const struct image *image);
int lineage_of_image(const struct image *image);
void free_images(void);

#endif
