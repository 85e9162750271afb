/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the record of a database file that crashes Open vSwitch, by bisection. */
#include "fatal_record.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <ovnha/spawn.h>

#include "libovnha/base/owned_file.h"
#include "libovnha/ovsdb/db_log.h"

enum trial { LOADS, CRASHES, INCONCLUSIVE };

struct search {
    struct ovnha_db_log log;
    const char *database;
    ovnha_msec deadline;
};

/* Returns the size of the first `n` records, or 0 if there are fewer. */
static off_t size_of(struct search *search, size_t n)
{
    struct ovnha_db_record record = {.end = 0};

    for (; n > 0; n--) {
        if (ovnha_db_log_read_header(&search->log, record.end, &record) !=
            OVNHA_DB_LOG_OK) {
            return 0;
        }
    }
    return record.end;
}

/* Open vSwitch aborts after a failed assertion, but also if it runs out of memory. */
static bool has_crashed(const struct ovnha_spawn_result *ran)
{
    const int signum = WIFSIGNALED(ran->status) ? WTERMSIG(ran->status) : 0;

    return signum == SIGSEGV ||
           (signum == SIGABRT && !strstr(ran->output, "memory exhausted"));
}

static enum trial load(const struct search *search, int fd)
{
    char path[64], query[128];
    const char *const argv[] = {"ovsdb-tool", "query", path, query, NULL};
    const struct ovnha_spawn spawn = {.argv = argv};
    struct ovnha_spawn_result ran = {.status = 0};

    snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), fd);
    snprintf(query, sizeof query, "[\"%s\"]", search->database);
    const enum ovnha_result result =
        ovnha_spawn_run(&spawn, &ran, search->deadline, NULL);

    if (result == OVNHA_OK) {
        return LOADS;
    }
    return result == OVNHA_ERR_REFUSED && has_crashed(&ran) ? CRASHES : INCONCLUSIVE;
}

/* Loads a copy of the first `n` records.  It is in memory, since the disk may be full. */
static enum trial try_records(struct search *search, size_t n)
{
    const off_t size = size_of(search, n);
    const int fd = memfd_create("database", MFD_CLOEXEC);
    off_t copied = 0;

    if (fd < 0) {
        return INCONCLUSIVE;
    }
    for (bool goes_on = true; goes_on && copied < size;) {
        goes_on = sendfile(fd, search->log.fd, &copied, (size_t)(size - copied)) > 0;
    }
    const enum trial trial = size > 0 && copied == size ? load(search, fd) : INCONCLUSIVE;

    close(fd);
    return trial;
}

static bool bisect(struct search *search, struct ovnha_fatal_record *fatal)
{
    struct ovnha_db_log_report report;

    ovnha_db_log_scan(&search->log, NULL, NULL, &report);
    const size_t n = report.n_records;
    size_t loads = 0, crashes = n;

    if (try_records(search, n) != CRASHES) {
        return false;
    }
    /* The last record is by far the most likely one. */
    for (size_t k = n - 1; k > loads; k = loads + (crashes - loads) / 2) {
        const enum trial trial = try_records(search, k);

        if (trial == INCONCLUSIVE) {
            return false;
        }
        *(trial == LOADS ? &loads : &crashes) = k;
    }
    fatal->offset = size_of(search, loads);
    fatal->is_last = crashes == n && n > 2;
    return loads > 0;
}

bool ovnha_fatal_record_find(const char *path, off_t size, const char *database,
                             ovnha_msec deadline, struct ovnha_fatal_record *fatal)
{
    struct search search = {.log.fd = ovnha_owned_file_open(path, O_RDONLY),
                            .database = database,
                            .deadline = deadline};
    struct rlimit cores;
    struct stat status;
    bool found = false;

    if (search.log.fd < 0) {
        return false;
    }
    if (fstat(search.log.fd, &status) == 0 && getrlimit(RLIMIT_CORE, &cores) == 0) {
        search.log.size = size > 0 && size < status.st_size ? size : status.st_size;
        (void)setrlimit(RLIMIT_CORE, &(struct rlimit){.rlim_max = cores.rlim_max});
        found = bisect(&search, fatal);
        (void)setrlimit(RLIMIT_CORE, &cores);
    }
    close(search.log.fd);
    return found;
}
