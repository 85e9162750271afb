# SPDX-License-Identifier: Apache-2.0
# The archive for a support ticket.

cli_libcli_a_SOURCES += \
	cli/report/redact.c \
	cli/report/redact.h \
	cli/report/redact_cib.c \
	cli/report/redact_log.c

cli_ovnha_SOURCES += \
	cli/report/collect.c \
	cli/report/collect.h \
	cli/report/report.c
