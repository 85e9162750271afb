# SPDX-License-Identifier: Apache-2.0
# The stopwatch of the benchmark, and what it compares every monitor with.
noinst_PROGRAMS += bench/crowd bench/empty bench/load bench/measure
bench_crowd_LDADD = libovnha/libcore.la $(JANSSON_LIBS) $(COROSYNC_LIBS)
bench_empty_LDADD =
bench_load_LDADD = $(bench_crowd_LDADD)
bench_measure_LDADD =

EXTRA_DIST += \
	bench/at_boot \
	bench/bench \
	bench/benchmarks.md.in \
	bench/charts.py \
	bench/client \
	bench/cloud.sh \
	bench/cloud_tables.py \
	bench/crowd_times \
	bench/driver.sh \
	bench/ocf/null \
	bench/make_cloud \
	bench/make_database \
	bench/memory \
	bench/mode_tables.py \
	bench/modes.sh \
	bench/observe \
	bench/operations \
	bench/ovsdb_client.py \
	bench/performance \
	bench/performance.md.in \
	bench/report \
	bench/responder \
	bench/results \
	bench/samples.py \
	bench/scale \
	bench/scale.sh \
	bench/scale_report \
	bench/session \
	bench/soak \
	bench/systems.sh \
	bench/timeline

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
