/* SPDX-License-Identifier: Apache-2.0 */
/* Disk I/O without a child process: all simulated daemons share one process. */
#include "agent/state/bounded_io.h"

#include <errno.h>

#include "hosts.h"

int ovnha_bounded_io(ovnha_io_function *function, const void *aux, int limit_ms)
{
    return here && here->write_ms > limit_ms ? ETIMEDOUT : function(aux);
}

void ovnha_bounded_io_reap(void)
{
}
