/* SPDX-License-Identifier: Apache-2.0 */
/* Checks that this node could serve clients. */
#include "readiness_check.h"

#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "agent/host/checks/option_check.h"
#include "agent/host/service/gate_process.h"
#include "port_check.h"

/* More than a promotion or a restart creates in one directory. */
#define ROOM_BYTES 65536
#define ROOM_FILES 16

/* A file system without a limit reports a total of 0.  Returns 0 or an errno value. */
static int try_directory(const char *path, uint64_t bytes, uint64_t files)
{
    struct statvfs fs;

    if (access(path, W_OK) != 0 || statvfs(path, &fs) != 0) {
        return errno == ENOENT ? 0 : errno; /* it is created when it is needed */
    }
    return (fs.f_blocks > 0 && (uint64_t)fs.f_bfree * fs.f_frsize < bytes) ||
                   (fs.f_files > 0 && fs.f_ffree < files)
               ? ENOSPC
               : 0;
}

/* The state directory has a reserve for the replication state. */
static enum ovnha_result check_directories(const struct ovnha_context *context,
                                           bool *is_fatal, struct ovnha_err *err)
{
    const char *const paths[] = {context->paths.state_dir, context->params.ovn_rundir,
                                 context->paths.durable_dir};

    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        const int errnum = try_directory(paths[i], ROOM_BYTES, ROOM_FILES);

        if (errnum != 0) {
            *is_fatal = paths[i] != context->paths.durable_dir &&
                        try_directory(paths[i], 1, 1) != 0;
            return ovnha_fail_errno(err, errnum, "cannot write to %s", paths[i]);
        }
    }
    return OVNHA_OK;
}

static uint64_t add_to_stamp(uint64_t stamp, const char *path)
{
    struct stat file;

    if (stat(path, &file) == 0) {
        stamp += (uint64_t)file.st_ctim.tv_sec * 1000000000 +
                 (uint64_t)file.st_ctim.tv_nsec + (uint64_t)file.st_size + file.st_ino;
    }
    return stamp * 31 + 1;
}

uint64_t ovnha_readiness_tls_stamp(const struct ovnha_params *params)
{
    uint64_t stamp = 0;

    for (size_t i = 0; i < params->settings.n_dbs; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            stamp = add_to_stamp(stamp, params->tls[i].privkey);
            stamp = add_to_stamp(stamp, params->tls[i].cert);
            stamp = add_to_stamp(stamp, params->tls[i].cacert);
        }
    }
    return stamp;
}

/* ovnha-gate loads the files with the library that ovsdb-server uses.  The CA need not
 * have signed the certificate, because clients and servers can have different ones. */
static enum ovnha_result load_tls_files(const struct ovnha_context *context,
                                        const struct ovnha_tls_files *tls,
                                        ovnha_msec deadline, struct ovnha_err *err)
{
    json_auto_t *arguments =
        json_pack("[s+,s+,s+]", "--private-key=", tls->privkey,
                  "--certificate=", tls->cert, "--ca-cert=", tls->cacert);

    return arguments ? ovnha_gate_check_tls(context, arguments, deadline, err)
                     : OVNHA_ERR_SYSTEM;
}

/* OVNHA_ERR_REFUSED if the files are unusable. */
static enum ovnha_result check_tls(const struct ovnha_context *context,
                                   ovnha_msec deadline, struct ovnha_err *err)
{
    const struct ovnha_params *params = &context->params;
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < params->settings.n_dbs && result == OVNHA_OK; i++) {
        if (params->settings.db[i].protocol == OVNHA_SSL) {
            result = load_tls_files(context, &params->tls[i], deadline, err);
        }
    }
    return result == OVNHA_OK && ovnha_option_check_account(params, context->database_dir,
                                                            err) != OVNHA_OCF_SUCCESS
               ? OVNHA_ERR_REFUSED
               : result;
}

static bool has_unusable_tls(const struct ovnha_context *context, ovnha_msec deadline,
                             uint64_t *usable, struct ovnha_err *err)
{
    const uint64_t stamp = ovnha_readiness_tls_stamp(&context->params);
    const enum ovnha_result result =
        stamp == *usable ? OVNHA_OK : check_tls(context, deadline, err);

    if (result == OVNHA_OK) {
        *usable = stamp;
    }
    return result == OVNHA_ERR_REFUSED;
}

void ovnha_readiness_check(const struct ovnha_context *context,
                           const struct ovnha_facts *facts, ovnha_msec deadline,
                           struct ovnha_readiness *readiness)
{
    struct ovnha_err err;

    readiness->is_fatal = false;
    const bool has_room =
        check_directories(context, &readiness->is_fatal, &err) == OVNHA_OK;

    readiness->is_about_tls =
        has_room && has_unusable_tls(context, deadline, &readiness->tls_stamp, &err);
    if (has_room && !readiness->is_about_tls &&
        ovnha_port_check_closed(context, facts, &err) == OVNHA_OK) {
        err.text[0] = '\0';
    }
    readiness->hindrance = err;
}
