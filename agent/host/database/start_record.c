/* SPDX-License-Identifier: Apache-2.0 */
/* Locates a server's start record, and compares the state directory with it. */
#include "start_record.h"

#include <sys/stat.h>

#include "libovnha/base/disk_error.h"

void ovnha_start_record_path(const struct ovnha_context *context,
                             const struct ovnha_database *database,
                             char path[OVNHA_PATH_SIZE])
{
    ovnha_state_path(context->paths.state_dir, OVNHA_STATE_STARTED, database->name, path);
}

json_t *ovnha_start_record_state_directory(const struct ovnha_context *context)
{
    struct stat status;

    return stat(context->invocation->durable_dir, &status) == 0
               ? json_pack("[I,I]", (json_int_t)status.st_dev, (json_int_t)status.st_ino)
               : NULL;
}

bool ovnha_start_record_state_has_moved(const struct ovnha_context *context, size_t i,
                                        pid_t pid)
{
    char path[OVNHA_PATH_SIZE];

    ovnha_start_record_path(context, context->params.settings.db[i].database, path);
    json_auto_t *record = json_load_file(path, 0, NULL);
    const json_t *started = json_object_get(record, "state-directory");
    json_auto_t *current = ovnha_start_record_state_directory(context);
    const bool has_failed = !current && ovnha_disk_has_failed(errno);

    return started && !has_failed && !json_equal(started, current) &&
           (pid == 0 || json_integer_value(json_object_get(record, "pid")) == pid);
}
