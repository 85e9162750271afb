/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_REPORT_COLLECT_H
#define OVNHA_CLI_REPORT_COLLECT_H

#include <ovnha/deadline.h>

#define OVNHA_REPORT_INDEX "contents.txt"

struct ovnha_report_order {
    const char *directory; /* for the files; it exists */
    const char *resource;  /* NULL for the only one */
    ovnha_msec deadline;   /* no program runs after it */
    int stop_fd;           /* nor once this can be read */
};

/* Writes the files of a report, and lists them in OVNHA_REPORT_INDEX with whatever went
 * wrong.  A file is filtered as it is written, so the directory never holds a secret.
 * Returns false if a file could not be written. */
bool ovnha_report_collect(const struct ovnha_report_order *order);

#endif
