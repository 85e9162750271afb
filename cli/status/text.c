/* SPDX-License-Identifier: Apache-2.0 */
/* Colours and sizes in the text output. */
#include "text.h"

#include "cli/base/terminal.h"

enum ovnha_style ovnha_text_style(enum ovnha_severity severity)
{
    return severity == OVNHA_FINE       ? OVNHA_GREEN
           : severity == OVNHA_CRITICAL ? OVNHA_RED
                                        : OVNHA_YELLOW;
}

void ovnha_text_put(FILE *out, bool colour, enum ovnha_style style, const char *text)
{
    static const char *const codes[] = {[OVNHA_BOLD] = "\033[1m",
                                        [OVNHA_GREEN] = "\033[32m",
                                        [OVNHA_YELLOW] = "\033[33m",
                                        [OVNHA_RED] = "\033[31m"};

    if (colour && style != OVNHA_PLAIN) {
        ovnha_terminal_control(out, codes[style]);
        fputs(text, out);
        ovnha_terminal_control(out, "\033[0m");
    } else {
        fputs(text, out);
    }
}

struct ovnha_size_text ovnha_text_size(double bytes)
{
    static const char *const units[] = {"B", "kB", "MB", "GB", "TB"};
    struct ovnha_size_text size;
    size_t unit = 0;

    for (; bytes >= 999.5 && unit + 1 < sizeof units / sizeof units[0]; unit++) {
        bytes /= 1000;
    }
    snprintf(size.text, sizeof size.text, unit && bytes < 9.95 ? "%.1f %s" : "%.0f %s",
             bytes, units[unit]);
    return size;
}
