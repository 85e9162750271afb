/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the configuration of the databases' bundle from the CIB. */

#include <stdlib.h>
#include <string.h>

#include "cluster_parts.h"

/* Pacemaker passes the options through a shell. */
#define SEPARATORS " \t\r\n\"'"

static bool has_option(const char *options, const char *option)
{
    const size_t length = strlen(option);

    for (const char *at = options; at && *at; at += strspn(at, ",")) {
        const size_t n = strcspn(at, ",");

        if (n == length && strncmp(at, option, n) == 0) {
            return true;
        }
        at += n;
    }
    return false;
}

static void read_storage(struct ovnha_cli_bundle *bundle, const xmlNode *storage)
{
    for (const xmlNode *node = ovnha_xml_child(storage, "storage-mapping"); node;
         node = ovnha_xml_next(node)) {
        const char *root = ovnha_xml_get(node, "source-dir-root");

        *OVNHA_CLI_ADD(bundle->mount, bundle->n_mounts) = (struct ovnha_cli_mount){
            .id = ovnha_xml_get(node, "id"),
            .source = root[0] ? root : ovnha_xml_get(node, "source-dir"),
            .target = ovnha_xml_get(node, "target-dir"),
            .per_replica = root[0] != '\0',
            .read_only = has_option(ovnha_xml_get(node, "options"), "ro"),
        };
    }
}

/* "SOURCE:TARGET[:OPTIONS]" */
static void add_volume(struct ovnha_cli_bundle *bundle, char *volume)
{
    const char *source = strsep(&volume, ":"), *target = strsep(&volume, ":");

    if (target) {
        *OVNHA_CLI_ADD(bundle->mount, bundle->n_mounts) =
            (struct ovnha_cli_mount){.id = "",
                                     .source = source,
                                     .target = target,
                                     .read_only = has_option(volume, "ro")};
    }
}

static void add_capabilities(struct ovnha_cli_bundle *bundle, char *names)
{
    while (names) {
        *OVNHA_CLI_ADD(bundle->capability, bundle->n_capabilities) = strsep(&names, ",");
    }
}

/* The argument of the option in 'word', as "NAME=VALUE" or in the next word. */
static char *take_argument(char *word, char **rest)
{
    return word && *word ? word : strtok_r(NULL, SEPARATORS, rest);
}

static void set_value(const char **setting, const char *value)
{
    *setting = value ? value : *setting;
}

static void read_run_options(struct ovnha_cli_bundle *bundle)
{
    char *rest = NULL;

    bundle->words = strdup(bundle->options);
    if (!bundle->words) {
        abort();
    }
    for (char *word = strtok_r(bundle->words, SEPARATORS, &rest); word;
         word = strtok_r(NULL, SEPARATORS, &rest)) {
        const char *name = strsep(&word, "=");

        if (strcmp(name, "-v") == 0 || strcmp(name, "--volume") == 0) {
            add_volume(bundle, take_argument(word, &rest));
        } else if (strcmp(name, "--cap-add") == 0) {
            add_capabilities(bundle, take_argument(word, &rest));
        } else if (strcmp(name, "--privileged") == 0 &&
                   (!word || ovnha_cli_is_true(word))) {
            *OVNHA_CLI_ADD(bundle->capability, bundle->n_capabilities) = "ALL";
        } else if (strcmp(name, "--net") == 0 || strcmp(name, "--network") == 0) {
            set_value(&bundle->network, take_argument(word, &rest));
        } else if (strcmp(name, "--stop-signal") == 0) {
            set_value(&bundle->stop_signal, take_argument(word, &rest));
        } else if (strcmp(name, "--pid") == 0) {
            set_value(&bundle->pid_namespace, take_argument(word, &rest));
        }
    }
}

void ovnha_cli_read_bundle(const xmlNode *cib, struct ovnha_cli_cluster *cluster)
{
    const xmlNode *resources =
        ovnha_xml_child(ovnha_xml_find(cib, "configuration"), "resources");
    const xmlNode *node = ovnha_xml_child_by_id(resources, "bundle", cluster->db->top);

    if (!node) {
        return;
    }
    const xmlNode *runtime = ovnha_bundle_runtime(node);
    const char *promoted_max = ovnha_xml_get(runtime, "promoted-max");

    cluster->bundle = (struct ovnha_cli_bundle){
        .id = cluster->db->top,
        .network = ovnha_xml_get(runtime, "network"),
        .options = ovnha_xml_get(runtime, "options"),
        .promoted_max = *promoted_max ? promoted_max : ovnha_xml_get(runtime, "masters"),
        .replicas_per_host = ovnha_xml_get(runtime, "replicas-per-host"),
        .stop_signal = "",
        .pid_namespace = "",
    };
    read_storage(&cluster->bundle, ovnha_xml_child(node, "storage"));
    read_run_options(&cluster->bundle);
}
