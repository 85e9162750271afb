/* SPDX-License-Identifier: Apache-2.0 */
/* Recognizes what commands of ovnha have left in the CIB, and reports it. */
#include "own_constraint.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "agent/cib/constraints.h"
#include "agent/state/record_file.h"
#include "cli/base/stamp.h"
#include "cluster_parts.h"
#include "libovnha/base/shell_word.h"
#include "libovnha/protocol/reinit_request.h"
#include "rollout.h"

#define BOOT_ID_SIZE   40
#define NAMESPACE_SIZE 64

static const char switchover[] = "switchover";

static bool has_id(const struct ovnha_cli_resource *resource, const char *kind,
                   const char *id)
{
    char own[OVNHA_CLI_MOVE_ID_SIZE];

    return ovnha_cli_constraint_id(resource, kind, own) && strcmp(id, own) == 0;
}

const char *ovnha_cli_own_command(const struct ovnha_cli_resource *resource,
                                  const char *id)
{
    char prefix[OVNHA_CLI_MOVE_ID_SIZE];

    if (has_id(resource, OVNHA_CLI_TO_MOVE, id)) {
        return switchover;
    }
    if (has_id(resource, OVNHA_CLI_TO_RESTART, id)) {
        return "restart";
    }
    snprintf(prefix, sizeof prefix, OVNHA_CLI_REINIT_BAN, resource->id, "");
    return strncmp(id, prefix, strlen(prefix)) == 0 ? "reinit" : NULL;
}

/*
 * Whether the command still needs its constraint.
 */

/* A node that is only cut off from this one cannot change a CIB that has quorum. */
static bool has_left(const struct ovnha_cli_cluster *cluster, const char *name)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (strcasecmp(node->name, name) == 0) {
            return cluster->quorate && !node->online && !node->unclean;
        }
    }
    return false;
}

/* Identifies this PID namespace among those of all machines, or is "".  A host name does
 * not: containers and other machines can have the same one. */
static void format_namespace(char text[NAMESPACE_SIZE])
{
    char boot[BOOT_ID_SIZE] = "";
    struct stat status;
    size_t n = 0;

    text[0] = '\0';
    if (stat("/proc/self/ns/pid", &status) != 0) {
        return;
    }
    (void)ovnha_text_file_read("/proc/sys/kernel/random/boot_id", boot, sizeof boot,
                               NULL);
    for (const char *c = boot; *c; c++) {
        if (isxdigit((unsigned char)*c)) {
            boot[n++] = *c;
        }
    }
    if (n > 0) {
        snprintf(text, NAMESPACE_SIZE, ".%.*s.%ju", (int)n, boot,
                 (uintmax_t)status.st_ino);
    }
}

void ovnha_cli_format_owner(char owner[OVNHA_CLI_OWNER_SIZE])
{
    char namespace[NAMESPACE_SIZE];
    struct utsname host;

    uname(&host);
    format_namespace(namespace);
    snprintf(owner, OVNHA_CLI_OWNER_SIZE, "%s-%d%s", host.nodename, (int)getpid(),
             namespace);
}

static bool is_own_namespace(const char *namespace)
{
    char own[NAMESPACE_SIZE];

    format_namespace(own);
    return own[0] && strcmp(namespace, own) == 0;
}

static bool has_exited(pid_t pid)
{
    return kill(pid, 0) != 0 && errno == ESRCH;
}

static bool has_lost_its_command(const struct ovnha_cli_cluster *cluster,
                                 const struct ovnha_cli_location *own)
{
    char prefix[OVNHA_CLI_MOVE_RULE_SIZE], host[OVNHA_CLI_MOVE_RULE_SIZE], *end;

    snprintf(prefix, sizeof prefix, "%s-by-", own->id);
    if (strncmp(own->rule, prefix, strlen(prefix)) != 0) {
        return false;
    }
    snprintf(host, sizeof host, "%s", own->rule + strlen(prefix));
    char *dash = strrchr(host, '-');

    if (!dash) {
        return false;
    }
    *dash = '\0';
    const long pid = strtol(dash + 1, &end, 10);

    if (pid <= 0 || pid > INT_MAX) {
        return false;
    }
    return is_own_namespace(end) ? has_exited((pid_t)pid) : has_left(cluster, host);
}

static enum ovnha_cli_own_state judge(const struct ovnha_cli_cluster *cluster,
                                      const struct ovnha_cli_location *own)
{
    struct ovnha_stamp end;

    if (!ovnha_stamp_read(own->expires, (time_t)(cluster->now / 1000), &end)) {
        return OVNHA_OWN_PERMANENT;
    }
    if (end.at <= cluster->now) {
        return OVNHA_OWN_EXPIRED;
    }
    /* A configuration file may come from anywhere. */
    if (cluster->n_nodes == 0) {
        return OVNHA_OWN_IN_USE;
    }
    /* That switchover has failed, and the target's return would start it again. */
    if (own->command == switchover && has_left(cluster, own->node)) {
        return OVNHA_OWN_ABANDONED;
    }
    return has_lost_its_command(cluster, own) ? OVNHA_OWN_ABANDONED : OVNHA_OWN_IN_USE;
}

bool ovnha_cli_is_leftover(const struct ovnha_cli_location *own)
{
    return own->state == OVNHA_OWN_ABANDONED || own->state == OVNHA_OWN_EXPIRED;
}

/*
 * Reading.
 */

/* A switchover names its target also when it bans all other nodes. */
static const char *find_target(const struct ovnha_location *location)
{
    for (const xmlNode *one = ovnha_xml_child(location->rule, "expression"); one;
         one = ovnha_xml_next(one)) {
        if (ovnha_xml_attribute_is(one, "attribute", "#uname")) {
            return ovnha_xml_get(one, "value");
        }
    }
    return ovnha_xml_get(location->constraint, "node");
}

struct reading {
    struct ovnha_cli_cluster *cluster;
    const struct ovnha_cli_resource *resource;
};

static void add_own(const struct ovnha_location *location, void *aux)
{
    const struct reading *reading = aux;
    struct ovnha_cli_cluster *cluster = reading->cluster;
    const char *id = ovnha_xml_get(location->constraint, "id");
    const char *command = ovnha_cli_own_command(reading->resource, id);

    if (!command || ovnha_cli_own_location(cluster, id)) {
        return;
    }
    struct ovnha_cli_location own = {
        .id = id,
        .rule = ovnha_xml_get(location->rule, "id"),
        .resource = ovnha_xml_get(location->resource, "id"),
        .node = find_target(location),
        .role = location->role,
        .score = "",
        .expires =
            ovnha_xml_get(ovnha_xml_child(location->rule, "date_expression"), "end"),
        .command = command};

    own.state = judge(cluster, &own);
    own.inactive = ovnha_cli_is_leftover(&own) ||
                   (own.state == OVNHA_OWN_IN_USE && location->n_scores == 0);
    *OVNHA_CLI_ADD(cluster->own_location, cluster->n_own_locations) = own;
}

void ovnha_cli_read_own_locations(struct ovnha_cli_cluster *cluster)
{
    const struct ovnha_config *config = &cluster->documents->config;

    for (size_t i = 0; i < cluster->n_resources; i++) {
        const struct ovnha_cli_resource *one = &cluster->resource[i];

        if (one == cluster->db || ovnha_cli_databases_of(cluster, one) == cluster->db) {
            ovnha_locations_visit(config, ovnha_resource_find(config->resources, one->id),
                                  add_own, &(struct reading){cluster, one});
        }
    }
}

/*
 * Findings.
 */

#define KIND OVNHA_FINDING_UNFINISHED_COMMAND

static void find_in_use(struct ovnha_findings *f, enum ovnha_severity severity,
                        const struct ovnha_cli_location *own)
{
    if (strcmp(own->command, switchover) != 0) {
        ovnha_findings_add(
            f, severity, KIND, "",
            "%s %s is in progress or was interrupted: constraint %s expires at %s",
            severity == OVNHA_CRITICAL ? "another" : "a", own->command, own->id,
            own->expires);
        ovnha_advise(f, "wait for that %s, or until that time%s", own->command,
                     severity == OVNHA_CRITICAL ? ", and try again" : "");
        return;
    }
    ovnha_findings_add(
        f, severity, KIND, "",
        "%s to %s%s is in progress or was interrupted: constraint %s "
        "expires at %s",
        severity == OVNHA_CRITICAL ? "another switchover," : "a switchover", own->node,
        severity == OVNHA_CRITICAL ? "," : "", own->id, own->expires);
    if (severity == OVNHA_FINE) {
        return;
    }
    /* The commands say themselves when not to type them: programs get nothing else. */
    ovnha_advise(f, "wait for that switchover, or remove its constraint");
    ovnha_by_pcs(f, "pcs constraint delete %s (unless a switchover is running)", own->id);
    ovnha_by_crm(f, "crm configure delete %s (unless a switchover is running)", own->id);
}

void ovnha_find_own_constraint(struct ovnha_findings *f, enum ovnha_severity severity,
                               const struct ovnha_cli_location *own)
{
    switch (own->state) {
    case OVNHA_OWN_IN_USE:
        find_in_use(f, severity, own);
        return;
    case OVNHA_OWN_ABANDONED:
    case OVNHA_OWN_EXPIRED:
        ovnha_findings_add(f, severity, KIND, "",
                           "an interrupted %s has left the constraint %s, which %s at %s",
                           own->command, own->id,
                           own->state == OVNHA_OWN_EXPIRED ? "expired" : "expires",
                           own->expires);
        ovnha_advise(f, "the next switchover, standby or restart removes it; or now");
        ovnha_by(f, OVNHA_DELETE_CONSTRAINT, own->id);
        return;
    case OVNHA_OWN_PERMANENT:
        ovnha_findings_add(f, severity, KIND, "",
                           "constraint %s never expires, although ovnha reserves that ID "
                           "for the temporary constraint of a %s",
                           own->id, own->command);
        ovnha_by(f, OVNHA_DELETE_CONSTRAINT, own->id);
        return;
    }
}

void ovnha_find_unfinished_commands(struct ovnha_findings *f,
                                    const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_own_locations; i++) {
        const struct ovnha_cli_location *own = &cluster->own_location[i];

        if (own->state != OVNHA_OWN_EXPIRED) {
            ovnha_find_own_constraint(
                f, own->state == OVNHA_OWN_PERMANENT ? OVNHA_WARNING : OVNHA_FINE, own);
        }
    }
    ovnha_find_reinit_requests(f, cluster);
}

/* crm_mon omits the attributes of a node that is offline, so this reads the CIB. */
static bool has_reinit_request(const struct ovnha_cli_cluster *cluster, const char *node)
{
    char name[OVNHA_CLI_MOVE_ID_SIZE];

    if (!cluster->documents) {
        return false;
    }
    snprintf(name, sizeof name, "ovnha-%s-" OVNHA_REINIT_REQUEST, cluster->db->id);
    return ovnha_config_attribute(&cluster->documents->config, node, name) != NULL;
}

void ovnha_find_reinit_requests(struct ovnha_findings *f,
                                const struct ovnha_cli_cluster *cluster)
{
    for (size_t i = 0; i < cluster->n_nodes; i++) {
        const struct ovnha_cli_node *node = &cluster->node[i];

        if (!has_reinit_request(cluster, node->name)) {
            continue;
        }
        ovnha_findings_add(f, OVNHA_FINE, KIND, node->name,
                           "'ovnha reinit' has asked the next start on %s to replace its "
                           "database files",
                           node->name);
        ovnha_advise(f,
                     "to cancel that: crm_attribute --type nodes --node %s --name "
                     "ovnha-%s-" OVNHA_REINIT_REQUEST " --delete",
                     OVNHA_SHELL(node->name), OVNHA_SHELL(cluster->db->id));
    }
}
