/* SPDX-License-Identifier: Apache-2.0 */
/* Maps texts that arrive without a code to codes. */
#include "text_codes.h"

#include <string.h>

#include "agent/resident/accept.h"
#include "libovnha/base/text_match.h"
#include "libovnha/rules/step_facts.h"

static bool starts_with_verb(const char *text)
{
    static const char *const verbs[] = {"is ",       "has ",   "may ",     "cannot ",
                                        "detected ", "holds ", "carries ", "waits ",
                                        "waits: ",   NULL};

    return ovnha_starts_with_any(text, verbs);
}

/* The first match decides.  Each code has the command and the grammar of the texts that
 * it stands for, but may be less specific than the code of a newer daemon. */
static const struct {
    const char *phrase;
    enum ovnha_reason predicate, sentence;
} phrases[] = {
    {"history split", OVNHA_REASON_SPLIT_BRAIN, OVNHA_REASON_HISTORY_SPLIT},
    {"split brain", OVNHA_REASON_SPLIT_BRAIN, OVNHA_REASON_HISTORY_SPLIT},
    {"ovnha reinit", OVNHA_REASON_DIVERGED, OVNHA_REASON_STATE_INVALID},
    {"different data and no", OVNHA_REASON_DATA_DIFFERS, OVNHA_REASON_DATA_DIFFERS},
    {" is damaged at offset ", OVNHA_REASON_FILE_DAMAGED, OVNHA_REASON_FILE_DAMAGED},
    {"ovnha accept-loss", OVNHA_REASON_STATE_LOST, OVNHA_REASON_FILE_REPLACED},
    {"not in sync with generation ", OVNHA_REASON_NOT_IN_SYNC, OVNHA_REASON_NOT_IN_SYNC},
    {" sync with generation ", OVNHA_REASON_IN_SYNC, OVNHA_REASON_IN_SYNC},
};

enum ovnha_reason ovnha_reason_code(const char *name, const char *text)
{
    const enum ovnha_reason named = ovnha_reason_parse(name);
    const bool is_predicate = starts_with_verb(text);

    if (named != OVNHA_REASON_NONE || !text[0]) {
        return named;
    }
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        if (strstr(text, phrases[i].phrase)) {
            return is_predicate ? phrases[i].predicate : phrases[i].sentence;
        }
    }
    return is_predicate ? OVNHA_REASON_OTHER_PREDICATE : OVNHA_REASON_OTHER_SENTENCE;
}

bool ovnha_problem_is_replacement(const char *problem)
{
    return strstr(problem, " was replaced while ") != NULL;
}

bool ovnha_problem_is_fatal_record(const char *problem)
{
    return strstr(problem, " crashes ovsdb-server") != NULL;
}

enum ovnha_exit_cause ovnha_exit_cause(const char *exit_reason)
{
    if (strstr(exit_reason, OVNHA_PACKAGE_MISMATCH)) {
        return OVNHA_EXIT_PACKAGE_MISMATCH;
    }
    if (strstr(exit_reason, "the file system of ") &&
        strstr(exit_reason, " has failed: ")) {
        return OVNHA_EXIT_FAILED_DISK;
    }
    return strstr(exit_reason, " has died") || strstr(exit_reason, " is not running") ||
                   strstr(exit_reason, " is damaged at offset ")
               ? OVNHA_EXIT_CRASH
               : OVNHA_EXIT_OTHER;
}

bool ovnha_exit_is_schema_conflict(const char *exit_reason)
{
    return strstr(exit_reason, " cannot replicate: ") != NULL;
}

bool ovnha_exit_concerns_path(const char *exit_reason, const char *path)
{
    return strstr(exit_reason, path) != NULL;
}

enum ovnha_refusal ovnha_refusal_code(const char *text)
{
    if (strstr(text, OVNHA_ACCEPT_BUSY)) {
        return OVNHA_REFUSAL_BUSY;
    }
    return strstr(text, "unknown command") ? OVNHA_REFUSAL_UNKNOWN_COMMAND
                                           : OVNHA_REFUSAL_OTHER;
}

const char *ovnha_refusal_detail(const char *text)
{
    static const char separator[] = " was refused: ";
    const char *after_method = text + strcspn(text, " ");

    return strncmp(after_method, separator, strlen(separator)) == 0
               ? after_method + strlen(separator)
               : NULL;
}
