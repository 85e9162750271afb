/* SPDX-License-Identifier: Apache-2.0 */
#include "job_text.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ovnha/text.h>

#include "libovnha/rules/forced_promotion.h"
#include "libovnha/rules/job_plan.h"

#define N(array) (sizeof(array) / sizeof((array)[0]))

/* One word that a line may contain, and the member that it sets. */
struct word {
    const char *key;
    bool *flag;
    char *text; /* at least OVNHA_REINIT_ID_SIZE bytes */
    /* An enum's values in their order, separated by spaces. */
    const char *values;
    unsigned *choice;
};

static bool choose(const char *values, const char *value, unsigned *choice)
{
    for (unsigned i = 0; *values; i++) {
        const size_t length = strcspn(values, " ");

        if (length == strlen(value) && strncmp(values, value, length) == 0) {
            *choice = i;
            return true;
        }
        values += length + (values[length] == ' ');
    }
    return false;
}

static bool take_word(const struct word *words, size_t n, const char *key,
                      const char *value)
{
    for (const struct word *word = words; word < words + n; word++) {
        if (strcmp(word->key, key) != 0) {
            continue;
        }
        if (word->flag) {
            *word->flag = true;
            return !value;
        }
        return value &&
               (word->text ? ovnha_text_copy(word->text, OVNHA_REINIT_ID_SIZE, value)
                           : choose(word->values, value, word->choice));
    }
    return false;
}

static bool take_job_word(struct ovnha_facts *job, const char *key, const char *value)
{
    struct ovnha_forced_facts *promotion = &job->promotion;

    job->disk.errnum = EIO; /* of disk=failed */
    const struct word words[] = {
        {"synchronous", .flag = &job->synchronous},
        {"recovered", .flag = &job->has_recovered},
        {"guarded-peers", .flag = &job->has_guarded_peers},
        {"moved", .text = job->moved_directory},
        {"nb-gate-obstacle", .text = job->db[0].gate_obstacle.text},
        {"sb-gate-obstacle", .text = job->db[1].gate_obstacle.text},
        {"sb-port-reassigned", .flag = &job->db[1].has_reassigned_port},
        {"nb-wider", .flag = &job->db[0].resync.is_wider},
        {"nb-feeder", .flag = &job->db[0].resync.has_feeder},
        {"unstarted-daemon", .flag = &job->barred.all},
        {"disk", .values = "works slow hung failed", .choice = &job->disk.state},
        {"disk-path", .text = job->disk.path},
        {"can-vote", .flag = &job->disk.can_vote},
        {"blocks-promotion", .flag = &job->disk.blocks_promotion},
        {"manual", .flag = &promotion->is_manual},
        {"active", .values = "retired unheard serving",
         .choice = &promotion->active_state},
        {"reinit", .text = job->reinit.request},
        {"local-state", .flag = &job->reinit.has_local_state},
        {"cib-state", .flag = &job->reinit.state.is_known},
        {"promotion-complete", .flag = &job->reinit.state.promotion_is_complete},
        {"in-sync", .flag = &job->reinit.state.self_is_in_sync},
    };

    if (strcmp(key, "sb-large") == 0) {
        job->db[1].resync = (struct ovnha_resync_facts){.is_guarded = true,
                                                        .bytes = OVNHA_RESUME_MIN_BYTES};
        return !value;
    }
    if (strcmp(key, "barred") == 0) {
        job->barred.n = 1;
        return value && ovnha_text_copy(job->barred.node[0], OVNHA_NODE_SIZE, value);
    }
    if (strncmp(key, "port-", 5) == 0 && promotion->n_probes < OVNHA_PEER_PROBES_MAX) {
        struct ovnha_peer_probe *probe = &promotion->probe[promotion->n_probes++];

        ovnha_text_copy(probe->node, sizeof probe->node, key + 5);
        return value && choose("- closed open unreachable", value, &probe->port);
    }
    return take_word(words, N(words), key, value);
}

static bool take_step_word(struct ovnha_step_facts *step, const char *key,
                           const char *value)
{
    static const char conversions[] = "none emptied unreadable upgrade other";
    const struct word words[] = {
        {"synchronous", .flag = &step->synchronous},
        {"gate", .flag = &step->has_gate},
        {"resync", .values = "auto incremental full", .choice = &step->resync.mode},
        {"guarded", .flag = &step->resync.is_guarded},
        {"feeder", .flag = &step->resync.has_feeder},
        {"wider", .flag = &step->resync.is_wider},
        {"suspect", .flag = &step->resync.is_suspect},
        {"probe-fails", .flag = &step->resync.probe_failed},
        {"feeder-fails", .flag = &step->feeder_failed},
        {"role-changed", .flag = &step->role_changed},
        {"clients-open", .values = "unknown no yes", .choice = &step->clients_open},
        {"leftover", .values = conversions, .choice = &step->leftover.kind},
        {"leftover-problem", .text = step->leftover.problem.text},
        {"predicted", .values = conversions, .choice = &step->predicted.kind},
        {"converted", .values = conversions, .choice = &step->converted.kind},
        {"problem", .text = step->converted.problem.text},
        {"file", .values = "intact replaced torn damaged no-schema unreadable",
         .choice = &step->file},
        {"tail", .values = "none empty data", .choice = &step->tail},
        {"misreads", .values = "nothing values record", .choice = &step->misreading},
        {"history", .flag = &step->has_history},
        {"skipped-record", .flag = &step->skipped_record},
        {"fatal", .values = "none unserved served", .choice = &step->fatal},
        {"only-copy", .flag = &step->is_only_copy},
        {"lacks-data", .flag = &step->lacks_data},
        {"launch-fails", .flag = &step->has_failed},
    };

    if (strcmp(key, "bytes") == 0 && value) {
        step->resync.bytes = strtoull(value, NULL, 10);
        return true;
    }
    return take_word(words, N(words), key, value);
}

static const char *const keys[] = {"database nb:", "database sb:", "job:"};

#define JOB_KEY 2

static size_t find_key(const char *line)
{
    size_t k = 0;

    while (k < N(keys) && strncmp(line, keys[k], strlen(keys[k])) != 0) {
        k++;
    }
    return k;
}

bool job_text_is(const char *line)
{
    return find_key(line) < N(keys);
}

bool job_text_take(struct job_text *text, char *line, char complaint[OVNHA_ERR_SIZE])
{
    static const struct ovnha_conversion_facts versions = {.from = "1.0.0",
                                                           .to = "2.0.0"};
    const size_t k = find_key(line);
    char *rest;

    if (k >= JOB_KEY) {
        memset(&text->job, 0, sizeof text->job);
    } else {
        text->step[k] = (struct ovnha_step_facts){.path = "FILE",
                                                  .damage = {"DAMAGE"},
                                                  .predicted = versions,
                                                  .converted = versions};
    }
    for (char *word = strtok_r(line + strcspn(line, ":") + 1, " ", &rest); word;
         word = strtok_r(NULL, " ", &rest)) {
        char *value = word;
        const char *key = strsep(&value, "=");

        if (!(k >= JOB_KEY ? take_job_word(&text->job, key, value)
                           : take_step_word(&text->step[k], key, value))) {
            snprintf(complaint, OVNHA_ERR_SIZE, "cannot understand '%s'", key);
            return false;
        }
    }
    return true;
}

static enum ovnha_peer_port stated_port(const struct ovnha_forced_facts *stated,
                                        const char *node)
{
    for (size_t k = 0; k < stated->n_probes; k++) {
        if (strcmp(stated->probe[k].node, node) == 0) {
            return stated->probe[k].port;
        }
    }
    return OVNHA_PEER_CLOSED;
}

static void gather_promotion(const struct ovnha_facts *stated, struct ovnha_facts *facts)
{
    struct ovnha_forced_facts *promotion = &facts->promotion;

    promotion->n_probes = 0;
    memset(&promotion->cluster, 0, sizeof promotion->cluster);
    if (ovnha_forced_promotion_wants_cluster(facts) &&
        stated_port(&stated->promotion, facts->recorded_active) == OVNHA_PEER_OPEN) {
        promotion->cluster = stated->promotion.cluster;
    }
    for (const char *node = ovnha_forced_promotion_wants_probe(facts); node;
         node = ovnha_forced_promotion_wants_probe(facts)) {
        struct ovnha_peer_probe *probe = &promotion->probe[promotion->n_probes++];

        ovnha_text_copy(probe->node, sizeof probe->node, node);
        probe->port = stated_port(&stated->promotion, node);
    }
}

void job_text_gather(const struct job_text *text, struct ovnha_facts *facts)
{
    const struct ovnha_facts *job = &text->job;

    facts->synchronous = job->synchronous;
    facts->has_recovered = job->has_recovered;
    facts->has_guarded_peers =
        job->has_guarded_peers && ovnha_job_wants_guarded_peers(facts);
    memcpy(facts->moved_directory, job->moved_directory, sizeof job->moved_directory);
    memcpy(facts->db, job->db, sizeof job->db);
    facts->barred = job->barred;
    facts->disk = job->disk;
    facts->promotion = job->promotion;
    facts->reinit = job->reinit;
    gather_promotion(&text->job, facts);
    const unsigned gates = ovnha_job_wants_gate_checks(facts);

    for (size_t i = 0; i < facts->settings.n_dbs; i++) {
        if (!(gates & 1U << i)) {
            facts->db[i].gate_obstacle.text[0] = '\0';
        }
    }
}
