/* SPDX-License-Identifier: Apache-2.0 */
/* The record on this node's disk and in the CIB.
 *
 * Whoever makes a record has it in his own file before anybody else can know it: a node
 * knows from its file alone whom it has to wait for.  The CIB puts makers in order: it
 * takes a record only in the place of the one that its maker knew.  That ends a
 * conflict early, but only the voters commit a record, so a slow CIB gets it later. */

#include "private.h"

#include <stdlib.h>

#include <qb/qblog.h>

#include <ovnha/log_line.h>
#include <ovnha/text.h>

#include "agent/host/listeners/client_wake.h"
#include "agent/resident/view.h"
#include "agent/state/record_file.h"
#include "agent/resident/roles.h"
#include "agent/resident/storage.h"

/* How long the CIB may lack that a promotion is open, and who has joined since: it gets
 * all at once.  Each change makes Pacemaker compute its plan anew; and before 3.0.2 its
 * coordinator sleeps for a second when that comes while it is at the next one, which is
 * to start the clients' address here: so that is waited for, a bit longer. */
#define OPEN_SHARED_MS 1000
#define ADDRESS_MS     2000

/* Each time the configuration was replaced in the few milliseconds since it was read. */
#define SET_BACK_TRIES 3

/* Without its members: libqb cuts a longer line.
 * Who is admitted or dismissed has a line of its own.  libqb wants a format that is there
 * at compile time. */
#define log_record(FORMAT, RECORD)                                                       \
    do {                                                                                 \
        char *record_text = ovnha_repl_format_brief(RECORD);                             \
                                                                                         \
        qb_log(LOG_NOTICE, FORMAT, record_text);                                         \
        free(record_text);                                                               \
    } while (0)

static enum ovnha_result check_shared(const struct resident *r, struct ovnha_err *err)
{
    const struct resident_view *view = ovnha_view(r);

    if (ovnha_view_has_failed(r) || !view->read_at) {
        return ovnha_fail(err, OVNHA_ERR_UNAVAILABLE, "%s", view->error.text);
    }
    return view->record_error.text[0]
               ? ovnha_fail(err, OVNHA_ERR_PROTOCOL, "%s", view->record_error.text)
               : OVNHA_OK;
}

enum ovnha_result ovnha_resident_read_shared(struct resident *r, struct ovnha_err *err)
{
    const enum ovnha_result result = check_shared(r, err);

    if (result == OVNHA_OK) {
        ovnha_sync_obey_shared(r);
    }
    return result;
}

/* It is written again: whoever can keep no new one could promise nothing, and be promoted
 * in vain for ever. */
void ovnha_resident_load_record(struct resident *r)
{
    struct ovnha_err err;

    ovnha_sync_load_failure(r);
    ovnha_sync_load_last_write(r);
    r->sync->unreadable[0] = '\0';
    if (ovnha_record_file_read(r->context->paths.record, &r->sync->record, &err) !=
        OVNHA_OK) {
        ovnha_text_copy(r->sync->unreadable, sizeof r->sync->unreadable,
                        r->context->paths.record);
        qb_log(LOG_ERR, "this node will not be promoted: %s", err.text);
    } else if (ovnha_repl_exists(&r->sync->record) &&
               ovnha_sync_store(r, &r->sync->record, &err) != OVNHA_OK) {
        qb_log(LOG_ERR, "%s", err.text);
    }
    ovnha_final_state_load(r);
    r->sync->had_final_barrier = *ovnha_final_state_barrier(r);
}

/*
 * Making one.
 */

static enum ovnha_result may_change(const struct resident *r,
                                    const struct ovnha_repl_state *fresh,
                                    struct ovnha_err *err)
{
    if (ovnha_resident_quorum(r) != OVNHA_YES) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "cannot change the replication state without quorum");
    }
    if (r->sync->unreadable[0]) {
        return ovnha_fail(err, OVNHA_ERR_REFUSED,
                          "the replication state in %s is unreadable",
                          r->sync->unreadable);
    }
    if (ovnha_sync_is_superseded(r)) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                          "this node has not yet saved a newer replication state");
    }
    if (!ovnha_repl_supersedes(fresh, &r->sync->record, true)) {
        return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                          "this node has a newer replication state or promotion attempt "
                          "(number %llu, by %s)",
                          (unsigned long long)ovnha_repl_counter(&r->sync->record),
                          r->sync->record.attempt_node[0] ? r->sync->record.attempt_node
                                                          : r->sync->record.active);
    }
    return OVNHA_OK;
}

/* A tool that replaces the whole configuration, as pcs does, can put back an older record.
 * The view can be older than `before`, this node's record until now. */
static enum ovnha_result swap_in(struct resident *r, const struct ovnha_repl_state *before,
                                 const struct ovnha_repl_state *fresh, struct ovnha_err *err)
{
    const struct ovnha_repl_state known = *ovnha_sync_shared(r);
    enum ovnha_result result = ovnha_view_swap_record(r, fresh, err);

    for (int i = 0; i < SET_BACK_TRIES && result == OVNHA_ERR_CONFLICT &&
                    (ovnha_sync_may_replace_shared(r, &known) ||
                     ovnha_sync_may_replace_shared(r, before));
         i++) {
        result = ovnha_view_swap_record(r, fresh, err);
    }
    return result;
}

/* A swap that surely did not happen: the file goes back to what it was, as if nothing had
 * been tried; nobody has been told.
 *
 * One that may have happened, or may happen yet, is another matter.  With the file put
 * back, the CIB could have a record that its maker does not remember, and after a power
 * loss he would not wait for those it names.  So the file stays, and is told.  Either
 * outcome is then one that tests/model explores: all went well; or the maker died, or
 * merely stopped, between file and CIB, which until then has the older record.  A swap
 * that comes late brings what the file has, or finds another one in the CIB and does
 * nothing.  The active puts it right (ovnha_resident_share_record()); a promotion is
 * refused and tried anew, above this one. */
static void after_failure(struct resident *r, const struct ovnha_repl_state *before,
                          enum ovnha_result result)
{
    struct ovnha_err err;

    if (result != OVNHA_ERR_CONFLICT && result != OVNHA_ERR_UNAVAILABLE) {
        r->sync->unshared = true;
        log_record(OVNHA_LINE_RECORDS_ALONE, &r->sync->record);
        ovnha_resident_tell(r);
    } else if (ovnha_sync_store(r, before, &err) != OVNHA_OK) {
        qb_log(LOG_ERR,
               "cannot roll back the replication state that the CIB did not "
               "accept: %s",
               err.text);
        ovnha_resident_tell(r);
    }
}

/* In the place of ovnha_sync_shared(). */
static enum ovnha_result put(struct resident *r, const struct ovnha_repl_state *fresh,
                             struct ovnha_err *err)
{
    const struct ovnha_repl_state before = r->sync->record;
    enum ovnha_result result = ovnha_sync_store(r, fresh, err);

    if (result != OVNHA_OK) {
        ovnha_err_wrap(err, "cannot save the replication state on this node");
        return result;
    }
    result = swap_in(r, &before, fresh, err);
    const bool is_postponed = result == OVNHA_ERR_TIMEOUT && ovnha_view(r)->is_slow;

    if (result != OVNHA_OK && !is_postponed) {
        after_failure(r, &before, result);
        return result;
    }
    r->sync->unshared = is_postponed;
    log_record(OVNHA_LINE_RECORDS, &r->sync->record);
    ovnha_resident_tell(r);
    return OVNHA_OK;
}

enum ovnha_result ovnha_resident_replace_record(struct resident *r,
                                                const struct ovnha_repl_state *fresh,
                                                struct ovnha_err *err)
{
    const enum ovnha_result result = may_change(r, fresh, err);

    return result == OVNHA_OK ? put(r, fresh, err) : result;
}

enum ovnha_result ovnha_resident_add_to_record(struct resident *r,
                                               const struct ovnha_repl_state *fresh,
                                               struct ovnha_err *err)
{
    enum ovnha_result result = may_change(r, fresh, err);

    if (result == OVNHA_OK) {
        result = ovnha_sync_store(r, fresh, err);
    }
    if (result == OVNHA_OK) {
        r->sync->unshared = true;
        log_record(OVNHA_LINE_RECORDS, &r->sync->record);
        ovnha_resident_tell(r);
    }
    return result;
}

enum ovnha_result ovnha_resident_open_record(struct resident *r,
                                             const struct ovnha_repl_state *fresh,
                                             struct ovnha_err *err)
{
    const enum ovnha_result result = ovnha_resident_add_to_record(r, fresh, err);

    if (result == OVNHA_OK) {
        r->sync->share_at = ovnha_deadline_after(ovnha_now(), OPEN_SHARED_MS);
    }
    return result;
}

static bool awaits_address(const struct resident *r)
{
    const char *address = ovnha_instance_settings(r)->master_ip;

    return address[0] &&
           !ovnha_deadline_passed(r->sync->share_at + ADDRESS_MS, ovnha_now()) &&
           !ovnha_client_address_is_here(address);
}

bool ovnha_sync_postpones_sharing(const struct resident *r)
{
    return r->sync->unshared &&
           (!ovnha_deadline_passed(r->sync->share_at, ovnha_now()) || awaits_address(r));
}

/* Whether the CIB has this node's record, an older one or a foreign one. */
static bool shared_is_ours(const struct resident *r)
{
    return ovnha_sync_may_replace_shared(r, &r->sync->record);
}

enum ovnha_result ovnha_resident_change_record(struct resident *r,
                                               const struct ovnha_repl_state *fresh,
                                               struct ovnha_err *err)
{
    enum ovnha_result result = may_change(r, fresh, err);

    if (result == OVNHA_OK) {
        result = check_shared(r, err);
    }
    if (result == OVNHA_OK && !shared_is_ours(r)) {
        ovnha_sync_obey_shared(r);
        return ovnha_fail(err, OVNHA_ERR_CONFLICT,
                          "the CIB has a newer replication state, written by %s",
                          ovnha_sync_shared(r)->active);
    }
    return result == OVNHA_OK ? put(r, fresh, err) : result;
}

/* Only the active's record is put there.  Whoever has just opened a generation is the
 * active, also while its promotion still sees to ovn-northd. */
static bool may_share(const struct resident *r)
{
    const bool has_opened = ovnha_repl_exists(ovnha_roles_promotion(r)) &&
                            ovnha_repl_same(ovnha_roles_promotion(r), &r->sync->record) &&
                            !r->sync->record.attempt_node[0];

    return (has_opened || ovnha_resident_may_acknowledge(r)) &&
           ovnha_resident_quorum(r) == OVNHA_YES;
}

static bool is_to_be_shared(const struct resident *r)
{
    return (r->sync->unshared ? !ovnha_sync_postpones_sharing(r)
                              : ovnha_resident_phase(r) == RESIDENT_SERVING) &&
           may_share(r);
}

/* The CIB's record can be set back at any time, most likely by a tool that read the
 * configuration just before the record changed. */
void ovnha_resident_share_record(struct resident *r)
{
    struct ovnha_err err;

    /* If the volume has returned, it lacks the state that was stored meanwhile. */
    r->sync->unkept |= r->sync->had_moved && !ovnha_storage_has_moved(r) &&
                       ovnha_repl_exists(&r->sync->record);
    r->sync->had_moved = ovnha_storage_has_moved(r);
    ovnha_sync_continue_storing(r, 0);
    if (r->sync->unkept && ovnha_sync_store(r, &r->sync->record, &err) == OVNHA_OK) {
        qb_log(LOG_NOTICE, "%s is writable again", r->context->paths.record);
        ovnha_resident_tell(r);
    }
    if (check_shared(r, NULL) != OVNHA_OK) {
        return;
    }
    if (!r->sync->unkept) {
        ovnha_sync_obey_shared(r);
    }
    if (!shared_is_ours(r) || ovnha_repl_same(ovnha_sync_shared(r), &r->sync->record)) {
        r->sync->unshared = false;
    } else if (is_to_be_shared(r) && ovnha_view_await(r) == OVNHA_YES) {
        /* A swap needs Corosync, and an exclusion must not wait behind it. */
        if (ovnha_view_begin_swap(r, &r->sync->record, &err) != OVNHA_OK &&
            !ovnha_view(r)->is_slow) {
            qb_log(LOG_WARNING, "%s", err.text);
        }
    }
}
