/* SPDX-License-Identifier: Apache-2.0 */
/* Checks whether ovn-northd is connected to its databases, and finds out why not. */
#include "northd_connection.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agent/base/server_user.h"
#include "agent/host/database/ask.h"
#include "ovn_ctl.h"
#include "run_northd.h"
#include "words.h"
#include "libovnha/base/earlier.h"

#define PROBE_MS   3000
#define LOG_PREFIX "log: "

static const char *const names[] = {"nb", "sb"};

int ovnha_northd_find_disconnected(const struct ovnha_context *context, pid_t pid,
                                   ovnha_msec deadline)
{
    static const struct ovnha_unixctl_command commands[] = {
        {.method = "nb-connection-status"}, {.method = "sb-connection-status"}};
    static const char disconnected[] = "not connected";
    char control[OVNHA_PATH_SIZE];
    int found = -1;

    ovnha_run_northd_control(context, pid, control);
    for (int db = 0; db < 2 && found < 0; db++) {
        char *reply;

        if (ovnha_ask_daemon(control, &commands[db], 1, &reply, deadline, NULL) ==
                OVNHA_OK &&
            strncmp(reply, disconnected, strlen(disconnected)) == 0) {
            found = db;
        }
        free(reply);
    }
    return found;
}

static enum ovnha_result read_tls_files(const void *aux, struct ovnha_err *err)
{
    const struct ovnha_tls_files *tls = aux;
    const char *const paths[] = {tls->privkey, tls->cert, tls->cacert};

    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (access(paths[i], R_OK) != 0) {
            return ovnha_fail_errno(err, errno, "cannot read %s", paths[i]);
        }
    }
    return OVNHA_OK;
}

static enum ovnha_result check_tls_files(const struct ovnha_context *context,
                                         struct ovnha_err *err)
{
    struct ovnha_server_user user;

    if (!context->northd_tls.privkey) {
        return ovnha_fail(err, OVNHA_ERR_MISSING,
                          "no certificate for TLS: set the parameters privkey, cert and "
                          "cacert");
    }
    const enum ovnha_result result = ovnha_server_user_find(
        context->params.options.user, context->params.ovn_rundir, &user, err);

    return result == OVNHA_OK
               ? ovnha_server_user_run(&user, read_tls_files, &context->northd_tls, err)
               : result;
}

/* A server that rejects our certificate may close before we have read its alert. */
static bool is_rejection(const char *output)
{
    static const char *const signs[] = {" alert ", "unexpected SSL", "Broken pipe",
                                        "Connection reset", "End of file"};

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (strstr(output, signs[i])) {
            return true;
        }
    }
    return false;
}

/* The first warning ends with the cause.  Without one, the final message has it in
 * parentheses; after a TLS error that is only "Protocol error". */
static void quote_cause(const char *output, bool uses_tls, struct ovnha_err *err)
{
    const char *logged = strstr(output, LOG_PREFIX);
    const char *cause =
        logged ? memrchr(logged, ':', strcspn(logged, "\n")) : strrchr(output, '(');

    if (!cause) {
        return;
    }
    cause += strspn(cause, ":( ");
    const bool rejected = uses_tls && is_rejection(output);

    ovnha_fail(
        err, OVNHA_ERR_UNAVAILABLE, "%s%.*s",
        rejected ? "the server may not trust the certificate in parameter 'cert', or may "
                   "need other TLS settings: "
                 : "",
        (int)strcspn(cause, logged ? "\n" : ")\n"), cause);
}

static enum ovnha_result probe(const struct ovnha_context *context, const char *remote,
                               ovnha_msec deadline, struct ovnha_err *err)
{
    const ovnha_msec limit = ovnha_deadline_after(ovnha_now(), PROBE_MS);
    const struct ovnha_tls_files *tls = &context->northd_tls;
    struct ovnha_words args = {0};
    struct ovnha_spawn_result ran;

    ovnha_words_add_list(&args,
                         "ovsdb-client -vsyslog:off -vconsole:warn --no-leader-only");
    ovnha_words_add(&args, "-vPATTERN:console:" LOG_PREFIX "%%m");
    if (tls->privkey) {
        ovnha_words_add_tls_files(&args, tls);
        ovnha_words_add_tls_settings(&args, &context->params.options);
    }
    ovnha_words_add(&args, "list-dbs");
    ovnha_words_add(&args, "%s", remote);
    const enum ovnha_result result =
        ovnha_words_run(&args, NULL, &ran, ovnha_deadline_earlier(limit, deadline), err);

    if (result == OVNHA_OK) {
        ovnha_fail(err, OVNHA_ERR_UNAVAILABLE,
                   "the database server is reachable now; see ovn-northd's log if this "
                   "persists");
    } else if (result == OVNHA_ERR_TIMEOUT) {
        ovnha_fail(err, result, "the server does not respond");
    } else if (result == OVNHA_ERR_REFUSED) {
        quote_cause(ran.output, strstr(remote, "ssl:") != NULL, err);
    }
    return result;
}

int ovnha_northd_find_rejected(const struct ovnha_context *context, ovnha_msec deadline)
{
    char remote[OVNHA_NORTHD_REMOTE_SIZE];
    struct ovnha_err err;

    for (int db = 0; db < 2; db++) {
        ovnha_ovn_ctl_northd_remote(context, (size_t)db, remote);
        if (strstr(remote, "ssl:") &&
            probe(context, remote, deadline, &err) == OVNHA_ERR_REFUSED) {
            return db;
        }
    }
    return -1;
}

void ovnha_northd_explain_disconnected(const struct ovnha_context *context, int db,
                                       ovnha_msec deadline, struct ovnha_err *err)
{
    char remote[OVNHA_NORTHD_REMOTE_SIZE];

    ovnha_ovn_ctl_northd_remote(context, (size_t)db, remote);
    if (!strstr(remote, "ssl:") || check_tls_files(context, err) == OVNHA_OK) {
        probe(context, remote, deadline, err);
    }
    ovnha_err_wrap(err, "not connected to %s_db %.200s", names[db], remote);
}
