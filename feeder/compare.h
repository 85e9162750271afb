/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_COMPARE_H
#define OVNHA_FEEDER_COMPARE_H

#include "question.h"

/* The replica's side of a comparison: asks the questions, and marks the rows that must be
 * fetched. */

/* Initialize the question's `id`, `server` and `key`, and leave the rest zero. */
struct feeder_compare {
    struct feeder_question question; /* `buckets` are those that are yet to be listed */
    struct feeder_buckets different;
    char *open;     /* the question that has no answer yet, or NULL */
    json_t *answer; /* that is yet to be evaluated, or NULL */
    unsigned n_lists;
};

enum feeder_verdict {
    FEEDER_NEEDS_MONITOR, /* start the monitor, and then call feeder_compare_list() */
    FEEDER_ASKED_AGAIN,
    FEEDER_COMPARED,
    FEEDER_RETRY, /* call feeder_compare_start() again */
    FEEDER_FETCH_ALL,
};

/* Asks for the sums.  `size` is that of the replica's file. */
void feeder_compare_start(struct feeder_compare *compare, off_t size);
void feeder_compare_list(struct feeder_compare *compare);

/* Takes the answer to the open question, and ignores any other.  NULL stands for an
 * answer that will not come. */
void feeder_compare_receive(struct feeder_compare *compare, const char *text);

/* `rows` must have the hashes of the whole file.  `why` explains the last two verdicts.
 */
enum feeder_verdict feeder_compare_evaluate(struct feeder_compare *compare,
                                            struct feeder_rows *rows,
                                            struct ovnha_err *why);

void feeder_compare_free(struct feeder_compare *compare);

#endif
