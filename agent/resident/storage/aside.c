/* SPDX-License-Identifier: Apache-2.0 */
/* Copies that were overwritten: a process of its own settles what is to become of them,
 * so that the loop does not stand still for a large one. */

#include "private.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <qb/qblog.h>

#include "agent/host/preserve/set_aside.h"
#include "libovnha/base/subprocess.h"
#include "agent/resident/instance.h"
#include "previous_job.h"

#define SETTLE_EVERY_MS 3000

/* Added while the cluster is idle: databases are preserved during role changes. */
#define CALM_DELAY_MS 12000

/* For its short requests.  A comparison that has begun is limited only by progress. */
#define SETTLE_MS "600000"

/* The servers come first. */
#define NICENESS 10

/* What the serving copy holds is the truth, whoever wrote it.  While a promotion is under
 * way, its copy is writable and nobody remembers it as active yet. */
static void watch_doubts(struct resident *r)
{
    const bool serves = ovnha_resident_is_serving(r);
    const bool is_promoting =
        ovnha_resident_is_promoting(r) ||
        strcmp(ovnha_sync_record(r)->attempt_node, ovnha_instance_node(r)) == 0;
    struct ovnha_err err;

    for (size_t i = 0; i < ovnha_instance_settings(r)->n_dbs; i++) {
        if (serves) {
            ovnha_set_aside_trust(r->context, i);
        } else if (!is_promoting && ovnha_aside_is_doubtful(ovnha_instance_facts(r), i) &&
                   ovnha_set_aside_doubt(r->context, i, &err) != OVNHA_OK) {
            qb_log(LOG_WARNING, "%s", err.text);
        }
    }
}

static int settle(int fd, void *aux)
{
    const char *program = aux;

    (void)fd;
    (void)signal(SIGPIPE, SIG_DFL); /* what is ignored stays so */
    errno = 0;                      /* -1 is a niceness, too */
    if (nice(NICENESS) != -1 || errno == 0) {
        execl(program, program, "set-aside", SETTLE_MS, (char *)NULL);
    }
    return EXIT_FAILURE;
}

/* Returns a PID that the caller must wait for, or 0 after a logged failure. */
static pid_t ovnha_resident_start_settling(const struct resident *r)
{
    const char *program = r->context->invocation->helper;
    const struct ovnha_subprocess_options options = {0};
    struct ovnha_subprocess child;

    if (ovnha_subprocess_call(&options, settle, (void *)program, &child) !=
        OVNHA_SUBPROCESS_STARTED) {
        qb_log(LOG_ERR,
               "cannot start %s set-aside, which checks old database files for lost "
               "writes: %s", program, strerror(errno));
    }
    return child.pid;
}

static bool is_changing_roles(const struct resident *r)
{
    return ovnha_roles_promotion_pending(r) || ovnha_roles_barrier(r)[0] ||
           (ovnha_instance_attachment(r)[0] && !ovnha_instance_is_confirmed(r));
}

void ovnha_resident_settle_aside(struct resident *r)
{
    const bool is_calm =
        !ovnha_resident_is_stirred(r) && !ovnha_instance_facts(r)->memory.aside_full;

    watch_doubts(r);
    ovnha_previous_job_run(r->context, is_changing_roles(r));
    if (r->storage->aside.settling > 0 &&
        waitpid(r->storage->aside.settling, NULL, WNOHANG) != 0) {
        r->storage->aside.settling = 0;
    }
    if (r->storage->aside.settling > 0 ||
        !ovnha_deadline_passed(
            r->storage->aside.settle_at + (is_calm ? CALM_DELAY_MS : 0), ovnha_now()) ||
        !(ovnha_instance_is_confirmed(r) || ovnha_instance_facts(r)->memory.aside_full ||
          ovnha_resident_is_serving(r))) {
        return;
    }
    r->storage->aside.settle_at = ovnha_deadline_after(ovnha_now(), SETTLE_EVERY_MS);
    if (ovnha_set_aside_has_unsettled(r->context)) {
        r->storage->aside.settling = ovnha_resident_start_settling(r);
    }
}

/* What it did not finish is begun again by the next one.  It is not waited for: a disk
 * that does not answer must not hold up the helper's end, nor with it a stop. */
void ovnha_resident_leave_aside(struct resident *r)
{
    ovnha_previous_job_stop();
    ovnha_task_kill(&r->storage->inheritance.hashing);
    if (r->storage->aside.settling > 0) {
        kill(r->storage->aside.settling, SIGTERM);
        r->storage->aside.settling = 0;
    }
}
