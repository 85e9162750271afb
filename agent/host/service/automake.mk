# SPDX-License-Identifier: Apache-2.0
# Starting, finding and stopping processes.

agent_libagent_a_SOURCES += \
	agent/host/service/disk_watch.c \
	agent/host/service/disk_watch.h \
	agent/host/service/feeder_notes.c \
	agent/host/service/feeder_notes.h \
	agent/host/service/exit_status.c \
	agent/host/service/exit_status.h \
	agent/host/service/feeder_process.c \
	agent/host/service/feeder_process.h \
	agent/host/service/gate_process.c \
	agent/host/service/gate_process.h \
	agent/host/service/gate_requests.c \
	agent/host/service/gate_requests.h \
	agent/host/service/hang_check.c \
	agent/host/service/hang_check.h \
	agent/host/service/northd_connection.c \
	agent/host/service/northd_connection.h \
	agent/host/service/northd_lock.c \
	agent/host/service/northd_lock.h \
	agent/host/service/northd_silence.c \
	agent/host/service/northd_silence.h \
	agent/host/service/log_levels.c \
	agent/host/service/log_levels.h \
	agent/host/service/orphans.c \
	agent/host/service/orphans.h \
	agent/host/service/ovn_ctl.c \
	agent/host/service/ovn_ctl.h \
	agent/host/service/ovn_services.c \
	agent/host/service/ovn_services.h \
	agent/host/service/ovs_monitor.c \
	agent/host/service/ovs_monitor.h \
	agent/host/service/run_northd.c \
	agent/host/service/run_northd.h \
	agent/host/service/server_files.c \
	agent/host/service/server_files.h \
	agent/host/service/server_log.c \
	agent/host/service/server_log.h \
	agent/host/service/service.c \
	agent/host/service/service.h \
	agent/host/service/start_failure.c \
	agent/host/service/start_failure.h \
	agent/host/service/start_mode.c \
	agent/host/service/start_mode.h \
	agent/host/service/start_settings.c \
	agent/host/service/start_settings.h \
	agent/host/service/tls_versions.c \
	agent/host/service/tls_versions.h \
	agent/host/service/words.c \
	agent/host/service/words.h

agent_libhelper_a_SOURCES += \
	agent/host/service/northd_progress.c \
	agent/host/service/northd_progress.h
