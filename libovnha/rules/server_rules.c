/* SPDX-License-Identifier: Apache-2.0 */
/* Decides how a server starts and stops: repair of its file, and schema conversion. */
#include "step_rules.h"

#include <inttypes.h>

/* Each function that returns a Boolean returns false if the start ends there. */

/* A restart in place makes the server active at once, so it neither repairs nor converts:
 * another node takes over instead. */
static bool is_in_place(const struct ovnha_step_input *in)
{
    return in->facts->action == OVNHA_RESTART;
}

/*
 * Schema conversion.  Only ovn-ctl knows the target schema for certain, so its result is
 * compared with the original, while the server is read-only and has no listener.
 */

static void refuse_in_place(const struct ovnha_step_input *in,
                            const struct ovnha_conversion_facts *conversion,
                            struct ovnha_substeps *list)
{
    ovnha_substeps_refuse(list,
                          OVNHA_PACKAGE_MISMATCH ": a restart in place does not convert "
                                                 "%s from schema %s to %s",
                          in->facts->settings.db[in->step->db].database->name,
                          conversion->from, conversion->to);
}

/* An upgrade may drop what the new schema has removed.  Any other conversion must keep
 * every row and every value. */
static bool may_stand(const struct ovnha_conversion_facts *conversion,
                      struct ovnha_substeps *list)
{
    if (conversion->kind == OVNHA_CONVERSION_UPGRADE) {
        ovnha_substeps_add(list, OVNHA_SUB_REPORT_UPGRADE);
    } else if (conversion->kind == OVNHA_CONVERSION_OTHER) {
        ovnha_substeps_add(list, OVNHA_SUB_MEASURE_LOSS);
    }
    return conversion->kind != OVNHA_CONVERSION_EMPTIED && !conversion->problem.text[0];
}

/* Neither an empty nor an incomplete database may take the place of this node's data. */
static void undo_conversion(struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_KEEP_OPEN_FILE);
    ovnha_substeps_add(list, OVNHA_SUB_END_SERVER);
    ovnha_substeps_add(list, OVNHA_SUB_UNDO_CONVERSION);
}

static bool check_before_conversion(const struct ovnha_step_input *in,
                                    struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;

    ovnha_substeps_add(list, OVNHA_SUB_CHECK_LEFTOVER);
    if (!may_stand(&found->leftover, list)) {
        if (found->leftover.problem.text[0]) {
            ovnha_substeps_add(list, OVNHA_SUB_REPORT_LEFTOVER);
        }
        undo_conversion(list);
    }
    if (!is_in_place(in)) {
        return true;
    }
    /* This only saves the time of a conversion that would be undone. */
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_INSTALLED_SCHEMA);
    if (found->predicted.kind != OVNHA_CONVERSION_NONE) {
        refuse_in_place(in, &found->predicted, list);
    }
    return !list->refusal.text[0];
}

static void judge_conversion(const struct ovnha_step_input *in,
                             struct ovnha_substeps *list)
{
    const struct ovnha_conversion_facts *conversion = &in->found->converted;

    if (conversion->kind == OVNHA_CONVERSION_EMPTIED) {
        ovnha_substeps_refuse(list,
                              OVNHA_PACKAGE_MISMATCH
                              ": %s cannot be converted to the installed schema and is "
                              "unchanged: install the previous OVN version, or rebuild "
                              "this node with 'ovnha reinit'",
                              in->found->path);
    } else if (is_in_place(in) && (conversion->kind == OVNHA_CONVERSION_UPGRADE ||
                                   conversion->kind == OVNHA_CONVERSION_OTHER)) {
        refuse_in_place(in, conversion, list);
    } else if (!may_stand(conversion, list)) {
        ovnha_substeps_refuse(list, "%s", conversion->problem.text);
    }
}

/* ovn-ctl may have converted the file even if the server did not start.  If a rejected
 * conversion cannot be undone now, the next start undoes it. */
static bool convert_and_launch(const struct ovnha_step_input *in,
                               struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_FORMAT);
    ovnha_substeps_add(list, OVNHA_SUB_KEEP_ORIGINAL);
    ovnha_substeps_add_continuing(list, OVNHA_SUB_LAUNCH);
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_CONVERSION);
    judge_conversion(in, list);
    if (list->refusal.text[0]) {
        undo_conversion(list);
    }
    ovnha_substeps_add(list, OVNHA_SUB_END_CONVERSION);
    return !list->refusal.text[0] && !in->found->has_failed;
}

/*
 * Repair.  ovsdb-server would serve the records before any damage, and destroy the rest.
 */

static bool is_intact(const struct ovnha_step_facts *found)
{
    return found->file == OVNHA_STORED_INTACT || found->file == OVNHA_STORED_REPLACED;
}

/* ovsdb-server ignores an incomplete record, but ovsdb-tool cannot convert such a file,
 * and ovn-ctl would then replace it with an empty database. */
static void accept_torn(const struct ovnha_step_facts *found, struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_NOTE_TORN);
    if (found->tail != OVNHA_STORED_TAIL_NONE) {
        ovnha_substeps_add(list, found->tail == OVNHA_STORED_TAIL_DATA
                                     ? OVNHA_SUB_CUT_TAIL
                                     : OVNHA_SUB_TRIM_TAIL);
    }
}

/* Without a history, nothing would keep the node from being promoted.  Storage that
 * reports errors may recover, and a copy would lack the blocks that failed. */
static void handle_damage(const struct ovnha_step_facts *found,
                          struct ovnha_substeps *list)
{
    if (found->has_history && found->file != OVNHA_STORED_UNREADABLE) {
        /* The ban is on disk before the evidence for it is removed. */
        ovnha_substeps_add(list, OVNHA_SUB_REPORT_DAMAGE);
        ovnha_substeps_add(list, OVNHA_SUB_BAN);
        ovnha_substeps_add(list, OVNHA_SUB_CUT_DAMAGE);
        return;
    }
    if (found->file == OVNHA_STORED_NO_SCHEMA) {
        ovnha_substeps_add(list, OVNHA_SUB_CHECK_FORMAT); /* it may be no database */
    }
    ovnha_substeps_refuse(list,
                          "%s; rebuild this node with 'ovnha reinit', or replace the "
                          "file with a backup",
                          found->damage.text);
}

/* A damaged file is replaced by a resync anyway. */
static void correct_sets(const struct ovnha_step_facts *found,
                         struct ovnha_substeps *list)
{
    if (list->refusal.text[0] ||
        !(is_intact(found) || found->file == OVNHA_STORED_TORN)) {
        return;
    }
    if (found->misreading == OVNHA_MISREADS_VALUES) {
        ovnha_substeps_add(list, OVNHA_SUB_RESTATE_SETS);
    } else if (found->misreading == OVNHA_MISREADS_RECORD) {
        ovnha_substeps_add(list, OVNHA_SUB_COMPACT_SETS);
    }
}

static bool repair_before_launch(const struct ovnha_step_input *in,
                                 struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;

    ovnha_substeps_add(list, OVNHA_SUB_GIVE_FILE);
    ovnha_substeps_add(list, OVNHA_SUB_VERIFY_FILE);
    if (is_intact(found)) {
        if (is_in_place(in) && found->file == OVNHA_STORED_REPLACED) {
            ovnha_substeps_refuse(list, "%s was replaced by another file", found->path);
        }
    } else if (is_in_place(in)) {
        ovnha_substeps_refuse(list, "%s", found->damage.text);
    } else if (found->file == OVNHA_STORED_TORN) {
        accept_torn(found, list);
    } else {
        handle_damage(found, list);
    }
    correct_sets(found, list);
    return !list->refusal.text[0];
}

/* The server's first write truncates a file with a record that it could not apply. */
static bool repair_after_launch(const struct ovnha_step_input *in,
                                struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;

    if (!is_intact(found)) {
        return true;
    }
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_LOG);
    if (found->skipped_record && is_in_place(in)) {
        ovnha_substeps_refuse(list, "%s", found->damage.text);
    } else if (found->skipped_record) {
        ovnha_substeps_add(list, OVNHA_SUB_REPORT_DAMAGE);
        ovnha_substeps_add(list, OVNHA_SUB_PRESERVE_FILE);
        /* Every node may have that record, and only a guarded cluster can accept a loss.
         */
        if (found->has_history) {
            ovnha_substeps_add(list, OVNHA_SUB_BAN);
        }
    }
    return !list->refusal.text[0];
}

/* A record that was never served is no loss.  Any other fatal record is damage. */
static void repair_after_failed_launch(const struct ovnha_step_input *in,
                                       struct ovnha_substeps *list)
{
    const struct ovnha_step_facts *found = in->found;

    if (!found->has_failed && found->converted.kind != OVNHA_CONVERSION_EMPTIED) {
        return;
    }
    ovnha_substeps_add(list, OVNHA_SUB_FIND_FATAL_RECORD);
    if (found->fatal == OVNHA_FATAL_NONE) {
        return;
    }
    ovnha_substeps_add(list, OVNHA_SUB_REPORT_DAMAGE);
    if (found->fatal == OVNHA_FATAL_UNSERVED) {
        ovnha_substeps_add(list, OVNHA_SUB_CUT_FATAL_RECORD);
    } else if (is_in_place(in)) {
        ovnha_substeps_refuse(list, "%s", found->damage.text);
    } else if (found->has_history) {
        ovnha_substeps_add(list, OVNHA_SUB_BAN);
        ovnha_substeps_add(list, OVNHA_SUB_CUT_FATAL_RECORD);
    } else {
        /* Pacemaker shows 128 characters. */
        ovnha_substeps_add(list, OVNHA_SUB_PRESERVE_FILE);
        ovnha_substeps_refuse(list,
                              "the record at offset %" PRId64 " crashes ovsdb-server; to "
                              "drop it and all later ones: truncate -s %" PRId64 " %s",
                              found->fatal_offset, found->fatal_offset, found->path);
    }
}

/* If no other node is in sync, the server's memory may be the only intact data. */
static void repair_before_stop(const struct ovnha_step_facts *found,
                               struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_CHECK_ONLY_COPY);
    if (found->is_only_copy) {
        ovnha_substeps_add(list, OVNHA_SUB_VERIFY_OPEN_FILE);
        if (found->lacks_data) {
            ovnha_substeps_add(list, OVNHA_SUB_REWRITE_FILE);
        }
    }
}

/*
 * The steps.
 */

void ovnha_rule_start_server(const struct ovnha_step_input *in,
                             struct ovnha_substeps *list)
{
    ovnha_substeps_add(list, OVNHA_SUB_FIND_SERVER);
    ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE); /* that of the previous server */
    if (in->found->resync.has_feeder) {
        ovnha_substeps_add(list, OVNHA_SUB_STOP_FEEDER);
    }
    if (!check_before_conversion(in, list) || !repair_before_launch(in, list)) {
        return;
    }
    if (!convert_and_launch(in, list)) {
        repair_after_failed_launch(in, list);
    } else if (repair_after_launch(in, list)) {
        ovnha_substeps_add(list, OVNHA_SUB_CONFIRM_START);
    }
}

/* No failure keeps the server running. */
void ovnha_rule_stop_server(const struct ovnha_step_input *in,
                            struct ovnha_substeps *list)
{
    if (!in->found->has_replica_gate) {
        ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE_FIRST);
    }
    if (in->found->resync.has_feeder) {
        ovnha_substeps_add(list, OVNHA_SUB_STOP_FEEDER);
    }
    if (in->facts->action == OVNHA_STOP && in->facts->server[in->step->db].answered) {
        repair_before_stop(in->found, list);
    }
    ovnha_substeps_add(list, OVNHA_SUB_KEEP_OPEN_FILE);
    ovnha_substeps_add(list, OVNHA_SUB_END_SERVER);
    if (in->found->has_replica_gate) {
        /* Local clients could write until now. */
        ovnha_substeps_add(list, OVNHA_SUB_STOP_GATE);
    }
    for (size_t k = 0; k < list->n; k++) {
        list->item[k].continues = true;
    }
}
