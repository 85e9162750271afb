/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a database with the protocol tcp replicates with TLS. */
#include "replication_protocol.h"

#include "agent/host/checks/tls_verify.h"
#include "agent/host/database/ask.h"
#include "agent/host/database/table_tls.h"
#include "gate_tls.h"
#include "libovnha/base/text_match.h"
#include "libovnha/rules/gated_rows.h"
#include "node_sources.h"

/* Only a daemon can tell a new replica the files. */
static bool follows_rows(const struct ovnha_context *context,
                         const struct ovnha_facts *facts, size_t i)
{
    return context->params.settings.db[i].protocol == OVNHA_TCP &&
           ovnha_facts_guarded(facts);
}

void ovnha_replication_protocols_recall(const struct ovnha_context *context,
                                        struct ovnha_facts *facts)
{
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (!follows_rows(context, facts, i)) {
            continue;
        }
        const bool has_tls = facts->memory.role == OVNHA_ROLE_ACTIVE
                                 ? ovnha_starts_with(facts->memory.remote[i], "pssl:")
                                 : ovnha_table_tls_is_noted(context, i);

        facts->settings.db[i].protocol = has_tls ? OVNHA_SSL : OVNHA_TCP;
    }
}

/* A server's certificate need not be one that its own CA file accepts from a client. */
static bool suit_replicas(const struct ovnha_tls_files *files)
{
    const struct ovnha_tls_verdict verdict = ovnha_tls_verify(files);

    return verdict.key_matches == OVNHA_YES && !verdict.defects;
}

/* Files that become unusable, as by expiry, never turn TLS off. */
static enum ovnha_protocol choose(const struct ovnha_context *context,
                                  const struct ovnha_facts *facts, size_t i,
                                  json_t *tables)
{
    const struct ovnha_db_settings *db = &facts->settings.db[i];
    json_t *rows = json_object_get(json_array_get(tables, 0), "rows");
    const json_t *ssl =
        json_array_get(json_object_get(json_array_get(tables, 1), "rows"), 0);
    struct ovnha_tls_files files;

    if (!ovnha_rows_have_tls(rows, db->port)) {
        return OVNHA_TCP;
    }
    if (!ovnha_gate_tls_files(&context->params, i, ssl, &files)) {
        return OVNHA_TCP;
    }
    const enum ovnha_tristate has_older = ovnha_node_sources_have_older(context);

    if (has_older == OVNHA_YES) {
        return OVNHA_TCP;
    }
    if (has_older == OVNHA_UNKNOWN && facts->memory.role == OVNHA_ROLE_ACTIVE) {
        return db->protocol;
    }
    return db->protocol == OVNHA_SSL || suit_replicas(&files) ? OVNHA_SSL : OVNHA_TCP;
}

void ovnha_replication_protocols_choose(const struct ovnha_context *context,
                                        ovnha_msec deadline, struct ovnha_facts *facts)
{
    const bool is_active =
        facts->action == OVNHA_MONITOR && facts->memory.role == OVNHA_ROLE_ACTIVE;

    if (!is_active && facts->action != OVNHA_PROMOTE) {
        return;
    }
    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        struct ovnha_db_settings *db = &facts->settings.db[i];
        json_auto_t *tables = nullptr;

        if (!follows_rows(context, facts, i) || !facts->server[i].answered) {
            continue;
        }
        if (ovnha_ask_database(ovnha_context_socket(context, i), db->database->schema,
                               ovnha_gate_tables_query(), &tables, deadline,
                               nullptr) == OVNHA_OK) {
            db->protocol = choose(context, facts, i, tables);
        }
    }
}
