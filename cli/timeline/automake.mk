# SPDX-License-Identifier: Apache-2.0
# What happened, from the logs and from the role history.

cli_libcli_a_SOURCES += \
	cli/timeline/events.c \
	cli/timeline/events.h \
	cli/timeline/events_log.c \
	cli/timeline/failover.c \
	cli/timeline/failover.h \
	cli/timeline/outage_end.c \
	cli/timeline/outage_end.h \
	cli/timeline/outage_start.c \
	cli/timeline/outage_start.h \
	cli/timeline/sentence.c \
	cli/timeline/sentence.h \
	cli/timeline/timeline_print.c

cli_ovnha_SOURCES += \
	cli/timeline/history.c \
	cli/timeline/local_logs.c \
	cli/timeline/local_logs.h \
	cli/timeline/log_set.c \
	cli/timeline/log_set.h \
	cli/timeline/timeline.c
