/* SPDX-License-Identifier: Apache-2.0 */
/* Inspects this node's file modes and CA certificates for the security checks. */
#include "doctor.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "agent/base/env.h"
#include "agent/host/checks/tls_verify.h"
#include "cli/base/common.h"
#include "cli/view/bundle.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/ovsdb/private_socket.h"

/* Whether other users may enter every directory above `path`, which is canonical. */
static bool others_reach(const char *path)
{
    char parent[PATH_MAX];
    struct stat status;

    ovnha_text_copy(parent, sizeof parent, path);
    for (char *slash = strrchr(parent, '/'); slash && slash != parent;
         slash = strrchr(parent, '/')) {
        *slash = '\0';
        if (stat(parent, &status) != 0 || !(status.st_mode & S_IXOTH)) {
            return false;
        }
    }
    return true;
}

static void look_at_mode(struct ovnha_doctor_security *security, const char *path,
                         enum ovnha_doctor_file_kind kind)
{
    const mode_t forbidden = kind == OVNHA_FILE_KEY || kind == OVNHA_FILE_DATABASE
                                 ? S_IROTH | S_IWOTH
                                 : S_IWOTH;
    char real[PATH_MAX];
    struct stat status;

    if (security->n_exposed == OVNHA_DOCTOR_FILES || !path || !realpath(path, real) ||
        stat(real, &status) != 0 || !(status.st_mode & forbidden) ||
        !others_reach(real)) {
        return;
    }
    /* Links give one file several names: the state directory has one to ovn_dbdir. */
    for (size_t i = 0; i < security->n_exposed; i++) {
        if (strcmp(security->exposed[i].path, real) == 0) {
            return;
        }
    }
    struct ovnha_doctor_file *file = &security->exposed[security->n_exposed++];

    ovnha_text_copy(file->path, sizeof file->path, real);
    file->kind = kind;
    file->mode = status.st_mode & 07777;
}

/* The host's users cannot reach a file that exists only in a container. */
static void look_at_instance_file(const struct ovnha_overview *all,
                                  struct ovnha_doctor_security *security,
                                  const char *path, enum ovnha_doctor_file_kind kind)
{
    char host[PATH_MAX];

    if (path && ovnha_cli_host_path(&all->cluster, all->self, path, host)) {
        look_at_mode(security, host, kind);
    }
}

/* The state directories may be listed, but not the databases that are saved in them. */
static void look_at_state(struct ovnha_doctor_security *security, const char *resource)
{
    const char *const roots[] = {ovnha_env_state_dir(ovnha_env_variable, NULL),
                                 ovnha_cli_durable_dir()};
    static const char *const saved[] = {"*/*.db", "*/*/*.db"};
    char path[PATH_MAX];

    for (size_t i = 0; i < 2; i++) {
        snprintf(path, sizeof path, "%s/%s", roots[i], resource);
        look_at_mode(security, roots[i], OVNHA_FILE_DIRECTORY);
        look_at_mode(security, path, OVNHA_FILE_DIRECTORY);
    }
    for (size_t i = 0; i < 2; i++) {
        glob_t found = {0};

        snprintf(path, sizeof path, "%s/%s/", ovnha_cli_durable_dir(), resource);
        if (ovnha_glob_prefix(path, saved[i], 0, &found)) {
            for (size_t k = 0; k < found.gl_pathc; k++) {
                look_at_mode(security, found.gl_pathv[k], OVNHA_FILE_DATABASE);
            }
        }
        globfree(&found);
    }
}

/* The file without white space, or NULL.  Only a regular file is sure not to block. */
static char *read_pem(const struct ovnha_cli_cluster *cluster, const char *path)
{
    char local[PATH_MAX] = "";
    struct stat status;

    if (path && path[0] == '/') {
        ovnha_cli_local_path(cluster, path, local);
    }
    char *text = stat(local, &status) == 0 && S_ISREG(status.st_mode)
                     ? ovnha_cli_read_text(local)
                     : NULL;
    size_t n = 0;

    if (!text) {
        return NULL;
    }
    for (size_t i = 0; text[i]; i++) {
        if (!strchr(" \t\r\n", text[i])) {
            text[n++] = text[i];
        }
    }
    text[n] = '\0';
    return text;
}

/* Whether `bundle` has every certificate of `other`.  That Southbound also trusts the CA
 * of Northbound's clients gives chassis nothing, so sharing one is not enough. */
static bool includes_certificates(const struct ovnha_cli_cluster *cluster,
                                  const char *bundle, const char *other)
{
    static const char begin[] = "-----BEGINCERTIFICATE-----";
    char *have = read_pem(cluster, bundle), *wanted = read_pem(cluster, other);
    char *next = have && wanted ? strstr(wanted, begin) : NULL;
    bool includes = next != NULL;

    while (next && includes) {
        char *body = next + strlen(begin);

        next = strstr(body, begin);
        body[strcspn(body, "-")] = '\0';
        includes = body != next && strstr(have, body) != NULL;
    }
    free(have);
    free(wanted);
    return includes;
}

static bool rejects(const struct ovnha_cli_cluster *cluster, const char *ca,
                    const char *certificate)
{
    char local_ca[PATH_MAX] = "", local_certificate[PATH_MAX] = "";

    if (!ca || !certificate) {
        return false;
    }
    ovnha_cli_local_path(cluster, ca, local_ca);
    ovnha_cli_local_path(cluster, certificate, local_certificate);
    const struct ovnha_tls_files files = {.cert = local_certificate, .cacert = local_ca};

    return ovnha_tls_verify(&files).defects & OVNHA_TLS_UNTRUSTED;
}

void ovnha_doctor_look_at_security(const struct ovnha_overview *all, const char *dbdir,
                                   struct ovnha_doctor_security *security)
{
    const char *nb_ca = NULL, *sb_ca = NULL, *sb_certificate = NULL;
    struct ovnha_params params;
    char path[PATH_MAX], private_socket[PATH_MAX];

    *security = (struct ovnha_doctor_security){0};
    ovnha_cli_params(&all->cluster, &params);
    for (size_t i = 0; i < params.settings.n_dbs; i++) {
        const struct ovnha_database *database = params.settings.db[i].database;
        const struct ovnha_tls_files tls =
            ovnha_cli_client_access(&all->listeners[i], &params, i).tls;

        look_at_instance_file(all, security, tls.privkey, OVNHA_FILE_KEY);
        look_at_instance_file(all, security, tls.cert, OVNHA_FILE_CERTIFICATE);
        look_at_instance_file(all, security, tls.cacert, OVNHA_FILE_CERTIFICATE);
        snprintf(path, sizeof path, "%s/%s.db", dbdir, database->basename);
        look_at_instance_file(all, security, path, OVNHA_FILE_DATABASE);
        snprintf(path, sizeof path, "%s/%s.sock", params.ovn_rundir, database->basename);
        look_at_instance_file(all, security, path, OVNHA_FILE_SOCKET);
        ovnha_private_socket(path, private_socket, sizeof private_socket);
        look_at_instance_file(all, security, private_socket, OVNHA_FILE_SOCKET);
        snprintf(path, sizeof path, "%s/%s.ctl", params.ovn_rundir, database->basename);
        look_at_instance_file(all, security, path, OVNHA_FILE_SOCKET);
        nb_ca = strcmp(database->name, "nb") == 0 ? tls.cacert : nb_ca;
        if (strcmp(database->name, "sb") == 0) {
            sb_ca = tls.cacert;
            sb_certificate = tls.cert;
        }
    }
    look_at_instance_file(all, security, dbdir, OVNHA_FILE_DIRECTORY);
    look_at_state(security, params.settings.resource);
    security->nb_trusts_sb_cas = includes_certificates(&all->cluster, nb_ca, sb_ca);
    security->nb_rejects_sb_certificate = rejects(&all->cluster, nb_ca, sb_certificate);
}
