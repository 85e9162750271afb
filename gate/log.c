/* SPDX-License-Identifier: Apache-2.0 */
#include "log.h"

#include <stdarg.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <syslog.h>

#include <ovnha/deadline.h>
#include <ovnha/text.h>

#define WARNINGS_PER_MINUTE 20

static const char *program = "gate";
static char last_warning[OVNHA_ERR_SIZE];

void gate_log_open(const char *kind)
{
    static char name[32];

    program = kind;
    snprintf(name, sizeof name, "ovnha-%s", kind);
    openlog(name, LOG_PID, LOG_DAEMON);
}

const char *gate_program(void)
{
    return program;
}

static void emit(int priority, const char *text)
{
    syslog(LOG_DAEMON | priority, "%s", text);
    fprintf(stderr, "ovnha-%s: %s\n", program, text);
}

static bool is_within_rate(void)
{
    static ovnha_msec period_end;
    static unsigned count;
    const ovnha_msec now = ovnha_now();

    if (now >= period_end) {
        period_end = now + 60000;
        count = 0;
    }
    return ++count <= WARNINGS_PER_MINUTE;
}

void gate_warn(const char *format, ...)
{
    char text[OVNHA_ERR_SIZE];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    ovnha_text_copy_utf8(last_warning, sizeof last_warning, text);
    if (is_within_rate()) {
        emit(LOG_WARNING, last_warning);
    }
}

const char *gate_last_warning(void)
{
    return last_warning;
}

void gate_fatal(const char *format, ...)
{
    char text[OVNHA_ERR_SIZE];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    emit(LOG_ERR, text);
    exit(EXIT_FAILURE);
}

void *gate_check_memory(void *memory)
{
    if (!memory) {
        gate_fatal("out of memory");
    }
    return memory;
}

void *gate_alloc(size_t size)
{
    return gate_check_memory(calloc(1, size));
}

void *gate_reserve(void *array, size_t *capacity, size_t n, size_t size)
{
    if (n <= *capacity) {
        return array;
    }
    if (ckd_add(capacity, n, *capacity / 2)) {
        gate_fatal("out of memory");
    }
    return gate_check_memory(reallocarray(array, *capacity, size));
}
