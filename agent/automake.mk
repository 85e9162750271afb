# SPDX-License-Identifier: Apache-2.0
#
# The agent, floor by floor: calls run downwards only (tests/unit/test_layout.sh).

# What the OCF programs load: as little as they can, since a monitor should cost 2 ms.
noinst_LIBRARIES += agent/libagent.a
agent_libagent_a_SOURCES =

# What needs libqb, or corosync's node list: linked into the helper; of the former there is a
# module for the OCF programs, which load it when there is something to say.
noinst_LIBRARIES += agent/libcluster.a
agent_libcluster_a_SOURCES =

# What needs libxml2 or Pacemaker's libraries, too.
noinst_LIBRARIES += agent/libhelper.a
agent_libhelper_a_SOURCES =
helper_libs = agent/libhelper.a agent/libforecast.a agent/libchild.a agent/libxml.a $(RULES_LIBS)

moduledir = $(pkglibexecdir)
module_LTLIBRARIES =

include agent/ocf/automake.mk
include agent/resident/automake.mk
include agent/host/automake.mk
include agent/cluster/automake.mk
include agent/cib/automake.mk
include agent/base/automake.mk
include agent/state/automake.mk
include agent/loop/automake.mk
include agent/proxy/automake.mk
