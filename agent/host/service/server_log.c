/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a server's log, to learn that a replica has skipped changes. */
#include "server_log.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/host/database/ask.h"
#include "agent/host/database/open_file.h"
#include "agent/state/writer.h"
#include "libovnha/base/owned_file.h"
#include "agent/state/record_file.h"
#include "libovnha/base/proc.h"
#include "ovn_ctl.h"

/* Debug logging must not stall the caller, so each call reads at most 16 MiB. */
#define CHUNK_SIZE 16384
#define CHUNKS_MAX 1024

#define POSITION_SIZE 80

#define DEFAULT_PATTERN "%D{%Y-%m-%dT%H:%M:%S.###Z}|%05N|%c%T|%p|%m"

/* The list has a line "MODULE CONSOLE SYSLOG FILE" with the levels of each module. */
static bool hides_errors(const char *list, const char *module)
{
    char start[32], level[8];

    snprintf(start, sizeof start, "\n%s ", module);
    return strstr(list, start) &&
           sscanf(strstr(list, start), "%*s %*s %*s %7s", level) == 1 &&
           (strcmp(level, "OFF") == 0 || strcmp(level, "EMER") == 0);
}

/* The file's pattern is the last in the list.  In a date, "%m" is the month. */
static bool has_fields(const char *list, const char *fields)
{
    const char *rest = strstr(list, "\nFILE ");

    while (rest && *rest && strncmp(rest, fields, strlen(fields)) != 0) {
        rest = strncasecmp(rest, "%d{", 3) == 0 ? strchr(rest, '}') : rest + 1;
    }
    return rest && *rest;
}

enum ovnha_tristate ovnha_server_log_enable(const struct ovnha_context *context, size_t i,
                                            const char *module, const char *fields)
{
    static const struct ovnha_unixctl_command commands[] = {
        {.method = "vlog/list"},
        {.method = "vlog/list-pattern"},
        {"vlog/set", {"ovsdb_error:file:err"}},
        {"vlog/disable-rate-limit", {"ovsdb_error"}},
        {"vlog/set", {"PATTERN:file:" DEFAULT_PATTERN}}};
    const char *control = context->paths.control[i];
    char *replies[4] = {NULL};
    enum ovnha_tristate was_on = OVNHA_UNKNOWN;

    if (ovnha_ask_daemon_all(control, commands, 4, replies, context->deadline, NULL) ==
            OVNHA_OK &&
        strstr(replies[0], module) && strstr(replies[1], "\nFILE ") &&
        (has_fields(replies[1], "%m") ||
         ovnha_ask_daemon(control, &commands[4], 1, NULL, context->deadline, NULL) ==
             OVNHA_OK)) {
        was_on = !hides_errors(replies[0], module) && has_fields(replies[1], fields)
                     ? OVNHA_YES
                     : OVNHA_NO;
    }
    for (size_t k = 0; k < 4; k++) {
        free(replies[k]);
    }
    return was_on;
}

/* Other messages can quote a client's text, so a line in the default pattern must have
 * the right module.  In any other pattern, the message alone has to do. */
static void check_line(const char *line, char table[OVNHA_LOGGED_TABLE_SIZE])
{
    const char *message = strstr(line, "unexpected ovsdb error: consistency violation");
    char module[32] = "ovsdb_error";

    if (message) {
        (void)sscanf(line, "%*[-0-9:.TZ]|%*[0-9]|%31[^|(]", module);
    }
    if (message && strcmp(module, "ovsdb_error") == 0) {
        const char *name = strstr(message, " table ");

        if (!name || sscanf(name, " table %63[A-Za-z0-9_]", table) != 1) {
            ovnha_text_copy(table, OVNHA_LOGGED_TABLE_SIZE, "unknown");
        }
    }
}

/* Returns whether the end was reached.  An unfinished line is left for the next call. */
static bool read_lines(struct ovnha_server_log *log, char table[OVNHA_LOGGED_TABLE_SIZE])
{
    char chunk[CHUNK_SIZE];
    struct stat file;

    if (fstat(log->fd, &file) != 0) {
        return true;
    }
    if (log->offset < 0 || log->offset > file.st_size) {
        log->offset = 0;
    }
    for (int k = 0; k < CHUNKS_MAX && log->offset < file.st_size; k++) {
        const ssize_t n = pread(log->fd, chunk, sizeof chunk, log->offset);
        ssize_t used = 0;
        char *end;

        while (used < n && (end = memchr(chunk + used, '\n', (size_t)(n - used)))) {
            *end = '\0';
            check_line(chunk + used, table);
            used = end + 1 - chunk;
        }
        if (used == 0 && n < CHUNK_SIZE) {
            return true;
        }
        log->offset += used > 0 ? used : n;
    }
    return log->offset >= file.st_size;
}

static off_t first_offset(const char *note, pid_t server, const struct stat *file)
{
    char text[POSITION_SIZE], *rest;

    if (server <= 0 || ovnha_text_file_read(note, text, sizeof text, NULL) != OVNHA_OK ||
        strtol(text, &rest, 10) != server) {
        return file->st_size;
    }
    return strtoull(rest, &rest, 10) == file->st_ino ? strtoll(rest, NULL, 10) : 0;
}

/* A server closes its log at "vlog/close". */
static bool is_written(const struct ovnha_context *context, size_t i,
                       const struct stat *file)
{
    return S_ISREG(file->st_mode) &&
           ovnha_server_has_open(context->paths.pidfile[i], file) != OVNHA_NO;
}

bool ovnha_server_log_read(const struct ovnha_context *context, size_t i, pid_t server,
                           struct ovnha_server_log *log,
                           char table[OVNHA_LOGGED_TABLE_SIZE])
{
    const struct ovnha_server_log before = *log;
    char path[OVNHA_PATH_SIZE], note[OVNHA_PATH_SIZE], text[POSITION_SIZE];
    struct stat file;
    struct statvfs room;

    table[0] = '\0';
    ovnha_ovn_ctl_log_path(context, context->params.settings.db[i].database, path);
    /* A wrapper of ovn-ctl may have chosen another name. */
    ovnha_proc_entry(server, "cmdline", '\0', "--log-file=", path, sizeof path);
    ovnha_context_db_path(context, OVNHA_STATE_LOG_POSITION, i, note);

    /* The server may write to a rotated file for as long as the new one is empty. */
    const bool exists = stat(path, &file) == 0;
    const bool is_new = exists && S_ISREG(file.st_mode) && file.st_ino != log->inode &&
                        (file.st_size > 0 || !log->inode);
    const bool is_done = !log->inode || read_lines(log, table);
    const int fd = is_new && is_done
                       ? ovnha_owned_file_open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
                       : -1;

    if (fd >= 0) {
        *log = (struct ovnha_server_log){.inode = file.st_ino, .fd = fd};
        if (before.inode) {
            close(before.fd);
        } else {
            log->offset = first_offset(note, server, &file);
        }
        (void)read_lines(log, table);
    }
    log->server = server;
    log->is_missing =
        !(exists && is_written(context, i, &file)) &&
        !(log->inode && fstat(log->fd, &file) == 0 && is_written(context, i, &file));
    log->is_missing |=
        log->inode && fstatvfs(log->fd, &room) == 0 && room.f_blocks && !room.f_bavail;
    if (log->inode &&
        (fd >= 0 || log->offset != before.offset || server != before.server)) {
        snprintf(text, sizeof text, "%d %llu %lld", (int)server,
                 (unsigned long long)log->inode, (long long)log->offset);
        (void)ovnha_state_write(OVNHA_STATE_LOG_POSITION, note, text, NULL);
    }
    return table[0] != '\0';
}
