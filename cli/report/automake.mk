# SPDX-License-Identifier: Apache-2.0
# The archive for a support ticket.

cli_libcli_a_SOURCES += \
	cli/report/filter.c \
	cli/report/filter.h \
	cli/report/filter_cib.c \
	cli/report/filter_corosync.c \
	cli/report/filter_log.c

cli_ovnha_SOURCES += \
	cli/report/collect.c \
	cli/report/collect.h \
	cli/report/local_logs.c \
	cli/report/local_logs.h \
	cli/report/log_set.c \
	cli/report/log_set.h \
	cli/report/report.c
