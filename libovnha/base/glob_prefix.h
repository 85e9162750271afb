/* SPDX-License-Identifier: Apache-2.0 */
#ifndef LIBOVNHA_GLOB_PREFIX_H
#define LIBOVNHA_GLOB_PREFIX_H

#include <glob.h>

/* Internal: as glob(3), for the paths that begin with the literal text 'prefix' and
 * continue with a match of 'pattern'.  Returns false, and an empty list, if there is
 * none.  Call globfree() in either case. */
bool ovnha_glob_prefix(const char *prefix, const char *pattern, int flags, glob_t *found);

#endif
