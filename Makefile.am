# SPDX-License-Identifier: Apache-2.0
#
# What the whole build shares; each folder lists its own files in its automake.mk.

ACLOCAL_AMFLAGS = -I m4
AM_CFLAGS = $(OVNHA_CFLAGS)
AM_LDFLAGS = $(OVNHA_LDFLAGS)
# The feature macros in config.h must precede every system header.
AM_CPPFLAGS = -include config.h -I$(srcdir) -I$(srcdir)/libovnha $(JANSSON_CFLAGS) $(LIBQB_CFLAGS) \
	$(COROSYNC_CFLAGS) $(NETTLE_CFLAGS) $(LIBXML_CFLAGS) $(CIB_CFLAGS) $(GROUP_CFLAGS) \
	$(UUID_CFLAGS) $(OPENSSL_CFLAGS) $(GLIB_CFLAGS) $(MICROHTTPD_CFLAGS) \
	-DOVNHA_DOC_DIR='"$(docdir)"' \
	-DOVNHA_HELPER_PATH='"$(pkglibexecdir)/ovnha-helper"' \
	-DOVNHA_HEURISTIC_PATH='"$(pkglibexecdir)/ovnha-heuristic"' \
	-DOVNHA_MODULE_PATH='"$(pkglibexecdir)/ovnha_cluster.so"'

# libtool takes longer than the compiler or the linker, so only shared objects use it.  Automake
# links a target that has its own LDFLAGS with libtool, and any other with this command.
LINK = $(CCLD) $(AM_CFLAGS) $(CFLAGS) $(AM_LDFLAGS) $(LDFLAGS) -o $@
noinst_LIBRARIES =
ARFLAGS = cr

EXTRA_DIST = .ci/check-compiler .ci/run .clang-format .clang-tidy .gitignore CONTRIBUTING.md \
	Containerfile LICENSE README.md bootstrap
# What README refers to is where README is.
nobase_dist_doc_DATA = README CHANGELOG \
	crm-examples/alerts.crm \
	crm-examples/alerts.pcs \
	crm-examples/bundle.pcs \
	crm-examples/dr-site.crm \
	crm-examples/dr-site.pcs \
	crm-examples/interconnect.crm \
	crm-examples/interconnect.pcs \
	crm-examples/ipv6.crm \
	crm-examples/ipv6.pcs \
	crm-examples/large-site.crm \
	crm-examples/large-site.pcs \
	crm-examples/load-balancer.crm \
	crm-examples/load-balancer.pcs \
	crm-examples/load-crm.sh \
	crm-examples/northd-separate.crm \
	crm-examples/northd-separate.pcs \
	crm-examples/pods.pcs \
	crm-examples/rbac.crm \
	crm-examples/rbac.pcs \
	crm-examples/relay-addresses.crm \
	crm-examples/relay-addresses.pcs \
	crm-examples/relay.crm \
	crm-examples/relay.pcs \
	crm-examples/shared-storage.crm \
	crm-examples/shared-storage.pcs \
	crm-examples/three-nodes.crm \
	crm-examples/three-nodes.pcs \
	crm-examples/tls.crm \
	crm-examples/tls.pcs \
	crm-examples/to-raft.sh \
	crm-examples/two-nodes-fencing.crm \
	crm-examples/two-nodes-fencing.pcs \
	crm-examples/two-nodes.crm \
	crm-examples/two-nodes.pcs \
	crm-examples/two-nodes.yml \
	crm-examples/witness.crm \
	crm-examples/witness.pcs \
	doc/README.md \
	doc/administration.md \
	doc/backup.md \
	doc/benchmark-outage.svg \
	doc/benchmark-timeline.svg \
	doc/bundles.md \
	doc/clients.md \
	doc/concepts.md \
	doc/constraints.svg \
	doc/crmsh.md \
	doc/daemon-options.md \
	doc/development/README.md \
	doc/development/architecture.md \
	doc/development/architecture.svg \
	doc/development/benchmarks.md \
	doc/development/contributing.md \
	doc/development/decision.md \
	doc/development/events.md \
	doc/development/files.md \
	doc/development/log-messages.md \
	doc/development/mechanisms.md \
	doc/development/messages.md \
	doc/development/comparisons.md \
	doc/development/protocol.md \
	doc/disaster-recovery.md \
	doc/doctor.md \
	doc/guarantees.md \
	doc/install.md \
	doc/logging.md \
	doc/metrics-dashboard.json \
	doc/migration.md \
	doc/monitoring.md \
	doc/pacemaker.md \
	doc/parameters.md \
	doc/performance.md \
	doc/security.md \
	doc/status-json.md \
	doc/synchronous.md \
	doc/topologies.md \
	doc/troubleshooting.md \
	doc/tutorial.md \
	doc/two-nodes.svg \
	doc/upgrade.md \
	doc/verification.md \
	doc/watch.c \
	doc/without-witness.md
CLEANFILES =

# Pacemaker calls it when something happens.
dist_pkglibexec_SCRIPTS = alert/ovnha-alert

include libovnha/automake.mk
include agent/automake.mk
include gate/automake.mk
include feeder/automake.mk
include cli/automake.mk
include man/automake.mk
include debian/automake.mk
include selinux/automake.mk
include tests/automake.mk
include tests/packaging/automake.mk
include tests/released/automake.mk
include bench/automake.mk


# The time of everything in a release: the last commit's, or what the release that this is made
# from has.
dist_epoch = $$(if test -n "$$SOURCE_DATE_EPOCH"; then echo "$$SOURCE_DATE_EPOCH"; \
	elif test -e $(srcdir)/.git; then git -c safe.directory='*' -C $(srcdir) log -1 --format=%ct; \
	else stat -c %Y $(srcdir)/configure.ac; fi)

# The default place of agents is outside of any prefix.
AM_DISTCHECK_CONFIGURE_FLAGS = --with-ocfdir="$$dc_install_base/lib/ocf"
