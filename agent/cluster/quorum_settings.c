/* SPDX-License-Identifier: Apache-2.0 */
/* Reads from Corosync's cmap how the cluster counts its votes. */
#include "quorum_settings.h"

#include <inttypes.h>
#include <stdio.h>

#include <corosync/cmap.h>

#include "corosync.h"

#define VALUE_SIZE 256

/* Corosync stores the keys that it knows as numbers, and all others as text.  No relevant
 * key has a long value. */
static cs_error_t take_key(cmap_handle_t cmap, const char *key, size_t size,
                           struct ovnha_quorum_settings *settings)
{
    union {
        uint8_t u8;
        uint32_t u32;
        char text[VALUE_SIZE];
    } value = {.text = ""};
    char number[16] = "";
    cmap_value_types_t type = CMAP_VALUETYPE_BINARY;

    if (size >= sizeof value) {
        return CS_OK;
    }
    const cs_error_t error = cmap_get(cmap, key, &value, &size, &type);

    if (error != CS_OK) {
        return error;
    }
    if (type == CMAP_VALUETYPE_UINT8) {
        snprintf(number, sizeof number, "%" PRIu8, value.u8);
    } else if (type == CMAP_VALUETYPE_UINT32) {
        snprintf(number, sizeof number, "%" PRIu32, value.u32);
    }
    ovnha_quorum_settings_take(settings, key,
                               type == CMAP_VALUETYPE_STRING ? value.text : number);
    return CS_OK;
}

static cs_error_t take_section(cmap_handle_t cmap, const char *prefix,
                               struct ovnha_quorum_settings *settings)
{
    char key[CMAP_KEYNAME_MAXLEN + 1];
    cmap_iter_handle_t iter;
    size_t size;
    cs_error_t error = cmap_iter_init(cmap, prefix, &iter);

    if (error != CS_OK) {
        return error;
    }
    while (error == CS_OK) {
        error = cmap_iter_next(cmap, iter, key, &size, NULL);
        if (error == CS_OK) {
            error = take_key(cmap, key, size, settings);
        }
    }
    cmap_iter_finalize(cmap, iter);
    return error == CS_ERR_NO_SECTIONS ? CS_OK : error;
}

static cs_error_t take_all(struct ovnha_quorum_settings *settings)
{
    cmap_handle_t cmap;
    cs_error_t error = cmap_initialize(&cmap);

    *settings = (struct ovnha_quorum_settings){0};
    if (error != CS_OK) {
        return error;
    }
    error = take_section(cmap, "quorum.", settings);
    if (error == CS_OK) {
        error = take_section(cmap, "nodelist.node.", settings);
    }
    cmap_finalize(cmap);
    return error;
}

enum ovnha_result ovnha_quorum_settings_read(struct ovnha_quorum_settings *settings,
                                             struct ovnha_err *err)
{
    cs_error_t error;
    int tries = 0;

    do {
        error = take_all(settings);
    } while (ovnha_corosync_again(error, &tries));
    if (error != CS_OK) {
        return ovnha_fail(err, OVNHA_ERR_LOST,
                          "cannot read Corosync's quorum settings: %s",
                          cs_strerror(error));
    }
    return OVNHA_OK;
}
