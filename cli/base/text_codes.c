/* SPDX-License-Identifier: Apache-2.0 */
/* Maps texts that arrive without a code to codes. */
#include "text_codes.h"

#include <string.h>

#include "agent/resident/accept.h"
#include "libovnha/rules/step_facts.h"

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

bool ovnha_refusal_is_busy(const char *text)
{
    return strstr(text, OVNHA_ACCEPT_BUSY) != nullptr;
}

const char *ovnha_refusal_detail(const char *text)
{
    static const char separator[] = " was refused: ";
    const char *after_method = text + strcspn(text, " ");

    return strncmp(after_method, separator, strlen(separator)) == 0
               ? after_method + strlen(separator)
               : NULL;
}
