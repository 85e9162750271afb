/* SPDX-License-Identifier: Apache-2.0 */
/* What must hold where several histories meet.  These checks compare lines (world.h), so
 * they do not depend on the identities that the protocol code stores. */
#include "events.h"
#include "libovnha/protocol/history.h"

/* Whether an administrator has chosen `line`, and knew of `other` at that time. */
static bool overrules(const struct world *world, unsigned line, unsigned other)
{
    return line >= FIRST_CHOICE && has(world->overruled[line - FIRST_CHOICE], other);
}

/* A choice also discards the site's original line, of which a host may have lost every
 * trace.  Only another choice is protected from one that did not know of it. */
static bool may_replace(const struct world *world, unsigned line, unsigned other)
{
    if (line == other || overrules(world, line, other)) {
        return true;
    }
    return line >= FIRST_CHOICE && other < FIRST_CHOICE;
}

static bool has_generation(const struct host *host)
{
    return protocol_record(host->file)->generation;
}

/* The hosts among `hosts` whose records belong to `line`. */
static uint8_t find_side(const struct config *config, const struct world *world,
                         unsigned hosts, unsigned line)
{
    uint8_t set = 0;

    for (unsigned h = 0; h < config->n; h++) {
        const struct host *host = &world->host[h];

        set |=
            has(hosts, h) && has_generation(host) && line_of(host) == line ? bit(h) : 0;
    }
    return set;
}

/*
 * Safety.
 */

static const char *check_attach(const struct world *world, struct step step)
{
    const struct database *own = &world->host[step.a].memory;
    const unsigned source = world->host[step.b].memory.line;

    if (!own->marker || may_replace(world, source, own->line)) {
        return NULL;
    }
    if (source == FOREIGN_LINE) {
        return "foreign data overwrites the site's without a choice";
    }
    if (own->write && overrules(world, own->line, source)) {
        return "a write after the choice is lost to the history that it discarded";
    }
    return "a history is overwritten without a choice against it";
}

static bool is_line_served(const struct config *config, const struct world *world,
                           unsigned line)
{
    for (unsigned h = 0; h < config->n; h++) {
        if (world->host[h].role == ACTIVE && line_of(&world->host[h]) == line) {
            return true;
        }
    }
    return false;
}

static const char *check_receive(const struct config *config, const struct world *before,
                                 unsigned a, const struct world *after)
{
    const struct host *host = &before->host[a];
    const unsigned line = line_of(&after->host[a]);

    if (line == line_of(host) || !has_generation(host)) {
        return NULL;
    }
    const bool is_chosen = may_replace(before, line, line_of(host));

    if (host->role == ACTIVE && !is_chosen) {
        return "a foreign or discarded history stops the active host";
    }
    if (!is_chosen || is_line_served(config, before, line)) {
        return NULL;
    }
    if (host->role == ACTIVE) {
        return "a chosen history that no host serves stops the active host";
    }
    /* A later choice would have given up the write. */
    return host->memory.write && host->memory.line == line_of(host)
               ? "a write is given up for an earlier choice that no host serves"
               : NULL;
}

static bool has_unbroken(const struct config *config, const struct world *world,
                         unsigned hosts)
{
    for (unsigned h = 0; h < config->n; h++) {
        if (has(hosts, h) && is_unbroken(&world->host[h])) {
            return true;
        }
    }
    return false;
}

/* A line whose hosts have all booted has no proof that it is the site's. */
static const char *check_begin(const struct config *config, const struct world *world,
                               struct step step)
{
    const unsigned line = line_of(&world->host[step.a]);
    const unsigned reported = present(config, world, step.a) & ~(unsigned)step.c;
    const struct small_record *shared = protocol_record(world->cib[side(world, step.a)]);

    if (has_unbroken(config, world, find_side(config, world, reported, line))) {
        return NULL;
    }
    for (unsigned h = 0; h < config->n; h++) {
        const struct host *rival = &world->host[h];

        if (has(reported, h) && has_generation(rival) &&
            !may_replace(world, line, line_of(rival))) {
            return "a host is promoted although another history may be the site's";
        }
    }
    const bool is_intruder = line == FOREIGN_LINE && world->line != FOREIGN_LINE;

    return is_intruder && shared->generation && shared->line != FOREIGN_LINE
               ? "a foreign host is promoted although the CIB has the site's history"
               : NULL;
}

const char *check_lines(const struct config *config, const struct world *before,
                        struct step step, const struct world *after)
{
    if (step.event == ATTACH) {
        return check_attach(before, step);
    }
    if (step.event == RECEIVE) {
        return check_receive(config, before, step.a, after);
    }
    return step.event == BEGIN ? check_begin(config, before, step) : NULL;
}

/*
 * Availability.
 */

/* A generation that 1.3.0 has opened is related to a choice only by whether its author is
 * a voter there, which an admission changes. */
static bool may_be_ambiguous(const struct config *config, const struct world *world)
{
    return config->options & MIXED && world->choices;
}

/* Above all, the rule for forks must not apply to a promotion of the site. */
const char *check_relations(const struct config *config, const struct world *world)
{
    for (unsigned a = 0; a < config->n && !may_be_ambiguous(config, world); a++) {
        const struct host *host = &world->host[a];

        if (!host->on || host->daemon >= STOPPED || !has_generation(host)) {
            continue;
        }
        const struct rivals rivals = find_rivals(config, world, a);
        const bool is_own_cib =
            protocol_record(world->cib[side(world, a)])->line == line_of(host);

        if (find_side(config, world, rivals.hosts, line_of(host))) {
            return "a host takes another host of its history for a rival";
        }
        /* A real CIB does not overtake the reports, because both need Corosync. */
        if (is_own_cib && !world->silent && !shares_history(config, world, a)) {
            return "a host takes its own history in the CIB for another";
        }
    }
    return NULL;
}

/* `a` is active.  Only a host whose line was not overruled may need a reinit. */
static const char *check_replicas(const struct config *config, struct world *world,
                                  unsigned a)
{
    const unsigned line = line_of(&world->host[a]);
    /* A chosen host that finds the discarded history being served gives up the choice. */
    const bool keeps_choice =
        protocol_record(world->host[a].file)->history.origin != OVNHA_ORIGIN_FORK;

    (void)on_rewrite(config, world, (struct step){.a = (uint8_t)a});
    all_receive(config, world);
    for (unsigned h = 0; h < config->n; h++) {
        const struct step step = {.a = (uint8_t)h, .b = (uint8_t)a};
        const unsigned own = line_of(&world->host[h]);

        if (h == a || !world->host[h].on || on_attach(config, world, step)) {
            continue;
        }
        const bool is_overruled = keeps_choice && overrules(world, line, own);
        const bool is_superseded = own == line || is_overruled;

        if (is_superseded && !may_be_ambiguous(config, world)) {
            return "a superseded host does not replicate by itself";
        }
        if (!on_reinit(config, world, step) || !on_attach(config, world, step)) {
            return "a host of another history does not replicate after a reinit";
        }
    }
    return NULL;
}

static const char *check_choice(const struct config *config, struct world world,
                                unsigned a)
{
    if (!accept_loss(config, &world, (struct step){.a = (uint8_t)a})) {
        return "accept-loss is advised and refused";
    }
    all_receive(config, &world);
    if (!promote(config, &world, a, 0)) {
        return "a host cannot be promoted after accept-loss";
    }
    return check_replicas(config, &world, a);
}

/* After a permanent loss, status advises accept-loss by other rules than the verdict. */
const char *check_reunion(const struct config *config, struct world world,
                          size_t *refused)
{
    bool is_advised = false;

    all_receive(config, &world);
    for (unsigned h = 0; h < config->n; h++) {
        struct world served = world;

        if (promote(config, &served, h, 0)) {
            return check_replicas(config, &served, h);
        }
    }
    for (unsigned h = 0; h < config->n; h++) {
        const struct judgement judgement = judge(config, &world, h);
        const bool is_split = judgement.split && may_be_ambiguous(config, &world);

        if (judgement.may) {
            return "a promotable host cannot complete its promotion";
        }
        if (!judgement.awaits_choice && !is_split && !world.destroyed) {
            continue;
        }
        const char *violation = check_choice(config, world, h);

        if (violation) {
            return violation;
        }
        is_advised = true;
    }
    *refused += is_advised;
    return is_advised ? NULL : "all hosts are up, and neither a host nor a command helps";
}
