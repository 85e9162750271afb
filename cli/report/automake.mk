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
	cli/report/report.c
