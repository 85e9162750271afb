# SPDX-License-Identifier: Apache-2.0
# Corosync and Pacemaker: one file for each thing that is asked of them.

agent_libagent_a_SOURCES += \
	agent/cluster/links.c \
	agent/cluster/links.h \
	agent/cluster/nodes.c \
	agent/cluster/nodes.h \
	agent/cluster/publish.c \
	agent/cluster/publish.h \
	agent/cluster/witness_session.c \
	agent/cluster/witness_session.h

agent_libhelper_a_SOURCES += \
	agent/cluster/admin_epoch.c \
	agent/cluster/admin_epoch.h \
	agent/cluster/guard_setting.c \
	agent/cluster/guard_setting.h \
	agent/cluster/saved_cib.c \
	agent/cluster/saved_cib.h \
	agent/cluster/state_property.c \
	agent/cluster/state_property.h \
	agent/cluster/cib.c \
	agent/cluster/cib.h \
	agent/cluster/cib_connection.c \
	agent/cluster/cib_connection.h \
	agent/cluster/cib_copy.c \
	agent/cluster/cib_copy.h \
	agent/cluster/fencer.c \
	agent/cluster/fencer.h \
	agent/cluster/crm_mon.c \
	agent/cluster/crm_mon.h \
	agent/cluster/group.c \
	agent/cluster/group.h \
	agent/cluster/local_provider.c \
	agent/cluster/local_provider.h \
	agent/cluster/provider.h \
	agent/cluster/quorum.c \
	agent/cluster/quorum.h \
	agent/cluster/quorum_settings.c \
	agent/cluster/quorum_settings.h \
	agent/cluster/witness_vote.c \
	agent/cluster/witness_vote.h \
	agent/cluster/node_lookup.c \
	agent/cluster/node_lookup.h \
	agent/cluster/relocation.c \
	agent/cluster/relocation.h \
	agent/cluster/placement.c \
	agent/cluster/placement.h

agent_libcluster_a_SOURCES += \
	agent/cluster/corosync.c \
	agent/cluster/corosync.h \
	agent/cluster/corosync_addresses.c \
	agent/cluster/corosync_addresses.h \
	agent/cluster/corosync_stall.c \
	agent/cluster/corosync_stall.h

# For the helper and for the command.
noinst_LIBRARIES += agent/libforecast.a
agent_libforecast_a_SOURCES = \
	agent/cluster/forecast.c \
	agent/cluster/forecast.h \
	agent/cluster/ring.c \
	agent/cluster/ring.h
