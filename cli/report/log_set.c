/* SPDX-License-Identifier: Apache-2.0 */
/* Copies the latest part of a log into a report. */
#include "log_set.h"

#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "filter.h"
#include "libovnha/base/glob_prefix.h"
#include "libovnha/base/spool.h"

/* A journal that hangs is often the reason for a report. */
#define PROGRAM_MS 30000

/* Takes `text`, and returns how much of it will be copied. */
static off_t add_text(struct ovnha_log_set *set, FILE *text, off_t limit)
{
    const off_t size = fseeko(text, 0, SEEK_END) == 0 ? ftello(text) : 0;

    set->is_cut |= size > limit;
    (void)fseeko(text, MAX(size - limit, 0), SEEK_SET);
    set->texts = g_slist_prepend(set->texts, text);
    return MIN(size, limit);
}

/* Returns NULL on failure. */
static FILE *capture(const char *const *argv, struct ovnha_err *err)
{
    FILE *spool;

    if (ovnha_spool_open(&spool, err) != OVNHA_OK) {
        return nullptr;
    }
    if (ovnha_spawn_to_file(&(struct ovnha_spawn){.argv = argv}, spool,
                            ovnha_deadline_after(ovnha_now(), PROGRAM_MS),
                            err) != OVNHA_OK) {
        fclose(spool);
        return nullptr;
    }
    return spool;
}

/* logrotate gives a compressed file the suffix of its program. */
static FILE *open_text(const char *path, struct ovnha_err *err)
{
    static const char *const programs[][2] = {{".gz", "gzip"},
                                              {".xz", "xz"},
                                              {".bz2", "bzip2"},
                                              {".zst", "zstd"},
                                              {".lz4", "lz4"}};

    for (size_t i = 0; i < G_N_ELEMENTS(programs); i++) {
        if (g_str_has_suffix(path, programs[i][0])) {
            return capture((const char *const[]){programs[i][1], "-dc", path, nullptr},
                           err);
        }
    }
    FILE *file = fopen(path, "re");

    if (!file) {
        (void)ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s", strerror(errno));
    }
    return file;
}

static time_t written_at(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 ? st.st_mtime : 0;
}

static int newest_first(const void *a, const void *b)
{
    const char *x = *(char *const *)a, *y = *(char *const *)b;

    if (written_at(x) == written_at(y)) {
        return strcmp(x, y);
    }
    return written_at(x) < written_at(y) ? 1 : -1;
}

void ovnha_log_set_add_rotated(struct ovnha_log_set *set, const char *path)
{
    off_t left = set->limit;
    glob_t found = {0};

    if (ovnha_glob_prefix(path, "{,[._-][0-9]*}", GLOB_BRACE, &found)) {
        qsort((void *)found.gl_pathv, found.gl_pathc, sizeof found.gl_pathv[0],
              newest_first);
    }
    for (size_t i = 0; i < found.gl_pathc && !(left == 0 && set->is_cut); i++) {
        struct ovnha_err err = {"it is no regular file"};
        const bool is_file = g_file_test(found.gl_pathv[i], G_FILE_TEST_IS_REGULAR);
        FILE *text = is_file ? open_text(found.gl_pathv[i], &err) : nullptr;

        if (text) {
            left -= add_text(set, text, left);
        } else {
            fprintf(stderr, "ovnha: skipping the log %s: %s\n", found.gl_pathv[i],
                    err.text);
        }
    }
    globfree(&found);
}

void ovnha_log_set_add_journal(struct ovnha_log_set *set)
{
    static const char *const argv[] = {"journalctl",
                                       "--quiet",
                                       "--since=-7d",
                                       "--output=short-iso-precise",
                                       "--lines=500000",
                                       "--unit=pacemaker",
                                       "--unit=corosync",
                                       "--unit=ovnha-*.scope",
                                       nullptr};
    FILE *text = capture(argv, &(struct ovnha_err){});

    if (text) {
        (void)add_text(set, text, set->limit);
    }
}

/* NUL ends a line too: copytruncate and power failures leave it.  A line that does not
 * fit is returned empty. */
static bool read_line(FILE *text, char line[OVNHA_LOG_LINE_MAX + 1])
{
    size_t n = 0;
    int c;

    for (; (c = getc_unlocked(text)) != EOF && c != '\n' && c != '\0'; n++) {
        line[MIN(n, OVNHA_LOG_LINE_MAX)] = (char)c;
    }
    line[n <= OVNHA_LOG_LINE_MAX ? n : 0] = '\0';
    return c != EOF || n > 0;
}

void ovnha_log_set_copy(const struct ovnha_log_set *set, FILE *out)
{
    char line[OVNHA_LOG_LINE_MAX + 1];

    for (const GSList *text = set->texts; text; text = text->next) {
        while (read_line(text->data, line)) {
            ovnha_filter_log_line(out, line);
        }
        if (ferror(text->data)) {
            fprintf(stderr, "ovnha: cannot read a log to its end: %s\n", strerror(errno));
        }
    }
}

void ovnha_log_set_clear(struct ovnha_log_set *set)
{
    for (const GSList *text = set->texts; text; text = text->next) {
        fclose(text->data);
    }
    g_clear_slist(&set->texts, nullptr);
}
