# SPDX-License-Identifier: Apache-2.0
# This host's servers and files: look at them, and carry out the steps of a plan.

agent_libagent_la_SOURCES += \
	agent/host/aside_compare.c \
	agent/host/aside_compare.h \
	agent/host/ask.c \
	agent/host/ask.h \
	agent/host/conversion.c \
	agent/host/conversion.h \
	agent/host/daemons.c \
	agent/host/daemons.h \
	agent/host/damage_report.c \
	agent/host/damage_report.h \
	agent/host/database_file.c \
	agent/host/database_file.h \
	agent/host/execute.c \
	agent/host/execute.h \
	agent/host/execute_at_once.c \
	agent/host/execute_daemons.c \
	agent/host/execute_helper.c \
	agent/host/execute_roles.c \
	agent/host/execute_steps.h \
	agent/host/file_integrity.c \
	agent/host/file_integrity.h \
	agent/host/file_notes.c \
	agent/host/file_notes.h \
	agent/host/file_recovery.c \
	agent/host/file_recovery.h \
	agent/host/gather.c \
	agent/host/gather.h \
	agent/host/gather_server.c \
	agent/host/orphans.c \
	agent/host/orphans.h \
	agent/host/ovn_ctl.c \
	agent/host/ovn_ctl.h \
	agent/host/port_check.c \
	agent/host/port_check.h \
	agent/host/quarantine.c \
	agent/host/quarantine.h \
	agent/host/operation.c \
	agent/host/operation.h \
	agent/host/run_northd.c \
	agent/host/run_northd.h \
	agent/host/run_relay.c \
	agent/host/run_relay.h \
	agent/host/schema_check.c \
	agent/host/schema_check.h \
	agent/host/served.c \
	agent/host/served.h \
	agent/host/set_aside.c \
	agent/host/set_aside.h \
	agent/host/start_failure.c \
	agent/host/start_failure.h \
	agent/host/database_check.c \
	agent/host/database_check.h \
	agent/host/tls_check.c \
	agent/host/tls_check.h \
	agent/host/units.c \
	agent/host/units.h

agent_libhelper_la_SOURCES += \
	agent/host/client_sessions.c \
	agent/host/client_sessions.h \
	agent/host/client_wake.c \
	agent/host/client_wake.h \
	agent/host/compactor.c \
	agent/host/compactor.h \
	agent/host/file_sync.c \
	agent/host/file_sync.h \
	agent/host/ovs_monitor.c \
	agent/host/ovs_monitor.h \
	agent/host/scrubber.c \
	agent/host/scrubber.h \
	agent/host/socket_diag.c \
	agent/host/socket_diag.h \
	agent/host/stream.c \
	agent/host/stream.h \
	agent/host/worker.c \
	agent/host/worker.h
