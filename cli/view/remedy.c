/* SPDX-License-Identifier: Apache-2.0 */
/* Stores remedies, and renders them for pcs and crmsh. */
#include "remedy.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "libovnha/base/printable.h"
#include "libovnha/base/shell_word.h"

/* $1 to $3 are operands.  $* stands for the remaining ones, each after a space.
 *
 * The advice has room for only one form: `any`, which needs neither tool, or else that
 * for pcs.  The commands use `any` where a tool has no form of its own. */
static const struct spelling {
    const char *pcs, *crm, *any;
} spellings[] = {
    [OVNHA_NO_ACTION] = {.any = ""},

    [OVNHA_ACCEPT_LOSS] = {.any = "ovnha accept-loss"},
    [OVNHA_REINIT_NODE] = {.any = "ovnha reinit $1"},
    [OVNHA_MARK_SALVAGED] = {.any = "ovnha salvage --done $1"},
    [OVNHA_SWITCH_OVER] = {.any = "ovnha switchover$*"},
    [OVNHA_RESTART_IN_TURN] = {.any = "ovnha restart$*"},

    [OVNHA_START_CLUSTER] = {.pcs = "pcs cluster start$*", .crm = "crm cluster start$*"},
    [OVNHA_STOP_CLUSTER] = {.pcs = "pcs cluster stop $1"},
    [OVNHA_REMOVE_NODE] = {.pcs = "pcs cluster node remove $1 --skip-offline --force"},
    [OVNHA_FENCE_NODE] = {.pcs = "pcs stonith fence $1"},
    [OVNHA_CONFIRM_OFF] = {.pcs = "pcs stonith confirm $1"},
    [OVNHA_BEGIN_STANDBY] = {.any = "ovnha standby $1"},
    [OVNHA_END_STANDBY] = {.any = "ovnha unstandby $1"},
    [OVNHA_END_MAINTENANCE] = {.pcs = "pcs node unmaintenance $1",
                               .crm = "crm node ready $1"},
    [OVNHA_CLEAN_UP_NODE] = {.any = "crm_resource --cleanup --node $1"},

    [OVNHA_ENABLE] = {.pcs = "pcs resource enable $1", .crm = "crm resource start $1"},
    [OVNHA_MANAGE] = {.pcs = "pcs resource manage $1", .crm = "crm resource manage $1"},
    [OVNHA_REFRESH] = {.any = "crm_resource --refresh --resource $1$*"},
    [OVNHA_CLEAN_UP] = {.pcs = "pcs resource cleanup $1",
                        .crm = "crm resource cleanup $1",
                        .any = "crm_resource --cleanup --resource $1"},
    [OVNHA_CLEAN_UP_BUNDLED] = {.any = "crm_resource --cleanup --force --resource $1$*"},
    [OVNHA_RESTART_RESOURCE] = {.pcs = "pcs resource restart $1",
                                .any = "crm_resource --restart --resource $1"},
    [OVNHA_RESTART_INSTANCE] = {.pcs = "pcs resource restart $1 $2",
                                .any = "crm_resource --restart --resource $1 --node $2"},
    [OVNHA_SET_PARAMETER] = {.pcs = "pcs resource update $1 $2=$3",
                             .crm = "crm resource param $1 set $2 $3"},
    [OVNHA_SET_META] = {.pcs = "pcs resource meta $1 $2=$3",
                        .crm = "crm resource meta $1 set $2 $3"},
    [OVNHA_SET_BUNDLE_META] = {.pcs = "pcs resource bundle update $1 meta $2=$3",
                               .crm = "crm resource meta $1 set $2 $3"},

    [OVNHA_SET_PROPERTY] = {.pcs = "pcs property set $1=$2",
                            .crm = "crm configure property $1=$2"},
    [OVNHA_AVOID_NODE] = {.pcs = "pcs constraint location $1 avoids $2",
                          .crm = "crm configure location $1-avoids-$2 $1 -inf: $2"},
    [OVNHA_DELETE_CONSTRAINT] = {.pcs = "pcs constraint delete $1",
                                 .crm = "crm configure delete $1"},

    [OVNHA_ENABLE_DEVICE] = {.pcs = "pcs stonith enable $1",
                             .crm = "crm resource start $1"},
    [OVNHA_CLEAN_UP_DEVICE] = {.pcs = "pcs stonith cleanup $1",
                               .crm = "crm resource cleanup $1"},
    [OVNHA_SET_DEVICE_PARAMETER] = {.pcs = "pcs stonith update $1 $2=$3",
                                    .crm = "crm resource param $1 set $2 $3"},
};

/*
 * Building.
 */

/* Returns the offset of the text, which is cut off if the remedy is full. */
OVNHA_PRINTF(2, 0)
static uint16_t vstore(struct ovnha_remedy *remedy, const char *format, va_list args)
{
    const size_t offset = remedy->used + 1;

    if (offset == sizeof remedy->texts) {
        return 0;
    }
    vsnprintf(remedy->texts + offset, sizeof remedy->texts - offset, format, args);
    remedy->used = offset + strlen(remedy->texts + offset);
    return (uint16_t)offset;
}

OVNHA_PRINTF(2, 3)
static uint16_t store(struct ovnha_remedy *remedy, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    const uint16_t offset = vstore(remedy, format, args);
    va_end(args);
    return offset;
}

static struct ovnha_remedy_step *append_step(struct ovnha_remedy_step *list, size_t *n)
{
    assert(*n < OVNHA_REMEDY_STEPS);
    list[*n] = (struct ovnha_remedy_step){};
    return &list[(*n)++];
}

static void set_action(struct ovnha_remedy *remedy, struct ovnha_remedy_step *step,
                       enum ovnha_remedy_action action, const char *const operands[])
{
    step->action = action;
    step->operands = (uint16_t)(remedy->used + 1);
    while (*operands && store(remedy, "%s", *operands++)) {
        step->n_operands++;
    }
}

void ovnha_remedy_advise(struct ovnha_remedy *remedy, const char *format, ...)
{
    va_list args;

    remedy->n_steps = 0;
    va_start(args, format);
    append_step(remedy->step, &remedy->n_steps)->words = vstore(remedy, format, args);
    va_end(args);
}

void ovnha_remedy_add_step(struct ovnha_remedy *remedy, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    append_step(remedy->step, &remedy->n_steps)->words = vstore(remedy, format, args);
    va_end(args);
}

void ovnha_remedy_add_action(struct ovnha_remedy *remedy, enum ovnha_remedy_action action,
                             const char *const operands[])
{
    const size_t n = remedy->n_steps;

    if (n == 0 || remedy->step[n - 1].action != OVNHA_NO_ACTION) {
        append_step(remedy->step, &remedy->n_steps);
    }
    set_action(remedy, &remedy->step[remedy->n_steps - 1], action, operands);
}

void ovnha_remedy_set_command(struct ovnha_remedy *remedy,
                              enum ovnha_remedy_action action,
                              const char *const operands[])
{
    remedy->n_commands = 0;
    ovnha_remedy_add_command(remedy, action, operands);
}

void ovnha_remedy_add_command(struct ovnha_remedy *remedy,
                              enum ovnha_remedy_action action,
                              const char *const operands[])
{
    assert(spellings[action].crm || spellings[action].any);
    remedy->pcs = remedy->crm = 0;
    set_action(remedy, append_step(remedy->command, &remedy->n_commands), action,
               operands);
}

void ovnha_remedy_set_verbatim(struct ovnha_remedy *remedy, enum ovnha_tools tools,
                               const char *format, ...)
{
    char command[OVNHA_REMEDY_TEXT];
    va_list args;

    va_start(args, format);
    ovnha_shell_vformat(command, sizeof command, format, args);
    va_end(args);
    const uint16_t text = store(remedy, "%s", command);

    remedy->n_commands = 0;
    remedy->pcs = tools & OVNHA_PCS ? text : remedy->pcs;
    remedy->crm = tools & OVNHA_CRMSH ? text : remedy->crm;
}

/*
 * Checking.
 */

struct ovnha_remedy_step *ovnha_remedy_find(struct ovnha_remedy *remedy,
                                            enum ovnha_remedy_action action)
{
    for (size_t i = 0; i < remedy->n_steps; i++) {
        if (remedy->step[i].action == action) {
            return &remedy->step[i];
        }
    }
    return nullptr;
}

const char *ovnha_remedy_operand(const struct ovnha_remedy *remedy,
                                 const struct ovnha_remedy_step *step, size_t i)
{
    if (i >= step->n_operands) {
        return "";
    }
    const char *operand = remedy->texts + step->operands;

    for (; i > 0; i--) {
        operand += strlen(operand) + 1;
    }
    return operand;
}

void ovnha_remedy_set_host(struct ovnha_remedy *remedy, struct ovnha_remedy_step *step,
                           const char *host, bool has_best_data)
{
    step->host = store(remedy, "%s", host);
    step->host_has_best_data = has_best_data;
}

void ovnha_remedy_refuse(struct ovnha_remedy *remedy, struct ovnha_remedy_step *step,
                         const char *format, ...)
{
    va_list args;

    va_start(args, format);
    *step = (struct ovnha_remedy_step){.words = vstore(remedy, format, args)};
    va_end(args);
}

bool ovnha_remedy_has_commands(const struct ovnha_remedy *remedy)
{
    return remedy->n_commands > 0 || remedy->pcs;
}

bool ovnha_remedy_same_commands(const struct ovnha_remedy *a,
                                const struct ovnha_remedy *b)
{
    if (a->n_commands == 0 || a->n_commands != b->n_commands) {
        return false;
    }
    for (size_t i = 0; i < a->n_commands; i++) {
        const struct ovnha_remedy_step *of_a = &a->command[i], *of_b = &b->command[i];

        if (of_a->action != of_b->action || of_a->n_operands != of_b->n_operands) {
            return false;
        }
        for (size_t k = 0; k < of_a->n_operands; k++) {
            if (strcmp(ovnha_remedy_operand(a, of_a, k),
                       ovnha_remedy_operand(b, of_b, k)) != 0) {
                return false;
            }
        }
    }
    return true;
}

/*
 * Rendering.
 */

static void put(char out[OVNHA_REMEDY_TEXT], const char *text)
{
    strncat(out, text, OVNHA_REMEDY_TEXT - 1 - strlen(out));
}

/* An empty operand is not quoted: "NAME=" removes a setting. */
static void put_operand(char *out, const struct ovnha_remedy *remedy,
                        const struct ovnha_remedy_step *step, size_t i)
{
    const char *operand = ovnha_remedy_operand(remedy, step, i);

    put(out, operand[0] ? OVNHA_SHELL(operand) : "");
}

static void put_action(char *out, const struct ovnha_remedy *remedy,
                       const struct ovnha_remedy_step *step, const char *spelling)
{
    size_t next = 0;

    for (const char *c = spelling; *c; c++) {
        if (*c != '$') {
            put(out, (char[]){*c, '\0'});
        } else if (*++c != '*') {
            next = (size_t)(*c - '0');
            put_operand(out, remedy, step, next - 1);
        } else {
            for (; next < step->n_operands; next++) {
                put(out, " ");
                put_operand(out, remedy, step, next);
            }
        }
    }
}

static void put_step(char *out, const struct ovnha_remedy *remedy,
                     const struct ovnha_remedy_step *step)
{
    const struct spelling *spelling = &spellings[step->action];
    const char *words = remedy->texts + step->words;

    put(out, out[0] ? "; " : "");
    put(out, words);
    if (step->host) {
        put(out, ", run on ");
        put(out, remedy->texts + step->host);
    }
    if (step->host_has_best_data) {
        put(out, ", which has the best remaining data");
    }
    if (words[0] && step->action != OVNHA_NO_ACTION) {
        put(out, ": ");
    }
    put_action(out, remedy, step, spelling->any ? spelling->any : spelling->pcs);
}

static void put_command(struct ovnha_remedy_text *text, const struct ovnha_remedy *remedy,
                        size_t i)
{
    const struct ovnha_remedy_step *command = &remedy->command[i];
    const struct spelling *spelling = &spellings[command->action];
    const bool follows_parameter =
        i > 0 && remedy->command[i - 1].action == OVNHA_SET_PARAMETER;
    const char *pcs = spelling->pcs ? spelling->pcs : spelling->any;

    if (follows_parameter && command->action == OVNHA_SET_PARAMETER) {
        /* With one command of pcs, the resource restarts only once. */
        pcs = " $2=$3";
        put(text->crm, "; ");
    } else if (i > 0) {
        put(text->pcs, " && ");
        put(text->crm, " && ");
    }
    put_action(text->pcs, remedy, command, pcs);
    put_action(text->crm, remedy, command, spelling->crm ? spelling->crm : spelling->any);
}

struct ovnha_remedy_text ovnha_remedy_render(const struct ovnha_remedy *remedy)
{
    struct ovnha_remedy_text text = {};

    for (size_t i = 0; i < remedy->n_steps; i++) {
        put_step(text.advice, remedy, &remedy->step[i]);
    }
    for (size_t i = 0; i < remedy->n_commands; i++) {
        put_command(&text, remedy, i);
    }
    put(text.pcs, remedy->texts + remedy->pcs);
    put(text.crm, remedy->texts + remedy->crm);
    ovnha_make_printable(text.advice);
    text.crm_differs = strcmp(text.pcs, text.crm) != 0;
    return text;
}
