# SPDX-License-Identifier: Apache-2.0
# This host's paths to the witness and the clients.

agent_libagent_a_SOURCES += \
	agent/host/witness/own_path.c \
	agent/host/witness/own_path.h \
	agent/host/witness/ping.c \
	agent/host/witness/ping.h \
	agent/host/witness/remote_clients.c \
	agent/host/witness/remote_clients.h
