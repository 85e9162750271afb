/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that this node can run the daemons with the configured user and options. */
#include "option_check.h"

#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/base/log.h"
#include "agent/host/service/tls_versions.h"
#include "agent/host/service/words.h"

/*
 * The user.
 */

static void resolve(const char *path, char real[PATH_MAX])
{
    if (!realpath(path, real)) {
        ovnha_text_copy(real, PATH_MAX, path);
    }
}

static bool contains(const char *directory, const char *path)
{
    char outer[PATH_MAX], inner[PATH_MAX];

    resolve(directory, outer);
    resolve(path, inner);
    const size_t length = strcmp(outer, "/") == 0 ? 0 : strlen(outer);

    return strncmp(outer, inner, length) == 0 &&
           (inner[length] == '/' || inner[length] == '\0');
}

/* ovn-ctl hands a directory over with everything in it. */
static enum ovnha_result check_directory(const struct ovnha_option_check *check,
                                         const struct ovnha_named_path *directory,
                                         const struct ovnha_server_user *user,
                                         struct ovnha_err *err)
{
    const char *const kept[] = {check->invocation->state_dir,
                                check->invocation->durable_dir,
                                "/etc",
                                "/run",
                                "/tmp",
                                "/usr",
                                "/var/lib",
                                "/var/log",
                                "/var/tmp"};

    if (strpbrk(directory->path, OVNHA_SPLITS_PATH "*?[\\")) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s: '%s' has a space or a wildcard, and cannot be given to "
                          "user %s: choose another directory",
                          directory->name, directory->path, user->name);
    }
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        if (directory->path[0] && contains(directory->path, kept[i])) {
            return ovnha_fail(err, OVNHA_ERR_INVALID,
                              "%s: '%s' would give %s to user %s: choose a directory "
                              "that only OVN uses",
                              directory->name, directory->path, kept[i], user->name);
        }
    }
    return OVNHA_OK;
}

/* ovn-ctl runs "chown -R" in "/" on what the shell expands the unquoted path to. */
static enum ovnha_result check_expansion(const struct ovnha_named_path *directory,
                                         struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;
    char word[OVNHA_PATH_SIZE + 1];

    for (const char *at = directory->path; *at; at += strspn(at, OVNHA_SPLITS_PATH)) {
        const size_t length = strcspn(at, OVNHA_SPLITS_PATH);
        glob_t found = {0};

        snprintf(word, sizeof word, "%s%.*s", *at == '/' ? "" : "/", (int)length, at);
        if (strpbrk(directory->path, OVNHA_SPLITS_PATH "*?[")) {
            (void)glob(word, 0, NULL, &found);
        }
        for (size_t i = 0; i < found.gl_pathc; i++) {
            if (strcmp(found.gl_pathv[i], directory->path) != 0) {
                result = ovnha_fail(err, OVNHA_ERR_INVALID,
                                    "%s: '%s' would make ovn-ctl change the owner of %s: "
                                    "choose a path without spaces and wildcards",
                                    directory->name, directory->path, found.gl_pathv[i]);
            }
        }
        globfree(&found);
        at += length;
    }
    return result;
}

static enum ovnha_result try_read(const void *path, struct ovnha_err *err)
{
    return access(path, R_OK) == 0
               ? OVNHA_OK
               : ovnha_fail(err, errno == EACCES ? OVNHA_ERR_REFUSED : OVNHA_ERR_MISSING,
                            "%s", strerror(errno));
}

/* The daemons load these files after they have dropped their privileges. */
static enum ovnha_ocf check_tls_file(const struct ovnha_named_path *file,
                                     const struct ovnha_server_user *user,
                                     struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_server_user_run(user, try_read, file->path, err);

    if (result == OVNHA_OK) {
        return OVNHA_OCF_SUCCESS;
    }
    if (result == OVNHA_ERR_REFUSED && user->name[0]) {
        /* Short, because Pacemaker truncates an exit reason. */
        ovnha_fail(err, result,
                   "%s: '%s' cannot be read by user %s: fix its owner or mode",
                   file->name, file->path, user->name);
    } else {
        ovnha_err_wrap(err, "%s: '%s' cannot be read: expected a PEM file", file->name,
                       file->path);
    }
    return result == OVNHA_ERR_REFUSED ? OVNHA_OCF_ERR_PERM : OVNHA_OCF_ERR_ARGS;
}

static enum ovnha_ocf check_user(const struct ovnha_option_check *check,
                                 struct ovnha_err *err)
{
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;
    struct ovnha_server_user user;

    if ((check->server ? ovnha_server_user_for_databases : ovnha_server_user_find)(
            check->options->user, check->owner_of, &user, err) != OVNHA_OK) {
        return OVNHA_OCF_ERR_ARGS;
    }
    for (const struct ovnha_named_path *directory = check->directories; directory->name;
         directory++) {
        /* A relay has no `owner_of`, and does not use ovn-ctl. */
        if (ovnha_server_user_is_unprivileged(&user)
                ? check_directory(check, directory, &user, err) != OVNHA_OK
                : check->owner_of && check_expansion(directory, err) != OVNHA_OK) {
            return OVNHA_OCF_ERR_ARGS;
        }
    }
    for (const struct ovnha_named_path *file = check->tls_files;
         file->name && code == OVNHA_OCF_SUCCESS; file++) {
        code = check_tls_file(file, &user, err);
    }
    return code;
}

/*
 * The programs.  They process their options in order, and exit at --version.
 */

struct trial {
    const char *name, *value;
    const char *option; /* "--ssl-ciphers", or NULL if the value consists of options */
    const char *program;
    bool is_used;
};

/* The exit code is not enough.  Open vSwitch only logs an invalid TLS setting, and
 * ovn-northd only prints an unknown option; both continue.  The usage text appears if the
 * last option has consumed "--version" as its value. */
static const char *find_complaint(const char *output, bool failed)
{
    const char *logged = strstr(output, "|ERR|");

    if (logged) {
        return logged + strlen("|ERR|");
    }
    if (strstr(output, "usage: ")) {
        return "an option requires a value";
    }
    return failed || strncmp(output, "ovn-northd: ", strlen("ovn-northd: ")) == 0 ? output
                                                                                  : NULL;
}

/* False if the program cannot be run: a wrapper may have it outside our PATH. */
static bool run_trial(const struct trial *trial, const char *value, ovnha_msec deadline,
                      struct ovnha_spawn_result *ran, const char **complaint)
{
    struct ovnha_words args = {0};

    ovnha_words_add(&args, "%s", trial->program);
    if (trial->option) {
        ovnha_words_add(&args, "%s=%s", trial->option, value);
    } else {
        ovnha_words_add_list(&args, value);
    }
    ovnha_words_add_list(&args, "--version --help");
    if (args.is_incomplete) {
        return false; /* without the last words, the program would start */
    }
    const enum ovnha_result result =
        ovnha_spawn_run(&(struct ovnha_spawn){.argv = args.argv}, ran, deadline, NULL);

    if (result != OVNHA_OK && result != OVNHA_ERR_REFUSED) {
        return false;
    }
    *complaint = find_complaint(ran->output, result != OVNHA_OK);
    return true;
}

static enum ovnha_ocf try_options(const struct trial *trial, ovnha_msec deadline,
                                  struct ovnha_err *err)
{
    const char *given = ovnha_env_parameter(trial->name, NULL), *complaint;
    struct ovnha_spawn_result ran;

    if (!run_trial(trial, trial->value, deadline, &ran, &complaint)) {
        return OVNHA_OCF_SUCCESS;
    }
    /* An ovn-northd that accepts nonsense does not apply the option at all. */
    if (!complaint && trial->option && strcmp(trial->program, "ovn-northd") == 0 &&
        run_trial(trial, "invalid", deadline, &ran, &complaint)) {
        complaint = complaint ? NULL : "ovn-northd ignores it before OVN 24.03";
    }
    if (!complaint) {
        return OVNHA_OCF_SUCCESS;
    }
    ovnha_fail(err, OVNHA_ERR_INVALID,
               "%s: '%.200s' is not supported on this node: %.*s; correct the parameter",
               trial->name, given ? given : trial->value, (int)strcspn(complaint, "\n"),
               complaint);
    return OVNHA_OCF_ERR_ARGS;
}

/* ovsdb-server applies TLS settings only in its main loop; ovsdb-client has the same
 * library, and applies them at once. */
static enum ovnha_ocf check_programs(const struct ovnha_option_check *check,
                                     ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_server_options *o = check->options;
    const char *tls = check->server ? "ovsdb-client" : "ovn-northd";
    const char *protocols = ovnha_tls_versions_in_force(o);
    const struct trial trials[] = {
        {"ssl_protocols", protocols, "--ssl-protocols", tls, true},
        {"ssl_ciphers", o->ssl_ciphers, "--ssl-ciphers", tls, true},
        {"ssl_ciphersuites", o->ssl_ciphersuites, "--ssl-ciphersuites", tls, true},
        {"server_log_levels", o->server.log_levels, NULL, "ovsdb-server", check->server},
        {"server_args", o->server.args, NULL, "ovsdb-server", check->server},
        {"northd_log_levels", o->northd.log_levels, NULL, "ovn-northd", check->northd},
        {"northd_args", o->northd.args, NULL, "ovn-northd", check->northd},
    };
    enum ovnha_ocf code = OVNHA_OCF_SUCCESS;

    if (protocols != o->ssl_protocols) {
        ovnha_log(LOG_WARNING,
                  "ssl_protocols: this node no longer supports TLSv1 and TLSv1.1, and "
                  "uses '%s' instead of '%s'; remove them from the parameter",
                  protocols, o->ssl_protocols);
    }
    for (size_t i = 0; i < sizeof trials / sizeof trials[0] && code == OVNHA_OCF_SUCCESS;
         i++) {
        if (trials[i].is_used && trials[i].value[0]) {
            code = try_options(&trials[i], deadline, err);
        }
    }
    return code;
}

enum ovnha_ocf ovnha_option_check(const struct ovnha_option_check *check,
                                  ovnha_msec deadline, struct ovnha_err *err)
{
    const enum ovnha_ocf code = check_user(check, err);

    return code == OVNHA_OCF_SUCCESS ? check_programs(check, deadline, err) : code;
}

static void add_tls_files(struct ovnha_option_check *check,
                          const struct ovnha_params *params)
{
    for (size_t i = 0, n = 0; i < ovnha_n_params; i++) {
        const struct ovnha_param *param = &ovnha_params_table[i];
        const char *path = ovnha_params_tls_file(params, param);

        if (path[0]) {
            check->tls_files[n++] = (struct ovnha_named_path){param->name, path};
        }
    }
}

enum ovnha_ocf ovnha_option_check_databases(const struct ovnha_context *context,
                                            struct ovnha_err *err)
{
    const struct ovnha_params *params = &context->params;
    struct ovnha_option_check check = {
        .invocation = context->invocation,
        .options = &params->options,
        .owner_of = context->database_dir,
        .server = true,
        .northd = params->settings.manage_northd,
        .directories = {{"ovn_dbdir", context->database_dir},
                        {"ovn_rundir", params->ovn_rundir},
                        {"ovn_logdir", params->ovn_logdir}},
    };

    add_tls_files(&check, params);
    return ovnha_option_check(&check, context->deadline, err);
}

enum ovnha_ocf ovnha_option_check_account(const struct ovnha_params *params,
                                          const char *database_dir, struct ovnha_err *err)
{
    struct ovnha_option_check check = {
        .options = &params->options, .owner_of = database_dir, .server = true};

    add_tls_files(&check, params);
    return check_user(&check, err);
}
