# SPDX-License-Identifier: Apache-2.0
# OVSDB's servers: find them, ask them.

libovnha_libcore_la_SOURCES += \
	libovnha/ovsdb/client_state.h \
	libovnha/ovsdb/daemon.c \
	libovnha/ovsdb/database.c \
	libovnha/ovsdb/datum.c \
	libovnha/ovsdb/datum.h \
	libovnha/ovsdb/db_log.c \
	libovnha/ovsdb/db_log.h \
	libovnha/ovsdb/default_sets.c \
	libovnha/ovsdb/default_sets.h \
	libovnha/ovsdb/endpoint.c \
	libovnha/ovsdb/file_lock.c \
	libovnha/ovsdb/file_lock.h \
	libovnha/ovsdb/json_nesting.h \
	libovnha/ovsdb/json_pull.c \
	libovnha/ovsdb/json_pull.h \
	libovnha/ovsdb/json_stream.c \
	libovnha/ovsdb/jsonrpc_reply.c \
	libovnha/ovsdb/jsonrpc_reply.h \
	libovnha/ovsdb/jsonrpc_socket.c \
	libovnha/ovsdb/jsonrpc_socket.h \
	libovnha/ovsdb/ovsdb.c \
	libovnha/ovsdb/ownership.c \
	libovnha/ovsdb/ownership.h \
	libovnha/ovsdb/patient_client.c \
	libovnha/ovsdb/patient_client.h \
	libovnha/ovsdb/private_socket.c \
	libovnha/ovsdb/private_socket.h \
	libovnha/ovsdb/row_replay.c \
	libovnha/ovsdb/row_replay.h \
	libovnha/ovsdb/row_store.c \
	libovnha/ovsdb/row_store.h \
	libovnha/ovsdb/row_stream.h \
	libovnha/ovsdb/row_stream_record.c \
	libovnha/ovsdb/row_stream_results.c \
	libovnha/ovsdb/row_sum.c \
	libovnha/ovsdb/row_sum.h \
	libovnha/ovsdb/schema.c \
	libovnha/ovsdb/schema_bridge.c \
	libovnha/ovsdb/schema_bridge.h \
	libovnha/ovsdb/schema_change.c \
	libovnha/ovsdb/schema_change.h \
	libovnha/ovsdb/scratch_server.c \
	libovnha/ovsdb/scratch_server.h \
	libovnha/ovsdb/snapshot_file.c \
	libovnha/ovsdb/snapshot_file.h \
	libovnha/ovsdb/sync_status.c \
	libovnha/ovsdb/sync_details.h \
	libovnha/ovsdb/unix_connect.c \
	libovnha/ovsdb/unixctl.c \
	libovnha/ovsdb/unixctl_reply.h \
	libovnha/ovsdb/watch.c \
	libovnha/ovsdb/weak_refs.c \
	libovnha/ovsdb/weak_refs.h
