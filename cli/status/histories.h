/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_STATUS_HISTORIES_H
#define OVNHA_CLI_STATUS_HISTORIES_H

#include "cli/view/overview.h"

/* What `ovnha status` reports when the nodes or the CIB have different histories. */

void ovnha_find_other_histories(const struct ovnha_overview *o, struct ovnha_findings *f);

/* For the preview of `ovnha reinit`: a note if the node is held or may be. */
void ovnha_find_discarded_history(const struct ovnha_overview *o, const char *name,
                                  struct ovnha_findings *f);

/* Prints a paragraph that compares the histories, if they differ (histories_text.c). */
void ovnha_print_histories(FILE *out, const struct ovnha_overview *o);

struct ovnha_history_words {
    char text[OVNHA_OVERVIEW_TEXT];
};

/* "node1, node2" */
struct ovnha_history_words ovnha_history_nodes(const struct ovnha_overview *o,
                                               size_t group);

/* "last served at TIME; holds 2 logical switches, 1 logical router, 1.2 MB" */
struct ovnha_history_words ovnha_history_contents(const struct ovnha_overview_node *node);

#endif
