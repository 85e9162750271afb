/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_DATABASE_FILE_ORIGIN_H
#define OVNHA_AGENT_HOST_DATABASE_FILE_ORIGIN_H

#include <stdint.h>

/* A copy of a database file may lack writes, because the server may have gone on writing
 * to the original.  A copy that ovnha made after the server's end is complete, and says
 * so in an extended attribute.  On a file system without those, it counts as any copy. */

/* Marks the file `copy` as complete.  Both are descriptors. */
void ovnha_file_origin_set(int copy, int original);

/* Whether the file `fd` is a complete copy of the file that had `inode`. */
bool ovnha_file_origin_is(int fd, uint64_t inode);

#endif
