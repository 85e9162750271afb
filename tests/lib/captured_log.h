/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_CAPTURED_LOG_H
#define OVNHA_TESTS_CAPTURED_LOG_H

/* Counts the lines of qb_log() that contain a text. */

#include <string.h>

#include <qb/qblog.h>

static const char *captured_text;
static int captured_lines, captured_target = -1;

static inline void capture_line(int32_t target, struct qb_log_callsite *site,
                                struct timespec *time, const char *line)
{
    (void)target;
    (void)site;
    (void)time;
    captured_lines += strstr(line, captured_text) != NULL;
}

static inline void capture_log(const char *text)
{
    if (captured_target < 0) {
        qb_log_init("test", LOG_USER, LOG_EMERG);
        qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
        captured_target = qb_log_custom_open(capture_line, NULL, NULL, NULL);
        qb_log_filter_ctl(captured_target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
                          LOG_INFO);
    }
    captured_text = text;
    captured_lines = 0;
    qb_log_ctl(captured_target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

/* Returns the count. */
static inline int end_capture(void)
{
    qb_log_ctl(captured_target, QB_LOG_CONF_ENABLED, QB_FALSE);
    return captured_lines;
}

#endif
