/* SPDX-License-Identifier: Apache-2.0 */
#ifndef DAMAGED_ROWS_H
#define DAMAGED_ROWS_H

/* A record for the schema ALL_TYPES, and random damage to JSON. */

#include "tests/unit/row_text.h"

static const char sample[] =
    "{'T':{'" U1 "':{'i':-1,'r':0.5,'b':true,'s':'a\\'}\\\\','u':['uuid','" U2 "'],"
    "'opt':false,'few':['set',[3,1]],'set':['set',['b','a','']],"
    "'map':['map',[['z',1],['y',2]]]},'" U2 "':{}},'_date':1,'_is_diff':true}";

/* Returns the new length, which is not greater. */
static inline size_t damage(char *text, size_t length)
{
    static const char bytes[] = "\"\\{}[],: 019abtn-\xc3";

    for (long n = 1 + lrand48() % 3; n > 0; n--) {
        const size_t at = (size_t)lrand48() % length, from = (size_t)lrand48() % length;
        const size_t span = 1 + (size_t)lrand48() % 8;

        switch (lrand48() % 4) {
        case 0:
            text[at] = bytes[(size_t)lrand48() % sizeof bytes];
            break;
        case 1:
            text[at] = (char)lrand48();
            break;
        case 2:
            if (at + span <= length && from + span <= length) {
                memmove(text + at, text + from, span);
            }
            break;
        default:
            if (at + span < length) {
                memmove(text + at, text + at + span, length - at - span);
                length -= span;
            }
            break;
        }
    }
    return length;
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
