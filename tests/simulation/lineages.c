/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks where each database comes from, and what administrators have chosen. */
#include "lineages.h"

#include "disks.h"
#include "stories.h"

#define LINEAGES_MAX 32

static struct lineage {
    bool is_of_test_cluster;
    uint32_t discarded; /* a set of lineages */
    bool includes[WRITES_MAX];
} lineages[LINEAGES_MAX];

static int n_lineages;
static bool is_in_test_cluster;
static json_t *generations; /* the lineage of each, by UUID */

void begin_lineages(void)
{
    memset(lineages, 0, sizeof lineages);
    n_lineages = 1;
    is_in_test_cluster = false;
    json_decref(generations);
    generations = json_object();
}

int lineage_of(const struct host *host)
{
    return host->copy[0].lineage;
}

int lineage_of_state(const struct ovnha_repl_state *state)
{
    return (int)json_integer_value(json_object_get(generations, state->generation.uuid));
}

/* A message takes time, so the first host with a generation is the one that opened it. */
void note_generations(void)
{
    for (size_t i = 0; i < n_hosts; i++) {
        const struct resident *r = hosts[i].helper;
        const char *uuid = r ? r->sync->record.generation.uuid : "";

        if (uuid[0] && !json_object_get(generations, uuid)) {
            json_object_set_new(generations, uuid, json_integer(lineage_of(&hosts[i])));
        }
    }
}

void note_write(const struct host *host, int n)
{
    lineages[lineage_of(host)].includes[n] = true;
}

bool includes_write(int lineage, int n)
{
    return lineages[lineage].includes[n];
}

bool discards(int chosen, int other)
{
    return lineages[chosen].discarded >> other & 1;
}

bool is_foreign(int lineage)
{
    return lineages[lineage].is_of_test_cluster && !is_in_test_cluster;
}

static void assign(struct host *host, int lineage)
{
    for (size_t i = 0; i < DATABASES; i++) {
        host->copy[i].lineage = lineage;
        flush_database(host, i);
    }
}

/* Returns a new lineage that continues the host's databases. */
static int branch(const struct host *host)
{
    assert_true(n_lineages < LINEAGES_MAX);
    for (int n = 0; n < WRITES_MAX; n++) {
        lineages[n_lineages].includes[n] =
            host->copy[0].write[n] && host->copy[1].write[n];
    }
    return n_lineages++;
}

/*
 * Test clusters.
 */

void enter_test_cluster(void)
{
    const int lineage = branch(&hosts[0]);

    lineages[lineage].is_of_test_cluster = is_in_test_cluster = true;
    for (size_t i = 0; i < n_hosts; i++) {
        assign(&hosts[i], lineage);
    }
}

void leave_test_cluster(void)
{
    is_in_test_cluster = false;
}

/*
 * Choices.
 */

static uint32_t with_discarded(int lineage)
{
    return 1U << lineage | lineages[lineage].discarded;
}

static uint32_t find_in_state(const struct ovnha_repl_state *state)
{
    return state->generation.uuid[0] ? with_discarded(lineage_of_state(state)) : 0;
}

/* An administrator cannot discard a lineage of which the cluster shows no sign. */
static uint32_t find_visible(const struct host *console)
{
    uint32_t visible = find_in_state(&console->shared);

    for (size_t i = 0; i < n_hosts; i++) {
        const struct host *host = &hosts[i];

        if (host->helper && is_reached(console, host)) {
            visible |= with_discarded(lineage_of(host));
            visible |= find_in_state(&host->helper->sync->record);
        }
    }
    return visible;
}

/* The command can fail after it has stored the choice, so its answer does not tell. */
bool accept_loss(struct host *host)
{
    const uint32_t visible = find_visible(host);
    const struct ovnha_repl_state *state = &host->helper->sync->record;

    json_decref(ask_helper(host, "ovnha/accept-loss", ""));
    if (!state->generation.uuid[0]) {
        return false;
    }
    if (json_object_get(generations, state->generation.uuid)) {
        return false;
    }
    const int lineage = branch(host);

    lineages[lineage].discarded = visible;
    lineages[lineage].is_of_test_cluster = is_in_test_cluster;
    assign(host, lineage);
    note_generations();
    return true;
}
