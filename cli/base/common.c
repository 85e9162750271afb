/* SPDX-License-Identifier: Apache-2.0 */
/* Which resource is meant, and how its helper is asked. */
#include "common.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>
#include <ovnha/unixctl.h>

#include "agent/base/env.h"
#include "libovnha/base/printable.h"

#define TIMEOUT_MS 10000
#define JUDGE_MS   1000
#define TEXT_LIMIT (16L * 1024 * 1024)

bool ovnha_cli_takes_root(const char *path)
{
    return access(path, R_OK | W_OK) != 0 && errno == EACCES;
}

static const char *state_dir(void)
{
    return ovnha_env_state_dir(ovnha_env_variable, NULL);
}

const char *ovnha_cli_durable_dir(void)
{
    return ovnha_env_durable_dir(ovnha_env_variable, NULL);
}

static const char *root_of(enum ovnha_state_file file)
{
    return ovnha_state_kinds[file].is_persistent ? ovnha_cli_durable_dir() : state_dir();
}

const char *ovnha_cli_state_path(const char *resource, enum ovnha_state_file file,
                                 char path[OVNHA_PATH_SIZE])
{
    return ovnha_state_locate(root_of(file), resource, file, path);
}

json_t *ovnha_cli_list_resources(enum ovnha_state_file file)
{
    DIR *dir = opendir(root_of(file));
    json_t *names = json_array();

    for (struct dirent *entry = dir ? readdir(dir) : NULL; entry; entry = readdir(dir)) {
        char path[OVNHA_PATH_SIZE];

        ovnha_cli_state_path(entry->d_name, file, path);
        if (entry->d_name[0] != '.' && access(path, F_OK) == 0) {
            json_array_append_new(names, json_string(entry->d_name));
        }
    }
    if (dir) {
        closedir(dir);
    }
    return names;
}

size_t ovnha_cli_find_resources(enum ovnha_state_file file, char name[OVNHA_NODE_SIZE])
{
    json_auto_t *names = ovnha_cli_list_resources(file);

    if (json_array_size(names) > 0) {
        ovnha_text_copy(name, OVNHA_NODE_SIZE, json_string_value(json_array_get(names, 0)));
    }
    return json_array_size(names);
}

char *ovnha_cli_read_text(const char *path)
{
    FILE *file = fopen(path, "re");
    char *text = file ? malloc(TEXT_LIMIT + 1) : NULL;

    if (text) {
        text[fread(text, 1, TEXT_LIMIT, file)] = '\0';
    }
    if (file) {
        fclose(file);
    }
    return text;
}

enum ovnha_result ovnha_cli_find_resource(char name[OVNHA_NODE_SIZE],
                                          struct ovnha_err *err)
{
    const size_t n = ovnha_cli_find_resources(OVNHA_STATE_CONTROL, name);

    if (n == 0 && ovnha_cli_takes_root(state_dir())) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "permission denied: run this command as root to find the "
                          "resources on this node");
    }
    if (n == 0) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "no ovnha daemon is running on this node: check with 'crm_mon "
                          "-1' that the resource is started here");
    }
    return n == 1
               ? OVNHA_OK
               : ovnha_fail(
                     err, OVNHA_ERR_MISSING,
                     "%zu resources are running on this node: select one with --resource",
                     n);
}

bool ovnha_cli_choose_resource(const struct ovnha_cli *cli, char name[OVNHA_NODE_SIZE])
{
    if (cli->resource) {
        const bool fits = ovnha_text_copy(name, OVNHA_NODE_SIZE, cli->resource);

        if (!fits) {
            fprintf(stderr, "ovnha: invalid --resource '%s': the name is too long\n",
                    cli->resource);
        }
        return fits;
    }
    struct ovnha_err err;
    const bool found = ovnha_cli_find_resource(name, &err) == OVNHA_OK;

    if (!found) {
        fprintf(stderr, "ovnha: %s\n", err.text);
    }
    return found;
}

enum ovnha_result ovnha_cli_ask(const char *resource, const char *method, char **reply,
                                struct ovnha_err *err)
{
    return ovnha_cli_ask_with(resource, method, NULL, reply,
                              ovnha_deadline_after(ovnha_now(), TIMEOUT_MS), err);
}

enum ovnha_result ovnha_cli_ask_with(const char *resource, const char *method,
                                     const char *argument, char **reply,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_unixctl_command command = {method, {argument}};
    char path[600];
    struct ovnha_unixctl *ctl;

    ovnha_cli_state_path(resource, OVNHA_STATE_CONTROL, path);
    enum ovnha_result result = ovnha_unixctl_open(path, deadline, &ctl, err);

    if (result == OVNHA_OK) {
        result = ovnha_unixctl_run(ctl, &command, 1, reply, deadline, err);
        ovnha_unixctl_close(ctl);
    } else if (ovnha_cli_takes_root(path)) {
        ovnha_err_wrap(err, "only root can connect to the ovnha daemon");
    }
    return result;
}

json_t *ovnha_cli_try_ask(const char *resource, const char *method, const char *argument,
                          int timeout_ms)
{
    char *text = NULL;
    const enum ovnha_result result =
        ovnha_cli_ask_with(resource, method, argument, &text,
                           ovnha_deadline_after(ovnha_now(), timeout_ms), NULL);
    json_t *reply = result == OVNHA_OK ? json_loads(text, 0, NULL) : NULL;

    free(text);
    return reply;
}

json_t *ovnha_cli_try_judge(const char *resource)
{
    return ovnha_cli_try_ask(resource, "ovnha/judge", NULL, JUDGE_MS);
}

json_t *ovnha_cli_json_begin(enum ovnha_cli_schema schema)
{
    return json_pack("{s:i}", "schema", (int)schema);
}

void ovnha_cli_json_print(FILE *out, json_t *answer)
{
    json_dump_callback(answer, ovnha_write_printable_json, out, JSON_INDENT(2));
    fputc('\n', out);
    json_decref(answer);
}
