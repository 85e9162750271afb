# SPDX-License-Identifier: Apache-2.0
# Checking, compacting and repairing database files.

agent_libagent_a_SOURCES += \
	agent/host/repair/fatal_record.c \
	agent/host/repair/fatal_record.h \
	agent/host/repair/file_repair.c \
	agent/host/repair/file_repair.h \
	agent/host/repair/promotion_ban.c \
	agent/host/repair/promotion_ban.h \
	agent/host/repair/set_correction.c \
	agent/host/repair/set_correction.h

agent_libhelper_a_SOURCES += \
	agent/host/repair/compactor.c \
	agent/host/repair/compactor.h \
	agent/host/repair/scrubber.c \
	agent/host/repair/scrubber.h
