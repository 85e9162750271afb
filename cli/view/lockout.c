/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out whether a node's Pacemaker is too old to join the cluster. */
#include "lockout.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "agent/cib/config.h"
#include "agent/cib/xml.h"
#include "cli/base/common.h"

#define EARLIER_CIBS   "/var/lib/pacemaker/cib/cib-*.raw"
#define LOG_FILE       "/var/log/pacemaker/pacemaker.log"
#define LOG_TAIL_BYTES 262144L

/* On the node that is locked out. */
static void read_log(char *older, size_t size)
{
    FILE *log = fopen(LOG_FILE, "re");
    char line[1024], own[16], dc[16];

    if (!log) {
        return;
    }
    (void)fseek(log, -LOG_TAIL_BYTES, SEEK_END);
    while (fgets(line, sizeof line, log)) {
        const char *error = strstr(line, "Local feature set (");

        if (error &&
            sscanf(error,
                   "Local feature set (%15[0-9.]) is incompatible with DC's (%15[0-9.]",
                   own, dc) == 2) {
            snprintf(older, size,
                     "has Pacemaker's feature set %s, which cannot join the DC's %s", own,
                     dc);
        } else if (strstr(line, "Starting Pacemaker")) {
            older[0] = '\0';
        }
    }
    fclose(log);
}

static void compare_versions(const char *cib, const char *current, char *older,
                             size_t size)
{
    xmlDoc *doc = ovnha_xml_parse(cib);
    struct ovnha_config config;

    ovnha_config_open(&config, xmlDocGetRootElement(doc), time(NULL));
    const char *former = ovnha_config_property(&config, "dc-version");

    if (former && strverscmp(former, current) < 0) {
        snprintf(
            older, size,
            "may still have Pacemaker %.*s, which cannot join the DC's Pacemaker %.*s",
            (int)strcspn(former, "-"), former, (int)strcspn(current, "-"), current);
    }
    ovnha_config_close(&config);
    xmlFreeDoc(doc);
}

/* On the other side: the last generation has had an older DC. */
static void read_earlier_cibs(const struct ovnha_cli_cluster *cluster, char *older,
                              size_t size)
{
    const char *current = ovnha_cli_cluster_property(cluster, "dc-version", "");
    glob_t files;

    if (glob(EARLIER_CIBS, 0, NULL, &files) != 0) {
        return;
    }
    for (size_t i = 0; i < files.gl_pathc && !older[0]; i++) {
        char *cib = ovnha_cli_read_text(files.gl_pathv[i]);

        if (cib && strstr(cib, cluster->record.generation.uuid)) {
            compare_versions(cib, current, older, size);
        }
        free(cib);
    }
    globfree(&files);
}

void ovnha_read_lockout(struct ovnha_overview *o)
{
    if (!o->cluster_known) {
        read_log(o->older_pacemaker, sizeof o->older_pacemaker);
        return;
    }
    const struct ovnha_cli_node *last =
        ovnha_cli_cluster_node(&o->cluster, o->cluster.record.active);
    const bool is_missed = last && (!last->online || last->pending);

    if (is_missed && ovnha_cli_cluster_count_promoted(&o->cluster) == 0) {
        read_earlier_cibs(&o->cluster, o->older_pacemaker, sizeof o->older_pacemaker);
    }
}

bool ovnha_by_ending_lockout(struct ovnha_findings *f, const struct ovnha_overview *o,
                             const char *node)
{
    if (o->older_pacemaker[0]) {
        ovnha_advise(
            f,
            "%.64s %s; upgrade the system of %.64s, which keeps its data, and start its cluster; see \"Upgrade of the operating system\" in doc/upgrade.md",
            node, o->older_pacemaker, node);
    }
    return o->older_pacemaker[0];
}

void ovnha_print_lockout(FILE *out, const struct ovnha_overview *o)
{
    struct ovnha_findings found = {.n = 1};

    if (ovnha_by_ending_lockout(&found, o, "this node")) {
        fprintf(out, "ovnha: %s\n", ovnha_remedy_render(&found.finding[0].remedy).advice);
    }
}
