/* SPDX-License-Identifier: Apache-2.0 */
#ifndef TESTS_POLICY_JOB_TEXT_H
#define TESTS_POLICY_JOB_TEXT_H

#include <ovnha/facts.h>

#include "libovnha/rules/step_facts.h"

/* The lines of a case that state the facts of a job and its substeps (README.md). */

struct job_text {
    struct ovnha_facts job; /* only what a "job:" line states */
    struct ovnha_step_facts step[OVNHA_DB_MAX];
};

bool job_text_is(const char *line);

/* Takes such a line, and modifies it.  Returns false after setting `complaint`. */
bool job_text_take(struct job_text *text, char *line, char complaint[OVNHA_ERR_SIZE]);

/* Adds the stated facts that the agent would gather for `facts`. */
void job_text_gather(const struct job_text *text, struct ovnha_facts *facts);

#endif
