# SPDX-License-Identifier: Apache-2.0
# Database files that are kept.

agent_libagent_a_SOURCES += \
	agent/host/preserve/best_kept.c \
	agent/host/preserve/best_kept.h \
	agent/host/preserve/conversion.c \
	agent/host/preserve/conversion.h \
	agent/host/preserve/conversion_check.c \
	agent/host/preserve/conversion_check.h \
	agent/host/preserve/conversion_history.c \
	agent/host/preserve/conversion_history.h \
	agent/host/preserve/duplicate.c \
	agent/host/preserve/duplicate.h \
	agent/host/preserve/foreign_file.c \
	agent/host/preserve/foreign_file.h \
	agent/host/preserve/held_file.c \
	agent/host/preserve/held_file.h \
	agent/host/preserve/kept_store.c \
	agent/host/preserve/kept_store.h \
	agent/host/preserve/overwrite.c \
	agent/host/preserve/overwrite.h \
	agent/host/preserve/overwrite_rule.c \
	agent/host/preserve/overwrite_rule.h \
	agent/host/preserve/previous_files.c \
	agent/host/preserve/previous_files.h \
	agent/host/preserve/quarantine.c \
	agent/host/preserve/quarantine.h \
	agent/host/preserve/set_aside.c \
	agent/host/preserve/set_aside.h \
	agent/host/preserve/succession.c \
	agent/host/preserve/succession.h \
	agent/host/preserve/undo_store.c \
	agent/host/preserve/undo_store.h
