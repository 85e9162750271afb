# SPDX-License-Identifier: Apache-2.0
# What every floor uses: parameters, paths, the log.

agent_libagent_a_SOURCES += \
	agent/base/bundle_host.c \
	agent/base/bundle_host.h \
	agent/base/container.c \
	agent/base/container.h \
	agent/base/context.c \
	agent/base/context.h \
	agent/base/database_directory.c \
	agent/base/database_directory.h \
	agent/base/env.c \
	agent/base/env.h \
	agent/base/fallback_rule.c \
	agent/base/fallback_rule.h \
	agent/base/file_limit.c \
	agent/base/file_limit.h \
	agent/base/helper_client.c \
	agent/base/helper_client.h \
	agent/base/helper_lock.c \
	agent/base/helper_lock.h \
	agent/base/helper_supervisor.c \
	agent/base/helper_supervisor.h \
	agent/base/log.c \
	agent/base/log.h \
	agent/base/memory.c \
	agent/base/memory.h \
	agent/base/northd_params.c \
	agent/base/northd_params.h \
	agent/base/ocf.c \
	agent/base/ocf.h \
	agent/base/param_types.c \
	agent/base/param_types.h \
	agent/base/params.c \
	agent/base/params.h \
	agent/base/params_host.c \
	agent/base/params_table.c \
	agent/base/relay_params.c \
	agent/base/relay_params.h \
	agent/base/scalar.c \
	agent/base/scalar.h \
	agent/base/scope.c \
	agent/base/scope.h \
	agent/base/server_options.c \
	agent/base/server_options.h \
	agent/base/server_user.c \
	agent/base/server_user.h

agent_libcluster_a_SOURCES += \
	agent/base/log_qb.c \
	agent/base/log_qb.h

module_LTLIBRARIES += agent/ovnha_cluster.la
agent_ovnha_cluster_la_SOURCES = $(agent_libcluster_a_SOURCES) \
	libovnha/ovsdb/endpoint.c libovnha/base/err.c libovnha/base/printable.c libovnha/base/text.c
# This gives its objects other names than those of the archive.
agent_ovnha_cluster_la_CFLAGS = $(AM_CFLAGS)
agent_ovnha_cluster_la_LIBADD = $(LIBQB_LIBS) $(COROSYNC_LIBS)
agent_ovnha_cluster_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -shared \
	-export-symbols-regex '^ovnha_cluster_module$$'
