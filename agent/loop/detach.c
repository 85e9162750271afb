/* SPDX-License-Identifier: Apache-2.0 */
/* How the resident helper leaves whoever starts it. */
#include "detach.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "libovnha/base/subprocess.h"

static int ready_pipe = -1;

static int wait_until_ready(int fd, int ms)
{
    struct pollfd ready = {.fd = fd, .events = POLLIN};
    unsigned char code;

    if (poll(&ready, 1, ms) == 0) {
        return EXIT_SUCCESS;
    }
    return read(fd, &code, 1) == 1 ? code : EXIT_FAILURE;
}

bool ovnha_detach(int ms, int *code)
{
    struct ovnha_subprocess process;
    const enum ovnha_subprocess_result result = ovnha_subprocess_daemonize(&process);

    *code = EXIT_FAILURE;
    if (result == OVNHA_SUBPROCESS_NO_CHANNEL) {
        perror("pipe");
    }
    if (result != OVNHA_SUBPROCESS_STARTED) {
        return false;
    }
    if (process.pid > 0) {
        *code = wait_until_ready(process.fd, ms);
        return false;
    }
    ready_pipe = process.fd;
    return true;
}

/* Whoever reads our output waits for its end. */
static void release_standard_streams(void)
{
    const int null = open("/dev/null", O_RDWR | O_CLOEXEC);

    for (int fd = STDIN_FILENO; null >= 0 && fd <= STDERR_FILENO; fd++) {
        dup2(null, fd);
    }
    close(null);
}

void ovnha_detach_release(void)
{
    close(ready_pipe);
    release_standard_streams();
}

bool ovnha_detach_ready(unsigned char code)
{
    const bool is_awaited = write(ready_pipe, &code, 1) == 1;

    ovnha_detach_release();
    return is_awaited;
}
