# SPDX-License-Identifier: Apache-2.0
# What Pacemaker and the logs say, for the command's parts and their tests.
noinst_LIBRARIES += cli/libcli.a
cli_libcli_a_SOURCES =
cli_libs = cli/libcli.a agent/libforecast.a agent/libxml.a $(RULES_LIBS) $(GROUP_LIBS) \
	$(GLIB_LIBS) $(MICROHTTPD_LIBS)

sbin_PROGRAMS = cli/ovnha
cli_ovnha_SOURCES = cli/ovnha.c
cli_ovnha_LDADD = $(cli_libs) agent/libchild.a agent/libcluster.a agent/libagent.a \
	$(core_libs) $(COROSYNC_LIBS) $(LIBXML_LIBS) $(JANSSON_LIBS) $(LIBQB_LIBS) \
	$(UUID_LIBS)

include cli/copies/automake.mk
include cli/doctor/automake.mk
include cli/fence/automake.mk
include cli/move/automake.mk
include cli/report/automake.mk
include cli/timeline/automake.mk
include cli/status/automake.mk
include cli/view/automake.mk
include cli/base/automake.mk

# sed joins adjacent strings, drops the last comma of a list, and gives each row its own line.
schema_tables = $(srcdir)/agent/resident/reporting/answer_fields.h $(srcdir)/cli/view/finding_kinds.h
EXTRA_DIST += cli/ovnha.schema.json.in
CLEANFILES += cli/ovnha.schema.json
pkgdata_DATA = cli/ovnha.schema.json
cli/ovnha.schema.json: cli/ovnha.schema.json.in $(schema_tables)
	$(AM_V_GEN)$(MKDIR_P) cli && $(CC) -E -P -x c $$(printf -- '-imacros %s ' $(schema_tables)) \
		$(srcdir)/$@.in >$@.rows
	$(AM_V_at)$(SED) -E -e '/^ *$$/d; s/" +"//g; s/, NEWLINE *]/]/; s/ NEWLINE *$$//' \
		-e ':split' -e 's/^( *)(.*) NEWLINE +/\1\2\n\1/; t split' $@.rows >$@.new
	$(AM_V_at)rm $@.rows && mv $@.new $@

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
