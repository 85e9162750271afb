# SPDX-License-Identifier: Apache-2.0
# Gathering facts and executing plans.

agent_libagent_a_SOURCES += \
	agent/host/operation/change_check.c \
	agent/host/operation/change_check.h \
	agent/host/operation/execute.c \
	agent/host/operation/execute.h \
	agent/host/operation/execute_at_once.c \
	agent/host/operation/execute_attach.c \
	agent/host/operation/execute_detach.c \
	agent/host/operation/execute_feeder.c \
	agent/host/operation/execute_follow.c \
	agent/host/operation/execute_gate.c \
	agent/host/operation/execute_helper.c \
	agent/host/operation/execute_listeners.c \
	agent/host/operation/execute_northd.c \
	agent/host/operation/execute_roles.c \
	agent/host/operation/execute_server.c \
	agent/host/operation/execute_steps.h \
	agent/host/operation/execute_substeps.c \
	agent/host/operation/execute_substeps.h \
	agent/host/operation/fencing_request.c \
	agent/host/operation/fencing_request.h \
	agent/host/operation/gather.c \
	agent/host/operation/gather.h \
	agent/host/operation/gather_job.c \
	agent/host/operation/gather_job.h \
	agent/host/operation/gather_server.c \
	agent/host/operation/hung_disk.c \
	agent/host/operation/hung_disk.h \
	agent/host/operation/operation.c \
	agent/host/operation/operation.h \
	agent/host/operation/prepare.c \
	agent/host/operation/prepare.h \
	agent/host/operation/reinit.c \
	agent/host/operation/reinit.h

agent_libhelper_a_SOURCES += \
	agent/host/operation/role_probe.c \
	agent/host/operation/role_probe.h \
	agent/host/operation/sentry.c \
	agent/host/operation/sentry.h \
	agent/host/operation/worker.c \
	agent/host/operation/worker.h
