/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_CIB_NVPAIRS_H
#define OVNHA_AGENT_CIB_NVPAIRS_H

#include <stddef.h>

/* The value of a name in the CIB.  It is absent if `text` is NULL and it is not unknown.
 * The strings belong to the document, or to its struct ovnha_config. */
struct ovnha_nvpair {
    const char *name;
    const char *text; /* if the value is unknown, one of the possible values */
    const char *id;   /* of the nvpair that supplies `text`, or "" */
    bool is_unknown;  /* it depends on an invalid rule, or on a node that was not given */
};

/* A list with one value for each name.  All zeros is the empty list. */
struct ovnha_nvpairs {
    size_t n;
    struct ovnha_nvpair *value;
};

struct ovnha_nvpair ovnha_nvpairs_get(const struct ovnha_nvpairs *values,
                                      const char *name);

/* Replaces the value of that name.  An absent value removes it.  Aborts if out of memory,
 * as Pacemaker's libraries do. */
void ovnha_nvpairs_set(struct ovnha_nvpairs *values, struct ovnha_nvpair value);

/* Adds the values of `defaults` whose names are absent from `values`. */
void ovnha_nvpairs_inherit(struct ovnha_nvpairs *values,
                           const struct ovnha_nvpairs *defaults);

void ovnha_nvpairs_free(struct ovnha_nvpairs *values);

#endif
