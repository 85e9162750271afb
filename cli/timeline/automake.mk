# SPDX-License-Identifier: Apache-2.0
# What happened, from the journal.

cli_libcli_a_SOURCES += \
	cli/timeline/cause.c \
	cli/timeline/chronicle.c \
	cli/timeline/chronicle.h \
	cli/timeline/incidents.c \
	cli/timeline/kinds.c \
	cli/timeline/kinds.h \
	cli/timeline/outages.c \
	cli/timeline/timeline_print.c \
	cli/timeline/timeline_print.h

cli_ovnha_SOURCES += \
	cli/timeline/history.c \
	cli/timeline/sources.c \
	cli/timeline/sources.h \
	cli/timeline/timeline.c
