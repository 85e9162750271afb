/* SPDX-License-Identifier: Apache-2.0 */
/* Finds, decodes and reads log files and the journal. */
#include "log_set.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "libovnha/base/spool.h"

#define LOG_LIMIT ((off_t)256 * 1024 * 1024)

#define JOURNAL_DAYS  7
#define JOURNAL_SINCE "-7d"
#define JOURNAL_LINES "500000" /* of about 200 bytes: far below LOG_LIMIT */

/* A journal that hangs is often the reason for asking. */
#define PROGRAM_MS 30000

#define NO_TIME INT64_MAX

struct ovnha_log_source {
    FILE *text;
    off_t start, size; /* the part that is read */
    time_t written;    /* supplies the year of time stamps that have none */
    int64_t first;     /* the time of its first line */
};

/*
 * Lines.
 */

/* The length of the byte order mark or terminal color sequence at `text`, or 0. */
static size_t invisible_length(const char *text)
{
    if (text[0] == '\033' && text[1] == '[') {
        const size_t length = 2 + strspn(text + 2, "0123456789;:");

        return text[length] == 'm' ? length + 1 : 0;
    }
    return strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
}

/* Removes what editors, terminals and web pages add: invisible sequences, no-break spaces
 * and surrounding blanks. */
static void normalize(char *line)
{
    size_t n = 0;

    for (const char *from = line; *from;) {
        const size_t invisible = invisible_length(from);
        const bool no_break = from[0] == '\xc2' && from[1] == '\xa0';
        const char c = (char)(no_break ? ' ' : *from);

        from += invisible ? invisible : 1u + no_break;
        if (!invisible && (n > 0 || !isblank((unsigned char)c))) {
            line[n++] = c;
        }
    }
    while (n > 0 && isblank((unsigned char)line[n - 1])) {
        n--;
    }
    line[n] = '\0';
}

/* Reads and normalizes the next line.  CR ends a line, and so does NUL, which
 * copytruncate and power failures leave.  A line that does not fit is returned empty. */
static bool read_line(FILE *text, char line[OVNHA_LOG_LINE_MAX + 1])
{
    bool fits = true;
    size_t n = 0;
    int c;

    while ((c = getc_unlocked(text)) != EOF && c != '\n' && c != '\r' && c != '\0') {
        if (n < OVNHA_LOG_LINE_MAX) {
            line[n++] = (char)c;
        } else {
            fits = fits && isblank(c);
        }
    }
    line[fits ? n : 0] = '\0';
    normalize(line);
    return c != EOF || n > 0;
}

static int64_t find_first_time(const struct ovnha_log_source *source)
{
    char line[OVNHA_LOG_LINE_MAX + 1] = "";
    struct ovnha_log_entry entry;

    fseeko(source->text, source->start, SEEK_SET);
    while (read_line(source->text, line)) {
        if (ovnha_log_entry_parse(line, source->written, &entry)) {
            return entry.stamp.at;
        }
    }
    return NO_TIME;
}

static off_t limit_of(const struct ovnha_log_set *set)
{
    return set->limit ? set->limit : LOG_LIMIT;
}

/* Takes ownership of `text`, whose last `limit` bytes will be read.  The result is valid
 * until the next call. */
static const struct ovnha_log_source *add_text(struct ovnha_log_set *set, FILE *text,
                                               off_t limit, time_t written)
{
    set->source = realloc(set->source, (set->n + 1) * sizeof set->source[0]);
    if (!set->source) {
        abort();
    }
    struct ovnha_log_source *source = &set->source[set->n++];
    const off_t end = fseeko(text, 0, SEEK_END) == 0 ? ftello(text) : 0;

    source->text = text;
    source->size = end < limit ? end : limit;
    source->start = end - source->size;
    source->written = written;
    source->first = find_first_time(source);
    return source;
}

/*
 * Formats.  Each is turned into plain text in a file that can be read twice.
 */

#define DECODER_WORDS 6
#define MAGIC_MAX     8

static const struct decoder {
    const char *magic;
    const char *argv[DECODER_WORDS]; /* the path follows */
} decoders[] = {
    {"\x1f\x8b", {"gzip", "-dc", "--"}},
    {"\xfd\x37zXZ", {"xz", "-dc", "--"}},
    {"BZh", {"bzip2", "-dc", "--"}},
    {"\x28\xb5\x2f\xfd", {"zstd", "-dcf", "--"}},
    {"\x04\x22\x4d\x18", {"lz4", "-dc", "--"}},
    {"\xff\xfe", {"iconv", "-f", "UTF-16", "-t", "UTF-8", "--"}},
    {"\xfe\xff", {"iconv", "-f", "UTF-16", "-t", "UTF-8", "--"}},
    {"LPKSHHRH", {"journalctl", "-q", "-o", "short-iso-precise", "--file"}},
};

static const struct decoder *find_decoder(FILE *file)
{
    char head[MAGIC_MAX + 1] = "";

    if (pread(fileno(file), head, MAGIC_MAX, 0) <= 0) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof decoders / sizeof decoders[0]; i++) {
        if (strncmp(head, decoders[i].magic, strlen(decoders[i].magic)) == 0) {
            return &decoders[i];
        }
    }
    return NULL;
}

static enum ovnha_result run_into(const char *const *argv, FILE *spool,
                                  struct ovnha_err *err)
{
    const enum ovnha_result result =
        ovnha_spawn_to_file(&(struct ovnha_spawn){.argv = argv}, spool,
                            ovnha_deadline_after(ovnha_now(), PROGRAM_MS), err);

    return result == OVNHA_OK ? ovnha_spool_rewind(spool, err) : result;
}

static enum ovnha_result decode(const struct decoder *decoder, const char *path,
                                FILE *spool, struct ovnha_err *err)
{
    const char *argv[DECODER_WORDS + 2] = {NULL};
    size_t n = 0;

    for (; n < DECODER_WORDS && decoder->argv[n]; n++) {
        argv[n] = decoder->argv[n];
    }
    argv[n] = path;
    return run_into(argv, spool, err);
}

static enum ovnha_result copy_stream(FILE *stream, FILE *spool, struct ovnha_err *err)
{
    char block[BUFSIZ];

    while (!feof(stream) && !ferror(stream) && !ferror(spool)) {
        (void)fwrite(block, 1, fread(block, 1, sizeof block, stream), spool);
    }
    return ferror(stream) ? ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s", strerror(errno))
                          : ovnha_spool_rewind(spool, err);
}

/* NULL on failure. */
static FILE *open_text(const char *path, struct ovnha_err *err)
{
    FILE *file = fopen(path, "re"), *spool = NULL;
    struct stat st;

    if (!file) {
        (void)ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s", strerror(errno));
        return NULL;
    }
    const struct decoder *decoder = find_decoder(file);

    if (!decoder && fstat(fileno(file), &st) == 0 && S_ISREG(st.st_mode)) {
        return file;
    }
    if (ovnha_spool_open(&spool, err) == OVNHA_OK &&
        (decoder ? decode(decoder, path, spool, err) : copy_stream(file, spool, err)) !=
            OVNHA_OK) {
        fclose(spool);
        spool = NULL;
    }
    fclose(file);
    return spool;
}

enum ovnha_result ovnha_log_set_add_file(struct ovnha_log_set *set, const char *path,
                                         struct ovnha_err *err)
{
    FILE *text = open_text(path, err);

    if (!text) {
        return OVNHA_ERR_SYSTEM;
    }
    const struct ovnha_log_source *source =
        add_text(set, text, limit_of(set), time(NULL));

    if (source->size > 0 && source->first == NO_TIME) {
        fprintf(stderr,
                "ovnha: no line of %s begins with a time stamp, a host and a program: "
                "expected a log of Pacemaker, corosync, syslog or journalctl\n",
                path);
    }
    return OVNHA_OK;
}

/*
 * Rotated files.
 */

struct rotated {
    char path[PATH_MAX];
    time_t written;
};

/* "NAME", or "NAME" with logrotate's number or date behind it. */
static bool is_generation_of(const char *file, const char *name)
{
    const size_t length = strlen(name);

    return strncmp(file, name, length) == 0 &&
           (!file[length] ||
            (strchr(".-_", file[length]) && isdigit((unsigned char)file[length + 1])));
}

static int newest_first(const void *a, const void *b)
{
    const struct rotated *x = a, *y = b;

    return (x->written < y->written) - (x->written > y->written);
}

/* Returns how many there are, newest first; free(*list). */
static size_t list_generations(const char *path, struct rotated **list)
{
    const char *name = strrchr(path, '/') + 1;
    const int prefix = (int)(name - path);
    struct dirent **entries = NULL;
    char directory[PATH_MAX];
    size_t n = 0;

    snprintf(directory, sizeof directory, "%.*s", prefix, path);
    const int n_entries = scandir(directory, &entries, NULL, alphasort);

    *list = n_entries > 0 ? calloc((size_t)n_entries, sizeof **list) : NULL;
    for (int i = 0; i < n_entries; i++) {
        struct stat st;

        if (*list && is_generation_of(entries[i]->d_name, name)) {
            struct rotated *next = &(*list)[n];

            snprintf(next->path, sizeof next->path, "%.*s%s", prefix, path,
                     entries[i]->d_name);
            if (stat(next->path, &st) == 0 && S_ISREG(st.st_mode)) {
                next->written = st.st_mtime;
                n++;
            }
        }
        free(entries[i]);
    }
    free((void *)entries);
    if (n > 0) {
        qsort(*list, n, sizeof **list, newest_first);
    }
    return n;
}

int64_t ovnha_log_set_add_rotated(struct ovnha_log_set *set, const char *path)
{
    struct rotated *list;
    const size_t n = list_generations(path, &list);
    int64_t first = NO_TIME;
    off_t left = limit_of(set);

    for (size_t i = 0; i < n && left > 0; i++) {
        struct ovnha_err err;
        FILE *text = open_text(list[i].path, &err);

        if (!text) {
            fprintf(stderr, "ovnha: skipping the log %s: %s\n", list[i].path, err.text);
            continue;
        }
        const struct ovnha_log_source *source =
            add_text(set, text, left, list[i].written);

        left -= source->size;
        first = source->first < first ? source->first : first;
    }
    free(list);
    return first;
}

/*
 * The journal.
 */

bool ovnha_log_set_add_journal(struct ovnha_log_set *set, int64_t until)
{
    const time_t now = time(NULL);
    char end[32];
    const char *const argv[] = {"journalctl",
                                "-q",
                                "-o",
                                "short-iso-precise",
                                "-S",
                                JOURNAL_SINCE,
                                "-n",
                                JOURNAL_LINES,
                                "-u",
                                "pacemaker",
                                "-u",
                                "corosync",
                                "-u",
                                "ovnha-*.scope",
                                until == NO_TIME ? NULL : end,
                                NULL};
    struct ovnha_err err;
    FILE *spool;

    snprintf(end, sizeof end, "--until=@%lld.%03d", (long long)(until / 1000),
             (int)(until % 1000));
    if (until / 1000 <= now - (time_t)JOURNAL_DAYS * 24 * 60 * 60 ||
        ovnha_spool_open(&spool, &err) != OVNHA_OK) {
        return false;
    }
    if (run_into(argv, spool, &err) != OVNHA_OK) {
        fclose(spool);
        return false;
    }
    return add_text(set, spool, limit_of(set), now)->first != NO_TIME;
}

/*
 * All of them.
 */

static int oldest_first(const void *a, const void *b)
{
    const struct ovnha_log_source *x = a, *y = b;

    return x->first != y->first ? (x->first > y->first) - (x->first < y->first)
                                : (x->written > y->written) - (x->written < y->written);
}

void ovnha_log_set_visit(struct ovnha_log_set *set, ovnha_log_visitor *visit, void *aux)
{
    char line[OVNHA_LOG_LINE_MAX + 1] = "";

    if (set->n > 0) {
        qsort(set->source, set->n, sizeof set->source[0], oldest_first);
    }
    for (size_t i = 0; i < set->n; i++) {
        const struct ovnha_log_source *source = &set->source[i];

        fseeko(source->text, source->start, SEEK_SET);
        while (read_line(source->text, line)) {
            visit(aux, line, source->written);
        }
        if (ferror(source->text)) {
            fprintf(stderr, "ovnha: cannot read a log to its end: %s\n", strerror(errno));
        }
    }
}

void ovnha_log_set_clear(struct ovnha_log_set *set)
{
    for (size_t i = 0; i < set->n; i++) {
        fclose(set->source[i].text);
    }
    free(set->source);
    *set = (struct ovnha_log_set){.n = 0};
}
