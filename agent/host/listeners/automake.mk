# SPDX-License-Identifier: Apache-2.0
# Ports, Connection rows and sockets; the relay.

agent_libagent_a_SOURCES += \
	agent/host/listeners/address_mute.c \
	agent/host/listeners/address_mute.h \
	agent/host/listeners/announce.c \
	agent/host/listeners/announce.h \
	agent/host/listeners/drop_table.c \
	agent/host/listeners/drop_table.h \
	agent/host/listeners/client_listeners.c \
	agent/host/listeners/client_listeners.h \
	agent/host/listeners/client_sessions.c \
	agent/host/listeners/client_sessions.h \
	agent/host/listeners/client_stall.c \
	agent/host/listeners/client_stall.h \
	agent/host/listeners/client_wake.c \
	agent/host/listeners/client_wake.h \
	agent/host/listeners/gate_audit.c \
	agent/host/listeners/gate_audit.h \
	agent/host/listeners/gate_check.c \
	agent/host/listeners/gate_check.h \
	agent/host/listeners/gate_config.c \
	agent/host/listeners/gate_config.h \
	agent/host/listeners/gate_status.c \
	agent/host/listeners/gate_status.h \
	agent/host/listeners/gate_tls.c \
	agent/host/listeners/gate_tls.h \
	agent/host/listeners/interface.c \
	agent/host/listeners/interface.h \
	agent/host/listeners/listener_db.c \
	agent/host/listeners/listener_db.h \
	agent/host/listeners/listener_probe.c \
	agent/host/listeners/listener_probe.h \
	agent/host/listeners/local_sockets.c \
	agent/host/listeners/local_sockets.h \
	agent/host/listeners/node_sources.c \
	agent/host/listeners/node_sources.h \
	agent/host/listeners/port_check.c \
	agent/host/listeners/port_check.h \
	agent/host/listeners/readiness_check.c \
	agent/host/listeners/readiness_check.h \
	agent/host/listeners/relay_feeder.c \
	agent/host/listeners/relay_feeder.h \
	agent/host/listeners/relay_mute.c \
	agent/host/listeners/relay_mute.h \
	agent/host/listeners/relay_ports.c \
	agent/host/listeners/relay_ports.h \
	agent/host/listeners/relay_watcher.c \
	agent/host/listeners/relay_watcher.h \
	agent/host/listeners/replica_gate.c \
	agent/host/listeners/replica_gate.h \
	agent/host/listeners/replica_listeners.c \
	agent/host/listeners/replica_listeners.h \
	agent/host/listeners/replication_protocol.c \
	agent/host/listeners/replication_protocol.h \
	agent/host/listeners/return_path.c \
	agent/host/listeners/return_path.h \
	agent/host/listeners/run_relay.c \
	agent/host/listeners/run_relay.h \
	agent/host/listeners/stream_silence.c \
	agent/host/listeners/stream_silence.h \
	agent/host/listeners/served_rows.c \
	agent/host/listeners/served_rows.h \
	agent/host/listeners/stream.c \
	agent/host/listeners/stream.h

agent_libhelper_a_SOURCES += \
	agent/host/listeners/client_arrivals.c \
	agent/host/listeners/client_arrivals.h \
	agent/host/listeners/client_probe.c \
	agent/host/listeners/client_probe.h
