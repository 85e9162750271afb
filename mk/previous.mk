# SPDX-License-Identifier: Apache-2.0
# Previous files: what each database held before its last resyncs.

libovnha_libcore_la_SOURCES += \
	libovnha/copies/previous.c \
	libovnha/copies/previous.h \
	libovnha/copies/resync.c \
	libovnha/copies/resync.h
agent_libagent_la_SOURCES += \
	agent/host/previous_files.c \
	agent/host/previous_files.h \
	agent/host/previous_store.c \
	agent/host/previous_store.h
agent_libhelper_la_SOURCES += \
	agent/resident/previous_job.c \
	agent/resident/previous_job.h

unit_tests += tests/unit/test_previous
script_tests += tests/integration/test_agent_previous.sh
