/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_HOST_FATAL_RECORD_H
#define OVNHA_AGENT_HOST_FATAL_RECORD_H

#include <sys/types.h>

#include <ovnha/deadline.h>

/* A fatal record has a valid checksum, but crashes Open vSwitch when it is loaded. */
struct ovnha_fatal_record {
    off_t offset;
    bool is_last; /* and not the only one with data */
};

/* Returns true only with proof: ovsdb-tool crashes on the file up to and including the
 * record, and loads the records before it.  A failure for lack of memory, a kill and a
 * timeout prove nothing.  Does not change the file.  Unless `size` is 0, it is the size
 * before the start, which may have appended a correction. */
bool ovnha_fatal_record_find(const char *path, off_t size, const char *database,
                             ovnha_msec deadline, struct ovnha_fatal_record *fatal);

#endif
