# SPDX-License-Identifier: Apache-2.0
# OVSDB's servers: find them, ask them.

libovnha_libcore_la_SOURCES += \
	libovnha/ovsdb/daemon.c \
	libovnha/ovsdb/database.c \
	libovnha/ovsdb/db_log.c \
	libovnha/ovsdb/db_log.h \
	libovnha/ovsdb/endpoint.c \
	libovnha/ovsdb/json_stream.c \
	libovnha/ovsdb/jsonrpc_socket.c \
	libovnha/ovsdb/jsonrpc_socket.h \
	libovnha/ovsdb/ovsdb.c \
	libovnha/ovsdb/schema.c \
	libovnha/ovsdb/stall.c \
	libovnha/ovsdb/sync_status.c \
	libovnha/ovsdb/unix_connect.c \
	libovnha/ovsdb/unixctl.c \
	libovnha/ovsdb/unixctl_reply.h \
	libovnha/ovsdb/watch.c
