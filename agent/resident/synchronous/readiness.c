/* SPDX-License-Identifier: Apache-2.0 */
/* Checks on a replica that its gates could start.
 *
 * A failed promotion makes Pacemaker restart the instance, and that start can fail for
 * the same cause.  The other nodes may need this one as a voter, so it must not be chosen
 * in the first place. */
#include "private.h"

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/resident/core.h"
#include "agent/resident/instance.h"
#include "libovnha/rules/gate_tasks.h"

#define CHECK_MS 5000

/* An incomplete check neither prevents a promotion nor clears a known obstacle. */
static void checked(json_t *report, void *aux)
{
    struct resident *r = aux;
    struct resident_readiness *readiness = &r->synchronous->readiness;
    const char *obstacle = json_string_value(json_object_get(report, "obstacle"));

    if (obstacle && !readiness->obstacle.text[0]) {
        qb_log(LOG_WARNING, "this node cannot be promoted: %s", obstacle);
    }
    if (!json_object_get(report, "error")) {
        ovnha_text_copy(readiness->obstacle.text, sizeof readiness->obstacle.text,
                        obstacle ? obstacle : "");
    }
    readiness->task = NULL;
    readiness->is_known = true;
    ovnha_resident_wake(r);
}

void ovnha_synchronous_check_readiness(struct resident *r)
{
    struct resident_readiness *readiness = &r->synchronous->readiness;

    if (!ovnha_synchronous_is_on(r)) {
        return;
    }
    const struct ovnha_readiness_facts facts = {
        .now = ovnha_now(),
        .due_at = readiness->due_at,
        .is_running = readiness->task != NULL,
        .is_replica = ovnha_instance_condition(r) == OVNHA_COPY_BACKUP,
        .may_have_gate =
            ovnha_resident_is_promoting(r) || ovnha_resident_may_acknowledge(r)};

    switch (ovnha_readiness_decide(&facts)) {
    case OVNHA_READINESS_RESET:
        ovnha_gate_task_abandon(readiness->task);
        *readiness = (struct resident_readiness){.is_known = true};
        break;
    case OVNHA_READINESS_CHECK:
        readiness->due_at = ovnha_deadline_after(facts.now, CHECK_MS);
        readiness->task = ovnha_gate_task_start(r, GATE_TASK_CHECK, 0, checked, r);
        break;
    case OVNHA_READINESS_WAIT:
        break;
    }
}

const char *ovnha_synchronous_obstacle(const struct resident *r)
{
    const struct resident_readiness *readiness = &r->synchronous->readiness;

    if (!ovnha_synchronous_is_on(r) || ovnha_instance_condition(r) != OVNHA_COPY_BACKUP) {
        return "";
    }
    return readiness->is_known ? readiness->obstacle.text : "the check is pending";
}
