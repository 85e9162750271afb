/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_BASE_CLEANUP_H
#define OVNHA_BASE_CLEANUP_H

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* Variables that release their value when they go out of scope, so that an early return
 * cannot leak.  Initialize each one where it is declared.  For JSON values, use jansson's
 * json_auto_t.  Close a file that was written explicitly, because that can fail. */

#define OVNHA_AUTO_FREE   [[gnu::cleanup(ovnha_cleanup_memory)]]
#define OVNHA_AUTO_CLOSE  [[gnu::cleanup(ovnha_cleanup_fd)]]
#define OVNHA_AUTO_FCLOSE [[gnu::cleanup(ovnha_cleanup_stream)]]

static inline void ovnha_cleanup_memory(const void *variable)
{
    free(*(void *const *)variable);
}

/* Keeps errno, which the caller of a function that has failed may still read. */
static inline void ovnha_cleanup_fd(const int *fd)
{
    const int error = errno;

    if (*fd >= 0) {
        close(*fd);
    }
    errno = error;
}

static inline void ovnha_cleanup_stream(FILE *const *stream)
{
    const int error = errno;

    if (*stream) {
        (void)fclose(*stream);
    }
    errno = error;
}

#endif
