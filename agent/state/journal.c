/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a set of events, in memory and in a file. */
#include "journal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/base/cleanup.h"
#include "libovnha/base/hash.h"
#include "role_change.h"
#include "writer.h"

/* The file has one JSON object per line, so that damage costs only the lines that it
 * hits: first {"format":1,"resource":NAME}, then the events. */
#define FORMAT 1

/* Twice the size of an event with the longest names. */
#define LINE_SIZE 4096

/*
 * The set.
 */

void ovnha_journal_clear(struct ovnha_journal *journal)
{
    for (size_t i = 0; i < journal->n; i++) {
        free(journal->entry[i].line);
    }
    free(journal->entry);
    *journal = (struct ovnha_journal){};
}

static bool is_after(const struct ovnha_journal_entry *a,
                     const struct ovnha_journal_entry *b)
{
    return a->number != b->number ? a->number > b->number : a->id > b->id;
}

static bool make_room(struct ovnha_journal *journal)
{
    if (journal->n < journal->allocated) {
        return true;
    }
    const size_t allocated = 2 * journal->n + 64;
    struct ovnha_journal_entry *larger =
        reallocarray(journal->entry, allocated, sizeof *larger);

    if (larger) {
        journal->entry = larger;
        journal->allocated = allocated;
    }
    return larger != nullptr;
}

/* Copies the line.  An event is lost if there is no memory for it. */
static void insert(struct ovnha_journal *journal, struct ovnha_journal_entry entry)
{
    size_t at = journal->n;

    while (at > 0 && is_after(&journal->entry[at - 1], &entry)) {
        at--;
    }
    if (at > 0 && journal->entry[at - 1].id == entry.id) {
        return;
    }
    entry.line = make_room(journal) ? strdup(entry.line) : nullptr;
    if (entry.line) {
        memmove(&journal->entry[at + 1], &journal->entry[at],
                (journal->n - at) * sizeof entry);
        journal->entry[at] = entry;
        journal->n++;
    }
}

bool ovnha_journal_add(struct ovnha_journal *journal, json_t *json)
{
    struct ovnha_event event;
    char line[LINE_SIZE];

    if (!ovnha_event_parse(json, &event)) {
        return false;
    }
    const size_t length = json_dumpb(json, line, sizeof line, JSON_COMPACT);
    const uint64_t of_node = hash_text(HASH_EMPTY, event.node);
    const uint64_t of_time = hash_mix(of_node + (uint64_t)event.at);

    if (length == 0 || length >= sizeof line - 1) {
        return false;
    }
    line[length] = '\0';
    insert(journal, (struct ovnha_journal_entry){
                        event.number, hash_mix(of_time + (uint64_t)event.number), line});
    return true;
}

void ovnha_journal_trim(struct ovnha_journal *journal)
{
    if (journal->n <= OVNHA_JOURNAL_MAX) {
        return;
    }
    const size_t excess = journal->n - OVNHA_JOURNAL_MAX;

    for (size_t i = 0; i < excess; i++) {
        free(journal->entry[i].line);
    }
    journal->n = OVNHA_JOURNAL_MAX;
    memmove(journal->entry, journal->entry + excess, journal->n * sizeof *journal->entry);
}

int64_t ovnha_journal_digest(const struct ovnha_journal *journal)
{
    uint64_t digest = 0;

    for (size_t i = 0; i < journal->n; i++) {
        digest ^= journal->entry[i].id;
    }
    return (int64_t)(digest >> 1);
}

/*
 * The file.
 */

void ovnha_journal_beside(const char *history, char path[OVNHA_PATH_SIZE])
{
    const char *slash = strrchr(history, '/');

    snprintf(path, OVNHA_PATH_SIZE, "%.*s%s", slash ? (int)(slash + 1 - history) : 0,
             history, slash ? OVNHA_JOURNAL_FILE : "");
}

/* Returns false at the end of the file.  *json is NULL for a damaged line. */
static bool read_line(FILE *file, json_t **json)
{
    char line[LINE_SIZE];
    size_t length = 0;
    int c;

    while ((c = getc_unlocked(file)) != EOF && c != '\n') {
        if (length < sizeof line) {
            line[length++] = (char)c;
        }
    }
    *json = json_loadb(line, length, 0, nullptr);
    return c != EOF || length > 0;
}

static enum ovnha_result read_events(struct ovnha_journal *journal, FILE *file,
                                     const char *name, struct ovnha_err *err)
{
    for (json_t *json; read_line(file, &json); json_decref(json)) {
        journal->n_damaged += !ovnha_journal_add(journal, json);
    }
    return ferror(file) ? ovnha_fail_errno(err, errno, "cannot read %s", name) : OVNHA_OK;
}

static enum ovnha_result refuse_format(const char *name, json_int_t format,
                                       struct ovnha_err *err)
{
    return ovnha_fail(err, OVNHA_ERR_INVALID,
                      "%s has format %lld, but this version supports only format %d: "
                      "upgrade ovnha, or remove the file",
                      name, (long long)format, FORMAT);
}

enum ovnha_result ovnha_journal_parse(struct ovnha_journal *journal, FILE *file,
                                      const char *name, struct ovnha_err *err)
{
    json_auto_t *header = nullptr;
    const char *resource;
    json_int_t format;

    (void)read_line(file, &header);
    if (json_unpack(header, "{s:I,s:s}", "format", &format, "resource", &resource) != 0) {
        return ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s is not a journal", name);
    }
    if (format != FORMAT) {
        return refuse_format(name, format, err);
    }
    if (journal->resource[0] && strcmp(journal->resource, resource) != 0) {
        return ovnha_fail(err, OVNHA_ERR_INVALID,
                          "%s has the journal of resource '%.100s', not of '%.100s'",
                          name, resource, journal->resource);
    }
    ovnha_text_copy_utf8(journal->resource, sizeof journal->resource, resource);
    return read_events(journal, file, name, err);
}

enum ovnha_result ovnha_journal_read(struct ovnha_journal *journal, const char *path,
                                     struct ovnha_err *err)
{
    OVNHA_AUTO_FCLOSE FILE *file = fopen(path, "re");
    json_auto_t *header = nullptr;

    if (!file) {
        return errno == ENOENT ? OVNHA_OK
                               : ovnha_fail_errno(err, errno, "cannot read %s", path);
    }
    const bool has_line = read_line(file, &header);
    const json_int_t format = json_integer_value(json_object_get(header, "format"));

    if (format > FORMAT) {
        return refuse_format(path, format, err);
    }
    if (has_line && format != FORMAT) {
        journal->n_damaged += !ovnha_journal_add(journal, header);
    }
    return read_events(journal, file, path, err);
}

void ovnha_journal_print(const struct ovnha_journal *journal, FILE *out)
{
    json_auto_t *header =
        json_pack("{s:i,s:s}", "format", FORMAT, "resource", journal->resource);

    (void)json_dumpf(header, out, JSON_COMPACT);
    fputc('\n', out);
    for (size_t i = 0; i < journal->n; i++) {
        fprintf(out, "%s\n", journal->entry[i].line);
    }
}

static enum ovnha_result write_all(const char *path, const struct ovnha_journal *journal,
                                   struct ovnha_err *err)
{
    OVNHA_AUTO_FREE char *text = nullptr;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    if (out) {
        ovnha_journal_print(journal, out);
    }
    if (!out || fclose(out) != 0) {
        return ovnha_fail(err, OVNHA_ERR_SYSTEM, "out of memory");
    }
    return ovnha_state_write(OVNHA_STATE_HISTORY, path, text, err);
}

enum ovnha_result ovnha_journal_merge(const char *path, const struct ovnha_journal *fresh,
                                      size_t *n_damaged, struct ovnha_err *err)
{
    OVNHA_AUTO_CLOSE const int lock = ovnha_history_lock(path, err);
    [[gnu::cleanup(ovnha_journal_clear)]] struct ovnha_journal all = {};

    *n_damaged = 0;
    if (lock < 0) {
        return OVNHA_ERR_SYSTEM;
    }
    const enum ovnha_result result = ovnha_journal_read(&all, path, err);
    const int64_t stored = ovnha_journal_digest(&all);

    if (result != OVNHA_OK) {
        return result;
    }
    for (size_t i = 0; i < fresh->n; i++) {
        insert(&all, fresh->entry[i]);
    }
    ovnha_journal_trim(&all);
    ovnha_text_copy(all.resource, sizeof all.resource, fresh->resource);
    *n_damaged = all.n_damaged;
    const bool has_changed = all.n_damaged > 0 || ovnha_journal_digest(&all) != stored;

    return has_changed ? write_all(path, &all, err) : OVNHA_OK;
}
