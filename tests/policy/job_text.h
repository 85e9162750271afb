/* SPDX-License-Identifier: Apache-2.0 */
#ifndef TESTS_POLICY_JOB_TEXT_H
#define TESTS_POLICY_JOB_TEXT_H

#include "libovnha/rules/job_facts.h"
#include "libovnha/rules/step_facts.h"

/* The lines of a case that state private facts (README.md). */

struct job_text {
    struct ovnha_job_facts job; /* without `base` */
    struct ovnha_step_facts step[OVNHA_DB_MAX];
};

bool job_text_is(const char *line);

/* Takes such a line, and modifies it.  Returns false after setting `complaint`. */
bool job_text_take(struct job_text *text, char *line, char complaint[OVNHA_ERR_SIZE]);

/* Sets `facts` to `base` and to the private facts that the agent would gather for it. */
void job_text_gather(const struct job_text *text, const struct ovnha_facts *base,
                     struct ovnha_job_facts *facts);

#endif
