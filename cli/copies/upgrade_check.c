/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha upgrade-check: tries another OVN version's schemas on a copy of the data. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <ovnha/schema.h>

#include "cli/base/program.h"
#include "cli/base/progress.h"
#include "libovnha/base/json_member.h"
#include "libovnha/base/shell_word.h"
#include "libovnha/copies/conversion_loss.h"
#include "libovnha/ovsdb/schema_bridge.h"
#include "libovnha/ovsdb/schema_change.h"
#include "libovnha/ovsdb/row_replay.h"
#include "saved.h"
#include "scratch.h"
#include "libovnha/base/patience.h"

#define CLUSTER_MS 10000

/* In ascending order of severity.  The worst database decides. */
enum verdict {
    ROLLING,      /* upgraded replicas can replicate from the old active node */
    FULL_RESTART, /* they cannot */
    DOWNGRADE,
    INVALID_DATA,
    UNCHECKED,
};

struct trial {
    const struct ovnha_cli_site *site;
    const struct ovnha_cli_server *server;
    bool has_feeder;
    char schema_file[PATH_MAX];
    struct ovnha_cli_scratch scratch;
    struct ovnha_row_store *before, *after;
    bool drops_data;
    struct ovnha_err err;
};

/* `directory` has the schema files, or is the root of an unpacked package. */
static json_t *load_schema(struct trial *t, const char *directory)
{
    const struct ovnha_database *database = t->server->database;
    json_error_t error;

    snprintf(t->schema_file, PATH_MAX, "%s/ovn-%s.ovsschema", directory,
             database->option);
    if (access(t->schema_file, F_OK) != 0) {
        snprintf(t->schema_file, PATH_MAX, "%s/usr/share/ovn/ovn-%s.ovsschema", directory,
                 database->option);
    }
    if (access(t->schema_file, F_OK) != 0) {
        (void)ovnha_fail(&t->err, OVNHA_ERR_MISSING,
                         "'%s' has no ovn-%s.ovsschema: unpack the new OVN packages "
                         "there (doc/upgrade.md)",
                         directory, database->option);
        return NULL;
    }
    json_t *schema = json_load_file(t->schema_file, 0, &error);

    if (strcmp(ovnha_json_string_or_empty(schema, "name"), database->schema) != 0) {
        (void)ovnha_fail(&t->err, OVNHA_ERR_INVALID,
                         "%s is not a schema of %s (%s): unpack the package again",
                         t->schema_file, database->schema,
                         schema ? "it has another name" : error.text);
        json_decref(schema);
        return NULL;
    }
    return schema;
}

static enum ovnha_result take_snapshot(struct trial *t)
{
    char path[PATH_MAX];

    snprintf(path, sizeof path, "/proc/self/fd/%d/before.db", t->scratch.fd);
    return ovnha_cli_snapshot(t->server, path, &t->err);
}

static enum ovnha_result load_rows(struct trial *t, const char *name,
                                   struct ovnha_row_store **rows)
{
    struct ovnha_db_log_report report;
    char path[PATH_MAX];
    const enum ovnha_result result =
        ovnha_cli_scratch_hold(&t->scratch, name, path, &t->err);

    return result ? result
                  : ovnha_row_store_load(path, NULL, rows, &report, OVNHA_NO_DEADLINE,
                                         &t->err);
}

/* Creates a database with the new schema.  ovsdb-tool prints the reason for a failure. */
static enum ovnha_result run_tool(struct trial *t, bool with_data)
{
    char before[PATH_MAX], schema[PATH_MAX], after[PATH_MAX], empty[PATH_MAX];
    const char *const convert[] = {"ovsdb-tool", "convert", before, schema, after, NULL};
    const char *const create[] = {"ovsdb-tool", "create", empty, schema, NULL};

    ovnha_cli_scratch_path(&t->scratch, "before.db", before);
    ovnha_cli_scratch_path(&t->scratch, "schema", schema);
    ovnha_cli_scratch_path(&t->scratch, "after.db", after);
    ovnha_cli_scratch_path(&t->scratch, "empty.db", empty);
    return ovnha_cli_run(t->site->container, with_data ? convert : create, STDERR_FILENO,
                         t->server->database->name, &t->err);
}

/* The empty database tells an invalid schema from data that does not fit it. */
static enum ovnha_result prepare(struct trial *t)
{
    enum ovnha_result result = ovnha_cli_scratch_open(
        &t->scratch, t->site->container, t->site->view.resource, "upgrade", &t->err);

    result = result
                 ? result
                 : ovnha_cli_scratch_copy(&t->scratch, t->schema_file, "schema", &t->err);
    if (result == OVNHA_OK && (result = run_tool(t, false)) == OVNHA_ERR_REFUSED) {
        return ovnha_fail(&t->err, result,
                          "ovsdb-tool rejects %s: unpack the package again",
                          t->schema_file);
    }
    return result ? result : take_snapshot(t);
}

static void print_dropped(struct trial *t, const struct ovnha_dropped *dropped,
                          const char *noun)
{
    if (dropped->n > 0) {
        t->drops_data = true;
        printf("  The conversion drops %zu %s%s, the first in %s.\n", dropped->n, noun,
               dropped->n == 1 ? "" : "s", dropped->first);
    }
}

static enum verdict judge_replication(const struct trial *t)
{
    json_t *active = ovnha_row_store_schema(t->before);
    json_t *replica = ovnha_row_store_schema(t->after);
    struct ovnha_err err;

    if (ovnha_schema_replicates(replica, active, &err) == OVNHA_OK) {
        printf("  An upgraded replica can replicate.\n");
        return ROLLING;
    }
    if (ovnha_schema_bridge(replica, active, NULL, &err) != OVNHA_OK) {
        printf("  An upgraded replica cannot replicate: %s.\n", err.text);
        return FULL_RESTART;
    }
    printf("  An upgraded replica can replicate only through the feeder%s.\n",
           t->has_feeder ? "" : ", which resync=full disables");
    return t->has_feeder ? ROLLING : FULL_RESTART;
}

static enum verdict try_conversion(struct trial *t)
{
    struct ovnha_conversion_loss loss;

    if (prepare(t) != OVNHA_OK) {
        return UNCHECKED;
    }
    const ovnha_msec began = ovnha_now();
    const enum ovnha_result result = run_tool(t, true);
    const ovnha_msec took = ovnha_now() - began;

    if (result != OVNHA_OK) {
        return result == OVNHA_ERR_REFUSED ? INVALID_DATA : UNCHECKED;
    }
    ovnha_activity_step("Comparing %s", t->server->database->name);
    if (load_rows(t, "before.db", &t->before) != OVNHA_OK ||
        load_rows(t, "after.db", &t->after) != OVNHA_OK ||
        ovnha_conversion_loss(t->before, t->after, &loss, OVNHA_NO_DEADLINE, &t->err) !=
            OVNHA_OK) {
        return UNCHECKED;
    }
    ovnha_activity_hide();
    printf("  The data converts in %.1f s.\n", (double)took / 1000);
    print_dropped(t, &loss.rows, "row");
    print_dropped(t, &loss.values, "value");
    return judge_replication(t);
}

static enum verdict check_database(struct trial *t, const char *directory)
{
    json_t *current = NULL, *next = load_schema(t, directory);
    enum verdict verdict = UNCHECKED;

    if (next && ovnha_cli_read_schema(t->server, &current, &t->err) == OVNHA_OK) {
        const enum ovnha_schema_change change = ovnha_schema_change(current, next);

        printf("%s: schema %s to %s\n", t->server->database->name,
               ovnha_schema_version(current), ovnha_schema_version(next));
        (void)fflush(stdout);
        if (change == OVNHA_SCHEMA_UNCHANGED) {
            printf("  The schema does not change.\n");
            verdict = ROLLING;
        } else {
            verdict = change == OVNHA_SCHEMA_DOWNGRADED ? DOWNGRADE : try_conversion(t);
        }
        /* A start refuses such a conversion (server_rules.c). */
        if (change == OVNHA_SCHEMA_MODIFIED && t->drops_data) {
            verdict = DOWNGRADE;
        }
    }
    ovnha_activity_hide();
    if (verdict == UNCHECKED) {
        fprintf(stderr, "ovnha: %s\n", t->err.text);
    }
    json_decref(current);
    json_decref(next);
    ovnha_row_store_free(t->before);
    ovnha_row_store_free(t->after);
    ovnha_cli_scratch_close(&t->scratch);
    return verdict;
}

static int conclude(enum verdict verdict, bool drops_data, const char *clone)
{
    switch (verdict) {
    case ROLLING:
        printf("The upgrade takes one switchover. Install the packages on all nodes, "
               "then run:\n    ovnha restart\n");
        return drops_data ? EXIT_WARNING : EXIT_OK;
    case FULL_RESTART:
        printf("The upgrade takes one restart of all nodes. Install the packages on all "
               "nodes, then run:\n    crm_resource --restart --resource %s\n",
               OVNHA_SHELL(clone));
        return EXIT_WARNING;
    case DOWNGRADE:
        printf("These schemas are no upgrade: see \"Downgrade of OVN\" in "
               "doc/upgrade.md.\n");
        return EXIT_CRITICAL;
    case INVALID_DATA:
        printf("Do not upgrade yet: the data violates a constraint of the new schema. "
               "Change the rows that\novsdb-tool has named, and check again.\n");
        return EXIT_CRITICAL;
    case UNCHECKED:
        break;
    }
    return EXIT_UNKNOWN;
}

/* Without the CIB, the parameters are taken to have their defaults. */
static bool read_configuration(const char *resource, char clone[OVNHA_PATH_SIZE])
{
    const struct ovnha_cli_limit limit = {
        .deadline = ovnha_deadline_after(ovnha_now(), CLUSTER_MS)};
    struct ovnha_cli_cluster cluster = {0};
    bool has_feeder = true;

    snprintf(clone, OVNHA_PATH_SIZE, "%.200s-clone", resource);
    if (ovnha_cli_cluster_read_configuration(resource, limit, &cluster, NULL) ==
        OVNHA_OK) {
        const char *resync = ovnha_cli_pairs_get(&cluster.db->params, "resync");

        snprintf(clone, OVNHA_PATH_SIZE, "%s", ovnha_cli_top_of(cluster.db));
        has_feeder = !resync || strcasecmp(resync, "full") != 0;
    }
    ovnha_cli_cluster_free(&cluster);
    return has_feeder;
}

int ovnha_cli_upgrade_check(const struct ovnha_cli *cli)
{
    static struct ovnha_cli_site site;
    char clone[OVNHA_PATH_SIZE];
    enum verdict worst = ROLLING;
    bool drops_data = false;

    ovnha_activity_begin(cli);
    if (!ovnha_cli_look(cli, &site)) {
        return EXIT_UNKNOWN;
    }
    const bool has_feeder = read_configuration(site.view.resource, clone);

    umask(077);
    for (size_t i = 0; i < site.n_servers && worst != UNCHECKED; i++) {
        struct trial trial = {
            .site = &site, .server = &site.server[i], .has_feeder = has_feeder};
        const enum verdict verdict = check_database(&trial, cli->operand[0]);

        worst = verdict > worst ? verdict : worst;
        drops_data = drops_data || trial.drops_data;
    }
    return conclude(worst, drops_data, clone);
}
