# SPDX-License-Identifier: Apache-2.0
# How the databases are: for people, for programs, for Prometheus.

cli_libcli_a_SOURCES += \
	cli/status/http.c \
	cli/status/http.h \
	cli/status/damage.c \
	cli/status/damage.h \
	cli/status/decision.c \
	cli/status/decision.h \
	cli/status/examination.c \
	cli/status/examination.h \
	cli/status/findings.c \
	cli/status/findings_node.c \
	cli/status/fold.c \
	cli/status/fold.h \
	cli/status/advice.c \
	cli/status/advice.h \
	cli/status/histories.c \
	cli/status/histories.h \
	cli/status/histories_text.c \
	cli/status/translation.c \
	cli/status/translation.h \
	cli/status/node_table.c \
	cli/status/service.c \
	cli/status/service.h \
	cli/status/outage.c \
	cli/status/outage.h \
	cli/status/overload.c \
	cli/status/overload.h \
	cli/status/overview_json.c \
	cli/status/overview_text.c \
	cli/status/prometheus.c \
	cli/status/relays.c \
	cli/status/relays.h \
	cli/status/redundancy.c \
	cli/status/redundancy.h \
	cli/status/rejected.c \
	cli/status/rejected.h \
	cli/status/text.c \
	cli/status/text.h \
	cli/status/values.c \
	cli/status/values.h \
	cli/status/verdict.c

cli_ovnha_SOURCES += \
	cli/status/metrics.c \
	cli/status/status.c
