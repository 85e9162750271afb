# SPDX-License-Identifier: Apache-2.0
# The files in the runtime and state directories.

agent_libagent_a_SOURCES += \
	agent/state/bounded_io.c \
	agent/state/bounded_io.h \
	agent/state/event.c \
	agent/state/event.h \
	agent/state/file_summary.c \
	agent/state/file_summary.h \
	agent/state/files.c \
	agent/state/files.h \
	agent/state/kept_directory.h \
	agent/state/kept_list.c \
	agent/state/kept_list.h \
	agent/state/journal.c \
	agent/state/journal.h \
	agent/state/json_file.c \
	agent/state/json_file.h \
	agent/state/last_backup.c \
	agent/state/last_backup.h \
	agent/state/record_file.c \
	agent/state/record_file.h \
	agent/state/role_change.c \
	agent/state/role_change.h \
	agent/state/writer.c \
	agent/state/writer.h
