/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps control characters out of standard output and standard error. */
#include "terminal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <glib.h>

#include "libovnha/base/printable.h"

struct filter {
    FILE *to;
    GString *pending; /* between two writes, the start of a character */
};

static bool is_controlling;

/* The length without a character that the next write may complete. */
static size_t complete_length(const GString *text)
{
    const char *end = text->str + text->len,
               *last = g_utf8_find_prev_char(text->str, end);
    const bool is_cut =
        last && *last && g_utf8_get_char_validated(last, end - last) == (gunichar)-2;

    return is_cut ? (size_t)(last - text->str) : text->len;
}

static void write_printable(FILE *to, const char *bytes, size_t size)
{
    g_autofree char *text = g_strndup(bytes, size);

    for (char *part = text; *part;) {
        char *end = part + strcspn(part, "\n\t");
        const char separator = *end;

        *end = '\0';
        ovnha_make_printable(part);
        fputs(part, to);
        if (!separator) {
            break;
        }
        putc(separator, to);
        part = end + 1;
    }
}

static ssize_t write_filtered(void *cookie, const char *bytes, size_t size)
{
    struct filter *filter = cookie;

    if (is_controlling) {
        fwrite(bytes, 1, size, filter->to);
    } else {
        g_string_append_len(filter->pending, bytes, (gssize)size);
        const size_t length = complete_length(filter->pending);

        write_printable(filter->to, filter->pending->str, length);
        g_string_erase(filter->pending, 0, (gssize)length);
    }
    return fflush(filter->to) == 0 && !ferror(filter->to) ? (ssize_t)size : 0;
}

static int close_filter(void *cookie)
{
    struct filter *filter = cookie;
    const int result = fclose(filter->to);

    g_string_free(filter->pending, true);
    g_free(filter);
    return result;
}

static FILE *open_filter(struct filter *filter, FILE *to, cookie_close_function_t *end)
{
    *filter = (struct filter){to, g_string_new("")};
    FILE *out = fopencookie(
        filter, "w", (cookie_io_functions_t){.write = write_filtered, .close = end});

    if (!out) {
        abort();
    }
    return out;
}

FILE *ovnha_terminal_filter(FILE *to)
{
    return open_filter(g_new(struct filter, 1), to, close_filter);
}

void ovnha_terminal_protect(void)
{
    static struct filter output, errors; /* until the process ends */

    /* Each write is then one system call, and cannot mix with another process's. */
    setvbuf(stderr, nullptr, _IOFBF, BUFSIZ);
    stdout = open_filter(&output, stdout, nullptr);
    stderr = open_filter(&errors, stderr, nullptr);
    setvbuf(stdout, nullptr, isatty(STDOUT_FILENO) ? _IOLBF : _IOFBF, BUFSIZ);
    setvbuf(stderr, nullptr, _IONBF, 0);
}

void ovnha_terminal_control(FILE *out, const char *text)
{
    fflush(out);
    is_controlling = true;
    fputs(text, out);
    fflush(out);
    is_controlling = false;
}
