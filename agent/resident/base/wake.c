/* SPDX-License-Identifier: Apache-2.0 */
/* What the loop's turns are about: when the next one is, how long something has been so
 * by then, and who waits for it. */
#include "agent/resident/base.h"

#define STIRRED_FOR_MS 15000

bool ovnha_resident_is_stirred(const struct resident *r)
{
    return !ovnha_deadline_passed(r->base->stirred_at + STIRRED_FOR_MS, ovnha_now());
}

void ovnha_resident_turn_by(struct resident *r, ovnha_msec deadline)
{
    if (!r->base->woken && (!r->base->turn_at || deadline < r->base->turn_at)) {
        r->base->turn_at = deadline;
        ovnha_loop_timer_set(r->base->timer, ovnha_deadline_left(deadline, ovnha_now()));
    }
}

/* By the timer: libqb lets up to 50 ms pass before a job, when there is nothing else. */
void ovnha_resident_hasten(struct resident *r)
{
    if (!r->base->woken) {
        r->base->woken = true;
        ovnha_loop_timer_set(r->base->timer, 0);
    }
}

void ovnha_resident_wake(struct resident *r)
{
    r->base->stirred_at = ovnha_now();
    ovnha_resident_hasten(r);
}

bool ovnha_resident_lasts(ovnha_msec *since, bool is_so, int ms)
{
    if (!is_so) {
        *since = 0;
    } else if (!*since) {
        *since = ovnha_now();
    }
    return is_so && ovnha_deadline_passed(*since + ms, ovnha_now());
}

/* Whoever is answered may go on at once, and wait there anew. */
static struct ovnha_request *take(struct ovnha_request **waiting)
{
    struct ovnha_request *request = *waiting;

    *waiting = NULL;
    return request;
}

void ovnha_resident_reply(struct ovnha_request **waiting, const char *text)
{
    ovnha_request_reply(take(waiting), text);
}

void ovnha_resident_refuse(struct ovnha_request **waiting, const char *why)
{
    if (*waiting) {
        ovnha_request_refuse(take(waiting), why);
    }
}
