/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_FEEDER_RESUME_H
#define OVNHA_FEEDER_RESUME_H

#include <stdio.h>

#include "compare.h"
#include "fetch.h"
#include "gate/framer.h"
#include "ledger.h"
#include "reply.h"
#include "scan.h"

/* One resume, from the replica's monitor request until it has written the differences.
 * README.md explains the steps.  This reads files, but no socket or clock. */

enum feeder_step {
    FEEDER_HASHING,
    FEEDER_ASKING,     /* for the answer to a question */
    FEEDER_MONITORING, /* waiting for the monitor's reply */
    FEEDER_SELECTING,
    FEEDER_READY, /* the differences are final */
    FEEDER_REPLYING,
    FEEDER_CONFIRMING, /* waiting for the replica */
    FEEDER_VERIFYING,
    FEEDER_RESUMED,
    FEEDER_FAILED,
};

enum feeder_method { FEEDER_BY_COMPARING, FEEDER_BY_FETCHING, FEEDER_BY_SENDING_ALL };

/* A reason why another attempt would fail too. */
enum feeder_failure {
    FEEDER_TRANSIENT,
    FEEDER_DAMAGED,
    FEEDER_MISMATCH,
    FEEDER_UNUSABLE,
    FEEDER_NEEDS_RELOAD, /* although nothing is wrong */
};

/* Final from FEEDER_READY on. */
struct feeder_summary {
    enum feeder_method method;
    dev_t device;
    ino_t inode;
    off_t offset;
    size_t rows, fetched;
    bool is_kept; /* the replica's hashes */
    struct feeder_changes changes;
};

/* The same for a session and its resume.  All of this must remain valid. */
struct feeder_config {
    const char *path, *database;
    const struct feeder_ledger *ledger; /* or NULL; with one, `path` is only a name */
    const char *hashes;                 /* the stem of the kept hashes, or NULL */
    bool hold, full;
    struct gate_buffer *to_active, *to_replica;
};

struct feeder_resume {
    struct feeder_config config;
    json_t *request; /* the replica's */
    enum feeder_step step;
    struct feeder_summary summary;
    enum feeder_failure failure; /* with FEEDER_FAILED, like `err` */
    struct ovnha_err err;

    struct feeder_file file;
    struct feeder_rows rows;
    struct feeder_scan scan;
    struct feeder_compare compare;
    struct feeder_fetch fetch;
    struct feeder_reply reply;
    unsigned n_attempts;
    bool has_monitor; /* the server has accepted it, and it has not been canceled */
    bool is_reading;  /* a message; no other may be passed meanwhile */

    FILE *spool;                /* the active server's messages */
    struct json_extent message; /* the last one in `spool` */
};

struct feeder_resume *feeder_resume_new(const struct feeder_config *config,
                                        json_t *request, json_t *active_schema,
                                        const char *server_id);
void feeder_resume_free(struct feeder_resume *resume);

/* Does a small amount of work.  Returns false if there was none to do. */
bool feeder_resume_work(struct feeder_resume *resume);

/* Whether a message of the active server is for the resume.  It is then passed in one or
 * more parts, which are consumed, followed by feeder_resume_receive().  Neither may be
 * called from FEEDER_READY on. */
bool feeder_resume_claims(const struct gate_token *members);
void feeder_resume_store(struct feeder_resume *resume, struct gate_buffer *part);
void feeder_resume_receive(struct feeder_resume *resume,
                           const struct gate_token *members);

/* Ends FEEDER_READY. */
void feeder_resume_apply(struct feeder_resume *resume);

/* Returns whether this message of the replica ends FEEDER_CONFIRMING. */
bool feeder_resume_confirm(struct feeder_resume *resume,
                           const struct gate_token *members);

#endif
