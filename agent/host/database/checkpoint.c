/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a record that its server may not have survived out of the checkpoint. */
#include "checkpoint.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "ask.h"
#include "libovnha/ovsdb/db_log.h"

/* The wait delays the flush of the next file. */
#define ANSWER_MS 100

/* A server removes its socket when it exits, but not when it crashes. */
bool ovnha_checkpoint_is_survived(struct ovnha_survival *survival)
{
    const struct ovnha_unixctl_command version = {.method = "version"};
    char control[OVNHA_PATH_SIZE];

    if (!survival->pidfile) {
        return true;
    }
    /* ovn-ctl names the control socket like the pidfile. */
    snprintf(control, sizeof control, "%.*s.ctl",
             (int)(strlen(survival->pidfile) - strlen(".pid")), survival->pidfile);
    if (ovnha_ask_daemon(control, &version, 1, NULL,
                         ovnha_deadline_after(ovnha_now(), ANSWER_MS),
                         NULL) == OVNHA_OK) {
        survival->has_answered = true;
        return true;
    }
    return survival->has_answered && access(control, F_OK) != 0 && errno == ENOENT;
}

off_t ovnha_checkpoint_without_last(int fd, off_t from, off_t size, const char *noted)
{
    struct ovnha_db_log log = {.fd = fd, .size = size};
    struct ovnha_db_record schema, record = {.end = from};

    if (ovnha_db_log_read_header(&log, 0, &schema) != OVNHA_DB_LOG_OK) {
        return size;
    }
    while (record.end < size) {
        if (ovnha_db_log_read_header(&log, record.end, &record) != OVNHA_DB_LOG_OK) {
            return size;
        }
    }
    return record.offset > schema.end && strcmp(record.sha1, noted) != 0 ? record.offset
                                                                         : size;
}
