/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_HASH_H
#define LIBOVNHA_HASH_H

#include <stdint.h>

/* Internal: FNV-1a, 64 bit (RFC 9923).  Not against anybody who wants two texts to come
 * to the same, but against chance. */
#define HASH_EMPTY 0xcbf29ce484222325u /* of "", which every hash begins with */

/* Of the text that came to `value` and `text` behind it. */
static inline uint64_t hash_text(uint64_t value, const char *text)
{
    for (; *text; text++) {
        value = (value ^ (unsigned char)*text) * 0x100000001b3u;
    }
    return value;
}

/* The finalizer of SplitMix64.  Sums of plain FNV hashes cancel too easily. */
static inline uint64_t hash_mix(uint64_t x)
{
    x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9U;
    x = (x ^ (x >> 27)) * 0x94d049bb133111ebU;
    return x ^ (x >> 31);
}

#endif
