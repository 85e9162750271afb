/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_CIB_ARCHIVE_H
#define OVNHA_CLI_VIEW_CIB_ARCHIVE_H

#include <stdint.h>

#include "agent/cib/config.h"

/* No interface has the time at which a part of the configuration changed.  But Pacemaker
 * keeps the last 100 versions as files, which this host's clock has dated. */

#define OVNHA_CIB_DIRECTORY   "/var/lib/pacemaker/cib"
#define OVNHA_CIB_ASPECT_SIZE 128

/* Describes the part of `config` that matters.  `text` is "" at the call. */
typedef void ovnha_cib_aspect(const struct ovnha_config *config, const void *aux,
                              char text[OVNHA_CIB_ASPECT_SIZE]);

/* Since when `aspect` has had its present value, in s since 1970, or 0 if no version can
 * be read.  The search ends at the first version from before `horizon`. */
int64_t ovnha_cib_unchanged_since(const char *directory, int64_t horizon,
                                  ovnha_cib_aspect *aspect, const void *aux);

#endif
