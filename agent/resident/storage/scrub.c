/* SPDX-License-Identifier: Apache-2.0 */
/* Schedules the background verification of the database files. */
#include "scrub.h"

#include <time.h>

#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/repair/scrubber.h"

#define INTERVAL_MS 60000 /* from the end of a pass to the start of the next */

/* Requested passes are not rate limited, so they are spaced out. */
#define REQUEST_INTERVAL_MS 2000

void ovnha_scrub_stop(struct ovnha_scrub *scrub)
{
    for (size_t i = 0; i < OVNHA_DB_MAX; i++) {
        ovnha_task_abandon(&scrub->file[i].task);
    }
}

static void take_outcome(struct scrubbed_file *file, const char *path,
                         const struct ovnha_scrub_outcome *outcome)
{
    if (outcome->damage[0] && !file->damage[0]) {
        qb_log(LOG_ERR, "%s", outcome->damage);
    } else if (!outcome->damage[0] && file->repairing) {
        qb_log(LOG_NOTICE, "%s has been repaired", path);
    }
    if (outcome->warning[0]) {
        qb_log(LOG_WARNING, "%s", outcome->warning);
    }
    ovnha_text_copy(file->damage, sizeof file->damage, outcome->damage);
    file->repairing = outcome->damage[0] != '\0';
    file->verified_at = time(NULL);
}

static void start_pass(struct ovnha_scrub *scrub, size_t i, ovnha_msec now)
{
    struct scrubbed_file *file = &scrub->file[i];
    struct ovnha_err err;

    if (ovnha_scrubber_start(&file->task, scrub->context, i, file->damage[0] != '\0',
                             &err) != OVNHA_OK) {
        qb_log(LOG_WARNING, "cannot verify %s: %s", scrub->context->paths.file[i],
               err.text);
    } else if (file->requested) {
        ovnha_scrubber_hurry(&file->task);
    }
    file->requested = false;
    file->outdated = false;
    file->ended_at = now;
}

void ovnha_scrub_run(struct ovnha_scrub *scrub, size_t i, bool may_start, ovnha_msec now)
{
    struct scrubbed_file *file = &scrub->file[i];
    struct ovnha_scrub_outcome outcome;
    struct ovnha_task_outcome ended;

    if (ovnha_task_take(&file->task, &ended, &outcome)) {
        file->ended_at = now;
        if (outcome.complete && !file->outdated) {
            take_outcome(file, scrub->context->paths.file[i], &outcome);
        }
    }
    if (!file->ended_at) {
        file->ended_at = now; /* the start of the server has verified it */
    }
    if (may_start && !ovnha_task_is_pending(&file->task) &&
        ovnha_deadline_passed(file->ended_at +
                                  (file->requested ? REQUEST_INTERVAL_MS : INTERVAL_MS),
                              now)) {
        start_pass(scrub, i, now);
    }
}

void ovnha_scrub_request(struct ovnha_scrub *scrub, size_t i)
{
    struct scrubbed_file *file = &scrub->file[i];

    if (!file->requested) {
        ovnha_scrubber_hurry(&file->task);
    }
    file->requested = true;
}

void ovnha_scrub_rewritten(struct ovnha_scrub *scrub, size_t i)
{
    struct scrubbed_file *file = &scrub->file[i];

    file->outdated = true;
    if (file->damage[0]) {
        file->damage[0] = '\0';
        ovnha_scrub_request(scrub, i);
    }
}

const char *ovnha_scrub_damage(const struct ovnha_scrub *scrub, size_t i)
{
    return scrub->file[i].damage;
}

bool ovnha_scrub_is_damaged(const struct ovnha_scrub *scrub, size_t i)
{
    const struct scrubbed_file *file = &scrub->file[i];

    return file->damage[0] ||
           (!file->outdated && ovnha_scrubber_is_reporting(&file->task));
}

int64_t ovnha_scrub_verified_at(const struct ovnha_scrub *scrub, size_t i)
{
    return scrub->file[i].verified_at;
}
