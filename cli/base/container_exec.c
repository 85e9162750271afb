/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a program or a function in a bundle's container, without the host's privileges. */
#include "container_exec.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <linux/capability.h>

#include <ovnha/process_handle.h>

#include "libovnha/base/proc.h"

#define NAMESPACES                                                                       \
    (CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWIPC | CLONE_NEWUTS | CLONE_NEWNET |           \
     CLONE_NEWCGROUP)

/* For files and sockets of the servers' account, and to test that account's access. */
#define NEEDED_CAPABILITIES (1U << CAP_DAC_OVERRIDE | 1U << CAP_SETGID | 1U << CAP_SETUID)

#define USUAL_PATH   "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"
#define VALUE_SIZE   1024
#define EXIT_NOT_RUN 126

struct call {
    ovnha_subprocess_function *function;
    void *aux;
    char search_path[VALUE_SIZE + sizeof USUAL_PATH];
};

/* In another user namespace, the container's root has fewer rights than ours. */
static bool has_our_users(pid_t container)
{
    struct stat own, other;
    char path[64];

    snprintf(path, sizeof path, "/proc/%d/ns/user", (int)container);
    if (stat("/proc/self/ns/user", &own) != 0) {
        return errno == ENOENT;
    }
    errno = ENOTSUP;
    return stat(path, &other) == 0 && own.st_ino == other.st_ino;
}

/* The PID namespace applies to the children of the caller. */
static bool join_namespaces(pid_t container)
{
    char root[64];

    snprintf(root, sizeof root, "/proc/%d/root", (int)container);
    const int pidfd = ovnha_process_pin(container);
    const int root_fd = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool joined = pidfd >= 0 && root_fd >= 0 && has_our_users(container) &&
                        setns(pidfd, NAMESPACES) == 0 && fchdir(root_fd) == 0 &&
                        chroot(".") == 0 && chdir("/") == 0;
    const int errnum = errno;

    (void)close_range(STDERR_FILENO + 1, UINT_MAX, 0);
    errno = errnum;
    return joined;
}

static bool keep_capabilities(uint32_t kept)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {
        {.effective = kept, .permitted = kept}};

    for (unsigned long i = 0; prctl(PR_CAPBSET_READ, i, 0, 0, 0) >= 0; i++) {
        if ((i >= 32 || !(kept & 1U << i)) && prctl(PR_CAPBSET_DROP, i, 0, 0, 0) != 0) {
            return false;
        }
    }
    return syscall(SYS_capset, &header, sets) == 0 &&
           prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0;
}

/* The child is visible in the container from its start, so this comes before the fork. */
static bool confine(pid_t container)
{
    char bounding_set[VALUE_SIZE] = "";

    ovnha_proc_entry(container, "status", '\n', "CapBnd:", bounding_set,
                     sizeof bounding_set);
    return join_namespaces(container) && prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) == 0 &&
           keep_capabilities(strtoull(bounding_set, NULL, 16) & NEEDED_CAPABILITIES);
}

/* The option die_with_parent cannot see a parent in another PID namespace. */
static int run_child(int fd, void *aux)
{
    const struct call *call = aux;

    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || setsid() < 0 || clearenv() != 0 ||
        setenv("PATH", call->search_path, 1) != 0) {
        return EXIT_NOT_RUN;
    }
    return call->function(fd, call->aux);
}

int ovnha_cli_container_call(pid_t container, ovnha_subprocess_function *function,
                             void *aux)
{
    const struct ovnha_subprocess_options options = {.channel = OVNHA_CHANNEL_NONE};
    struct call call = {.function = function, .aux = aux};
    struct ovnha_subprocess child;
    char path[VALUE_SIZE] = "";
    int status;

    ovnha_proc_entry(container, "environ", '\0', "PATH=", path, sizeof path);
    snprintf(call.search_path, sizeof call.search_path, "%s%s" USUAL_PATH, path,
             path[0] ? ":" : "");
    if (!confine(container) ||
        ovnha_subprocess_call(&options, run_child, &call, &child) !=
            OVNHA_SUBPROCESS_STARTED ||
        waitpid(child.pid, &status, 0) != child.pid) {
        fprintf(stderr, "cannot enter the container of process %d: %s\n", (int)container,
                strerror(errno));
        return EXIT_NOT_RUN;
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static int execute(int fd, void *aux)
{
    char *const *argv = aux;

    (void)fd;
    execvp(argv[0], argv);
    fprintf(stderr, "cannot run %s in the container: %s\n", argv[0], strerror(errno));
    return EXIT_NOT_RUN;
}

int ovnha_cli_container_exec(pid_t container, char *const *argv)
{
    return ovnha_cli_container_call(container, execute, (void *)argv);
}

const char *const *ovnha_cli_container_command(pid_t container, const char *const *argv,
                                               struct ovnha_cli_command *command)
{
    const char *const prefix[] = {"/proc/self/exe", OVNHA_CLI_LAUNCHER_OPTION,
                                  command->container};
    size_t n = 0;

    snprintf(command->container, sizeof command->container, "%d", (int)container);
    for (; container && n < sizeof prefix / sizeof prefix[0]; n++) {
        command->argv[n] = prefix[n];
    }
    while (*argv && n < OVNHA_CLI_COMMAND_MAX - 1) {
        command->argv[n++] = *argv++;
    }
    command->argv[n] = NULL;
    return command->argv;
}

/* Exit handlers may need files of the host. */
int ovnha_cli_container_launch(char *const *words)
{
    _exit(ovnha_cli_container_exec((pid_t)strtol(words[0], NULL, 10), words + 1));
}
