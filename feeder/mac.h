/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_MAC_H
#define OVNHA_FEEDER_MAC_H

#include <endian.h>
#include <stdint.h>
#include <string.h>

#include <nettle/cmac.h>

#include "libovnha/base/digest.h"

/* A keyed hash of a sequence of fields, with AES-CMAC.  Clients choose the contents of
 * rows, so they must be unable to predict which contents have equal hashes.  Any change
 * of a hash needs a new FEEDER_FORMAT, and new formats in kept.c and digest.c. */

constexpr size_t FEEDER_KEY_SIZE = AES128_KEY_SIZE;

/* All zeros is the empty sequence. */
struct feeder_mac {
    uint8_t block[CMAC128_DIGEST_SIZE];
};

/* Returns the CMAC of `mac` followed by `field`.  `cmac` is then ready for the next. */
[[nodiscard]] static inline struct feeder_mac feeder_mac_add(struct cmac_aes128_ctx *cmac,
                                                             struct feeder_mac mac,
                                                             const void *field,
                                                             size_t size)
{
    cmac_aes128_update(cmac, sizeof mac.block, mac.block);
    cmac_aes128_update(cmac, size, field);
    OVNHA_DIGEST(cmac_aes128_digest, cmac, sizeof mac.block, mac.block);
    return mac;
}

/* The result is the same on hosts of either byte order. */
static inline uint64_t feeder_mac_value(struct feeder_mac mac)
{
    uint64_t value;

    memcpy(&value, mac.block, sizeof value);
    return le64toh(value);
}

#endif
