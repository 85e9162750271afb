/* SPDX-License-Identifier: Apache-2.0 */
/* Names the kept files that are better than what "ovnha accept-loss" would serve. */
#include "better_kept.h"

#include <string.h>

#include "agent/state/file_summary.h"
#include "cli/base/stamp.h"
#include "cli/view/best_copy.h"
#include "libovnha/base/shell_word.h"

/* More than the rows that ovnha and ovn-northd write to a new database. */
#define NEARLY_EMPTY_BYTES 4096

struct comparison {
    const struct ovnha_overview *overview;
    const struct ovnha_overview_node *self;
    const json_t *report;
    struct ovnha_file_summary served[OVNHA_DB_MAX]; /* in the order of self->db */
};

static void read_summary(const struct comparison *c, const char *node, size_t db,
                         const char *kind, struct ovnha_file_summary *summary)
{
    const json_t *answer = json_object_get(json_object_get(c->report, "nodes"), node);
    const json_t *files =
        json_object_get(json_object_get(answer, "kept"), c->self->db[db].name);

    ovnha_file_summary_from_json(json_object_get(files, kind), summary);
}

/* The daemon cannot wait for a search of the whole file, as a backup may need. */
static void read_served(struct comparison *c, size_t db)
{
    struct ovnha_file_summary *served = &c->served[db], searched;

    read_summary(c, c->self->name, db, "live", served);
    if (served->data > 0 && !served->written_at) {
        ovnha_file_summarize(served->path, 0, served->size, &searched);
        served->written_at = searched.size == served->size ? searched.written_at : 0;
    }
}

/* A kept file that is no better than its own node's database is of no use there. */
static bool find_better(const struct comparison *c, const char *node, size_t db,
                        struct ovnha_file_summary *kept)
{
    struct ovnha_file_summary live;

    read_summary(c, node, db, "best", kept);
    read_summary(c, node, db, "live", &live);
    if (!c->served[db].path[0] || !ovnha_file_summary_is_better(kept, &c->served[db])) {
        return false;
    }
    return strcmp(node, c->self->name) == 0 || ovnha_file_summary_is_better(kept, &live);
}

/* Among equal files, the last active node's has the most writes. */
static int rank(const struct comparison *c, const char *node)
{
    if (strcmp(node, c->overview->cluster.record.active) == 0) {
        return 2;
    }
    return strcmp(node, c->self->name) == 0;
}

/* The node with the best kept file of database `db`, or NULL. */
static const char *find_holder(const struct comparison *c, size_t db)
{
    struct ovnha_file_summary best = {.data = 0}, kept;
    const char *holder = NULL;

    for (size_t i = 0; i < c->overview->n_nodes; i++) {
        const char *node = c->overview->node[i].name;

        if (!find_better(c, node, db, &kept)) {
            continue;
        }
        const bool is_worse = ovnha_file_summary_is_better(&best, &kept);
        const bool is_preferred = !holder || rank(c, node) > rank(c, holder);

        if (ovnha_file_summary_is_better(&kept, &best) || (is_preferred && !is_worse)) {
            best = kept;
            holder = node;
        }
    }
    return holder;
}

static void print_files(FILE *out, const struct comparison *c)
{
    struct ovnha_file_summary kept;
    char when[OVNHA_STAMP_SIZE];

    fputs("\nThese kept files hold much more data, or later writes, than the databases\n"
          "on this node:\n",
          out);
    for (size_t i = 0; i < c->overview->n_nodes; i++) {
        const char *node = c->overview->node[i].name;

        for (size_t db = 0; db < c->self->n_dbs; db++) {
            if (find_better(c, node, db, &kept)) {
                ovnha_stamp_local(kept.written_at * 1000, when);
                fprintf(out, "    %-12s %-5s last write %s, %lld bytes\n        %s\n",
                        node, c->self->db[db].name, kept.written_at ? when : "unknown",
                        (long long)kept.size, OVNHA_SHELL(kept.path));
            }
        }
    }
}

/* The backup renames the present file.  A copy into it would also overwrite the kept
 * files that are hard links to it. */
static void print_copy(FILE *out, const struct comparison *c, const char *holder,
                       size_t db)
{
    struct ovnha_file_summary kept, live;

    if (!find_better(c, holder, db, &kept)) {
        return;
    }
    read_summary(c, holder, db, "live", &live);
    fprintf(out, "    cp --backup=numbered %s %s\n", OVNHA_SHELL(kept.path),
            OVNHA_SHELL(live.path));
    if (kept.is_prefix) {
        fprintf(out, "    truncate -s %lld %s\n", (long long)kept.size,
                OVNHA_SHELL(live.path));
    }
}

/* "ovnha restore" needs an active node, which would serve the worse databases first.  A
 * node that gets its last files back is promoted by itself, and refuses accept-loss. */
static void print_commands(FILE *out, const struct comparison *c, const char *holder)
{
    const struct ovnha_overview *o = c->overview;

    fprintf(out, "To serve the files of %s instead, run there%s:\n", holder,
            o->in_bundle ? ", with the host's paths of these files in the container"
                         : "");
    fprintf(out, "    pcs resource disable --wait %s\n", OVNHA_SHELL(o->top));
    for (size_t db = 0; db < c->self->n_dbs; db++) {
        print_copy(out, c, holder, db);
    }
    fprintf(out, "    pcs resource enable --wait %s\n", OVNHA_SHELL(o->top));
    fprintf(out,
            "    crm_resource --locate --resource %s | grep -E ' (Promoted|Master)$' ||\n"
            "        ovnha accept-loss --resource %s --yes\n",
            OVNHA_SHELL(o->top), OVNHA_SHELL(o->resource));
}

/* A node that was in sync has every write, unless the site was already serving empty
 * databases.  Its older files are often larger, because they were not compacted. */
static bool has_every_write(const struct comparison *c)
{
    return ovnha_has_complete_copy(c->self) && c->served[0].data > NEARLY_EMPTY_BYTES;
}

void ovnha_print_better_kept(FILE *out, const struct ovnha_overview *o,
                             const json_t *report)
{
    struct comparison c = {
        .overview = o, .self = ovnha_overview_node(o, o->self), .report = report};
    const char *holder = NULL;

    if (!c.self) {
        return;
    }
    for (size_t db = 0; db < c.self->n_dbs; db++) {
        read_served(&c, db);
    }
    if (has_every_write(&c)) {
        return;
    }
    /* Northbound comes first, and Southbound can be computed from it. */
    for (size_t db = 0; db < c.self->n_dbs && !holder; db++) {
        holder = find_holder(&c, db);
    }
    if (holder) {
        print_files(out, &c);
        print_commands(out, &c, holder);
    }
}
