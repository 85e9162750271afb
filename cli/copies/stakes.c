/* SPDX-License-Identifier: Apache-2.0 */
/* Describes what is at stake when an administrator chooses this node's databases. */
#include "stakes.h"

#include <string.h>

#include "cli/base/stamp.h"
#include "cli/view/best_copy.h"
#include "libovnha/base/shell_word.h"

static int64_t last_write(const struct ovnha_overview_node *node)
{
    int64_t at = 0;

    for (size_t i = 0; i < node->n_dbs; i++) {
        at = node->db[i].written_at > at ? node->db[i].written_at : at;
    }
    return at;
}

/* A lower bound for the end of the generation that change `i` began. */
static int64_t served_until(const struct ovnha_role_changes *history, size_t i)
{
    const struct ovnha_role_change *change = &history->change[i];

    if (change->stopped_at_ms) {
        return change->stopped_at_ms / 1000;
    }
    if (i + 1 == history->n) {
        return change->at;
    }
    const struct ovnha_role_change *next = change + 1;
    const int64_t outage_ms = next->ms[OVNHA_TIME_DURATION];
    const bool saw_end = outage_ms >= 0 && strcmp(next->from, change->to) == 0;
    /* Too early by the time that clients waited after that promotion. */
    const int64_t end = next->at - outage_ms / 1000;

    return saw_end && end > change->at ? end : change->at;
}

/* In seconds since 1970, or 0.  The last write on this node came from the active node. */
static int64_t last_served(const struct ovnha_overview *o,
                           const struct ovnha_role_changes *history, const char *name)
{
    const bool was_active = strcmp(o->cluster.record.active, name) == 0;
    const int64_t written_at =
        was_active ? last_write(ovnha_overview_node(o, o->self)) : 0;
    int64_t at = 0;

    for (size_t i = 0; i < history->n; i++) {
        if (strcmp(history->change[i].to, name) == 0) {
            at = served_until(history, i);
        }
    }
    return at > written_at ? at : written_at;
}

static void print_risk(FILE *out, const struct ovnha_overview *o,
                       const struct ovnha_overview_node *self)
{
    if (!ovnha_has_data(self)) {
        fputs(
            "The databases on this node are EMPTY, and would be served so. To use a backup\n"
            "instead, see \"All databases are lost\" in doc/disaster-recovery.md.\n",
            out);
    } else if (!ovnha_has_complete_copy(self)) {
        fputs("This node is not known to be in sync and intact, so any number of\n"
              "acknowledged writes can be lost.\n",
              out);
    } else if (o->histories.differ) {
        fputs("This node is in sync within its own history.\n", out);
    } else if (self->synchronous.durable) {
        fputs("No acknowledged write to", out);
        for (size_t i = 0, n = 0; i < self->n_dbs; i++) {
            if (self->db[i].gate.configured) {
                fprintf(out, "%s %s", n++ ? " or" : "", self->db[i].name);
            }
        }
        fputs(" can be lost, unless another node served\n"
              "without this one. This node cannot know whether one did.\n",
              out);
    } else {
        fputs(
            "Besides any writes that another node served without this one, the last\n"
            "seconds of acknowledged writes can be lost, because they were not durable.\n",
            out);
    }
}

void ovnha_print_stakes(FILE *out, const struct ovnha_overview *o,
                        const struct ovnha_role_changes *history)
{
    const struct ovnha_overview_node *self = ovnha_overview_node(o, o->self);
    char when[OVNHA_STAMP_SIZE];

    if (!self) {
        return;
    }
    /* This node's records do not cover the nodes of another history. */
    if (o->histories.differ) {
        fprintf(out,
                "\nEvery history other than %.8s will be DISCARDED. Its nodes preserve\n"
                "their databases for 'ovnha salvage'.\n",
                self->history.identity.id[0] ? self->history.identity.id : "this one");
        print_risk(out, o, self);
        return;
    }
    fputs("\nLast known to serve, by this node's records:\n", out);
    for (size_t i = 0; i < o->n_nodes; i++) {
        const int64_t at = last_served(o, history, o->node[i].name);

        ovnha_stamp_local(at * 1000, when);
        fprintf(out, "    %-12s %s\n", o->node[i].name, at > 0 ? when : "no record");
    }
    fputc('\n', out);
    print_risk(out, o, self);
}

bool ovnha_refuse_worse_copy(FILE *out, const struct ovnha_overview *o)
{
    const struct ovnha_overview_node *better = ovnha_find_better_copy(o, o->self);

    if (!better || !o->helper_known) {
        return false;
    }
    if (better->serving) {
        return false; /* the daemon has a better reason to refuse */
    }
    fprintf(
        out,
        "ovnha: refused: %s has better data than this node: run 'ovnha status' there, and\n"
        "follow its next step. To discard that data instead, first run: pcs cluster stop %s\n",
        better->name, OVNHA_SHELL(better->name));
    return true;
}
