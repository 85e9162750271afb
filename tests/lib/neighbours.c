/* SPDX-License-Identifier: Apache-2.0 */
/* The neighbours of whatever part of the resident helper a test is about. */
#include "neighbours.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ovnha/text.h>

char story[1024];
unsigned told;
enum ovnha_result reading, recording;
void (*on_look)(struct resident *r);

void note(const char *format, ...)
{
    const size_t used = strlen(story);
    char text[512];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    snprintf(story + used, sizeof story - used, "%s%s", used ? "; " : "", text);
}

struct resident *new_resident(const char *self)
{
    static const struct ovnha_invocation invocation;
    struct resident *r = ovnha_resident_allocate(NULL);

    assert_non_null(r);
    r->core->context.invocation = &invocation;
    r->core->cluster =
        (struct ovnha_provider){.ops = &fake_provider, .context = r->context};
    ovnha_text_copy(r->instance->facts.self, sizeof r->instance->facts.self, self);
    r->membership->quorate = OVNHA_YES;
    r->viewer->view.is_known = true;
    r->viewer->view.read_at = OVNHA_NO_DEADLINE; /* always current */
    r->viewer->sent_at = 1;                      /* and never read */
    r->instance->facts.settings.n_dbs = 1;
    r->instance->facts.settings.db[0].database = &ovnha_databases[0];
    r->instance->facts.server[0].presence = OVNHA_PRESENCE_RUNNING;
    r->instance->facts.server[0].answered = true;
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_BACKUP;
    story[0] = '\0';
    told = 0;
    reading = recording = OVNHA_OK;
    return r;
}

int free_resident(void **state)
{
    ovnha_resident_deallocate(*state);
    return 0;
}

void begin_serving(struct resident *r)
{
    r->instance->facts.server[0].sync.state = OVNHA_SYNC_ACTIVE;
    r->instance->facts.memory.role = OVNHA_ROLE_ACTIVE;
    ovnha_repl_attempt(&r->sync->record, r->instance->facts.self, "g1");
    ovnha_repl_open(&r->sync->record);
}

/*
 * Who asks.
 */

static void answer(struct ovnha_request *request, bool refused, const char *text)
{
    if (request) {
        assert_false(request->answered);
        request->answered = true;
        request->refused = refused;
        ovnha_text_copy(request->text, sizeof request->text, text);
    }
}

MOCK(void, ovnha_request_reply, struct ovnha_request *request, const char *text)
{
    answer(request, false, text);
    note(text[0] ? "answered %s" : "answered", text);
}

MOCK(void, ovnha_request_refuse, struct ovnha_request *request, const char *text)
{
    answer(request, true, text);
    note("refused: %s", text);
}

MOCK(bool, ovnha_request_is_awaited, const struct ovnha_request *request)
{
    return !request->hung_up;
}

/*
 * Other parts of the helper.
 */

MOCK(void, ovnha_resident_look, struct resident *resident)
{
    if (on_look) {
        on_look(resident);
    } else {
        note("look");
    }
}

MOCK(void, ovnha_resident_wake, struct resident *resident)
{
    (void)resident;
    note("wake");
}

void ovnha_resident_tell(struct resident *resident)
{
    (void)resident;
    told++;
}

MOCK(enum ovnha_result, ovnha_resident_read_shared, struct resident *resident,
     struct ovnha_err *err)
{
    (void)resident;
    note("read the CIB");
    return reading == OVNHA_OK ? OVNHA_OK : ovnha_fail(err, reading, "no CIB");
}

/* It counts at once. */
MOCK(enum ovnha_result, ovnha_resident_change_record, struct resident *resident,
     const struct ovnha_repl_state *fresh, struct ovnha_err *err)
{
    if (recording != OVNHA_OK) {
        return ovnha_fail(err, recording, "not recorded");
    }
    resident->sync->record = resident->viewer->view.record = *fresh;
    note("record");
    return OVNHA_OK;
}

MOCK(enum ovnha_result, ovnha_resident_replace_record, struct resident *resident,
     const struct ovnha_repl_state *fresh, struct ovnha_err *err)
{
    return ovnha_resident_change_record(resident, fresh, err);
}

MOCK(enum ovnha_result, ovnha_resident_open_record, struct resident *resident,
     const struct ovnha_repl_state *fresh, struct ovnha_err *err)
{
    return ovnha_resident_change_record(resident, fresh, err);
}

MOCK(enum ovnha_result, ovnha_resident_add_to_record, struct resident *resident,
     const struct ovnha_repl_state *fresh, struct ovnha_err *err)
{
    return ovnha_resident_change_record(resident, fresh, err);
}

/*
 * The CIB, which says next to nothing.
 */

static enum ovnha_result no_cib(struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "no CIB");
}

static enum ovnha_result forecast_move(const struct ovnha_provider *p, const char *target,
                                       struct ovnha_forecast *forecast,
                                       struct ovnha_err *err)
{
    (void)p;
    (void)target;
    (void)forecast;
    return no_cib(err);
}

static bool open_provider(struct ovnha_provider *p)
{
    (void)p;
    return true;
}

static void close_provider(struct ovnha_provider *p)
{
    (void)p;
}

struct ovnha_provider_class fake_provider = {
    .open = open_provider,
    .close = close_provider,
    .forecast_move = forecast_move,
};
