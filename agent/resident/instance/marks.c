/* SPDX-License-Identifier: Apache-2.0 */
/* Writes our keys into the own databases. */
#include "private.h"

#include <ovnha/marks.h>

#include "agent/host/database/ask.h"

/* The loop must not stand still for a server that does not answer. */
#define ANSWER_MS 500

enum ovnha_result ovnha_resident_transact(struct resident *r, size_t i,
                                          json_t *operations, json_t **results,
                                          struct ovnha_err *err)
{
    return ovnha_ask_database(ovnha_context_socket(r->context, i),
                              r->instance->facts.settings.db[i].database->schema,
                              operations, results,
                              ovnha_deadline_after(ovnha_now(), ANSWER_MS), err);
}

/* The meaning of the two values depends on the mark. */
typedef json_t *mark_operations(const struct ovnha_database *database,
                                const char *resource, const char *first,
                                const char *second);

static enum ovnha_result write_in_all(struct resident *r, mark_operations *operations,
                                      const char *first, const char *second,
                                      struct ovnha_err *err)
{
    const struct ovnha_settings *settings = ovnha_instance_settings(r);
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < settings->n_dbs && result == OVNHA_OK; i++) {
        json_t *results;

        result = ovnha_resident_transact(
            r, i, operations(settings->db[i].database, settings->resource, first, second),
            &results, err);
        json_decref(results);
    }
    return result;
}

static json_t *set_barrier(const struct ovnha_database *database, const char *resource,
                           const char *uuid, const char *unused)
{
    (void)unused;
    return ovnha_marks_set_barrier(database, resource, uuid);
}

enum ovnha_result ovnha_resident_write_marker(struct resident *r, const char *uuid,
                                              const char *parent, struct ovnha_err *err)
{
    return write_in_all(r, ovnha_marks_set_generation, uuid, parent, err);
}

/* Each database has a list of its own. */
static enum ovnha_result add_complete(struct resident *r, size_t i, struct ovnha_err *err)
{
    const struct ovnha_database *database = r->instance->facts.settings.db[i].database;
    const char *resource = r->instance->facts.settings.resource;
    char complete[OVNHA_COMPLETE_SIZE];
    json_t *results;
    enum ovnha_result result =
        ovnha_resident_transact(r, i, ovnha_marks_query(database), &results, err);

    ovnha_marks_read_complete(database, resource, results, complete);
    json_decref(results);
    if (result == OVNHA_OK) {
        ovnha_marks_complete_add(complete, ovnha_sync_record(r)->generation.uuid);
        result = ovnha_resident_transact(
            r, i, ovnha_marks_set_complete(database, resource, complete), &results, err);
        json_decref(results);
    }
    return result;
}

enum ovnha_result ovnha_resident_write_complete(struct resident *r, struct ovnha_err *err)
{
    enum ovnha_result result = OVNHA_OK;

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs && result == OVNHA_OK; i++) {
        result = add_complete(r, i, err);
    }
    return result;
}

enum ovnha_result ovnha_resident_write_token(struct resident *r, const char *node,
                                             const char *uuid, struct ovnha_err *err)
{
    return write_in_all(r, ovnha_marks_set_token, node, uuid, err);
}

enum ovnha_result ovnha_resident_write_barrier(struct resident *r, struct ovnha_err *err)
{
    return write_in_all(r, set_barrier, ovnha_roles_barrier(r), "", err);
}
