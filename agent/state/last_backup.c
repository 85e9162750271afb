/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the time of this node's last backup. */
#include "last_backup.h"

#include "writer.h"

#define KIND OVNHA_STATE_LAST_BACKUP

enum ovnha_result ovnha_last_backup_write(const char *sibling, int64_t taken,
                                          struct ovnha_err *err)
{
    char path[OVNHA_PATH_SIZE];
    json_auto_t *note = json_pack("{s:i,s:I}", "format", OVNHA_STATE_FORMAT(KIND),
                                  "taken", (json_int_t)taken);

    return ovnha_state_write_json(KIND, ovnha_state_sibling(sibling, KIND, path), note,
                                  JSON_COMPACT, err);
}

int64_t ovnha_last_backup_read(const char *sibling)
{
    char path[OVNHA_PATH_SIZE];
    json_auto_t *note = json_load_file(ovnha_state_sibling(sibling, KIND, path), 0, NULL);
    json_int_t format = 0, taken = 0;
    const bool is_valid =
        json_unpack(note, "{s:I,s:I}", "format", &format, "taken", &taken) == 0 &&
        format == OVNHA_STATE_FORMAT(KIND) && taken > 0;

    return is_valid ? taken : -1;
}
