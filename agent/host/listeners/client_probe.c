/* SPDX-License-Identifier: Apache-2.0 */
/* Tries a client port of the active node. */
#include "client_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/ovsdb.h>
#include <ovnha/spawn.h>

#include "agent/host/checks/tls_verify.h"
#include "agent/host/service/words.h"

#define VERIFY_MS 6000

static const struct ovnha_database *database_of(const struct ovnha_client_probe *probe)
{
    return probe->params->settings.db[probe->db].database;
}

static enum ovnha_result ask_over_tcp(const struct ovnha_client_probe *probe,
                                      json_t *operations, json_t **results,
                                      ovnha_msec deadline, struct ovnha_err *err)
{
    struct ovnha_ovsdb *db = NULL;
    enum ovnha_result result = ovnha_ovsdb_open(probe->method, deadline, &db, err);

    if (result == OVNHA_OK) {
        result = ovnha_ovsdb_transact(db, database_of(probe)->schema, operations, results,
                                      deadline, err);
    }
    ovnha_ovsdb_close(db);
    return result;
}

static enum ovnha_result run_client(const struct ovnha_client_probe *probe,
                                    const char *transaction,
                                    struct ovnha_spawn_result *ran, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    struct ovnha_words words = {0};

    ovnha_words_add_list(&words, "ovsdb-client -vsyslog:off --no-leader-only");
    ovnha_words_add_tls_files(&words, &probe->params->tls[probe->db]);
    ovnha_words_add_tls_settings(&words, &probe->params->options);
    ovnha_words_add(&words, "transact");
    ovnha_words_add(&words, "%s", probe->method);
    ovnha_words_add(&words, "%s", transaction);
    const struct ovnha_spawn spawn = {.argv = words.argv, .stop_fd = probe->stop_fd};
    const enum ovnha_result result = ovnha_words_check(&words, err);

    return result == OVNHA_OK ? ovnha_spawn_run(&spawn, ran, deadline, err) : result;
}

/* A missing openssl counts as a rejection, because doubt must not attract the role. */
static unsigned find_defects(const struct ovnha_tls_files *tls)
{
    const struct ovnha_tls_verdict verdict = ovnha_tls_verify(
        tls->cert, tls->cacert, ovnha_deadline_after(ovnha_now(), VERIFY_MS));

    return verdict.is_known ? verdict.defects : OVNHA_TLS_ANY_DEFECT;
}

static bool is_from(const char *error, const char *call)
{
    return strncmp(error, call, strlen(call)) == 0;
}

/* The last line of ovsdb-client names only an errno value.  OpenSSL's reason is at the
 * end of a log line before it, and begins with the call that met it.  Any other reason
 * comes from loading the files.
 *
 * The server rejects this node's certificate with an alert.  In TLS 1.3 that follows the
 * handshake, and the client may meet the closed connection first.  Real clients have
 * their own certificates.  Otherwise, a connection that merely ends is no fault of TLS.
 */
static void judge_tls_error(const char *output, const struct ovnha_tls_files *tls,
                            struct ovnha_probe_result *out)
{
    const char *line = strstr(output, "|stream_ssl|");

    if (!line) {
        return;
    }
    const char *error = (char *)memrchr(line, '|', strcspn(line, "\n")) + 1;
    const unsigned defects = find_defects(tls);
    const bool is_after_handshake =
        is_from(error, "SSL_read") || is_from(error, "SSL_write");
    const bool is_unfit = (is_after_handshake || strstr(error, " alert ")) &&
                          defects & ~OVNHA_TLS_NO_SERVER;

    if (!is_unfit && (strstr(line, "unexpected") || strstr(line, "system error"))) {
        return;
    }
    ovnha_fail(&out->err, OVNHA_ERR_REFUSED, "%.*s", (int)strcspn(error, "\n"), error);
    out->attempt = OVNHA_ATTEMPT_TLS_FAILED;
    out->distrusts_itself = defects & ~(OVNHA_TLS_NO_SERVER | OVNHA_TLS_NO_CLIENT);
    out->is_own_fault =
        is_unfit || !(is_after_handshake || is_from(error, "SSL_connect"));
}

static enum ovnha_result ask_over_tls(const struct ovnha_client_probe *probe,
                                      json_t *operations, json_t **results,
                                      ovnha_msec deadline, struct ovnha_probe_result *out)
{
    json_t *request =
        json_pack("[s,O]", database_of(probe)->schema, json_array_get(operations, 0));
    char *text = json_dumps(request, JSON_COMPACT);
    struct ovnha_spawn_result ran;
    const enum ovnha_result result =
        text ? run_client(probe, text, &ran, deadline, &out->err) : OVNHA_ERR_SYSTEM;

    if (result == OVNHA_OK) {
        const char *reply = strstr(ran.output, "[{");

        *results = reply ? json_loads(reply, JSON_DISABLE_EOF_CHECK, NULL) : NULL;
    } else if (result == OVNHA_ERR_REFUSED) {
        judge_tls_error(ran.output, &probe->params->tls[probe->db], out);
    }
    free(text);
    json_decref(request);
    return result;
}

/* Selects the root row if it has the generation's marker.  The reply has a fixed size. */
static json_t *make_query(const struct ovnha_client_probe *probe)
{
    const struct ovnha_database *database = database_of(probe);

    return json_pack(
        "[{s:s,s:s,s:[s],s:[[s,s,[s,[[o,s]]]]]}]", "op", "select", "table",
        database->root_table, "columns", "_uuid", "where", database->marker_column,
        "includes", "map",
        json_sprintf("ovnha-%s-generation", probe->params->settings.resource),
        probe->generation);
}

void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *out)
{
    json_t *operations = make_query(probe), *results = NULL;

    *out = (struct ovnha_probe_result){.attempt = OVNHA_ATTEMPT_FAILED};
    const enum ovnha_result result =
        strncmp(probe->method, "ssl:", 4) == 0
            ? ask_over_tls(probe, operations, &results, deadline, out)
            : ask_over_tcp(probe, operations, &results, deadline, &out->err);

    if (result == OVNHA_ERR_MISSING) {
        out->attempt = OVNHA_ATTEMPT_NONE;
    } else if (result == OVNHA_ERR_TIMEOUT) {
        ovnha_fail(&out->err, result, "no response");
    } else if (json_array_size(json_object_get(json_array_get(results, 0), "rows"))) {
        out->attempt = OVNHA_ATTEMPT_SERVED;
    } else if (result == OVNHA_OK) {
        ovnha_fail(&out->err, OVNHA_ERR_PROTOCOL,
                   "the server that answers does not have this cluster's database");
    }
    json_decref(operations);
    json_decref(results);
}
