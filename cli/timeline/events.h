/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_TIMELINE_EVENTS_H
#define OVNHA_CLI_TIMELINE_EVENTS_H

#include <libxml/tree.h>

#include <ovnha/facts.h>

#include "cli/base/stamp.h"

/* What happened, from the lines of logs and from the history of operations in the CIB.
 *
 * An operation is an event with a beginning and an end; everything else is a moment. What
 * a log says of an operation is finer than what the CIB says (whole seconds, the last of
 * each kind only); ovnha_events_settle() leaves one event of it. */

#define OVNHA_LOG_WORD OVNHA_NODE_SIZE

/* No line of interest is longer, and matching a line against formats takes a power of its
 * length. */
#define OVNHA_LOG_LINE_MAX 4096

/* That a node is lost, as other nodes notice it. */
enum ovnha_event_loss {
    OVNHA_LOSS_NONE,
    OVNHA_LOSS_TOKEN,  /* somebody is: the membership that follows says who */
    OVNHA_LOSS_LINK,   /* it is not heard on a link, or its fencing has failed */
    OVNHA_LOSS_LEFT,   /* it has left */
    OVNHA_LOSS_QUORUM, /* it says so of itself: its partition has no quorum */
};

/* That the clients of an active node cannot write, or now can. */
enum ovnha_event_wait { OVNHA_WAIT_NONE, OVNHA_WAIT_BEGINS, OVNHA_WAIT_ENDS };

#define OVNHA_EVENT_TEXT 400
#define OVNHA_EVENT_LOST 256

/* Kinds of events, beside those of the agent's lines: ovnha_line_kind_to_str(). */
#define OVNHA_EVENT_SIGN      "sign"      /* something was noticed */
#define OVNHA_EVENT_GRAPH     "graph"     /* Pacemaker has computed what to do */
#define OVNHA_EVENT_OPERATION "operation" /* start, stop, promote, demote, notify */

struct ovnha_event {
    const char *kind;
    int64_t from, to;  /* milliseconds since the epoch */
    int64_t earliest;  /* when it may have begun: the CIB has whole seconds, and a
                        * missing token is reported later */
    size_t sequence;   /* in the order of reading */
    bool cause;        /* may be what a role change came from */
    bool detail;       /* of interest to few */
    bool ends_service; /* clients are not served from then on, if they were */
    bool serves;       /* clients are let in */
    bool restarted;    /* a restart in place is over */
    bool fences;       /* the node in `lost` has been fenced */
    bool repeated;     /* another event tells the same */
    char host[OVNHA_LOG_WORD];
    char text[OVNHA_EVENT_TEXT];
    enum ovnha_event_wait wait;
    enum ovnha_event_loss loss;
    char lost[OVNHA_EVENT_LOST]; /* of which nodes: names, or corosync's ids */
    char joined[OVNHA_LOG_WORD]; /* the node that has become a member, or "" */
    /* By the record, or by who follows it: */
    char active[OVNHA_LOG_WORD];  /* "": nobody, or it does not say */
    char attempt[OVNHA_LOG_WORD]; /* who attempts to take its place; "": nobody */
    /* Of an operation, else "": */
    char resource[OVNHA_LOG_WORD];
    char action[64];
    bool failed;
    bool of_cib; /* from the CIB: whole seconds */
    bool open;   /* its end is not known */
    bool executed; /* the executor has logged its start */
    size_t next_latest; /* see `latest` */
};

/* Begins as {0}, with the resource's name; free(event). */
struct ovnha_events {
    char resource[OVNHA_LOG_WORD]; /* whose story it is */
    char bundle[OVNHA_LOG_WORD];   /* that contains the resource, or "" */
    bool is_synchronous;           /* by the CIB */
    size_t n_addresses;            /* resources that bring up virtual addresses */
    char address[8][OVNHA_LOG_WORD];
    size_t n_nodes; /* of the cluster, as the CIB or a log names them */
    struct {
        char id[OVNHA_LOG_WORD]; /* corosync's */
        char name[OVNHA_LOG_WORD];
    } node[OVNHA_NODES_MAX];
    size_t n;
    size_t size;
    struct ovnha_event *event;
    /* A list of the last logged event of each host, resource and action.  A link is an
     * index plus 1, or 0 at the end. */
    size_t latest;
};

/* First of all: the name of a resource that brings up a virtual address. */
void ovnha_events_add_address(struct ovnha_events *events, const char *resource);
bool ovnha_events_has_address(const struct ovnha_events *events, const char *resource);

/* A line may be about anything; what has nothing to do with this is passed over, and so
 * is a line of more than OVNHA_LOG_LINE_MAX bytes. */
void ovnha_events_add_line(struct ovnha_events *events, const char *line, time_t now);

/* The history of operations in the CIB, which may be NULL. */
void ovnha_events_add_cib(struct ovnha_events *events, const xmlDoc *cib);

/* In order of time, each once; to be called when everything was added. */
void ovnha_events_settle(struct ovnha_events *events);

/* Whether it is an operation of that kind of our resource that has succeeded. */
bool ovnha_event_is(const struct ovnha_events *events, const struct ovnha_event *event,
                    const char *action);

bool ovnha_event_starts_address(const struct ovnha_events *events,
                                const struct ovnha_event *event);

/* Whether it is a sign that this node is lost. */
bool ovnha_event_is_loss_of(const struct ovnha_events *events,
                            const struct ovnha_event *event, const char *node);

/*
 * How a log fills the list.
 */

/* One line of Pacemaker's detail log (where the agent writes, too), of corosync's, of
 * syslog or of the journal. */
struct ovnha_log_entry {
    struct ovnha_stamp stamp;
    char host[OVNHA_LOG_WORD];
    char program[OVNHA_LOG_WORD]; /* "pacemaker-execd", "ovndb-servers(NAME)", ... */
    const char *text;             /* points into the line */
};

/* `now`: as ovnha_stamp_read() wants it.  False: this is no line of a log. */
bool ovnha_log_entry_parse(const char *line, time_t now, struct ovnha_log_entry *entry);

/* The new event, until the next. */
struct ovnha_event *ovnha_events_add_text(struct ovnha_events *events, const char *kind,
                                          const struct ovnha_log_entry *entry);

void ovnha_events_add_node(struct ovnha_events *events, const char *id, const char *name);

/* What a log says of an operation; one that is not ours is passed over. */
void ovnha_events_begin(struct ovnha_events *events, const struct ovnha_log_entry *entry,
                        const char *resource, const char *action);
void ovnha_events_end(struct ovnha_events *events, const struct ovnha_log_entry *entry,
                      const char *resource, const char *action, bool failed);
/* `result`: "ok", or what is wrong. */
void ovnha_events_note_result(struct ovnha_events *events,
                              const struct ovnha_log_entry *entry, const char *resource,
                              const char *action, const char *result);

#endif
