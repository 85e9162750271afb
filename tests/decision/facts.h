/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_DECISION_FACTS_H
#define OVNHA_TESTS_DECISION_FACTS_H

#include "libovnha/protocol/role_decision.h"

#define LINE_SIZE 512

/* The facts of a case, and the memory of its node.  README.md describes the text. */
struct scene {
    struct ovnha_role_facts facts;
    struct ovnha_role_memory memory;
    struct ovnha_repl_state record;
    struct ovnha_repl_state newer; /* what the other nodes store, if it exists */
    struct ovnha_promotion_facts replication;
    struct ovnha_order_facts order;
    char text[8][LINE_SIZE]; /* to which the facts point */
    size_t n_texts;
};

void scene_init(struct scene *scene);
/* Applies the words of the line `key`, which it changes.  Returns the first word that it
 * does not know, or NULL. */
const char *scene_apply(struct scene *scene, const char *key, char *words);
/* Publishes the score if the decision says so. */
void scene_decide(struct scene *scene, struct ovnha_role_decision *decision);

/* The test's copy of role_decision.c calls this for each row that it considers. */
bool row_applies(const char *name, bool applies);

#endif
