# SPDX-License-Identifier: Apache-2.0
# `ovnha verify` on one node.

agent_libhelper_a_SOURCES += \
	agent/host/verify/content_monitor.c \
	agent/host/verify/content_monitor.h \
	agent/host/verify/verify_steps.c \
	agent/host/verify/verify_steps.h
