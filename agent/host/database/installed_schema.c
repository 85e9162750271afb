/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the schema of the installed OVN package, and compares a database file's with it.
 */
#include "installed_schema.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/saved_copy.h>
#include <ovnha/schema.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/state/writer.h"
#include "libovnha/base/proc.h"

#define DEFAULT_DATA_DIR "/usr/share/ovn"
#define WRAPPER_SIZE     8192

/* Copies the literal absolute path that follows `prefix` in `script`, if there is one. */
static bool find_path(const char *script, const char *prefix, char path[PATH_MAX])
{
    const char *at = strstr(script, prefix);

    if (!at) {
        return false;
    }
    at += strlen(prefix);
    at += strspn(at, "\"'");
    snprintf(path, PATH_MAX, "%.*s", (int)strcspn(at, "\"'; \t\n"), at);
    return path[0] == '/';
}

/* OVN installs ovn-ctl and ovn-lib in the subdirectory "scripts" of its data directory.
 */
static void find_data_dir(const char *ovn_ctl, char directory[PATH_MAX])
{
    char *name =
        realpath(ovn_ctl, directory) ? strstr(directory, "/scripts/ovn-ctl") : NULL;

    if (name) {
        *name = '\0';
    } else {
        ovnha_text_copy(directory, PATH_MAX, DEFAULT_DATA_DIR);
    }
}

static json_t *load_installed(const struct ovnha_context *context, size_t i)
{
    const char *name = context->params.settings.db[i].database->option;
    char script[WRAPPER_SIZE], option[32], directory[PATH_MAX], path[PATH_MAX + 32];

    ovnha_read_beginning(context->params.ovn_ctl, script, sizeof script);
    snprintf(option, sizeof option, "--db-%s-schema=", name);
    if (!find_path(script, option, path)) {
        if (!find_path(script, "OVN_PKGDATADIR=", directory)) {
            find_data_dir(context->params.ovn_ctl, directory);
        }
        snprintf(path, sizeof path, "%s/ovn-%s.ovsschema", directory, name);
    }
    return json_load_file(path, 0, NULL);
}

static bool compare(const struct ovnha_context *context, size_t i,
                    struct ovnha_schema_mismatch *mismatch)
{
    json_t *installed = load_installed(context, i), *in_use = NULL;
    const bool is_known = installed && ovnha_saved_copy_schema(context->paths.file[i],
                                                               &in_use, NULL) == OVNHA_OK;

    mismatch->change =
        is_known ? ovnha_schema_change(in_use, installed) : OVNHA_SCHEMA_UNCHANGED;
    ovnha_text_copy_utf8(mismatch->installed, sizeof mismatch->installed,
                         ovnha_schema_version(installed));
    ovnha_text_copy_utf8(mismatch->in_use, sizeof mismatch->in_use,
                         ovnha_schema_version(in_use));
    json_decref(installed);
    json_decref(in_use);
    return mismatch->change != OVNHA_SCHEMA_UNCHANGED;
}

bool ovnha_installed_schema_differs(const struct ovnha_context *context, size_t i,
                                    struct ovnha_schema_mismatch *mismatch)
{
    char flag[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_SCHEMA_UNKNOWN, i, flag);
    return access(flag, F_OK) != 0 && compare(context, i, mismatch);
}

void ovnha_installed_schema_calibrate(const struct ovnha_context *context, size_t i)
{
    struct ovnha_schema_mismatch mismatch;
    char flag[OVNHA_PATH_SIZE];

    ovnha_context_db_path(context, OVNHA_STATE_SCHEMA_UNKNOWN, i, flag);
    const bool is_unknown = compare(context, i, &mismatch);

    (void)ovnha_state_set_flag(OVNHA_STATE_SCHEMA_UNKNOWN, flag, is_unknown, NULL);
    if (!is_unknown) {
        return;
    }
    ovnha_log(LOG_NOTICE,
              "%s: cannot find the schema file that %s uses, so 'ovnha status' will not "
              "report a change of the OVN package",
              context->params.settings.db[i].database->name, context->params.ovn_ctl);
}
