/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_FLUSH_FILE_H
#define OVNHA_GATE_FLUSH_FILE_H

#include <sys/types.h>

#include "libovnha/base/flush_state.h"

/* The file that has a database's name, which changes with each compaction. */
struct gate_flush_file {
    const char *path;
    struct ovnha_flush_state *state;
    int fd; /* initially -1 */
    dev_t device;
    ino_t inode;
    bool has_durable_name;
};

/* Returns 0 once all that the server wrote before this call survives a power loss.
 * Otherwise returns an errno value, which is ESTALE if no server writes to the file. */
int gate_flush_file(struct gate_flush_file *file);

#endif
