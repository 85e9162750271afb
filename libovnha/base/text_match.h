/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_TEXT_MATCH_H
#define OVNHA_BASE_TEXT_MATCH_H

#include <string.h>

static inline bool ovnha_starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Returns what follows `prefix`, or NULL.  `text` may be NULL. */
static inline const char *ovnha_skip_prefix(const char *text, const char *prefix)
{
    return text && ovnha_starts_with(text, prefix) ? text + strlen(prefix) : NULL;
}

/* `prefixes` ends with NULL, or is NULL. */
static inline bool ovnha_starts_with_any(const char *text, const char *const *prefixes)
{
    for (; prefixes && *prefixes; prefixes++) {
        if (ovnha_starts_with(text, *prefixes)) {
            return true;
        }
    }
    return false;
}

#endif
