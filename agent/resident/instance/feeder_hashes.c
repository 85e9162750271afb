/* SPDX-License-Identifier: Apache-2.0 */
/* Has this node's files hashed in advance for the key of each node (feeder/README.md). */
#include "private.h"

#include <string.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <nettle/base64.h>
#include <qb/qblog.h>

#include <ovnha/text.h>

#include "agent/host/database/file_stamp.h"
#include "agent/host/service/feeder_process.h"

/* A smaller file is hashed in less than a tenth of a second. */
#define LARGE_BYTES 5000000

/* The pause after a run: a fixed time, plus a multiple of the run's CPU time. */
#define PAUSE_MS     10000
#define PAUSE_FACTOR 50

#define EXPIRY_MS 600000

/* The data is the CPU time in milliseconds. */
static enum ovnha_result keep(const struct ovnha_task_call *call)
{
    const struct resident_hashes *hashes = call->aux;
    const enum ovnha_result result = ovnha_feeder_keep_hashes(
        hashes->context, hashes->i, hashes->slot, hashes->key, call->fd, call->err);
    struct rusage used = {0};

    (void)getrusage(RUSAGE_CHILDREN, &used);
    *(ovnha_msec *)call->data = (used.ru_utime.tv_sec + used.ru_stime.tv_sec) * 1000 +
                                (used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1000;
    return result;
}

static const struct ovnha_task_class keep_task = {
    .name = "ovnha-hashes", .run = keep, .data_size = sizeof(ovnha_msec)};

/* While this node's relay resumes or is busy, it needs the CPUs. */
static void refresh(struct resident *r, struct resident_hashes *hashes)
{
    const char *path = r->context->paths.file[hashes->i];
    const bool is_busy =
        ovnha_feeders_find_relay(r) && strcmp(ovnha_feeders_relay_state(r), "ready") != 0;
    struct stat file;

    if (r->instance->hashing || !ovnha_deadline_passed(hashes->due, ovnha_now()) ||
        is_busy || stat(path, &file) != 0 || file.st_size < LARGE_BYTES) {
        return;
    }
    const uint64_t stamp = ovnha_file_stamp(path);

    if (stamp != hashes->stamp &&
        ovnha_task_start(&r->instance->hasher, &keep_task, hashes, NULL) == OVNHA_OK) {
        r->instance->hashing = hashes;
        hashes->stamp = stamp;
    }
}

/* A relay's feeder chooses its key.  A replica's feeder takes that of slot 0. */
json_t *ovnha_feeders_relay_keys(const struct resident *r)
{
    const struct resident_feeder *relay = ovnha_feeders_find_relay(r);
    json_t *keys = json_object();

    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        const char *key = relay && relay->i == i ? ovnha_feeder_text(relay, "key")
                          : r->context->params.resync == OVNHA_RESYNC_FULL
                              ? ""
                              : r->instance->own_key;

        if (key[0]) {
            json_object_set_new(keys, db_name(r, i), json_string(key));
        }
    }
    return keys;
}

/* Slot 0 is for this node.  Returns 0 if the others are taken. */
static size_t find_slot(const struct resident_hashes *slots, uint32_t nodeid)
{
    size_t unused = 0;

    for (size_t k = HASHES_MAX - 1; k > 0; k--) {
        if (slots[k].nodeid == nodeid) {
            return k;
        }
        unused = slots[k].key[0] ? unused : k;
    }
    return unused;
}

void ovnha_feeder_hashes_hear(struct resident *r, const json_t *message, uint32_t nodeid,
                              bool is_own)
{
    const json_t *keys = json_object_get(json_object_get(message, "beat"), "relay-keys");

    for (size_t i = 0; keys && i < r->instance->facts.settings.n_dbs; i++) {
        const char *key = json_string_value(json_object_get(keys, db_name(r, i)));
        const size_t k = is_own ? 0 : find_slot(r->instance->hashes[i], nodeid);
        struct resident_hashes *hashes = &r->instance->hashes[i][k];

        if (!key || (k == 0 && !is_own)) {
            continue;
        }
        if (strcmp(key, hashes->key) != 0) {
            *hashes = (struct resident_hashes){.context = r->context,
                                               .i = i,
                                               .slot = k,
                                               .nodeid = nodeid,
                                               .due = hashes->due};
            ovnha_text_copy(hashes->key, sizeof hashes->key, key);
        }
        hashes->heard_at = ovnha_now();
        refresh(r, hashes);
    }
}

/* An earlier daemon may have left a file in any slot. */
static void expire(struct resident *r, size_t i, size_t k)
{
    struct resident_hashes *hashes = &r->instance->hashes[i][k];

    if (!hashes->heard_at) {
        hashes->heard_at = ovnha_now();
    } else if (ovnha_deadline_passed(hashes->heard_at + EXPIRY_MS, ovnha_now())) {
        ovnha_feeder_remove_hashes(r->context, i, k);
        *hashes = (struct resident_hashes){0};
    }
}

void ovnha_feeder_hashes_run(struct resident *r)
{
    struct ovnha_task_outcome outcome;
    ovnha_msec cpu_ms;
    uint8_t key[16];

    if (!r->instance->own_key[0] && getrandom(key, sizeof key, 0) == sizeof key) {
        base64_encode_raw(r->instance->own_key, sizeof key, key);
    }
    if (ovnha_task_take(&r->instance->hasher, &outcome, &cpu_ms)) {
        if (outcome.result != OVNHA_OK) {
            qb_log(LOG_INFO, "others will resume more slowly from this node: %s",
                   outcome.err.text);
        }
        r->instance->hashing->due = ovnha_now() + PAUSE_MS + PAUSE_FACTOR * cpu_ms;
        r->instance->hashing = NULL;
    }
    for (size_t i = 0; i < r->instance->facts.settings.n_dbs; i++) {
        for (size_t k = 0; k < HASHES_MAX; k++) {
            expire(r, i, k);
        }
    }
}
