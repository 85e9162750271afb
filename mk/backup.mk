# SPDX-License-Identifier: Apache-2.0
# Sources and tests of the backup work.

libovnha_libcore_la_SOURCES += \
	libovnha/base/spool.c \
	libovnha/base/spool.h \
	libovnha/ovsdb/datum.c \
	libovnha/ovsdb/datum.h \
	libovnha/ovsdb/json_nesting.h \
	libovnha/ovsdb/json_pull.c \
	libovnha/ovsdb/json_pull.h \
	libovnha/ovsdb/row_store.c \
	libovnha/ovsdb/row_store.h \
	libovnha/ovsdb/row_stream.h \
	libovnha/ovsdb/row_stream_record.c \
	libovnha/ovsdb/row_stream_results.c \
	libovnha/rules/replace_stream.c \
	libovnha/rules/replace_stream.h
cli_ovnha_SOURCES += cli/copies/restore_file.c cli/copies/restore_file.h

fuzz_tests += tests/fuzz/test_fuzz_rows
integration_tests += tests/integration/test_row_store_real
unit_tests += tests/unit/test_replace_stream tests/unit/test_row_store tests/unit/test_row_stream
EXTRA_DIST += tests/unit/row_text.h

# Peak memory of backup, restore and salvage; see bench/memory.
EXTRA_DIST += bench/make_database bench/memory
.PHONY: memory-bench
memory-bench: all tests/lib/fake_helper
	$(BENCH_ENVIRONMENT) $(srcdir)/bench/memory
