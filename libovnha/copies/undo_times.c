/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the earliest time at which the changes of each transaction can have been made.
 *
 * A record's date is that time only if this node was active.  A comment proves that,
 * because replication drops comments.  Otherwise the daemon's periods decide. */

#include "undo_model.h"

#include <stdlib.h>
#include <string.h>

/* What a transaction changes. */
enum {
    MARKER = 1 << 0,
    OWN_TOKEN = 1 << 1,
    OTHER = 1 << 2,
};

struct survey {
    const struct ovnha_undo_request *request;
    const struct salvage *s;
    unsigned char *changes; /* by time */
};

static void observe(void *aux, const struct salvage_column *column, const char *key,
                    json_t *before, json_t *after, uint32_t time)
{
    const struct survey *survey = aux;
    const struct ovnha_database *database = survey->s->database;
    const char *token = strstr(key, "-token-");

    (void)before;
    if (strcmp(column->name, database->marker_column) != 0 ||
        ovnha_key_owner(database, database->root_table, column->name, key) !=
            OVNHA_OWNER_DAEMON) {
        survey->changes[time] |= OTHER;
    } else if (after && token &&
               strcmp(token + strlen("-token-"), survey->request->node) == 0) {
        survey->changes[time] |= MARKER | OWN_TOKEN;
    } else {
        survey->changes[time] |= MARKER;
    }
}

static void survey_rows(struct survey *survey, struct salvage *s)
{
    for (const struct salvage_row *row = s->rows; row; row = row->next) {
        if (row->table->is_global) {
            json_decref(salvage_replay(s, row, observe, survey));
            continue;
        }
        for (const struct salvage_fragment *f = row->first; f; f = f->next) {
            survey->changes[f->time] |= OTHER;
        }
    }
}

/* Sets `is_unknown` for the transactions that may have been replicated, should no period
 * precede them.  Version 0.4.0 records none at all.  There, this node's token shows that
 * it has resynced, but not with which of the preceding records. */
static void find_unknown(const struct survey *survey, const struct ovnha_undo *undo,
                         bool has_periods, bool *is_unknown)
{
    bool precedes_token = false;

    for (size_t i = undo->n_transactions; i-- > 0;) {
        struct ovnha_undo_transaction *t = &undo->transactions[i];
        const unsigned changes = survey->changes[i + 1];

        precedes_token = !t->comment && (precedes_token || (changes & OWN_TOKEN));
        is_unknown[i] = has_periods || precedes_token;
        /* ovnha changes its markers in transactions of their own. */
        t->is_merged |=
            !has_periods && !t->comment && (changes & MARKER) && (changes & OTHER);
    }
}

struct cursor {
    const struct ovnha_undo_request *request;
    const struct ovnha_undo_periods *periods;
    size_t next;      /* the first period that does not end before the current record */
    int64_t complete; /* the file had every change from before this time */
};

/* The period that contains `date`, or NULL.  That of an active node is still open. */
static const struct ovnha_undo_period *find_period(struct cursor *cursor, int64_t date)
{
    const struct ovnha_undo_period *all = cursor->periods->period;
    const size_t n = cursor->periods->n;

    while (cursor->next < n && all[cursor->next].ends < date) {
        cursor->complete = all[cursor->next++].complete;
    }
    if (cursor->next < n) {
        return all[cursor->next].begins < date ? &all[cursor->next] : NULL;
    }
    return n > 0 && all[n - 1].generation[0] &&
                   strcmp(all[n - 1].generation, cursor->request->generation) == 0
               ? &all[n - 1]
               : NULL;
}

/* A merged transaction stands for records that may follow the previous one at once. */
static void place(struct cursor *cursor, struct ovnha_undo_transaction *t,
                  bool is_unknown)
{
    const struct ovnha_undo_period *period =
        find_period(cursor, t->is_merged ? t->previous + 1 : t->time);

    if (t->comment) {
        t->previous = cursor->complete = t->time;
    } else if (period && !period->generation[0]) {
        t->previous = period->oldest;
    } else if (!period && is_unknown) {
        t->previous = cursor->complete;
        t->is_merged = true;
    } else if (!t->is_merged) {
        t->previous = t->time;
    }
    t->previous = t->previous < t->time ? t->previous : t->time;
}

enum ovnha_result undo_find_times(const struct ovnha_undo_request *request,
                                  struct ovnha_undo *undo, struct ovnha_err *err)
{
    struct salvage *s = undo->changes;
    struct survey survey = {.request = request,
                            .s = s,
                            .changes = salvage_alloc(s, undo->n_transactions + 1)};
    bool *is_unknown = salvage_alloc(s, undo->n_transactions * sizeof *is_unknown);
    struct ovnha_undo_periods periods;
    struct cursor cursor = {.request = request,
                            .periods = &periods,
                            .complete = undo->earliest < request->since
                                            ? undo->earliest
                                            : request->since - 1};
    const enum ovnha_result result =
        ovnha_undo_periods_read(request->directory, &periods, err);

    if (result == OVNHA_OK && survey.changes && is_unknown) {
        survey_rows(&survey, s);
        find_unknown(&survey, undo, periods.n > 0, is_unknown);
        for (size_t i = 0; i < undo->n_transactions; i++) {
            place(&cursor, &undo->transactions[i], is_unknown[i]);
        }
    }
    free(periods.period);
    free(is_unknown);
    free(survey.changes);
    return result ? result : ovnha_salvage_status(s, err);
}
