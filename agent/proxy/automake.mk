# SPDX-License-Identifier: Apache-2.0
# The cluster proxy on a bundle's host, and its clients in the container.

agent_libagent_a_SOURCES += \
	agent/proxy/control.c \
	agent/proxy/control.h \
	agent/proxy/guest.c \
	agent/proxy/guest.h \
	agent/proxy/outage.c \
	agent/proxy/outage.h \
	agent/proxy/wire.c \
	agent/proxy/wire.h

agent_libhelper_a_SOURCES += \
	agent/proxy/node_status_json.c \
	agent/proxy/node_status_json.h \
	agent/proxy/placement_json.c \
	agent/proxy/placement_json.h \
	agent/proxy/proxy_provider.c \
	agent/proxy/proxy_provider.h \
	agent/proxy/remote_events.c \
	agent/proxy/remote_events.h \
	agent/proxy/requests.c \
	agent/proxy/requests.h \
	agent/proxy/server.c \
	agent/proxy/server.h \
	agent/proxy/subscription.c \
	agent/proxy/subscription.h \
	agent/proxy/watchdog.c \
	agent/proxy/watchdog.h \
	agent/proxy/will.c \
	agent/proxy/will.h
