/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_STATE_JOURNAL_H
#define OVNHA_AGENT_STATE_JOURNAL_H

#include <stdio.h>

#include <ovnha/err.h>
#include <ovnha/facts.h>

#include "event.h"
#include "files.h"

/* A set of events, and its file.  Adding is idempotent and the order is total, so nodes
 * that have exchanged their events in any order have the same journal. */

#define OVNHA_JOURNAL_MAX 2000

/* The name of the file, also in a report. */
#define OVNHA_JOURNAL_FILE "journal.jsonl"

struct ovnha_journal_entry {
    int64_t number;
    uint64_t id; /* a hash of its number, time and node */
    char *line;  /* JSON, including any members that this version does not know */
};

/* Initialize with zeros. */
struct ovnha_journal {
    char resource[OVNHA_NODE_SIZE];
    size_t n, allocated;
    struct ovnha_journal_entry *entry; /* by number, which no clock can disturb */
    size_t n_damaged;                  /* the lines that were skipped */
};

void ovnha_journal_clear(struct ovnha_journal *journal);

/* Returns false if the event is invalid.  A valid one may be in the journal already. */
bool ovnha_journal_add(struct ovnha_journal *journal, json_t *event);

/* Drops the oldest events beyond OVNHA_JOURNAL_MAX. */
void ovnha_journal_trim(struct ovnha_journal *journal);

/* Equal for journals with the same events. */
int64_t ovnha_journal_digest(const struct ovnha_journal *journal);

/* The path of the journal that belongs to a role history. */
void ovnha_journal_beside(const char *history, char path[OVNHA_PATH_SIZE]);

/* Adds the events of a file.  Fails if that is no journal, has a later format, or belongs
 * to another resource. */
[[nodiscard]] enum ovnha_result ovnha_journal_parse(struct ovnha_journal *journal,
                                                    FILE *file, const char *name,
                                                    struct ovnha_err *err);

/* The same for the daemon's own file, which may be missing or damaged anywhere. */
[[nodiscard]] enum ovnha_result ovnha_journal_read(struct ovnha_journal *journal,
                                                   const char *path,
                                                   struct ovnha_err *err);

void ovnha_journal_print(const struct ovnha_journal *journal, FILE *out);

/* Adds `fresh` to the file and drops its damaged lines.  Waits for the disk. */
[[nodiscard]] enum ovnha_result ovnha_journal_merge(const char *path,
                                                    const struct ovnha_journal *fresh,
                                                    size_t *n_damaged,
                                                    struct ovnha_err *err);

#endif
