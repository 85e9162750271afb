/* SPDX-License-Identifier: Apache-2.0 */
/* Gives advice to wait a deadline. */
#include "waiting.h"

#include <glob.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/stat.h>

#include <ovnha/text.h>

#include "cluster_parts.h"

/* No interface has the time of a change of the membership.  These files are written then,
 * by this host's clock. */
#define MEMBERSHIP_FILES "/var/lib/corosync/ringid_*"

int64_t ovnha_cli_last_operation(const xmlNode *element)
{
    int64_t last = strtoll(ovnha_xml_get(element, "last-rc-change"), NULL, 10);

    for (const xmlNode *one = element ? element->children : NULL; one; one = one->next) {
        const int64_t at =
            one->type == XML_ELEMENT_NODE ? ovnha_cli_last_operation(one) : 0;

        last = at > last ? at : last;
    }
    return last;
}

/* The operations of other resources must not postpone the deadline. */
static int64_t last_own_operation(const struct ovnha_cli_cluster *cluster)
{
    const xmlNode *status = ovnha_xml_child(cluster->documents->config.root, "status");
    int64_t last = 0;

    for (const xmlNode *node = ovnha_xml_child(status, "node_state"); node;
         node = ovnha_xml_next(node)) {
        const int64_t at = ovnha_cli_last_operation(ovnha_xml_child_by_id(
            ovnha_xml_find(node, "lrm_resources"), "lrm_resource", cluster->db->id));

        last = at > last ? at : last;
    }
    return last;
}

/* Returns the latest of `last` and the times at which the matching files were written. */
static int64_t last_written(const char *pattern, int64_t last)
{
    struct stat status;
    glob_t files;

    if (glob(pattern, 0, NULL, &files) != 0) {
        return last;
    }
    for (size_t i = 0; i < files.gl_pathc; i++) {
        if (stat(files.gl_pathv[i], &status) == 0 && status.st_mtime > last) {
            last = status.st_mtime;
        }
    }
    globfree(&files);
    return last;
}

/* Another host's wrong clock must not postpone a deadline. */
static int64_t unless_future(const struct ovnha_cli_cluster *cluster, int64_t at)
{
    return at > cluster->now / 1000 + OVNHA_WAIT_S ? 0 : at;
}

void ovnha_cli_read_progress(struct ovnha_cli_cluster *cluster)
{
    cluster->progress_at = last_written(
        MEMBERSHIP_FILES, unless_future(cluster, last_own_operation(cluster)));
}

static int64_t take_start(const struct ovnha_cli_cluster *cluster, const json_t *age_ms)
{
    if (!json_is_integer(age_ms)) {
        return 0;
    }
    return cluster->now / 1000 - json_integer_value(age_ms) / 1000;
}

void ovnha_take_waits(const struct ovnha_cli_cluster *cluster,
                      struct ovnha_overview_node *node, const json_t *waits)
{
    node->awaits_promotion_since =
        take_start(cluster, json_object_get(waits, "promotion-ms"));
    node->awaits_resync_since = take_start(cluster, json_object_get(waits, "resync-ms"));
}

/* The earliest time counts, because a failing instance restarts its daemon. */
int64_t ovnha_promotion_progress_at(const struct ovnha_overview *o)
{
    int64_t earliest = INT64_MAX;

    for (size_t i = 0; i < o->n_nodes; i++) {
        const int64_t since = o->node[i].awaits_promotion_since;

        if (since > 0 && since < earliest) {
            earliest = since;
        }
    }
    return earliest == INT64_MAX ? o->cluster.progress_at : earliest;
}

/*
 * The advice.
 */

void ovnha_by_waiting_since(struct ovnha_findings *f,
                            const struct ovnha_cli_cluster *cluster, int64_t since,
                            int limit_s, const char *event, const char *format, ...)
{
    const long long waited_s = since ? cluster->now / 1000 - since : 0;
    char step[OVNHA_FINDING_TEXT - 128];
    va_list args;

    va_start(args, format);
    vsnprintf(step, sizeof step, format, args);
    va_end(args);
    if (waited_s < limit_s) {
        ovnha_advise(f, "wait up to %lld s for %.64s; if it does not come, %s",
                     limit_s - waited_s, event, step);
    } else {
        ovnha_advise(f, "%.64s is overdue; %s", event, step);
    }
}
