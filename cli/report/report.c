/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha report: one archive for a support ticket. */
#include "cli/base/common.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "cli/base/temporary.h"
#include "collect.h"
#include "libovnha/base/spool.h"
#include "libovnha/base/subprocess.h"

#define COLLECT_MS 180000
#define GRACE_MS   2000 /* for the collector to end the program that it is running */
#define TAR_MS     60000

struct job {
    char name[128];              /* of the directory in the archive */
    char path[PATH_MAX];         /* of the archive */
    char scratch[NAME_MAX + 16]; /* a private directory that contains `name` */
    char directory[PATH_MAX];    /* the two joined */
    struct ovnha_report_order order;
};

static enum ovnha_result choose_names(struct job *job, const char *given,
                                      struct ovnha_err *err)
{
    const time_t now = time(NULL);
    char host[HOST_NAME_MAX + 1] = "", when[20];
    struct stat st;
    struct tm tm;

    gethostname(host, sizeof host - 1);
    strftime(when, sizeof when, "%Y%m%dT%H%M%SZ", gmtime_r(&now, &tm));
    snprintf(job->name, sizeof job->name, "ovnha-report-%.*s-%s",
             (int)strcspn(host, "./"), host, when);
    const size_t length = strlen(given);
    const bool has_slash = length > 0 && given[length - 1] == '/';
    const int needed = has_slash || (stat(given, &st) == 0 && S_ISDIR(st.st_mode))
                           ? snprintf(job->path, sizeof job->path, "%s%s%s.tar.gz", given,
                                      has_slash ? "" : "/", job->name)
                           : snprintf(job->path, sizeof job->path, "%s", given);

    return (size_t)needed < sizeof job->path
               ? OVNHA_OK
               : ovnha_fail(err, OVNHA_ERR_INVALID, "the path is too long: %.200s...",
                            given);
}

/* Before any time is spent on collecting. */
static enum ovnha_result check_tar(struct ovnha_err *err)
{
    static const char *const argv[] = {"tar", "--version", NULL};
    struct ovnha_spawn_result ran;
    const enum ovnha_result result =
        ovnha_spawn_run(&(struct ovnha_spawn){.argv = argv}, &ran,
                        ovnha_deadline_after(ovnha_now(), TAR_MS), err);

    return result == OVNHA_OK
               ? result
               : ovnha_fail(err, result, "%s; install tar and gzip", err->text);
}

/* The signals that end a command become readable, so that the files can be removed. */
static int catch_signals(void)
{
    sigset_t signals;

    sigemptyset(&signals);
    sigaddset(&signals, SIGINT);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGHUP);
    sigprocmask(SIG_BLOCK, &signals, NULL);
    return signalfd(-1, &signals, SFD_CLOEXEC);
}

static bool await_readable(int fd, int other_fd, ovnha_msec deadline)
{
    struct pollfd fds[] = {{.fd = fd, .events = POLLIN},
                           {.fd = other_fd, .events = POLLIN}};
    const ovnha_msec left = deadline - ovnha_now();

    return poll(fds, 2, left > 0 ? (int)left : 0) > 0 && fds[0].revents;
}

static int run_collector(int fd, void *order)
{
    (void)fd;
    return ovnha_report_collect(order) ? 0 : 1;
}

static void note_timeout(const struct job *job)
{
    char path[PATH_MAX + sizeof OVNHA_REPORT_INDEX];

    snprintf(path, sizeof path, "%s/" OVNHA_REPORT_INDEX, job->directory);
    FILE *index = fopen(path, "ae");

    if (index) {
        fputs("The remaining files are missing: the time limit was reached.\n", index);
        fclose(index);
    }
}

/* A child collects, because reading from a hung disk has no time limit.  Its end of the
 * channel closes when it exits. */
static enum ovnha_result collect(struct job *job, struct ovnha_err *err)
{
    static const struct ovnha_subprocess_options options = {
        .channel = OVNHA_CHANNEL_TO_PARENT, .die_with_parent = true};
    struct ovnha_subprocess child;
    int status = 0;

    if (ovnha_subprocess_call(&options, run_collector, &job->order, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        return ovnha_fail_errno(err, errno, "cannot start a process");
    }
    if (!await_readable(child.fd, job->order.stop_fd, job->order.deadline)) {
        kill(child.pid, SIGTERM);
    }
    if (await_readable(child.fd, -1, ovnha_deadline_after(ovnha_now(), GRACE_MS))) {
        waitpid(child.pid, &status, 0);
    } else {
        kill(child.pid, SIGKILL);
        note_timeout(job);
    }
    close(child.fd);
    if (await_readable(job->order.stop_fd, -1, 0)) {
        return ovnha_fail(err, OVNHA_ERR_TIMEOUT, "the command was interrupted");
    }
    if (WIFSIGNALED(status)) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM,
                          "its process was terminated by signal %d", WTERMSIG(status));
    }
    return status == 0 ? OVNHA_OK
                       : ovnha_fail(err, OVNHA_ERR_SYSTEM,
                                    "cannot write to /var/tmp: check its free space");
}

static enum ovnha_result pack(const struct job *job, FILE *archive, struct ovnha_err *err)
{
    static const char *const drop[] = {"TAR_OPTIONS", NULL};
    const char *const argv[] = {"tar", "-czf", "-", "-C", job->scratch, job->name, NULL};
    const struct ovnha_spawn spawn = {
        .argv = argv, .env_drop = drop, .stop_fd = job->order.stop_fd};
    const enum ovnha_result result = ovnha_spawn_to_file(
        &spawn, archive, ovnha_deadline_after(ovnha_now(), TAR_MS), err);

    return result == OVNHA_OK && (fflush(archive) != 0 || ferror(archive))
               ? ovnha_fail(err, OVNHA_ERR_SYSTEM,
                            "cannot write %s: check that its file system has free space",
                            job->path)
               : result;
}

static enum ovnha_result fill(struct job *job, FILE *archive, struct ovnha_err *err)
{
    struct ovnha_temporary scratch;

    if (!ovnha_temporary_create(&scratch, open("/var/tmp", O_PATH | O_CLOEXEC),
                                "ovnha-report")) {
        return ovnha_fail_errno(err, errno, "cannot create a directory in /var/tmp");
    }
    snprintf(job->scratch, sizeof job->scratch, "/var/tmp/%s", scratch.name);
    snprintf(job->directory, sizeof job->directory, "%s/%s", job->scratch, job->name);
    enum ovnha_result result =
        mkdir(job->directory, 0700) == 0
            ? collect(job, err)
            : ovnha_fail_errno(err, errno, "cannot create %s", job->directory);

    if (result == OVNHA_OK) {
        result = pack(job, archive, err);
    }
    ovnha_temporary_remove(&scratch);
    return result;
}

static enum ovnha_result write_report(struct job *job, struct ovnha_err *err)
{
    FILE *archive = fopen(job->path, "wxe");

    if (!archive) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM,
                          "cannot create %s: %s; name a new file in a writable directory",
                          job->path, strerror(errno));
    }
    enum ovnha_result result = fill(job, archive, err);

    if (fclose(archive) != 0 && result == OVNHA_OK) {
        result = ovnha_fail_errno(err, errno, "cannot write %s", job->path);
    }
    if (result != OVNHA_OK) {
        unlink(job->path);
    }
    return result;
}

int ovnha_cli_report(const struct ovnha_cli *cli)
{
    static struct job job;
    struct ovnha_err err;

    umask(077);
    job.order = (struct ovnha_report_order){
        .directory = job.directory,
        .resource = cli->resource,
        .deadline = ovnha_deadline_after(ovnha_now(),
                                         cli->timeout_ms ? cli->timeout_ms : COLLECT_MS),
        .stop_fd = catch_signals()};
    if (choose_names(&job, cli->n_operands ? cli->operand[0] : ".", &err) != OVNHA_OK ||
        check_tar(&err) != OVNHA_OK || write_report(&job, &err) != OVNHA_OK) {
        fprintf(stderr, "ovnha: no report was written: %s\n", err.text);
        return EXIT_CRITICAL;
    }
    printf("%s\n"
           "It has host names, addresses and paths, but no passwords, keys or database "
           "contents.\n" OVNHA_REPORT_INDEX
           " in the archive lists what is missing. The logs "
           "are those of this node only.\n",
           job.path);
    if (geteuid() != 0) {
        fprintf(stderr, "ovnha: most files need root: run this command as root\n");
    }
    return EXIT_OK;
}
