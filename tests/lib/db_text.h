/* SPDX-License-Identifier: Apache-2.0 */
#ifndef TESTS_LIB_DB_TEXT_H
#define TESTS_LIB_DB_TEXT_H

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <nettle/base16.h>

#include "libovnha/base/digest.h"

/* Builds the contents of database files for tests. */

static inline void db_text_checksum(const char *body, size_t n, char hex[41])
{
    uint8_t digest[SHA1_DIGEST_SIZE];
    struct sha1_ctx sha1;

    sha1_init(&sha1);
    sha1_update(&sha1, n, (const uint8_t *)body);
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    hex[40] = '\0';
}

/* Appends a record to the string 'text' and returns the record's offset. */
static inline size_t db_text_append(char *text, size_t size, const char *body)
{
    const size_t offset = strlen(text);
    char hex[41];

    db_text_checksum(body, strlen(body), hex);
    const int length = snprintf(text + offset, size - offset, "OVSDB JSON %zu %s\n%s",
                                strlen(body), hex, body);

    if ((size_t)length >= size - offset) {
        abort();
    }
    return offset;
}

#endif
