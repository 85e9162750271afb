/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_CLI_VIEW_REMEDY_H
#define OVNHA_CLI_VIEW_REMEDY_H

#include <stddef.h>
#include <stdint.h>

#include <ovnha/err.h>

/* What to do about a finding, as data.  Only ovnha_remedy_render() makes text of it.
 *
 * A remedy has two parts, either of which can be empty:
 *
 * - The advice is a sentence of steps.  A step has words, such as a condition, and can
 *   end with an action: "start the node; if it is lost: ovnha accept-loss".
 * - The commands follow the advice, in one form for pcs and one for crmsh.  The JSON of
 *   `ovnha doctor` has them without the advice, so an action that discards data must be a
 *   step, where it keeps its condition. */

/* The comments name the operands, which are quoted for a shell when they are rendered. */
enum ovnha_remedy_action {
    OVNHA_NO_ACTION,

    OVNHA_ACCEPT_LOSS,
    OVNHA_REINIT_NODE,     /* node */
    OVNHA_MARK_SALVAGED,   /* file */
    OVNHA_SWITCH_OVER,     /* [node] */
    OVNHA_RESTART_IN_TURN, /* [option...] */

    OVNHA_START_CLUSTER,   /* [node...], or "--all" */
    OVNHA_STOP_CLUSTER,    /* node, or "--force" */
    OVNHA_REMOVE_NODE,     /* node */
    OVNHA_FENCE_NODE,      /* node */
    OVNHA_CONFIRM_OFF,     /* node */
    OVNHA_BEGIN_STANDBY,   /* node */
    OVNHA_END_STANDBY,     /* node */
    OVNHA_END_MAINTENANCE, /* node */
    OVNHA_CLEAN_UP_NODE,   /* node */

    OVNHA_ENABLE,           /* resource */
    OVNHA_MANAGE,           /* resource */
    OVNHA_REFRESH,          /* resource [option...] */
    OVNHA_CLEAN_UP,         /* resource */
    OVNHA_CLEAN_UP_BUNDLED, /* resource [option...] */
    OVNHA_RESTART_RESOURCE, /* resource */
    OVNHA_RESTART_INSTANCE, /* resource node */
    OVNHA_SET_PARAMETER,    /* resource name value */
    OVNHA_SET_META,         /* resource name value */
    OVNHA_SET_BUNDLE_META,  /* bundle name value */

    OVNHA_SET_PROPERTY,      /* name value */
    OVNHA_AVOID_NODE,        /* resource node */
    OVNHA_DELETE_CONSTRAINT, /* constraint */

    OVNHA_ENABLE_DEVICE,        /* fencing device */
    OVNHA_CLEAN_UP_DEVICE,      /* fencing device */
    OVNHA_SET_DEVICE_PARAMETER, /* fencing device, name, value */
};

constexpr size_t OVNHA_REMEDY_TEXT = 1500;
constexpr size_t OVNHA_REMEDY_STEPS = 6;

/* Texts are offsets into the remedy's `texts`, so that a remedy can be copied.  Offset 0
 * is the empty text. */
struct ovnha_remedy_step {
    enum ovnha_remedy_action action;
    uint16_t words;
    uint16_t operands, n_operands; /* consecutive texts */
    uint16_t host;                 /* where to run the action, unless that is here */
    bool host_has_best_data;
};

/* All zero is no remedy. */
struct ovnha_remedy {
    size_t n_steps, n_commands;
    struct ovnha_remedy_step step[OVNHA_REMEDY_STEPS], command[OVNHA_REMEDY_STEPS];
    uint16_t pcs, crm; /* instead of `command`: what only one finding needs, verbatim */
    size_t used;
    char texts[3 * OVNHA_REMEDY_TEXT];
};

/*
 * Building it.  finding.h has short forms.  `operands` end with a null pointer.
 */

/* Replaces the advice by one step, and keeps the commands. */
void ovnha_remedy_advise(struct ovnha_remedy *remedy, const char *format, ...)
    OVNHA_PRINTF(2, 3);
void ovnha_remedy_add_step(struct ovnha_remedy *remedy, const char *format, ...)
    OVNHA_PRINTF(2, 3);
/* Ends the last step with the action, or adds a step if that one has an action. */
void ovnha_remedy_add_action(struct ovnha_remedy *remedy, enum ovnha_remedy_action action,
                             const char *const operands[]);

void ovnha_remedy_set_command(struct ovnha_remedy *remedy,
                              enum ovnha_remedy_action action,
                              const char *const operands[]);
void ovnha_remedy_add_command(struct ovnha_remedy *remedy,
                              enum ovnha_remedy_action action,
                              const char *const operands[]);

enum ovnha_tools { OVNHA_PCS = 1, OVNHA_CRMSH = 2, OVNHA_BOTH_TOOLS = 3 };

/* Replaces the commands.  Each of the tools needs its text.  `format` is that of
 * ovnha_shell_format(), which quotes each %s. */
void ovnha_remedy_set_verbatim(struct ovnha_remedy *remedy, enum ovnha_tools tools,
                               const char *format, ...) OVNHA_PRINTF(3, 4);

/*
 * Checking it.
 */

/* The step with that action, or a null pointer. */
struct ovnha_remedy_step *ovnha_remedy_find(struct ovnha_remedy *remedy,
                                            enum ovnha_remedy_action action);
/* "" if the step has fewer operands. */
const char *ovnha_remedy_operand(const struct ovnha_remedy *remedy,
                                 const struct ovnha_remedy_step *step, size_t i);
void ovnha_remedy_set_host(struct ovnha_remedy *remedy, struct ovnha_remedy_step *step,
                           const char *host, bool has_best_data);
/* Replaces the step by the reason why it is impossible. */
void ovnha_remedy_refuse(struct ovnha_remedy *remedy, struct ovnha_remedy_step *step,
                         const char *format, ...) OVNHA_PRINTF(3, 4);

bool ovnha_remedy_has_commands(const struct ovnha_remedy *remedy);
/* False if either has no commands, or verbatim ones. */
bool ovnha_remedy_same_commands(const struct ovnha_remedy *a,
                                const struct ovnha_remedy *b);

/*
 * Rendering it.
 */

/* A part that the remedy lacks is "". */
struct ovnha_remedy_text {
    char advice[OVNHA_REMEDY_TEXT], pcs[OVNHA_REMEDY_TEXT], crm[OVNHA_REMEDY_TEXT];
    bool crm_differs;
};

struct ovnha_remedy_text ovnha_remedy_render(const struct ovnha_remedy *remedy);

#endif
