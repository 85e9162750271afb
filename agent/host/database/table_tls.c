/* SPDX-License-Identifier: Apache-2.0 */
/* Notes the files of the SSL table with which a database replicates. */
#include "table_tls.h"

#include <unistd.h>

#include "agent/base/log.h"
#include "agent/state/writer.h"

#define FORMAT OVNHA_STATE_FORMAT(OVNHA_STATE_TABLE_TLS)

static bool unpack(const json_t *paths, struct ovnha_tls_files *files)
{
    *files =
        (struct ovnha_tls_files){.privkey = json_string_value(json_array_get(paths, 0)),
                                 .cert = json_string_value(json_array_get(paths, 1)),
                                 .cacert = json_string_value(json_array_get(paths, 2))};
    return files->privkey && files->cert && files->cacert;
}

bool ovnha_table_tls_is_noted(const struct ovnha_context *context, size_t i)
{
    char path[OVNHA_PATH_SIZE];

    return access(ovnha_context_db_path(context, OVNHA_STATE_TABLE_TLS, i, path), F_OK) ==
           0;
}

json_t *ovnha_table_tls_load(const struct ovnha_context *context, size_t i)
{
    char path[OVNHA_PATH_SIZE];

    if (context->params.settings.db[i].protocol == OVNHA_SSL) {
        return nullptr;
    }
    json_auto_t *stored = json_load_file(
        ovnha_context_db_path(context, OVNHA_STATE_TABLE_TLS, i, path), 0, nullptr);

    if (json_integer_value(json_object_get(stored, "format")) != FORMAT) {
        return nullptr;
    }
    return json_incref(json_object_get(stored, "paths"));
}

void ovnha_table_tls_note(const struct ovnha_context *context, size_t i, json_t *paths)
{
    char path[OVNHA_PATH_SIZE];
    struct ovnha_tls_files files;
    struct ovnha_err err;

    ovnha_context_db_path(context, OVNHA_STATE_TABLE_TLS, i, path);
    if (!unpack(paths, &files)) {
        if (ovnha_table_tls_is_noted(context, i)) {
            (void)unlink(path);
        }
        return;
    }
    json_auto_t *noted = ovnha_table_tls_load(context, i);
    json_auto_t *stored = json_pack("{s:i,s:O}", "format", FORMAT, "paths", paths);

    if (json_equal(noted, paths)) {
        return;
    }
    if (ovnha_state_write_json(OVNHA_STATE_TABLE_TLS, path, stored, JSON_COMPACT, &err) !=
        OVNHA_OK) {
        ovnha_log(LOG_WARNING, "cannot note the files of the SSL table: %s", err.text);
    }
}

struct ovnha_tls_files ovnha_table_tls_files(const struct ovnha_context *context,
                                             size_t i, const json_t *paths)
{
    struct ovnha_tls_files files;

    return unpack(paths, &files) ? files : context->params.tls[i];
}
