# SPDX-License-Identifier: Apache-2.0
# What Pacemaker and the logs say, for the command's parts and their tests.
noinst_LTLIBRARIES += cli/libcli.la
cli_libcli_la_SOURCES =
cli_libcli_la_CFLAGS = $(AM_CFLAGS) $(LIBXML_CFLAGS) $(GROUP_CFLAGS)
cli_libcli_la_LIBADD = agent/libforecast.la agent/libxml.la $(GROUP_LIBS)

sbin_PROGRAMS = cli/ovnha
cli_ovnha_SOURCES = cli/ovnha.c
cli_ovnha_CFLAGS = $(AM_CFLAGS) $(LIBXML_CFLAGS) $(UUID_CFLAGS)
cli_ovnha_LDADD = cli/libcli.la agent/libchild.la agent/libcluster.la agent/libagent.la \
	libovnha/libcore.la $(COROSYNC_LIBS) $(LIBXML_LIBS) $(JANSSON_LIBS) $(LIBQB_LIBS) \
	$(UUID_LIBS)

include cli/copies/automake.mk
include cli/doctor/automake.mk
include cli/move/automake.mk
include cli/report/automake.mk
include cli/timeline/automake.mk
include cli/status/automake.mk
include cli/view/automake.mk
include cli/base/automake.mk

dist_pkgdata_DATA = cli/ovnha.schema.json

# To be copied where they are wanted: doc/monitoring.md.
examplesdir = $(pkgdatadir)/examples
dist_examples_DATA = \
	cli/examples/ovnha-backup.service \
	cli/examples/ovnha-backup.timer \
	cli/examples/ovnha-metrics.service \
	cli/examples/ovnha-metrics.timer \
	cli/examples/ovnha-verify.service \
	cli/examples/ovnha-verify.timer \
	cli/examples/ovnha.rules.yml

# Under the name of the command, by which bash finds it.
EXTRA_DIST += cli/ovnha.bash
CLEANFILES += cli/completion/ovnha
completions_DATA = cli/completion/ovnha
cli/completion/ovnha: cli/ovnha.bash
	$(AM_V_GEN)$(MKDIR_P) cli/completion && cp $(srcdir)/cli/ovnha.bash $@
