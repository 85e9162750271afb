/* SPDX-License-Identifier: Apache-2.0 */
/* The lag rule: lagging entries of the record, and how far a replica is behind. */
#include "lag.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

/* Characters of a UUID that fit into an entry. */
#define ID_LENGTH (OVNHA_UUID_SIZE - 2)

/*
 * Entries of the record.
 */

static constexpr char TOKEN_PREFIX = '~';
static constexpr char GENERATION_PREFIX = '^';

static bool has_prefix(const char *entry)
{
    return entry[0] == TOKEN_PREFIX || entry[0] == GENERATION_PREFIX;
}

enum ovnha_listing ovnha_repl_listing(const struct ovnha_repl_state *record,
                                      const char *node)
{
    const char *entry = ovnha_repl_entry(record, node);

    if (entry) {
        return has_prefix(entry) ? OVNHA_LISTING_LAGGING : OVNHA_LISTING_CURRENT;
    }
    return ovnha_members_find(&record->leaving, node) ? OVNHA_LISTING_LEAVING
                                                      : OVNHA_LISTING_ABSENT;
}

static const char *without_prefix(const char *id)
{
    return has_prefix(id) ? id + 1 : id;
}

bool ovnha_lag_same_id(const char *a, const char *b)
{
    return a[0] && strncmp(without_prefix(a), without_prefix(b), ID_LENGTH) == 0;
}

bool ovnha_entry_is_withdrawn(const char *entry, const char *withdrawn)
{
    if (entry[0] == TOKEN_PREFIX) {
        return ovnha_lag_same_id(entry, withdrawn);
    }
    return strcmp(entry, withdrawn) == 0;
}

bool ovnha_repl_has_current_replica(const struct ovnha_repl_state *record,
                                    const char *self)
{
    for (size_t i = 0; i < record->in_sync.n; i++) {
        const char *node = record->in_sync.member[i].node;

        if (ovnha_repl_is_current(record, node) && strcmp(node, self) != 0) {
            return true;
        }
    }
    return false;
}

/* `source` lists the node, and may be `record` itself. */
static void put_lagging(struct ovnha_repl_state *record,
                        const struct ovnha_repl_state *source, const char *node)
{
    const char *entry = ovnha_repl_entry(source, node);
    char id[OVNHA_UUID_SIZE];

    assert(entry);
    if (has_prefix(entry)) {
        ovnha_text_copy(id, sizeof id, entry);
    } else if (entry[0]) {
        snprintf(id, sizeof id, "%c%.*s", TOKEN_PREFIX, ID_LENGTH, entry);
    } else {
        snprintf(id, sizeof id, "%c%.*s", GENERATION_PREFIX, ID_LENGTH,
                 source->generation.uuid);
    }
    ovnha_repl_join(record, node, id);
}

void ovnha_repl_lag(struct ovnha_repl_state *record, const char *node)
{
    const char *entry = ovnha_repl_entry(record, node);

    if (entry && entry[0]) {
        put_lagging(record, record, node);
    }
}

void ovnha_repl_carry(struct ovnha_repl_state *opened,
                      const struct ovnha_repl_state *parent, const char *node)
{
    const uint64_t revision = opened->revision;

    put_lagging(opened, parent, node);
    opened->revision = revision;
}

/*
 * On the replica.
 */

void ovnha_attachments_add(struct ovnha_attachments *own, const char *id)
{
    if (own->n > 0 && strcmp(own->id[own->n - 1], id) == 0) {
        return;
    }
    if (own->n == OVNHA_ATTACHMENTS_MAX) {
        own->n--;
        memmove(own->id, own->id + 1, own->n * sizeof own->id[0]);
    }
    ovnha_text_copy(own->id[own->n++], OVNHA_UUID_SIZE, id);
}

/* Whether `token` is that of the entry or of a later attachment.  An entry that is not in
 * the list is older than all that are. */
static bool is_same_or_later(const struct ovnha_attachments *own, const char *entry,
                             const char *token)
{
    for (size_t i = own->n; i-- > 0 && !ovnha_lag_same_id(entry, own->id[i]);) {
        if (strcmp(own->id[i], token) == 0) {
            return true;
        }
    }
    return ovnha_lag_same_id(entry, token);
}

/* A reload empties the database in one transaction and fills it in the next, so a
 * database that has any of our keys is whole. */
bool ovnha_lag_covers(const struct ovnha_repl_state *newest,
                      const struct ovnha_attachments *own, const char *entry,
                      const struct ovnha_copy_marks *marks)
{
    if (entry[0] == TOKEN_PREFIX) {
        return is_same_or_later(own, entry, marks->attachment);
    }
    return ovnha_lag_same_id(entry, marks->generation) ||
           ovnha_lag_same_id(entry, marks->parent) ||
           strcmp(marks->generation, newest->generation.uuid) == 0 ||
           strcmp(marks->parent, newest->generation.uuid) == 0;
}

/*
 * On the active.
 */

enum ovnha_lag_effect ovnha_lag_effect(const char *database, bool is_gated,
                                       bool northbound_is_gated)
{
    if (is_gated) {
        return OVNHA_LAG_HARMLESS;
    }
    return northbound_is_gated && strcmp(database, "sb") == 0 ? OVNHA_LAG_LOWERS
                                                              : OVNHA_LAG_BARS;
}

static void drop_read_marks(struct ovnha_backlog *backlog, uint64_t read)
{
    const size_t n = backlog->n;

    backlog->n = 0;
    for (size_t i = 0; i < n; i++) {
        if (backlog->mark[i].position > read) {
            backlog->mark[backlog->n++] = backlog->mark[i];
        }
    }
}

/* Moving the last mark forward keeps its age, so the lag is never underestimated. */
void ovnha_backlog_step(struct ovnha_backlog *backlog, uint64_t sent, uint64_t read,
                        ovnha_msec passed)
{
    struct ovnha_backlog_mark *mark = backlog->mark;

    drop_read_marks(backlog, read);
    const size_t n = backlog->n;

    for (size_t i = 0; i < n; i++) {
        mark[i].age += passed;
    }
    if (n == OVNHA_BACKLOG_MAX || (n > 0 && mark[n - 1].position >= sent)) {
        mark[n - 1].position = sent;
    } else {
        mark[backlog->n++] = (struct ovnha_backlog_mark){.position = sent};
    }
    drop_read_marks(backlog, read);
}

ovnha_msec ovnha_backlog_age(const struct ovnha_backlog *backlog)
{
    return backlog->n > 0 ? backlog->mark[0].age : 0;
}

void ovnha_lag_begin(struct ovnha_lag *lag, uint64_t stamp)
{
    *lag = (struct ovnha_lag){.held = stamp, .marked = stamp, .seen = stamp};
}

ovnha_msec ovnha_lag_add_gap(ovnha_msec ms, ovnha_msec then, ovnha_msec now)
{
    const bool is_age = ms >= 0 && ms <= INT32_MAX;
    const bool is_past = then >= 0 && then <= now;

    return is_age && is_past ? ms + (now - then) : INT32_MAX;
}

void ovnha_lag_continue(struct ovnha_lag *lag, ovnha_msec ms, uint64_t unread)
{
    *lag = (struct ovnha_lag){.ms = ms, .mark = unread};
}

/* A server writes to its file before it sends, so a position covers only the stamp of the
 * step before. */
void ovnha_lag_step(struct ovnha_lag *lag, const struct ovnha_lag_sample *sample,
                    ovnha_msec passed)
{
    if (lag->paused) {
        return;
    }
    ovnha_backlog_step(&lag->backlog,
                       sample->on_stream ? sample->sent : OVNHA_POSITION_UNKNOWN,
                       sample->read, passed);
    if (sample->on_stream && sample->read >= lag->mark) {
        lag->ms = ovnha_backlog_age(&lag->backlog);
        lag->held = lag->marked;
        lag->marked = lag->seen;
        lag->mark = sample->sent;
    } else if (sample->stamp != lag->held) {
        lag->ms += passed;
    }
    lag->seen = sample->stamp;
}

void ovnha_lag_pause(struct ovnha_lag *lag, uint64_t stamp)
{
    if (!lag->paused) {
        lag->paused = true;
        lag->complete = stamp == lag->held;
    }
}

void ovnha_lag_resume(struct ovnha_lag *lag, uint64_t stamp)
{
    if (lag->paused && lag->complete) {
        ovnha_lag_begin(lag, stamp);
    }
    lag->paused = false;
}
