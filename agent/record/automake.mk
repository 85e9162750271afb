# SPDX-License-Identifier: Apache-2.0
# The files that hold the replication state and the role history.

agent_libagent_la_SOURCES += \
	agent/record/record_file.c \
	agent/record/record_file.h \
	agent/record/role_change.c \
	agent/record/role_change.h
