/* SPDX-License-Identifier: Apache-2.0 */
/* The keyed hash. */
#include "mac.h"

#include <endian.h>
#include <string.h>

#include "gate/random.h"

void feeder_mac_new_key(uint8_t key[FEEDER_KEY_SIZE])
{
    const uint64_t words[] = {gate_random(), gate_random()};

    _Static_assert(sizeof words == FEEDER_KEY_SIZE, "the key must be all random");
    memcpy(key, words, sizeof words);
}

static void mix(const struct aes128_ctx *key, struct feeder_mac *mac,
                const uint8_t block[AES_BLOCK_SIZE])
{
    for (size_t i = 0; i < AES_BLOCK_SIZE; i++) {
        mac->block[i] ^= block[i];
    }
    aes128_encrypt(key, AES_BLOCK_SIZE, mac->block, mac->block);
}

struct feeder_mac feeder_mac_add(const struct aes128_ctx *key, struct feeder_mac mac,
                                 const void *field, size_t size)
{
    const uint32_t prefix = htole32((uint32_t)size);
    const uint8_t *bytes = field;
    uint8_t block[AES_BLOCK_SIZE] = {0};
    size_t done =
        size < sizeof block - sizeof prefix ? size : sizeof block - sizeof prefix;

    memcpy(block, &prefix, sizeof prefix);
    memcpy(block + sizeof prefix, bytes, done);
    mix(key, &mac, block);
    for (; size - done >= sizeof block; done += sizeof block) {
        mix(key, &mac, bytes + done);
    }
    if (done < size) {
        memset(block, 0, sizeof block);
        memcpy(block, bytes + done, size - done);
        mix(key, &mac, block);
    }
    return mac;
}

uint64_t feeder_mac_value(struct feeder_mac mac)
{
    uint64_t value;

    memcpy(&value, mac.block, sizeof value);
    return le64toh(value);
}
