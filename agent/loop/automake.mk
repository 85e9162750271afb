# SPDX-License-Identifier: Apache-2.0
# Parts of an event loop.

agent_libagent_a_SOURCES += agent/loop/detach.c agent/loop/detach.h

agent_libhelper_a_SOURCES += \
	agent/loop/control_link.c \
	agent/loop/control_link.h \
	agent/loop/control_server.c \
	agent/loop/control_server.h \
	agent/loop/loop_timer.c \
	agent/loop/loop_timer.h

# A child for what may block, for the helper and for the command.
noinst_LIBRARIES += agent/libchild.a
agent_libchild_a_SOURCES = agent/loop/child.c agent/loop/child.h agent/loop/task.c agent/loop/task.h
