/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FILE_STAMP_H
#define OVNHA_AGENT_HOST_FILE_STAMP_H

#include <stdint.h>

/* A number that changes whenever the database file `path` is appended to or replaced.  It
 * changes with every call if the file cannot be examined. */
uint64_t ovnha_file_stamp(const char *path);

#endif
