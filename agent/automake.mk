# SPDX-License-Identifier: Apache-2.0
#
# The agent, floor by floor: calls run downwards only (tests/unit/test_layout.sh).

# What the OCF programs load: as little as they can, since a monitor should cost 2 ms.
noinst_LTLIBRARIES += agent/libagent.la
agent_libagent_la_SOURCES =

# What needs libqb, or corosync's node list: linked into the helper; of the former there is a
# module for the OCF programs, which load it when there is something to say.
noinst_LTLIBRARIES += agent/libcluster.la
agent_libcluster_la_SOURCES =

# What needs libxml2 or Pacemaker's libraries, too.
noinst_LTLIBRARIES += agent/libhelper.la
agent_libhelper_la_SOURCES =
agent_libhelper_la_LIBADD = agent/libchild.la agent/libforecast.la agent/libxml.la
agent_libhelper_la_CFLAGS = $(AM_CFLAGS) $(LIBXML_CFLAGS) $(CIB_CFLAGS) $(GROUP_CFLAGS) \
	$(UUID_CFLAGS)

include agent/ocf/automake.mk
include agent/resident/automake.mk
include agent/host/automake.mk
include agent/cluster/automake.mk
include agent/cib/automake.mk
include agent/base/automake.mk
include agent/state/automake.mk
include agent/loop/automake.mk
include agent/proxy/automake.mk
