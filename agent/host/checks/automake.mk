# SPDX-License-Identifier: Apache-2.0
# Checks that a start and `ovnha doctor` share.

agent_libagent_a_SOURCES += \
	agent/host/checks/condition.c \
	agent/host/checks/condition.h \
	agent/host/checks/database_check.c \
	agent/host/checks/database_check.h \
	agent/host/checks/guard_check.c \
	agent/host/checks/guard_check.h \
	agent/host/checks/option_check.c \
	agent/host/checks/option_check.h \
	agent/host/checks/ordering_probe.c \
	agent/host/checks/ordering_probe.h \
	agent/host/checks/program_check.c \
	agent/host/checks/program_check.h \
	agent/host/checks/sbd_check.c \
	agent/host/checks/sbd_check.h \
	agent/host/checks/schema_check.c \
	agent/host/checks/schema_check.h \
	agent/host/checks/server_check.c \
	agent/host/checks/server_check.h \
	agent/host/checks/tie_rank.c \
	agent/host/checks/tie_rank.h \
	agent/host/checks/tls_check.c \
	agent/host/checks/tls_check.h \
	agent/host/checks/tls_monitor.c \
	agent/host/checks/tls_monitor.h \
	agent/host/checks/tls_note.c \
	agent/host/checks/tls_note.h \
	agent/host/checks/tls_renewal.c \
	agent/host/checks/tls_renewal.h \
	agent/host/checks/tls_verify.c \
	agent/host/checks/tls_verify.h \
	agent/host/checks/units.c \
	agent/host/checks/units.h

module_LTLIBRARIES += agent/ovnha_tls.la
agent_ovnha_tls_la_SOURCES = agent/host/checks/tls_module.c
agent_ovnha_tls_la_LIBADD = $(OPENSSL_LIBS)
agent_ovnha_tls_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -shared \
	-export-symbols-regex '^ovnha_tls_module$$'
