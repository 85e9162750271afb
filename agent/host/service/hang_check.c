/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the silence of a service from one monitor to the next. */
#include "hang_check.h"

#include <unistd.h>

#include <jansson.h>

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

enum ovnha_stall_verdict ovnha_hang_check_end(struct ovnha_hang_check *check,
                                              pid_t silent)
{
    struct ovnha_stall *stall = &check->stall;
    const ovnha_msec moved_at = stall->moved_at;

    if (silent <= 0 || silent != stall->pid) {
        (void)unlink(check->path);
        return OVNHA_NOT_STALLED;
    }
    const enum ovnha_stall_verdict verdict = check->observe(stall, silent);

    ovnha_service_store(check->path,
                        json_pack("[i,I,I,I]", (int)stall->pid, (json_int_t)stall->cpu,
                                  (json_int_t)stall->silent_since,
                                  (json_int_t)stall->moved_at));
    return stall->moved_at == moved_at ? OVNHA_STILL : verdict;
}
