# SPDX-License-Identifier: Apache-2.0
# One server and its file.

agent_libagent_a_SOURCES += \
	agent/host/database/ask.c \
	agent/host/database/ask.h \
	agent/host/database/damage_report.c \
	agent/host/database/damage_report.h \
	agent/host/database/database_file.c \
	agent/host/database/database_file.h \
	agent/host/database/disk_probe.c \
	agent/host/database/disk_probe.h \
	agent/host/database/durable.c \
	agent/host/database/durable.h \
	agent/host/database/file_integrity.c \
	agent/host/database/file_integrity.h \
	agent/host/database/file_notes.c \
	agent/host/database/file_notes.h \
	agent/host/database/file_origin.c \
	agent/host/database/file_origin.h \
	agent/host/database/file_stamp.c \
	agent/host/database/file_stamp.h \
	agent/host/database/installed_schema.c \
	agent/host/database/installed_schema.h \
	agent/host/database/open_file.c \
	agent/host/database/open_file.h \
	agent/host/database/served.c \
	agent/host/database/served.h \
	agent/host/database/table_tls.c \
	agent/host/database/table_tls.h \
	agent/host/database/start_record.c \
	agent/host/database/start_record.h

agent_libhelper_a_SOURCES += \
	agent/host/database/checkpoint.c \
	agent/host/database/checkpoint.h \
	agent/host/database/file_sync.c \
	agent/host/database/file_sync.h
