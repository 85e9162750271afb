# SPDX-License-Identifier: Apache-2.0
#
# Manual pages.  Those of the resource agents are generated from their metadata by a program of
# this build, so a cross build omits them.
#

agent_pages = ocf/ovnha_ovn-northd.7 ocf/ovnha_ovn-relay.7 ocf/ovnha_ovndb-servers.7 \
	ocf/ovnha_cluster-proxy.7

# The names that other resource agents have.
agent_aliases = ocf/ocf_ovnha_ovn-northd.7 ocf/ocf_ovnha_ovn-relay.7 ocf/ocf_ovnha_ovndb-servers.7 \
	ocf/ocf_ovnha_cluster-proxy.7

dist_man_MANS = man/fence_ovnha_delay.8 man/libovnha.3 man/ovnha-alert.7 man/ovnha.8
if !CROSS_COMPILING
nodist_man_MANS = $(agent_pages) $(agent_aliases)
endif
CLEANFILES += $(agent_pages) $(agent_aliases)
EXTRA_DIST += ocf/ovnha_ovn-northd.7.in ocf/ovnha_ovn-relay.7.in ocf/ovnha_ovndb-servers.7.in \
	ocf/ovnha_cluster-proxy.7.in

ocf/ovnha_cluster-proxy.7: ocf/ovnha_cluster-proxy.7.in agent/manual$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) ocf && agent/manual cluster-proxy <$(srcdir)/$@.in >$@.new
	$(AM_V_at)mv $@.new $@

ocf/ovnha_ovn-northd.7: ocf/ovnha_ovn-northd.7.in agent/manual$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) ocf && agent/manual ovn-northd <$(srcdir)/$@.in >$@.new
	$(AM_V_at)mv $@.new $@

ocf/ovnha_ovn-relay.7: ocf/ovnha_ovn-relay.7.in agent/manual$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) ocf && agent/manual ovn-relay <$(srcdir)/$@.in >$@.new
	$(AM_V_at)mv $@.new $@

ocf/ovnha_ovndb-servers.7: ocf/ovnha_ovndb-servers.7.in agent/manual$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) ocf && agent/manual ovndb-servers <$(srcdir)/$@.in >$@.new
	$(AM_V_at)mv $@.new $@

$(agent_aliases):
	$(AM_V_GEN)$(MKDIR_P) ocf && echo $@ | sed 's|ocf/ocf_|.so man7/|' >$@
