/* SPDX-License-Identifier: Apache-2.0 */
/* Tries a client port of the active node. */
#include "client_probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <ovnha/spawn.h>
#include <ovnha/text.h>

#include "agent/host/checks/tls_verify.h"
#include "agent/host/database/ask.h"
#include "agent/host/service/words.h"
#include "libovnha/base/cleanup.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/text_match.h"
#include "libovnha/rules/connections.h"

/* A busy local server must not make the attempt overdue. */
#define ROWS_MS 500

/* With this many queries, the reply fills a jumbo frame.  The request is larger still. */
#define LARGE_OPERATIONS 140
#define LARGE_MS         1000
#define QUICK_MS         250 /* a slower server would miss that time without any loss */

static const struct ovnha_database *database_of(const struct ovnha_client_probe *probe)
{
    return probe->params->settings.db[probe->db].database;
}

static enum ovnha_result run_client(const struct ovnha_client_probe *probe,
                                    const struct ovnha_tls_files *tls,
                                    const char *transaction,
                                    struct ovnha_spawn_result *ran, ovnha_msec deadline,
                                    struct ovnha_err *err)
{
    struct ovnha_words words = {0};

    ovnha_words_add_list(&words, "ovsdb-client -vsyslog:off --no-leader-only");
    ovnha_words_add_tls_files(&words, tls);
    ovnha_words_add_tls_settings(&words, &probe->params->options);
    ovnha_words_add(&words, "transact");
    ovnha_words_add(&words, "%s", probe->method);
    ovnha_words_add(&words, "%s", transaction);
    const struct ovnha_spawn spawn = {.argv = words.argv, .stop_fd = probe->stop_fd};
    const enum ovnha_result result = ovnha_words_check(&words, err);

    return result == OVNHA_OK ? ovnha_spawn_run(&spawn, ran, deadline, err) : result;
}

/* A missing module counts as a rejection, because doubt must not attract the role. */
static unsigned find_defects(const struct ovnha_tls_files *tls)
{
    const struct ovnha_tls_verdict verdict = ovnha_tls_verify(tls);

    return verdict.is_known ? verdict.defects : OVNHA_TLS_ANY_DEFECT;
}

/* Skips notices, such as that a protocol is deprecated. */
static const char *find_tls_error(const char *output)
{
    const char *line = strstr(output, "|stream_ssl|");

    while (line && !ovnha_starts_with(line, "|stream_ssl|ERR|") &&
           !ovnha_starts_with((char *)memrchr(line, '|', strcspn(line, "\n")), "|SSL_")) {
        line = strstr(line + 1, "|stream_ssl|");
    }
    return line;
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
    const char *line = find_tls_error(output);

    if (!line) {
        return;
    }
    const char *error = (char *)memrchr(line, '|', strcspn(line, "\n")) + 1;
    const unsigned defects = find_defects(tls);
    const bool is_after_handshake =
        ovnha_starts_with(error, "SSL_read") || ovnha_starts_with(error, "SSL_write");
    const bool is_unfit = (is_after_handshake || strstr(error, " alert ")) &&
                          defects & ~OVNHA_TLS_NO_SERVER;

    if (!is_unfit && (strstr(line, "unexpected") || strstr(line, "system error"))) {
        return;
    }
    ovnha_fail(&out->err, OVNHA_ERR_REFUSED, "%.*s", (int)strcspn(error, "\n"), error);
    out->attempt = OVNHA_ATTEMPT_TLS_FAILED;
    out->distrusts_itself = defects & ~(OVNHA_TLS_NO_SERVER | OVNHA_TLS_NO_CLIENT);
    out->is_own_fault =
        is_unfit || !(is_after_handshake || ovnha_starts_with(error, "SSL_connect"));
}

static enum ovnha_result ask_over_tls(const struct ovnha_client_probe *probe,
                                      const struct ovnha_tls_files *tls,
                                      json_t *operations, json_t **results,
                                      ovnha_msec deadline, struct ovnha_probe_result *out)
{
    json_auto_t *request =
        json_pack("[s,O]", database_of(probe)->schema, json_array_get(operations, 0));
    OVNHA_AUTO_FREE char *text = json_dumps(request, JSON_COMPACT);
    struct ovnha_spawn_result ran;
    const enum ovnha_result result =
        text ? run_client(probe, tls, text, &ran, deadline, &out->err) : OVNHA_ERR_SYSTEM;

    if (result == OVNHA_OK) {
        const char *reply = strstr(ran.output, "[{");

        *results = reply ? json_loads(reply, JSON_DISABLE_EOF_CHECK, NULL) : NULL;
    } else if (result == OVNHA_ERR_REFUSED) {
        judge_tls_error(ran.output, tls, out);
    }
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

static enum ovnha_protocol protocol_of(const struct ovnha_client_probe *probe)
{
    return strncmp(probe->method, "ssl:", 4) == 0 ? OVNHA_SSL : OVNHA_TCP;
}

/* A wrong MTU lets small messages pass.  A TLS handshake is large already. */
static bool loses_large_packets(const struct ovnha_client_probe *probe, json_t *query)
{
    json_t *operations = json_array(), *results = NULL;

    for (size_t i = 0; i < LARGE_OPERATIONS; i++) {
        json_array_extend(operations, query);
    }
    const enum ovnha_result result =
        ovnha_ask_database(probe->method, database_of(probe)->schema, operations,
                           &results, ovnha_deadline_after(ovnha_now(), LARGE_MS), NULL);

    json_decref(results);
    return result == OVNHA_ERR_TIMEOUT;
}

static void attempt(const struct ovnha_client_probe *probe,
                    const struct ovnha_tls_files *tls, ovnha_msec deadline,
                    struct ovnha_probe_result *out)
{
    json_t *operations =
        probe->operations ? json_incref(probe->operations) : make_query(probe);
    json_t *results = NULL;
    const ovnha_msec began_at = ovnha_now();

    out->attempt = OVNHA_ATTEMPT_FAILED;
    const enum ovnha_result result =
        protocol_of(probe) == OVNHA_SSL
            ? ask_over_tls(probe, tls, operations, &results, deadline, out)
            : ovnha_ask_database(probe->method, database_of(probe)->schema,
                                 json_incref(operations), &results, deadline, &out->err);

    if (result == OVNHA_ERR_MISSING) {
        out->attempt = OVNHA_ATTEMPT_NONE;
    } else if (result == OVNHA_ERR_TIMEOUT) {
        ovnha_fail(&out->err, result, "no response");
    } else if (json_array_size(json_object_get(json_array_get(results, 0), "rows"))) {
        out->attempt = OVNHA_ATTEMPT_SERVED;
        out->loses_large_packets = probe->tries_large_packets &&
                                   ovnha_now() - began_at < QUICK_MS &&
                                   loses_large_packets(probe, operations);
    } else if (result == OVNHA_OK) {
        ovnha_fail(&out->err, OVNHA_ERR_PROTOCOL,
                   "the server that answers does not have this cluster's database");
    }
    json_decref(operations);
    json_decref(results);
}

/*
 * The rows.
 */

/* The results for the Connection and SSL tables of the local database `i`, or NULL. */
static json_t *read_tables(const struct ovnha_client_probe *probe, size_t i)
{
    json_t *tables = NULL;

    if (probe->local[i] &&
        ovnha_ask_database(
            probe->local[i], probe->params->settings.db[i].database->schema,
            json_pack("[{s:s,s:s,s:[]},{s:s,s:s,s:[]}]", "op", "select", "table",
                      "Connection", "where", "op", "select", "table", "SSL", "where"),
            &tables, ovnha_deadline_after(ovnha_now(), ROWS_MS), NULL) == OVNHA_OK) {
        return tables;
    }
    json_decref(tables);
    return NULL;
}

/* The protocols in which rows open the port on the virtual IP, a bit for each. */
static unsigned find_protocols(const struct ovnha_client_probe *probe, json_t *tables)
{
    json_t *rows = json_object_get(json_array_get(tables, 0), "rows");
    struct ovnha_connection wanted = {.is_listener = true, .port = probe->port}, row;
    unsigned protocols = 0;

    ovnha_text_copy(wanted.addr, sizeof wanted.addr, probe->params->settings.master_ip);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        ovnha_connection_parse(json_array_get(rows, i), &row);
        protocols |= ovnha_connections_overlap(&row, &wanted) ? 1U << row.protocol : 0;
    }
    return protocols;
}

static bool is_claimed_by_another_database(const struct ovnha_client_probe *probe)
{
    bool is_claimed = false;

    for (size_t i = 0; i < probe->params->settings.n_dbs && !is_claimed; i++) {
        json_t *tables = i != probe->db ? read_tables(probe, i) : NULL;

        is_claimed = find_protocols(probe, tables) != 0;
        json_decref(tables);
    }
    return is_claimed;
}

static const char *find_file(const json_t *ssl, const char *column,
                             struct ovnha_probe_result *out)
{
    const char *path = ovnha_json_string_or_empty(ssl, column);

    if (!out->rows.lacks_files &&
        (!path[0] || (path[0] == '/' && access(path, F_OK) != 0))) {
        out->rows.lacks_files = true;
        ovnha_fail(
            &out->err, OVNHA_ERR_MISSING,
            "the %s '%.120s' of the SSL table does not exist: install it, or run set-ssl",
            column, path);
    }
    return path;
}

/* As in the server, the parameters override the SSL row.  *tls may point into `tables`.
 */
static void judge_rows(const struct ovnha_client_probe *probe, json_t *tables,
                       struct ovnha_tls_files *tls, struct ovnha_probe_result *out)
{
    const enum ovnha_protocol configured = probe->params->settings.db[probe->db].protocol;
    const json_t *ssl =
        json_array_get(json_object_get(json_array_get(tables, 1), "rows"), 0);
    const unsigned protocols = find_protocols(probe, tables);
    struct ovnha_port_rows *rows = &out->rows;

    rows->is_known = true;
    if (protocols == 1U << OVNHA_TCP || protocols == 1U << OVNHA_SSL) {
        rows->protocol = protocols == 1U << OVNHA_SSL ? OVNHA_SSL : OVNHA_TCP;
    } else {
        rows->protocol = protocols ? configured : protocol_of(probe);
        rows->is_faulty = true;
    }
    if (rows->protocol != OVNHA_SSL) {
        return;
    }
    rows->uses_ssl_row = configured != OVNHA_SSL ||
                         *ovnha_json_string_or_empty(ssl, "ssl_protocols") ||
                         *ovnha_json_string_or_empty(ssl, "ssl_ciphers") ||
                         *ovnha_json_string_or_empty(ssl, "ssl_ciphersuites");
    if (configured != OVNHA_SSL) {
        tls->privkey = find_file(ssl, "private_key", out);
        tls->cert = find_file(ssl, "certificate", out);
        tls->cacert = find_file(ssl, "ca_cert", out);
    }
}

void ovnha_client_probe(const struct ovnha_client_probe *probe, ovnha_msec deadline,
                        struct ovnha_probe_result *out)
{
    json_auto_t *tables = probe->is_relay ? NULL : read_tables(probe, probe->db);
    struct ovnha_tls_files tls = probe->params->tls[probe->db];

    *out = (struct ovnha_probe_result){
        .rows.protocol = probe->params->settings.db[probe->db].protocol};
    if (tables) {
        judge_rows(probe, tables, &tls, out);
    }
    if (out->rows.lacks_files) {
        out->attempt = OVNHA_ATTEMPT_TLS_FAILED;
    } else if (probe->is_relay || out->rows.protocol == protocol_of(probe)) {
        attempt(probe, &tls, deadline, out);
    }
    if (tables && ovnha_attempt_has_failed(out->attempt) &&
        is_claimed_by_another_database(probe)) {
        out->rows.is_faulty = true;
    }
}
