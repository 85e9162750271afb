/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_MESSAGES_PRIVATE_H
#define OVNHA_AGENT_RESIDENT_MESSAGES_PRIVATE_H

#include "agent/resident/messages.h"

struct member {
    const char *key;
    json_t *value; /* a new reference, or NULL to omit the member */
};

static inline json_t *make_object(const struct member *member)
{
    json_t *object = json_object();

    for (; member->key; member++) {
        json_object_set_new(object, member->key, member->value);
    }
    return object;
}

#endif
