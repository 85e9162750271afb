/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_DIGEST_H
#define OVNHA_FEEDER_DIGEST_H

#include "rows.h"
#include "values.h"

/* A hash of a whole database that is the same on every node: the exclusive or of one term
 * for the schema, one for each row, and one for each element of each column.  Ephemeral
 * columns count.  README.md explains why it needs no secret key. */

struct feeder_digest {
    struct cmac_aes128_ctx cmac;
    struct feeder_mac sum;
};

/* For an empty database. */
void feeder_digest_init(struct feeder_digest *digest, const json_t *schema);

/* Adds a row, or removes it again. */
void feeder_digest_toggle(struct feeder_digest *digest,
                          const uint8_t uuid[DATUM_UUID_SIZE],
                          const struct feeder_values *row);

/* Takes time for the elements that change in a set, and for all those of a changed map.
 */
void feeder_digest_modify(struct feeder_digest *digest,
                          const uint8_t uuid[DATUM_UUID_SIZE],
                          const struct feeder_values *old,
                          const struct feeder_values *difference);

/* Whether feeder_digest_modify() reads the values of `old`. */
bool feeder_digest_needs_old(const struct feeder_values *difference);

#endif
