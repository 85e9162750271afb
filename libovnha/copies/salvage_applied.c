/* SPDX-License-Identifier: Apache-2.0 */
/* The list of applied changes, which keeps a second run from reverting later ones.
 *
 * It is a text file beside the preserved database.  Each run appends a line with the
 * format's number, and a line for each change: [TABLE:]UUID [COLUMN [KEY]].  Only a UUID
 * that occurs in several tables has the table.
 */

#include "salvage_model.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "libovnha/base/cleanup.h"

#define PATH_SIZE (OVNHA_ASIDE_PATH_SIZE + 32)
#define HEADER    "format 1"

static void list_path(const struct salvage *s, char path[PATH_SIZE])
{
    snprintf(path, PATH_SIZE, "%s/%s" OVNHA_SALVAGE_APPLIED, s->request->store->directory,
             s->request->entry->name);
}

/* The line for a change, with the UUIDs that the file uses; malloc'ed. */
static char *format_change(struct salvage *s, const struct salvage_change *c)
{
    const struct salvage_column *column = c->column;
    json_t *element = c->saved ? c->saved : c->now;
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    if (!out) {
        s->out_of_memory = true;
        return NULL;
    }
    if (salvage_shares_uuid(c->row)) {
        fprintf(out, "%s:", c->row->table->name);
    }
    fputs(c->row->uuid, out);
    if (column) {
        fprintf(out, " %s ", column->name);
    }
    if (column && column->is_map) {
        json_dumpf(json_array_get(element, 0), out, JSON_ENCODE_ANY);
    } else if (column && !column->is_scalar && !column->is_whole) {
        const struct salvage_row *target = c->to ? c->to : c->from;

        if (target) {
            fputs(target->twin ? target->twin->uuid : target->uuid, out);
        } else {
            json_dumpf(element, out, JSON_ENCODE_ANY);
        }
    }
    s->out_of_memory |= fclose(out) != 0;
    return text;
}

/* {LINE: true} */
static json_t *read_lines(struct salvage *s, FILE *file)
{
    json_t *lines = json_object();
    OVNHA_AUTO_FREE char *line = NULL;
    size_t size = 0;

    while (getline(&line, &size, file) > 0) {
        line[strcspn(line, "\n")] = '\0';
        s->out_of_memory |= json_object_set_new_nocheck(lines, line, json_true()) != 0;
    }
    // NOLINTNEXTLINE(clang-analyzer-unix.Malloc): freed by scope
    return lines;
}

/* A row that was inserted had all of its values, and its line is the first word. */
static bool is_listed(const json_t *lines, char *line)
{
    if (json_object_get(lines, line)) {
        return true;
    }
    line[strcspn(line, " ")] = '\0';
    return json_object_get(lines, line) != NULL;
}

/* If the list exists but cannot be read, any change may be in it. */
void salvage_flag_applied(struct salvage *s)
{
    char path[PATH_SIZE];

    list_path(s, path);
    FILE *file = fopen(path, "re");

    if (!file && errno == ENOENT) {
        return;
    }
    json_t *lines = file ? read_lines(s, file) : NULL;
    const bool unreadable = !file || ferror(file) || !json_object_get(lines, HEADER);

    for (struct salvage_change *c = s->changes; c; c = c->next) {
        char *line = c->conflict ? NULL : format_change(s, c);

        if (line && (unreadable || is_listed(lines, line))) {
            c->conflict = SALVAGE_CHANGED;
            s->summary.applied_before++;
        }
        free(line);
    }
    json_decref(lines);
    if (file) {
        fclose(file);
    }
}

static bool write_lines(struct salvage *s, FILE *file)
{
    fputs("\n" HEADER "\n", file); /* an interrupted run may have left a partial line */
    for (const struct salvage_change *c = s->changes; c; c = c->next) {
        char *line = c->skipped ? NULL : format_change(s, c);

        if (line) {
            fprintf(file, "%s\n", line);
        }
        free(line);
    }
    return !s->out_of_memory && fflush(file) == 0 && !ferror(file) &&
           fsync(fileno(file)) == 0;
}

enum ovnha_result ovnha_salvage_note_applied(struct salvage *s, struct ovnha_err *err)
{
    char path[PATH_SIZE];

    list_path(s, path);
    const int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    FILE *file = fd >= 0 ? fdopen(fd, "a") : NULL;
    const enum ovnha_result result =
        file && write_lines(s, file)
            ? OVNHA_OK
            : ovnha_fail_errno(err, errno, "cannot write %s", path);

    if (file) {
        fclose(file);
    } else if (fd >= 0) {
        close(fd);
    }
    return result;
}
