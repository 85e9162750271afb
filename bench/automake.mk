# SPDX-License-Identifier: Apache-2.0
# The stopwatch of the benchmark, and what it compares every monitor with.
noinst_PROGRAMS += bench/crowd bench/empty bench/load bench/measure
bench_crowd_LDADD = $(core_libs) $(JANSSON_LIBS) $(COROSYNC_LIBS)
bench_empty_LDADD =
bench_load_LDADD = $(core_libs) $(JANSSON_LIBS) $(OPENSSL_LIBS)
bench_measure_LDADD =
noinst_LTLIBRARIES += bench/flush_delay.la
bench_flush_delay_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -rpath /nowhere

EXTRA_DIST += \
	bench/at_boot \
	bench/bench \
	bench/benchmarks.md.in \
	bench/client \
	bench/cords \
	bench/crowd_times \
	bench/durable \
	bench/exclusions \
	bench/growth \
	bench/lib/__init__.py \
	bench/lib/charts.py \
	bench/lib/cloud.sh \
	bench/lib/cloud_tables.py \
	bench/lib/cord_tables.py \
	bench/lib/cords.sh \
	bench/lib/driver.sh \
	bench/lib/durable_table.py \
	bench/lib/exclusion_table.py \
	bench/lib/exclusions.sh \
	bench/lib/loopback.py \
	bench/lib/mode_tables.py \
	bench/lib/modes.sh \
	bench/lib/ovsdb_client.py \
	bench/lib/pause_table.py \
	bench/lib/pauses.sh \
	bench/lib/samples.py \
	bench/lib/scale.sh \
	bench/lib/systems.sh \
	bench/make_cloud \
	bench/make_database \
	bench/memory \
	bench/observe \
	bench/ocf/null \
	bench/operations \
	bench/pauses \
	bench/performance \
	bench/performance.md.in \
	bench/report \
	bench/responder \
	bench/results \
	bench/scale \
	bench/scale_report \
	bench/session \
	bench/soak \
	bench/timeline \
	bench/watchers

# All need root, what is installed at $(prefix), and time; see bench.
BENCH_ENVIRONMENT = OVNHA_PREFIX='$(prefix)' OVNHA_SRCDIR='$(abs_top_srcdir)' \
	OVNHA_BUILDDIR='$(abs_top_builddir)'
.PHONY: bench scale-bench soak
bench: all
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/bench
scale-bench: all
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/scale
soak: all
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/soak

# Peak memory of backup, restore and salvage; see bench/memory.
.PHONY: memory-bench
memory-bench: all tests/lib/fake_helper
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/memory

# How the cost of undo and restore grows with their input; see bench/growth.
.PHONY: growth-bench
growth-bench: all tests/lib/fake_helper
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/growth
