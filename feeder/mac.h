/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_MAC_H
#define OVNHA_FEEDER_MAC_H

#include <stddef.h>
#include <stdint.h>

#include <nettle/aes.h>

/* A keyed hash of a sequence of fields: AES CBC-MAC, with the length in front of each
 * field.  Clients choose the contents of rows, so they must be unable to predict which
 * contents have equal hashes.  Nettle has CMAC only from version 3.5. */

#define FEEDER_KEY_SIZE AES128_KEY_SIZE

/* All zeros is the empty sequence. */
struct feeder_mac {
    uint8_t block[AES_BLOCK_SIZE];
};

void feeder_mac_new_key(uint8_t key[FEEDER_KEY_SIZE]);

struct feeder_mac feeder_mac_add(const struct aes128_ctx *key, struct feeder_mac mac,
                                 const void *field, size_t size);

/* The result is the same on hosts of either byte order. */
uint64_t feeder_mac_value(struct feeder_mac mac);

#endif
