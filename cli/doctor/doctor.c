/* SPDX-License-Identifier: Apache-2.0 */
/* ovnha doctor: the configuration, looked at for known mistakes. */

#include "cli/base/common.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "doctor.h"

#define ROWS_MS 3000

static int list_checks(void)
{
    static const char *const about[] = {[OVNHA_ABOUT_CLUSTER] = "",
                                        [OVNHA_ABOUT_NODE] = " (this node)",
                                        [OVNHA_ABOUT_NODES] = " (all nodes)"};

    for (size_t i = 0; i < ovnha_n_checks; i++) {
        printf("%-23s %s%s\n", ovnha_checks[i].name, ovnha_checks[i].what,
               about[ovnha_checks[i].about]);
    }
    return EXIT_OK;
}

static void print_finding(const struct ovnha_finding *finding)
{
    const struct ovnha_remedy_text remedy = ovnha_remedy_render(&finding->remedy);

    printf("%-9s %s: %s\n", ovnha_severities[finding->severity].doctor, finding->code,
           finding->text);
    if (remedy.advice[0]) {
        printf("          fix: %s%s\n", remedy.advice, remedy.pcs[0] ? ":" : "");
    }
    if (remedy.pcs[0]) {
        printf("          pcs: %s\n          crm: %s\n", remedy.pcs, remedy.crm);
    }
}

static void print(const struct ovnha_doctor_facts *facts,
                  const struct ovnha_findings *findings)
{
    const bool is_partial = ovnha_findings_include(findings, OVNHA_FINDING_UNCHECKED);
    size_t n_local = 0;

    for (size_t i = 0; i < findings->n; i++) {
        print_finding(&findings->finding[i]);
    }
    if (findings->worst == OVNHA_FINE) {
        printf("No problems found%s.\n", is_partial ? " by the checks that ran" : "");
    }
    for (size_t i = 0; i < ovnha_n_checks; i++) {
        n_local += ovnha_checks[i].about == OVNHA_ABOUT_NODE;
    }
    if (facts->host.looked) {
        printf("%zu checks cover only %s (see ovnha doctor --list): run ovnha doctor on "
               "the other nodes too.\n",
               n_local, facts->self->name[0] ? facts->self->name : "this node");
    }
}

static void print_preflight(const struct ovnha_findings *findings)
{
    for (size_t i = 0; i < findings->n; i++) {
        print_finding(&findings->finding[i]);
    }
    puts(findings->n > 0 ? "The configuration does not suit this cluster: do not apply it."
                         : "This cluster has what the configuration needs.");
}

static void print_json(const struct ovnha_doctor_facts *facts,
                       const struct ovnha_findings *findings)
{
    json_t *all = ovnha_cli_json_begin(OVNHA_SCHEMA_DOCTOR), *list = json_array();

    for (size_t i = 0; i < findings->n; i++) {
        const struct ovnha_finding *one = &findings->finding[i];
        const struct ovnha_remedy_text remedy = ovnha_remedy_render(&one->remedy);
        const bool by_hand = !remedy.pcs[0];

        json_array_append_new(
            list, json_pack("{s:s,s:s,s:s,s:s,s:s}", "check", one->code, "severity",
                            ovnha_severities[one->severity].doctor, "meaning", one->text,
                            "pcs", by_hand ? remedy.advice : remedy.pcs, "crm",
                            by_hand ? remedy.advice : remedy.crm));
    }
    json_object_set_new(all, "resource", json_string(facts->cluster->db->id));
    json_object_set_new(all, "node", json_string(facts->self->name));
    json_object_set_new(all, "findings", list);
    ovnha_cli_json_print(stdout, all);
}

static int examine(const struct ovnha_cli *cli, struct ovnha_overview *all)
{
    static const struct ovnha_overview_node no_node;
    static struct ovnha_findings findings;
    struct ovnha_doctor_facts facts = {all, &all->cluster, &no_node, {.looked = false}};

    if (!cli->cib) {
        ovnha_overview_read_listeners(all, ROWS_MS);
        facts = ovnha_doctor_look(all);
        ovnha_doctor_look_further(&facts);
    }
    if (!cli->preflight) {
        ovnha_doctor_examine(&facts, &findings);
        ovnha_doctor_name_unchecked(&facts, &findings);
    } else if (facts.host.knows_quorum) {
        ovnha_doctor_preflight(&facts, &findings);
    } else {
        fprintf(stderr, "ovnha: cannot read the settings of Corosync: run this command as "
                        "root on a node of the running cluster\n");
        return EXIT_UNKNOWN;
    }
    if (cli->json) {
        print_json(&facts, &findings);
    } else if (cli->preflight) {
        print_preflight(&findings);
    } else {
        print(&facts, &findings);
    }
    return ovnha_severities[findings.worst].code;
}

int ovnha_cli_doctor(const struct ovnha_cli *cli)
{
    int code = EXIT_UNKNOWN;

    if (cli->list) {
        return list_checks();
    }
    if (cli->preflight && cli->cib) {
        fprintf(stderr, "ovnha: --preflight cannot be combined with --cib\n");
        return EXIT_UNKNOWN;
    }
    /* Pacemaker's tools then report the file, with the node states that it contains. */
    if (cli->preflight && setenv("CIB_file", cli->preflight, 1) != 0) {
        perror("ovnha: cannot set CIB_file");
        return EXIT_UNKNOWN;
    }
    struct ovnha_overview *all = ovnha_overview_gather(cli->resource, cli->cib);

    if (all->cluster_known) {
        code = examine(cli, all);
    } else {
        fprintf(stderr, "ovnha: %s\n", all->cluster_trouble);
    }
    ovnha_overview_free(all);
    return code;
}
