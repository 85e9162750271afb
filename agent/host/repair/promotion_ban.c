/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the ban of a node whose database file was damaged. */
#include "promotion_ban.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/text.h>

#include "agent/state/record_file.h"
#include "agent/state/writer.h"
#include "libovnha/base/close.h"

/* Appends, because the servers of all databases start at the same time. */
enum ovnha_result ovnha_promotion_ban_add(const struct ovnha_context *context,
                                          const char *reason, struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAMAGED, path);
    const int directory = ovnha_state_open_parent(path);
    const int fd = directory >= 0 ? ovnha_state_open(OVNHA_STATE_DAMAGED, path,
                                                     O_WRONLY | O_CREAT | O_APPEND)
                                  : -1;
    const bool ok = fd >= 0 && dprintf(fd, "%s\n", reason) > 0 && fsync(fd) == 0 &&
                    fsync(directory) == 0;
    const int errnum = errno;

    ovnha_close(fd);
    ovnha_close(directory);
    return ok ? OVNHA_OK : ovnha_fail_errno(err, errnum, "cannot write %s", path);
}

void ovnha_promotion_ban_read(const struct ovnha_context *context, char *reason,
                              size_t size)
{
    char text[OVNHA_ERR_SIZE + 2] = "", path[OVNHA_PATH_SIZE];

    reason[0] = '\0';
    if (access(ovnha_context_path(context, OVNHA_STATE_DAMAGED, path), F_OK) == 0) {
        (void)ovnha_text_file_read(path, text, sizeof text, NULL);
        text[strcspn(text, "\n")] = '\0';
        ovnha_text_copy(reason, size, text[0] ? text : "a database file was damaged");
    }
}

enum ovnha_result ovnha_promotion_ban_lift(const struct ovnha_context *context,
                                           struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_context_path(context, OVNHA_STATE_DAMAGED, path);
    return ovnha_state_set_flag(OVNHA_STATE_DAMAGED, path, false, err);
}
