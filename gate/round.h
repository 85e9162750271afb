/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_GATE_ROUND_H
#define OVNHA_GATE_ROUND_H

#include <stdint.h>

#include "buffer.h"
#include "framer.h"

/* The confirmation protocol in one replica's session, without I/O.  README.md explains
 * why a round proves that the replica has written an epoch. */

/* A longer message is never the answer to a round, and is forwarded as it arrives. */
#define GATE_SHORT_MESSAGE 256

/* The longest database name whose monitor request can be recognized. */
#define GATE_MAX_DATABASE_NAME (GATE_TOKEN_SIZE - 5)

/* ovsdb-server's replication_run() takes up to this many messages before it acts on an
 * update that it failed to apply. */
#define GATE_REPLICA_BATCH 50

/* A reply to an inactivity probe, which ovsdb-server counts as activity and discards. */
#define GATE_IGNORED_MESSAGE "{\"id\":\"echo\",\"result\":0}"

/* With this message, which ovsdb-server also discards, a feeder promises to pass on each
 * answer of its replica only after a flush. */
#define GATE_FLUSH_PROMISE         "\"ovnha-flushes\""
#define GATE_FLUSH_PROMISE_MESSAGE "{\"id\":\"echo\",\"result\":" GATE_FLUSH_PROMISE "}"

/* The results of two more such messages begin with these words, and continue with the
 * number of an announcement.  The first also has its text. */
#define GATE_ANNOUNCEMENT "ovnha-state"
#define GATE_RECEIPT      "ovnha-stored"

/* Queues a request that a replica answers only after it has written everything before it.
 * `id` is JSON. */
void gate_ask_for_confirmation(struct gate_buffer *to_replica, const char *id);

enum gate_stage {
    GATE_IDLE,
    GATE_ASKED_SERVER,
    GATE_ASKED_BOTH,     /* the server has sent nothing since the early request */
    GATE_ANSWERED_EARLY, /* the same, and the replica has answered it */
    GATE_ASKED_REPLICA,  /* the server has answered */
};

struct gate_direction {
    struct gate_framer framer;
    struct gate_buffer *output;
    struct gate_buffer inserted; /* waits for the end of the current message */
    bool streaming; /* a part of the current message is in the output already */
    size_t head_length;
    char head[GATE_SHORT_MESSAGE];
};

struct gate_round {
    struct gate_direction from_replica, from_server;
    char monitor_params[GATE_TOKEN_SIZE]; /* how the monitor request's params start */
    struct gate_token monitor_id;         /* of the unanswered monitor request */
    bool monitoring;
    bool flushes; /* the peer has sent GATE_FLUSH_PROMISE_MESSAGE */
    enum gate_stage stage;
    uint64_t asked, confirmed; /* epochs */

    /* Of the echo requests, as JSON.  The last is empty without an early request. */
    char server_id[24], replica_id[24], early_id[24];
    char void_id[24]; /* of the early request before that, whose answer may be late */

    /* The caller sets the first if the round should start again with a later epoch, once
     * the server has answered.  Each round does so at most once. */
    bool should_restart, has_restarted;

    /* The server's messages since its last answer to a round, and before that answer. */
    uint64_t n_updates, n_previous_updates;

    uint64_t announced; /* the number of the last announcement, or 0 */
    bool has_receipt;   /* for that one */
};

void gate_round_init(struct gate_round *round, const char *database,
                     struct gate_buffer *to_replica, struct gate_buffer *to_server);

/* These forward their input, except for the answers to a round.  They return false if the
 * input is not JSON-RPC, and the session must then be closed.  A round must not start
 * within a message of the replica. */
bool gate_round_from_replica(struct gate_round *round, const char *bytes, size_t size);
bool gate_round_from_server(struct gate_round *round, const char *bytes, size_t size);

bool gate_round_can_start(const struct gate_round *round, uint64_t epoch);

/* The nonces must be unpredictable.  The replica never sees the first, and sees the
 * second only after all updates of `epoch`, so it cannot confirm early. */
void gate_round_start(struct gate_round *round, uint64_t epoch, uint64_t server_nonce,
                      uint64_t replica_nonce);

/* A server may write an update to all other clients before it answers.  The replica can
 * meanwhile be asked to confirm what it has so far.  That answer counts only if the
 * server's answer is its next message.  Otherwise it has cost the replica a flush, so the
 * first function returns false while rounds have several updates, except after a
 * restart. */
bool gate_round_should_ask_early(const struct gate_round *round);
void gate_round_ask_early(struct gate_round *round, uint64_t nonce);

/* Whether the server has sent only a part of a message. */
bool gate_round_is_in_message(const struct gate_round *round);

/* These send the gate's own messages to the replica, between two of the server.  The
 * first empties `messages`, and the second sends an inactivity probe. */
void gate_round_insert(struct gate_round *round, struct gate_buffer *messages);
void gate_round_probe(struct gate_round *round);

/* Likewise sends an announcement. */
void gate_round_announce(struct gate_round *round, uint64_t number, const char *text);

void gate_round_clear(struct gate_round *round);

#endif
