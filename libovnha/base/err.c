/* SPDX-License-Identifier: Apache-2.0 */
/* Results for programs, a sentence for people. */
#include <ovnha/err.h>

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <ovnha/text.h>

#include "printable.h"

const char *ovnha_result_to_str(enum ovnha_result result)
{
    static const char *const names[] = {"ok",      "timeout",  "unavailable", "lost",
                                        "refused", "protocol", "invalid",     "missing",
                                        "system",  "conflict"};

    return (size_t)result < sizeof names / sizeof names[0] ? names[result] : "?";
}

/* A text becomes an exit reason: one line of readable UTF-8.  Servers answer
 * with texts of several lines, and a cut may fall into a character; both are
 * put right here, in the one place where every text is born. */

/* `args` may be what is in `text`. */
OVNHA_PRINTF(2, 0)
static void print(char text[OVNHA_ERR_SIZE], const char *format, va_list args)
{
    char longer[OVNHA_ERR_SIZE + 1]; /* its end tells whether a character is cut */
    size_t length = vsnprintf(longer, sizeof longer, format, args) < 0
                        ? 0
                        : ovnha_text_cut(longer, OVNHA_ERR_SIZE - 1);

    while (length > 0 && (unsigned char)longer[length - 1] <= ' ') {
        length--;
    }
    ovnha_text_copy(text, length + 1, longer);
    ovnha_make_printable(text);
}

enum ovnha_result ovnha_fail(struct ovnha_err *err, enum ovnha_result result,
                             const char *format, ...)
{
    va_list args;

    if (err) {
        va_start(args, format);
        print(err->text, format, args);
        va_end(args);
    }
    return result;
}

enum ovnha_result ovnha_fail_errno(struct ovnha_err *err, int errnum, const char *format,
                                   ...)
{
    char reason[128];
    va_list args;

    if (err) {
        va_start(args, format);
        print(err->text, format, args);
        va_end(args);
        (void)ovnha_fail(err, OVNHA_ERR_SYSTEM, "%s: %s", err->text,
                         strerror_r(errnum, reason, sizeof reason));
    }
    return OVNHA_ERR_SYSTEM;
}

void ovnha_err_wrap(struct ovnha_err *err, const char *format, ...)
{
    char context[OVNHA_ERR_SIZE];
    va_list args;

    if (err) {
        va_start(args, format);
        print(context, format, args);
        va_end(args);
        (void)ovnha_fail(err, OVNHA_OK, "%s: %s", context, err->text);
    }
}
