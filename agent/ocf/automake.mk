# SPDX-License-Identifier: Apache-2.0
# An action of Pacemaker in, an exit code out.

agent_libagent_a_SOURCES += \
	agent/ocf/descriptions.c \
	agent/ocf/metadata.c \
	agent/ocf/metadata.h

agentdir = $(ocfdir)/resource.d/ovnha
agent_PROGRAMS = agent/ovndb-servers agent/ovn-northd agent/ovn-relay agent/cluster-proxy
agent_program = \
	agent/base/log_module.c \
	agent/ocf/fallback.c \
	agent/ocf/fallback.h \
	agent/ocf/program.c \
	agent/ocf/program.h
agent_ovndb_servers_SOURCES = $(agent_program) agent/ocf/main.c \
	agent/ocf/notify.c agent/ocf/notify.h \
	agent/ocf/omitted_demote.c agent/ocf/omitted_demote.h
agent_ovndb_servers_LDADD = agent/libagent.a $(core_libs) \
	$(JANSSON_LIBS)
agent_ovn_northd_SOURCES = $(agent_program) agent/ocf/northd_main.c
agent_ovn_northd_LDADD = $(agent_ovndb_servers_LDADD)
agent_ovn_relay_SOURCES = $(agent_program) agent/ocf/relay_main.c
agent_ovn_relay_LDADD = $(agent_ovndb_servers_LDADD)
agent_cluster_proxy_SOURCES = $(agent_program) agent/ocf/proxy_main.c
agent_cluster_proxy_LDADD = $(agent_ovndb_servers_LDADD)

pkglibexec_PROGRAMS = agent/ovnha-heuristic
agent_ovnha_heuristic_SOURCES = agent/ocf/heuristic_main.c
agent_ovnha_heuristic_LDADD = $(agent_ovndb_servers_LDADD)

# It writes the parameters into the manual pages.
noinst_PROGRAMS = agent/manual
agent_manual_SOURCES = agent/ocf/manual.c
agent_manual_LDADD = agent/libagent.a $(core_libs) $(JANSSON_LIBS)
