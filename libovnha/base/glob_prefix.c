/* SPDX-License-Identifier: Apache-2.0 */
/* Finds files by a pattern, in a directory whose name may contain any character. */
#include "glob_prefix.h"

#include <stdlib.h>
#include <string.h>

bool ovnha_glob_prefix(const char *prefix, const char *pattern, int flags, glob_t *found)
{
    const size_t pattern_size = strlen(pattern) + 1;
    char *whole = malloc(2 * strlen(prefix) + pattern_size), *end = whole;

    *found = (glob_t){0};
    if (!whole) {
        return false;
    }
    for (; *prefix; prefix++) {
        if (strchr("*?[]{}\\", *prefix)) {
            *end++ = '\\';
        }
        *end++ = *prefix;
    }
    memcpy(end, pattern, pattern_size);
    if (glob(whole, flags, NULL, found) != 0) {
        globfree(found);
        *found = (glob_t){0};
    }
    free(whole);
    return found->gl_pathc > 0;
}
