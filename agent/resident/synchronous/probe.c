/* SPDX-License-Identifier: Apache-2.0 */
/* Probes the installed ovsdb-server whenever a server has started. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

/* A server that has just started needs the CPU. */
#define DELAY_MS 5000

/* A busy host can leave a probe incomplete, so that counts only when it repeats. */
#define RETRY_MS       60000
#define INCOMPLETE_MAX 3

static void probed(json_t *report, void *aux)
{
    struct resident_probe *probe = aux;
    const char *error = json_string_value(json_object_get(report, "error"));
    const char *problem = json_string_value(json_object_get(report, "violation"));
    const char *skipped = json_string_value(json_object_get(report, "skipped"));

    probe->task = NULL;
    probe->n_incomplete = error ? probe->n_incomplete + 1 : 0;
    if (error) {
        probe->due_at = ovnha_deadline_after(ovnha_now(), RETRY_MS);
        if (probe->n_incomplete < INCOMPLETE_MAX) {
            return;
        }
        problem = error;
    }
    if (skipped) {
        qb_log(LOG_NOTICE, "cannot probe ovsdb-server for synchronous mode: %s", skipped);
    } else if (problem && !probe->problem.text[0]) {
        qb_log(LOG_WARNING,
               "the installed ovsdb-server failed the probe for synchronous mode: %s",
               problem);
    }
    ovnha_text_copy(probe->problem.text, sizeof probe->problem.text,
                    problem ? problem : "");
}

void ovnha_synchronous_probe(struct resident *r)
{
    struct resident_probe *probe = &r->synchronous->probe;

    for (size_t g = 0; g < r->synchronous->n_gates; g++) {
        const size_t i = r->synchronous->gate[g].i;
        const pid_t pid = ovnha_instance_facts(r)->server[i].pid;

        if (pid > 0 && pid != probe->pid[i]) {
            probe->pid[i] = pid;
            probe->due_at = ovnha_deadline_after(ovnha_now(), DELAY_MS);
        }
    }
    if (probe->due_at && !probe->task &&
        ovnha_deadline_passed(probe->due_at, ovnha_now())) {
        probe->task = ovnha_gate_task_start(r, GATE_TASK_PROBE, 0, probed, probe);
        probe->due_at = probe->task ? 0 : ovnha_deadline_after(ovnha_now(), RETRY_MS);
    }
}
