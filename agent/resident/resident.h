/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_AGENT_RESIDENT_RESIDENT_H
#define OVNHA_AGENT_RESIDENT_RESIDENT_H

#include "state.h"

/* The resident helper: what must be awake between a resource's operations.
 *
 * It watches the servers of its node, quorum, and the helpers of the other nodes; keeps
 * the record; and publishes the score that the record gives this copy.  It decides
 * nothing itself: ovnha_judge(), ovnha_next_duty() and ovnha_eligibility() do.  The agent
 * speaks to it through its control socket.
 *
 * Below is what its files do for each other: each calls those above it. */

/* phase.c: questions about this copy by the last look, which change nothing. */
enum resident_phase ovnha_resident_phase(const struct resident *r);
const char *ovnha_resident_phase_to_str(enum resident_phase phase);

enum resident_activity {
    RESIDENT_PUBLISH_SCORE,
    RESIDENT_CHANGE_RECORD,
    RESIDENT_WRITE_ATTRIBUTES, /* for people: each costs a transition of Pacemaker */
    RESIDENT_N_ACTIVITIES,
};

bool ovnha_resident_may(const struct resident *r, enum resident_activity activity);
bool ovnha_resident_is_serving(const struct resident *r);
/* A promote operation is under way. */
bool ovnha_resident_is_promoting(const struct resident *r);
/* It did when all its servers last answered, and since then one says nothing.  Once a
 * move has begun, who is in sync is the handover's business. */
bool ovnha_resident_is_silent(const struct resident *r);
/* Either: a silent one is busy, or stands still, and the others acknowledge what they are
 * sent. */
bool ovnha_resident_may_acknowledge(const struct resident *r);
/* Whether clients may be able to write here: to the active, or to one that is being
 * promoted, which is remembered as the active only when that is done. */
bool ovnha_resident_may_write(const struct resident *r);
/* A server of the active is being started again in place. */
bool ovnha_resident_is_restarting(const struct resident *r);
/* Servers of the active die just now: nothing is to be said of it before it is decided
 * what becomes of that. */
bool ovnha_resident_is_dying(const struct resident *r);
/* Whether this node may act as one of a quorate partition: when it is, or when the
 * cluster's no-quorum-policy is ignore. */
enum ovnha_tristate ovnha_resident_quorum(const struct resident *r);
/* Why a server here cannot write any more, or this helper no record; "": they can. */
const char *ovnha_resident_write_trouble(const struct resident *r);

/* peer.c: the other nodes. */
/* One that is a member and may never have been heard: NULL when there is no room. */
struct resident_peer *ovnha_resident_add_peer(struct resident *r, const char *node);
/* NULL when it has never been heard.  As strchr(3) does, it leaves to the caller what may
 * be changed. */
struct resident_peer *ovnha_resident_peer(const struct resident *r, const char *node);
/* Whether it is this node, or its helper is heard. */
bool ovnha_resident_is_there(const struct resident *r, const char *node);
/* Whoever said in his last beat that he serves, and has not gone since; or NULL. */
const struct resident_peer *ovnha_resident_serving_peer(const struct resident *r);
/* Whether corosync sees the node, with a helper or without. */
bool ovnha_resident_is_cluster_member(const struct resident *r, uint32_t nodeid);

/* wake.c: the turns of the loop. */
/* Something has happened lately, and its consequences are to be seen. */
bool ovnha_resident_is_stirred(const struct resident *r);
/* Have the loop take a turn soon, once, when what has come is taken in. */
void ovnha_resident_wake(struct resident *r);
/* At each turn: whether it has been so for `ms`.  *since is when that began; 0: it is not
 * so. */
bool ovnha_resident_lasts(ovnha_msec *since, bool is_so, int ms);
/* Whoever waits there is answered, and waits no more.  To refuse nobody is fine. */
void ovnha_resident_reply(struct ovnha_request **waiting, const char *text);
void ovnha_resident_refuse(struct ovnha_request **waiting, const char *why);

/* watch.c: wakes the loop when a server that was looked at ends, or northd, and when an
 * address of this host appears or goes. */
void ovnha_resident_watch_servers(struct resident *r);
void ovnha_resident_watch_northd(struct resident *r, pid_t pid);
/* Whether the process, which was watched, is not there any more; or was never watched. */
bool ovnha_resident_has_ended(const struct resident *r, pid_t pid);
enum ovnha_result ovnha_resident_watch_addresses(struct resident *r,
                                                 struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_resident_watch_end(struct resident *r);

/* nodes.c: r->configured: which nodes the cluster has, online or not, and what they are
 * called. */
/* They are known afterwards.  OVNHA_ERR_UNAVAILABLE when there is no corosync here. */
enum ovnha_result ovnha_resident_know_nodes(struct resident *r,
                                            struct ovnha_err *err) OVNHA_MUST_USE;
/* A node has said what it is called. */
void ovnha_resident_learn_name(struct resident *r, uint32_t nodeid, const char *name);
/* Something suggests that there are others than before. */
void ovnha_resident_look_up_nodes(struct resident *r);
void ovnha_resident_forget_nodes(struct resident *r);

/* policy.c: what the cluster's configuration says, read ahead. */
void ovnha_resident_read_policy(struct resident *r);
/* The same where it is due: the active reads it every few seconds. */
void ovnha_resident_keep_policy(struct resident *r);
/* Without the CIB: by the file that Pacemaker has saved since it last answered. */
void ovnha_resident_read_saved_policy(struct resident *r);
/* As the CIB has it now; while that does not answer, as it was last known. */
bool ovnha_resident_is_managed(struct resident *r);
/* Only a first start asks: a node with a record needs none. */
void ovnha_resident_read_former_active(struct resident *r);

/* placement.c: where copies may run and be promoted.  Pacemaker's scheduler is asked by a
 * child, and only while somebody is awaited who may never come. */
void ovnha_resident_keep_placement(struct resident *r);
/* Somebody came or went. */
void ovnha_resident_placement_changed(struct resident *r);

/* members.c: who may have a copy, and who of the record's members is known to be off. */
/* Look whether one was removed from the cluster, while it is absent. */
void ovnha_resident_keep_members(struct resident *r);
/* Somebody came or went. */
void ovnha_resident_members_changed(struct resident *r);
void ovnha_resident_all_nodes(const struct resident *r, struct ovnha_voters *nodes);
/* ... without those on which Pacemaker never runs a copy. */
void ovnha_resident_candidates(const struct resident *r, struct ovnha_voters *nodes);
/* Ask for those that are absent, where something depends on it. */
void ovnha_resident_look_for_absent(struct resident *r);

#define OVNHA_MACHINE_SIZE 64

/* identity.c: which member of the record this node is, by an id that lies beside the
 * record.
 *
 * A host that is renamed keeps it, and so does a disk that is put into another machine in
 * the place of the old one.  A disk that was copied has the id of a node that goes on
 * without it: that gets an id of its own. */
/* Read the id, or make one for good.  `machine` tells machines apart, as their firmware
 * has it; "" where that says nothing. */
void ovnha_resident_load_id(struct resident *r, const char *machine);
void ovnha_machine(char machine[OVNHA_MACHINE_SIZE]);
/* Another node says that it has this id, too: one of the two makes another one, and never
 * the active. */
void ovnha_resident_hear_id(struct resident *r, const char *node, const char *id,
                            bool serves);
/* Of a generation, an attachment or a barrier. */
void ovnha_resident_make_uuid(char text[OVNHA_UUID_SIZE]);
/* The name under which the record knows this node, if it had another one; or "". */
const char *ovnha_resident_former_name(const struct resident *r);

/* marks.c: our keys in the root rows of the own databases. */
/* Takes `operations`; the results are the caller's, NULL after a failure. */
enum ovnha_result ovnha_resident_transact(struct resident *r, size_t i,
                                          json_t *operations, json_t **results,
                                          struct ovnha_err *err) OVNHA_MUST_USE;
/* In every database. */
enum ovnha_result ovnha_resident_write_marker(struct resident *r, const char *uuid,
                                              const char *parent,
                                              struct ovnha_err *err) OVNHA_MUST_USE;
/* That this copy has all there will ever be of r->handover.completed_in. */
enum ovnha_result ovnha_resident_write_complete(struct resident *r,
                                                struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_resident_write_token(struct resident *r, const char *node,
                                             const char *uuid,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_resident_write_barrier(struct resident *r,
                                               struct ovnha_err *err) OVNHA_MUST_USE;
/* What the own copy makes of rows that came after a barrier. */
enum ovnha_result ovnha_resident_digest_tail(struct resident *r, size_t i, json_t *rows,
                                             char digest[OVNHA_TAIL_DIGEST_SIZE],
                                             struct ovnha_err *err) OVNHA_MUST_USE;
/* ... and of all that it has. */
enum ovnha_result ovnha_resident_digest_all(struct resident *r, size_t i,
                                            char digest[OVNHA_TAIL_DIGEST_SIZE],
                                            struct ovnha_err *err) OVNHA_MUST_USE;

/* tails.c: what clients wrote after a barrier, compared between nodes. */
void ovnha_resident_tails_clear(struct ovnha_tails *tails);
/* [[ROWS, DIGEST] of every database], or [] while they are not known. */
json_t *ovnha_resident_tails_to_json(const struct ovnha_tails *tails);
/* False for what is no such thing. */
bool ovnha_resident_tails_read(json_t *json, struct ovnha_tails *tails);
/* All rows of each database: whoever has the same needs no barrier. */
bool ovnha_resident_tails_are_all(const struct ovnha_tails *tails);
/* Of the own copy, which is read-only, into r->handover.tails. */
void ovnha_resident_read_tails(struct resident *r);
/* Whether the own copy has those of another one. */
bool ovnha_resident_holds_tails(struct resident *r, const struct ovnha_tails *tails);

/* Helpers of another protocol are not understood; a rolling upgrade meets them. */
#define RESIDENT_PROTOCOL 5

/* tell.c: tells the group all about this node, always everything: the last message from a
 * node is all there is to know of it, and none depends on an earlier one.  hear.c hears
 * them. */
void ovnha_resident_tell(struct resident *r);

/* lag.c: how far each replica is behind the active. */
/* max_lag, or the least that can be told from the exchange of positions. */
ovnha_msec ovnha_resident_stall_limit(const struct resident *r);
/* At each turn; `is_beat` once a second.  Sets each partner's `within_lag`. */
void ovnha_resident_measure_lag(struct resident *r, bool is_beat);
/* {NODE: MS} of the replicas that are measured. */
json_t *ovnha_resident_lag_to_json(const struct resident *r);
/* Keep replicas as lagging in `opened`, which r->promotion has just led to: after a restart
 * in place or a switchover, and no other promotion. */
void ovnha_resident_carry_replicas(struct resident *r, struct ovnha_record *opened);
/* Make a lagging node wait while a node with more writes may still be promoted. */
void ovnha_resident_defer_if_lagging(struct resident *r,
                                     struct ovnha_candidacy_verdict *verdict);

/* beat.c: once a second helpers tell each other how far they have read. */
void ovnha_resident_load_withdrawal(struct resident *r);
/* Sample before each look, beat after it. */
void ovnha_resident_sample_streams(struct resident *r);
void ovnha_resident_beat(struct resident *r);
void ovnha_resident_tell_beat(struct resident *r); /* now, whether or not one is due */
/* What the record says of this copy's last attachment does not hold any more. */
void ovnha_resident_withdraw(struct resident *r, const char *why);
void ovnha_resident_forget_streams(struct resident *r); /* an attachment begins */
/* False for a message that is no beat. */
bool ovnha_resident_hear_beat(struct resident *r, uint32_t nodeid, json_t *message);
void ovnha_resident_note_members(struct resident *r, const uint32_t *member, size_t n);
/* A beat with something else beside it: a helper that does not know that takes the beat
 * and leaves the rest, as it should.  Takes the reference. */
void ovnha_resident_beat_with(struct resident *r, const char *key, json_t *value);

/* record.c: the record on this node's disk and in the CIB. */
void ovnha_resident_load_record(struct resident *r);
/* Read the CIB, and obey what it has; r->shared is what it was after a failure. */
enum ovnha_result ovnha_resident_read_shared(struct resident *r,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
/* Make the record `fresh` everywhere, or say why not: a revision of this node's record;
 * or, for what a promotion records, in the place of just what r->shared says. */
enum ovnha_result ovnha_resident_change_record(struct resident *r,
                                               const struct ovnha_full_record *fresh,
                                               struct ovnha_err *err) OVNHA_MUST_USE;
enum ovnha_result ovnha_resident_replace_record(struct resident *r,
                                                const struct ovnha_full_record *fresh,
                                                struct ovnha_err *err) OVNHA_MUST_USE;
/* The same for the end of a promotion: enough nodes have promised to keep no other one,
 * so this does not wait for the CIB. */
enum ovnha_result ovnha_resident_open_record(struct resident *r,
                                             const struct ovnha_full_record *fresh,
                                             struct ovnha_err *err) OVNHA_MUST_USE;
/* As ovnha_resident_change_record(), for what only adds to who may be promoted: while the
 * CIB lacks a promotion that has just been opened, it gets this with that. */
enum ovnha_result ovnha_resident_add_to_record(struct resident *r,
                                               const struct ovnha_full_record *fresh,
                                               struct ovnha_err *err) OVNHA_MUST_USE;
/* Obey a record that someone else made, when it supersedes this node's; `served`: its
 * active says so itself. */
void ovnha_resident_obey_record(struct resident *r, const struct ovnha_full_record *full,
                                bool served);
/* The active puts its record into the CIB, where that has an older one. */
void ovnha_resident_assert_record(struct resident *r);
/* The same, when the CIB may lack a record that this node has made; and the disk gets what
 * it did not take before. */
void ovnha_resident_share_record(struct resident *r);

/* unbroken.c: whether the host has lost power since the copy was confirmed. */
void ovnha_resident_load_unbroken(struct resident *r);
void ovnha_resident_set_unbroken(struct resident *r, bool unbroken);
/* Tell the others when this copy becomes a candidate before which copies that lost power
 * give way, or is none any more. */
void ovnha_resident_update_candidate(struct resident *r);

/* files.c: the database files.  Nothing here waits for the disk. */
enum ovnha_result ovnha_resident_keep_files(struct resident *r,
                                            struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_resident_watch_files(struct resident *r);
json_t *ovnha_resident_files_to_json(const struct resident *r);
/* Whether these are the files that this node held: looked at when the helper begins, and
 * forgotten when the copy is confirmed or chosen. */
void ovnha_resident_check_replaced_files(struct resident *r);
/* Whether a server was started on a damaged file (host/file_recovery.h). */
void ovnha_resident_load_damage_ban(struct resident *r);
void ovnha_resident_accept_files(struct resident *r);
/* The same for a node that serves.  Its servers may have been running since before the
 * files were replaced, so they rewrite them first. */
void ovnha_resident_accept_served_files(struct resident *r);

/* look.c: looks at the own servers and their marks, and follows the attachment: from the
 * first look at sessions with the active to the first look without. */
void ovnha_resident_look(struct resident *r);
/* The same for a turn of the loop: an idle daemon keeps marks that cannot have changed. */
void ovnha_resident_look_routinely(struct resident *r);

/* attributes.c: what crm_mon and alerts show of the record.  Nothing is decided by it. */
void ovnha_resident_note_awaited(struct resident *r,
                                 const struct ovnha_candidacy_verdict *verdict);
/* Those that have changed, by a child, once all is calm. */
void ovnha_resident_write_attributes(struct resident *r);
/* They are written again, and so is the score.  They may have been lost with a Pacemaker
 * that has begun anew, and what an operation did may deserve another score. */
void ovnha_resident_publish_anew(struct resident *r);
/* The active's clients would be refused when its certificate ends, and after a move those
 * of the next one: so all nodes know of each. */
void ovnha_resident_watch_certificate(struct resident *r);

/* judge.c: whether this copy may be promoted. */
/* The facts of the record's rules.  They point to what they are made of. */
void ovnha_resident_judgement_facts(const struct resident *r,
                                    struct ovnha_judgement_facts *facts);
void ovnha_resident_duty_facts(const struct resident *r, struct ovnha_duty_facts *facts);
/* After a look: whether it was in sync, with quorum, ever since. */
void ovnha_resident_live_through(struct resident *r);
/* The verdict is in r->facts.lineage. */
void ovnha_resident_judge(struct resident *r);
/* The same by what is there now, not at the last look. */
void ovnha_resident_judge_anew(struct resident *r);
/* All that a start and the commands of `ovnha` want to know of it. */
json_t *ovnha_resident_judgement_to_json(struct resident *r);

/* aside.c: copies that were overwritten.  `ovnha-helper set-aside` settles what becomes
 * of them. */
/* Its pid, which the caller waits for; 0: it cannot be started, which was logged. */
pid_t ovnha_resident_start_settling(const struct resident *r);
void ovnha_resident_settle_aside(struct resident *r);
void ovnha_resident_leave_aside(struct resident *r);

/* clients.c: the active tells the other helpers who its clients are, and the next active
 * wakes them once it listens at the address. */
void ovnha_resident_join_clients(struct resident *r);
void ovnha_resident_leave_clients(struct resident *r);
void ovnha_resident_keep_clients(struct resident *r);
/* The address is here, and clients wait until the servers listen there. */
bool ovnha_resident_awaits_clients(const struct resident *r);

/* where.c: who is the active, and where clients reach its databases, for programs that
 * wait for a change (libovnha's ovnha/watch.h). */
/* Answered once there is something else to say than `known`: at once, if that is "". */
void ovnha_resident_say_where(struct resident *r, struct ovnha_request *request,
                              const char *known);
/* Answers those for whom something has changed. */
void ovnha_resident_tell_where(struct resident *r);
/* Nobody waits any more: this helper ends. */
void ovnha_resident_end_where(struct resident *r);

/* answer.c: what this node says of itself when it is asked how it is. */
json_t *ovnha_resident_answer_to_json(const struct resident *r);
/* When and why it was promoted last, r->change: noted as the generation is opened, and
 * read back when a helper begins. */
void ovnha_resident_note_change(struct resident *r);
void ovnha_resident_load_change(struct resident *r);

/* inquiry.c: how all nodes are, for `ovnha status`: asked of the group when somebody
 * wants it, and answered within a second by whoever can. */
/* `judged` is this node's own judgement; the reference is taken. */
void ovnha_resident_inquire(struct resident *r, struct ovnha_request *request,
                            json_t *judged);
/* False for a message that is no part of it, nor of `ovnha verify` (verify.h). */
bool ovnha_resident_hear_inquiry(struct resident *r, uint32_t nodeid, json_t *message);
void ovnha_resident_forget_inquiry(struct resident *r);

/* handover.c: a planned move.  Write a barrier and wait for the replicas; then,
 * read-only, record who holds it and all that came after it. */
void ovnha_resident_raise_barrier(struct resident *r, struct ovnha_request *request);
void ovnha_resident_hand_over(struct resident *r, struct ovnha_request *request);
void ovnha_resident_check_handover(struct resident *r);
bool ovnha_resident_awaits_handover(const struct resident *r);

/* promote.c: a promotion's two records, each answered when it counts. */
void ovnha_resident_attempt(struct resident *r, struct ovnha_request *request);
void ovnha_resident_open(struct resident *r, struct ovnha_request *request);
void ovnha_resident_check_promotion(struct resident *r);

/* renew.c: a new generation of the active, without a move: attempted, then opened. */
void ovnha_resident_renew(struct resident *r, struct ovnha_request *request);
void ovnha_resident_renew_open(struct resident *r, struct ovnha_request *request);

/* stale_attempt.c: the active node outbids an attempt that was abandoned. */
void ovnha_resident_replace_stale_attempt(struct resident *r);

/* accept.c: a person's choice of this node's copy. */
void ovnha_resident_accept_loss(struct resident *r, struct ovnha_request *request);
/* What would be said against it, or "". */
void ovnha_resident_object_to_loss(struct resident *r, struct ovnha_request *request);

/* job.c: the one thing that the helper has in hand.
 *
 * Pacemaker's calls wait (calls.c); a job is what is under way: one of them, or something
 * that the helper does by itself.  Its plan is cut into parts (host/operation.h). Workers
 * do what may block, and this loop goes on; the parts that are about the record the
 * helper does itself.  Nobody else changes the servers meanwhile, but for a copy that has
 * to turn read-only at once (read_only.c). */
/* For the workers' memory. */
enum ovnha_result ovnha_resident_share_job_memory(struct resident *r,
                                                  struct ovnha_err *err) OVNHA_MUST_USE;
/* Whether one can begin. */
bool ovnha_resident_is_idle(struct resident *r);
/* The same for what the helper does by itself: not while the agent stops all. */
bool ovnha_resident_may_begin(struct resident *r);
/* Begin one; `environment` is borrowed until it is over.  False: another is under way. */
bool ovnha_resident_begin_job(struct resident *r, enum resident_job_kind kind,
                              const struct ovnha_operation *operation,
                              json_t *environment, resident_job_over *over);
/* The same for what the helper does by itself.  False, too, when an operation waits that
 * does not need this first. */
bool ovnha_resident_begin_own_job(struct resident *r, enum resident_job_kind kind,
                                  enum ovnha_action action, int ms,
                                  resident_job_over *over);
/* At each turn: what takes too long to be recorded has failed. */
void ovnha_resident_keep_job(struct resident *r);
/* Something else is due: it fails, and what its plan has for that is still done. */
void ovnha_resident_cancel_job(struct resident *r);
/* At once, and nothing more is done: whoever calls this sees to the servers. */
void ovnha_resident_abort_job(struct resident *r);
void ovnha_resident_release_job(struct resident *r);

/* restart.c: a server of the active has died: start it again in place, or leave it to the
 * score.  Meanwhile nothing else changes the record or publishes. */
void ovnha_resident_recover(struct resident *r);
/* The active has turned read-only for want of quorum, and Pacemaker has not demoted it:
 * when quorum is back, it becomes writable again in place, by a generation of its own. */
void ovnha_resident_await_quorum(struct resident *r);
void ovnha_resident_resume(struct resident *r);

/* read_only.c: turning read-only without Pacemaker: quorum is lost, corosync is gone,
 * another node was promoted since, or what is acknowledged cannot be recorded. */
enum ovnha_result ovnha_resident_stop_serving(struct resident *r, const char *why,
                                              struct ovnha_err *err) OVNHA_MUST_USE;
/* The same; a failure is logged. */
void ovnha_resident_turn_read_only(struct resident *r, const char *why);
void ovnha_resident_yield_to_successor(struct resident *r);
/* The helper ends, but not before its copy is read-only: at every turn of the loop. */
void ovnha_resident_lose_corosync(struct resident *r);
void ovnha_resident_stop_without_corosync(struct resident *r);

/* score.c: the promotion score: what the rule says of this copy, and its publication. */
/* It is written again later: while partitions merge it may get lost. */
void ovnha_resident_repeat_score(struct resident *r);
/* By a child: attrd may take its time. */
void ovnha_resident_publish_if_changed(struct resident *r);

/* northd.c: ovn-northd between operations: started again when it has ended, hangs, or is
 * not what it is to be. */
void ovnha_resident_keep_northd(struct resident *r);
/* One that should work here says nothing for now, and does not hang: in a large network
 * it computes for half a minute.  It is to be let be. */
bool ovnha_resident_northd_computes(const struct resident *r);
/* By what it said last; one that computes is what it is to be. */
enum ovnha_northd_status ovnha_resident_northd_status(const struct resident *r);
void ovnha_resident_release_northd(struct resident *r);

/* follow.c: when a replica turns to the active by itself. */
/* Another node was promoted.  True: this copy is only to be held now, and follows when it
 * is its turn; a notification that waited for that would hold up the address, where that
 * comes after the promotion.  False: there is nothing to wait for. */
bool ovnha_resident_load_later(struct resident *r);
/* It is held until then: a monitor must not make it follow out of turn. */
bool ovnha_resident_waits_to_load(const struct resident *r);
void ovnha_resident_keep_load_order(struct resident *r);
/* The active is there and does not get anything through to this replica: corosync may
 * have gone over to another link by itself, and replication does not. */
void ovnha_resident_keep_link(struct resident *r);

/* calls.c: what Pacemaker calls for.  The OCF program asks for it, waits, and says what
 * it came to.
 *
 * One call after the other becomes a job.  What the helper does by itself meanwhile is
 * waited for, or cancelled, as it fits the operation; and what has died is seen to first.
 */
/* {"action", "deadline", "environment"}; answered with {"code", "reason"}, or refused
 * when the OCF program is to do it alone. */
void ovnha_resident_take_call(struct resident *r, struct ovnha_request *request,
                              const char *text);
/* Let go of the servers, for a stop; answered when no worker is at them. */
void ovnha_resident_let_go(struct resident *r, struct ovnha_request *request);
/* At each turn, after what has died was seen to. */
void ovnha_resident_keep_calls(struct resident *r);

/* upkeep.c: what the active does for the record; ovnha_next_duty() says what. */
/* One task a look: each is seen to have worked before the next.  Whether to look again
 * soon: not after a failure, which mostly lasts. */
bool ovnha_resident_keep_up(struct resident *r);
/* Someone removed the marker by hand: it comes back. */
void ovnha_resident_restore_marker(struct resident *r);

/* hear.c: takes in what the helper of another node tells, or that it is gone. */
void ovnha_resident_hear(struct resident *r, uint32_t nodeid, json_t *message);
void ovnha_resident_lose(struct resident *r, uint32_t nodeid);

/* corosync.c: quorum, the members of the cluster, and the group of the helpers.  From
 * here on the loop wakes up when one changes, and when another helper says something. */
enum ovnha_result ovnha_resident_watch_quorum(struct resident *r,
                                              struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_resident_check_ring(struct resident *r);
void ovnha_resident_leave_quorum(struct resident *r);
enum ovnha_result ovnha_resident_join(struct resident *r,
                                      struct ovnha_err *err) OVNHA_MUST_USE;

/* exit.c: the helper's end: not before the record can do without it, but not long after
 * it was asked to go. */
void ovnha_resident_begin_exit(struct resident *r, struct ovnha_request *request);
/* Ends the loop when it is time. */
void ovnha_resident_check_exit(struct resident *r);

/* loop.c: what is done at every turn, and when the next one is. */
/* Look at everything, and do what follows from it. */
void ovnha_resident_turn(struct resident *r);

/* commands.c: the commands of the control socket; doc/architecture.md has a table of
 * them. `aux` is the struct resident. */
void ovnha_resident_command(struct ovnha_request *request, const char *method,
                            const char *argument, void *aux);

/* resident.c: its beginning and end. */
/* Begin it; its loop is still to be run, and may be stopped then by itself. */
enum ovnha_result ovnha_resident_new(const struct ovnha_invocation *invocation,
                                     struct resident **opened,
                                     struct ovnha_err *err) OVNHA_MUST_USE;
void ovnha_resident_free(struct resident *r);
/* Told once, when commands are answered or when it cannot come to that. */
typedef void ovnha_resident_ready(enum ovnha_result result, const struct ovnha_err *err);
/* Run until told to exit.  Returns an exit code for main(). */
int ovnha_resident_run(const struct ovnha_invocation *invocation,
                       ovnha_resident_ready *ready);

#endif
