/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ROW_TEXT_H
#define ROW_TEXT_H

/* Shared by the tests of row streams and stores.  JSON is written with ' for ". */

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#include "libovnha/ovsdb/row_store.h"

#define U1 "10000000-0000-0000-0000-000000000001"
#define U2 "a0000000-0000-0000-0000-000000000002"

#define NO_DEADLINE INT64_MAX

/* Every atomic type, and every shape of column. */
#define ALL_TYPES                                                                        \
    "{'name':'D','version':'1.0.0','tables':{'T':{'columns':{"                           \
    "'i':{'type':'integer'},'r':{'type':'real'},'b':{'type':'boolean'},"                 \
    "'s':{'type':{'key':{'type':'string'}}},'u':{'type':'uuid'},"                        \
    "'opt':{'type':{'key':'boolean','min':0}},"                                          \
    "'few':{'type':{'key':'integer','min':1,'max':3}},"                                  \
    "'set':{'type':{'key':'string','min':0,'max':'unlimited'}},"                         \
    "'map':{'type':{'key':'string','value':'real','min':0,'max':'unlimited'}},"          \
    "'gone':{'type':'string','ephemeral':true}}}}}"

/* Valid until the next call. */
static inline const char *quoted(const char *text)
{
    static char copy[1 << 18];
    size_t i = 0;

    assert_true(strlen(text) < sizeof copy);
    do {
        copy[i] = (char)(text[i] == '\'' ? '"' : text[i]);
    } while (text[i++]);
    return copy;
}

static inline json_t *parse_quoted(const char *text)
{
    json_t *json = json_loads(quoted(text), JSON_DECODE_ANY, NULL);

    assert_non_null(json);
    return json;
}

/* Takes over the reference to `got`. */
static inline void assert_json(json_t *got, const char *expected)
{
    json_t *wanted = parse_quoted(expected);

    if (!json_equal(got, wanted)) {
        fail_msg("got %s", json_dumps(got, JSON_ENCODE_ANY));
    }
    json_decref(wanted);
    json_decref(got);
}

/* A record between other bytes of a file; close its `fd`. */
static inline struct ovnha_record_body body_of(const char *bytes, size_t size)
{
    const struct ovnha_record_body body = {memfd_create("record", MFD_CLOEXEC), 3, size};

    assert_int_equal(write(body.fd, "xxx", 3), 3);
    assert_int_equal(write(body.fd, bytes, size), size);
    assert_int_equal(write(body.fd, "}]\"x", 4), 4);
    return body;
}

/* Appends [table, uuid, row] to the array `rows`. */
static inline enum ovnha_result collect(void *rows, const char *table, const char *uuid,
                                        json_t *row, struct ovnha_err *err)
{
    (void)err;
    json_array_append_new(rows, json_pack("[s,s?,O?]", table, uuid, row));
    return OVNHA_OK;
}

static inline struct ovnha_row_store *store_of(const char *schema_text)
{
    json_t *schema = parse_quoted(schema_text);
    struct ovnha_row_store *store;

    assert_int_equal(ovnha_row_store_new(schema, &store, NULL), OVNHA_OK);
    json_decref(schema);
    return store;
}

static inline json_t *rows_of(const struct ovnha_row_store *store)
{
    const struct ovnha_row_visitor visitor = {.row = collect, .aux = json_array()};

    assert_int_equal(ovnha_row_store_visit(store, NULL, &visitor, NULL), OVNHA_OK);
    return visitor.aux;
}

#endif
