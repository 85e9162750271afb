/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_FUZZ_RECORDS_H
#define OVNHA_TESTS_FUZZ_RECORDS_H

/* Shared by the targets that read records of database files. */

#include "fuzz.h"

#include <nettle/base16.h>

#include "libovnha/base/digest.h"
#include "tests/unit/row_text.h"

/* A record for the schema ALL_TYPES. */
#define SAMPLE(ELEMENT)                                                                  \
    "{'T':{'" U1 "':{'i':-1,'r':0.5,'b':true,'s':'a\\'}\\\\','u':['uuid','" U2 "'],"     \
    "'opt':false,'few':['set',[3," ELEMENT "]],'set':['set',['b','a','']],"              \
    "'map':['map',[['z',1],['y',2]]]},'" U2 "':{}},'_date':1,'_is_diff':true}"

static const char sample[] = SAMPLE("1");

/* A record that can follow the sample. */
static inline void seed_record(void)
{
    fuzz_seed("%s", quoted(SAMPLE("2")));
}

/* The header has the right length and checksum, whatever the text is. */
static inline void append_record(int fd, const char *text, size_t length)
{
    uint8_t digest[SHA1_DIGEST_SIZE];
    char hex[2 * SHA1_DIGEST_SIZE + 1] = "";
    struct sha1_ctx sha1;

    sha1_init(&sha1);
    sha1_update(&sha1, length, (const uint8_t *)text);
    OVNHA_DIGEST(sha1_digest, &sha1, sizeof digest, digest);
    base16_encode_update(hex, sizeof digest, digest);
    assert_true(dprintf(fd, "OVSDB JSON %zu %s\n", length, hex) > 0);
    assert_int_equal(write(fd, text, length), length);
}

/* Builds the tables of a record again. */
static inline enum ovnha_result rebuild(void *record, const char *table, const char *uuid,
                                        json_t *row, struct ovnha_err *err)
{
    (void)err;
    if (!json_object_get(record, table)) {
        json_object_set_new(record, table, json_object());
    }
    json_object_set(json_object_get(record, table), uuid, row ? row : json_null());
    return OVNHA_OK;
}

#endif
