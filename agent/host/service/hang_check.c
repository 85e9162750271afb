/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the silence of a service from one monitor to the next. */
#include "hang_check.h"

#include <unistd.h>

#include <jansson.h>

#include "libovnha/base/atomic_file.h"

static bool write_stall(int fd, const void *aux)
{
    const struct ovnha_stall *stall = aux;
    json_t *json =
        json_pack("[i,I,I,I]", (int)stall->pid, (json_int_t)stall->cpu,
                  (json_int_t)stall->silent_since, (json_int_t)stall->moved_at);
    const bool is_written = json_dumpfd(json, fd, JSON_COMPACT) == 0;

    json_decref(json);
    return is_written;
}

void ovnha_hang_check_begin(struct ovnha_hang_check *check,
                            const struct ovnha_service *service)
{
    json_t *stored = json_load_file(check->path, 0, NULL);
    json_int_t sample = 0, silent_since = 0, moved_at = 0;
    struct ovnha_daemon process;
    int pid = 0;

    (void)json_unpack(stored, "[i,I,I,I]", &pid, &sample, &silent_since, &moved_at);
    json_decref(stored);
    check->stall = (struct ovnha_stall){.pid = pid,
                                        .cpu = (uint64_t)sample,
                                        .silent_since = silent_since,
                                        .moved_at = moved_at};
    pid =
        ovnha_daemon_look(&service->paths, &process, NULL) == OVNHA_OK ? process.pid : 0;
    (void)check->observe(&check->stall, pid);
}

/* The file is replaced, because the service's user owns the directory. */
enum ovnha_stall_verdict ovnha_hang_check_end(struct ovnha_hang_check *check,
                                              pid_t silent)
{
    const struct ovnha_atomic_file file = {.path = check->path,
                                           .durability = OVNHA_SYNC_NONE};
    const ovnha_msec moved_at = check->stall.moved_at;

    if (silent <= 0 || silent != check->stall.pid) {
        (void)unlink(check->path);
        return OVNHA_NOT_STALLED;
    }
    const enum ovnha_stall_verdict verdict = check->observe(&check->stall, silent);

    (void)ovnha_atomic_file_replace(&file, write_stall, &check->stall);
    return check->stall.moved_at == moved_at ? OVNHA_STILL : verdict;
}
