# SPDX-License-Identifier: Apache-2.0
#
# ovnha-gate.  It shares three files with the daemon, but none of the cluster libraries.

noinst_LIBRARIES += gate/libgate.a
gate_libgate_a_SOURCES = \
	agent/loop/control_server.c \
	agent/loop/detach.c \
	agent/loop/loop_timer.c \
	gate/address.c \
	gate/address.h \
	gate/admission.c \
	gate/admission.h \
	gate/backend.c \
	gate/backend.h \
	gate/barrier.c \
	gate/barrier.h \
	gate/batch.c \
	gate/batch.h \
	gate/buffer.c \
	gate/buffer.h \
	gate/channel.c \
	gate/channel.h \
	gate/client.c \
	gate/client.h \
	gate/command_line.c \
	gate/command_line.h \
	gate/commands.c \
	gate/commands.h \
	gate/control.c \
	gate/control.h \
	gate/control_plane.c \
	gate/control_plane.h \
	gate/database_list.c \
	gate/database_list.h \
	gate/database_name.c \
	gate/database_name.h \
	gate/drain.c \
	gate/drain.h \
	gate/epoch.c \
	gate/epoch.h \
	gate/fanout.c \
	gate/fanout.h \
	gate/flush_file.c \
	gate/flush_file.h \
	gate/flusher.c \
	gate/flusher.h \
	gate/forward.c \
	gate/forward.h \
	gate/framer.c \
	gate/framer.h \
	gate/hold.c \
	gate/hold.h \
	gate/ids.c \
	gate/ids.h \
	gate/inactivity.c \
	gate/inactivity.h \
	gate/listener.c \
	gate/listener.h \
	gate/log.c \
	gate/log.h \
	gate/loop.c \
	gate/loop.h \
	gate/options.c \
	gate/options.h \
	gate/process.c \
	gate/process.h \
	gate/random.c \
	gate/random.h \
	gate/read_filter.c \
	gate/read_filter.h \
	gate/replica.c \
	gate/replica.h \
	gate/round.c \
	gate/round.h \
	gate/session.c \
	gate/session.h \
	gate/socket_file.c \
	gate/socket_file.h \
	gate/status.c \
	gate/status.h \
	gate/tcp.c \
	gate/tcp.h \
	gate/tls.c \
	gate/tls.h \
	gate/tls_context.c \
	gate/tls_context.h
gate_libs = gate/libgate.a $(core_libs) $(JANSSON_LIBS) $(LIBQB_LIBS) $(OPENSSL_LIBS)

pkglibexec_PROGRAMS += gate/ovnha-gate
gate_ovnha_gate_SOURCES = gate/main.c
gate_ovnha_gate_LDADD = $(gate_libs)

EXTRA_DIST += gate/README.md
