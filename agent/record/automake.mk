# SPDX-License-Identifier: Apache-2.0
# Which copies are in sync, and which may be promoted.

agent_libagent_la_SOURCES += \
	agent/record/full_record.c \
	agent/record/full_record.h \
	agent/record/record_file.c \
	agent/record/record_file.h \
	agent/record/role_change.c \
	agent/record/role_change.h

agent_libhelper_la_SOURCES += \
	agent/record/in_sync.c \
	agent/record/in_sync.h \
	agent/record/judgement.c \
	agent/record/judgement.h \
	agent/record/lag.c \
	agent/record/lag.h \
	agent/record/majority.h
