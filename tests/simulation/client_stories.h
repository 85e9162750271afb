/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_SIMULATION_CLIENT_STORIES_H
#define OVNHA_TESTS_SIMULATION_CLIENT_STORIES_H

#include "clients.h"
#include "stories.h"

/* What client_stories.c shares with move_stories.c. */

#define CLIENT_STORY(name) VARIED_STORY(name, 0, tear_down_clients)
#define CLIENT_STORY_IN(variations, name)                                                \
    VARIED_STORY(name, variations, tear_down_clients)

/* Whether the active node reports a port as not served. */
bool is_critical(void);
/* Lets the time pass.  Each move is a demotion and a promotion. */
unsigned moves_in(ovnha_msec ms);
/* Bans the other hosts until `target` accepts writes. */
void switch_to(struct host *target);

#endif
