/* SPDX-License-Identifier: Apache-2.0 */

/* enter_host - runs a command in a host of a sandbox, as `sandbox exec` does.
 *
 *   enter_host PID COMMAND [ARGUMENT...]
 *
 * PID is the host's init.  Tests ask hosts many times a second, and each program that is
 * started on the way (nsenter, setpriv, env) takes as long as the question: this is one.
 *
 * It stays outside and waits; the command ends when it is killed.  It exits with the
 * command's code, 128 and the signal that ended it, or 125 if it was not run. */

#include <errno.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#define HOST_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

#define NOT_RUN        125
#define NOT_EXECUTABLE 126
#define NOT_FOUND      127
#define BY_SIGNAL      128

static int fail(const char *what)
{
    fprintf(stderr, "enter_host: %s: %s\n", what, strerror(errno));
    return NOT_RUN;
}

/* The pid namespace is that of children only. */
static int enter(pid_t init)
{
    const int fd = (int)syscall(SYS_pidfd_open, init, 0);
    const int result = fd < 0 ? -1
                              : setns(fd, CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWPID |
                                              CLONE_NEWUTS | CLONE_NEWIPC);

    if (fd >= 0) {
        close(fd);
    }
    return result;
}

/* The text of the former one stays where it is. */
static bool set_environment(void)
{
    const char *const terminal = getenv("TERM");

    return clearenv() == 0 && setenv("PATH", HOST_PATH, 1) == 0 &&
           setenv("HOME", "/root", 1) == 0 && setenv("LC_ALL", "C.UTF-8", 1) == 0 &&
           // NOLINTNEXTLINE(clang-analyzer-security.cert.env.InvalidPtr): see above
           setenv("TERM", terminal && terminal[0] ? terminal : "dumb", 1) == 0 &&
           setenv("USER", "root", 1) == 0 && setenv("LOGNAME", "root", 1) == 0;
}

static _Noreturn void run(char *const argv[])
{
    if (!set_environment() || prctl(PR_SET_PDEATHSIG, SIGTERM) != 0) {
        _exit(fail("no environment"));
    }
    /* sbd and Pacemaker would reset the machine. */
    if (prctl(PR_CAPBSET_DROP, CAP_SYS_BOOT) != 0) {
        _exit(fail("CAP_SYS_BOOT cannot be dropped"));
    }
    execvp(argv[0], argv);
    const int code = errno == ENOENT ? NOT_FOUND : NOT_EXECUTABLE;

    fail(argv[0]);
    _exit(code);
}

int main(int argc, char *argv[])
{
    char *end = NULL;
    const long init = argc > 2 ? strtol(argv[1], &end, 10) : 0;
    int status = 0;

    if (init <= 0 || *end) {
        fputs("usage: enter_host PID COMMAND [ARGUMENT...]\n", stderr);
        return NOT_RUN;
    }
    if (enter((pid_t)init) != 0) {
        return fail("the host cannot be entered");
    }
    const pid_t child = fork();

    if (child == 0) {
        run(argv + 2);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        return fail("no process can be started in the host");
    }
    return WIFSIGNALED(status) ? BY_SIGNAL + WTERMSIG(status) : WEXITSTATUS(status);
}
