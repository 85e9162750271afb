# SPDX-License-Identifier: Apache-2.0
#
# libovnha: no OCF, no environment variables.
#

ovnhaincludedir = $(includedir)/ovnha
ovnhainclude_HEADERS = libovnha/ovnha/err.h libovnha/ovnha/watch.h

# Our own programs and the tests link this one, in which nothing is hidden.
noinst_LTLIBRARIES = libovnha/libcore.la
libovnha_libcore_la_SOURCES = \
	libovnha/ovnha/announcement.h \
	libovnha/ovnha/aside.h \
	libovnha/ovnha/aside_store.h \
	libovnha/ovnha/candidacy.h \
	libovnha/ovnha/compaction.h \
	libovnha/ovnha/condition.h \
	libovnha/ovnha/continuity.h \
	libovnha/ovnha/convert.h \
	libovnha/ovnha/cpu_clock.h \
	libovnha/ovnha/daemon.h \
	libovnha/ovnha/database.h \
	libovnha/ovnha/deadline.h \
	libovnha/ovnha/eligibility.h \
	libovnha/ovnha/endpoint.h \
	libovnha/ovnha/facts.h \
	libovnha/ovnha/json_stream.h \
	libovnha/ovnha/log_line.h \
	libovnha/ovnha/marks.h \
	libovnha/ovnha/northd.h \
	libovnha/ovnha/ovsdb.h \
	libovnha/ovnha/plan.h \
	libovnha/ovnha/plan_run.h \
	libovnha/ovnha/process_handle.h \
	libovnha/ovnha/process_stat.h \
	libovnha/ovnha/progress.h \
	libovnha/ovnha/publication.h \
	libovnha/ovnha/record.h \
	libovnha/ovnha/recovery.h \
	libovnha/ovnha/replace.h \
	libovnha/ovnha/role.h \
	libovnha/ovnha/rows.h \
	libovnha/ovnha/saved_copy.h \
	libovnha/ovnha/schema.h \
	libovnha/ovnha/source.h \
	libovnha/ovnha/spawn.h \
	libovnha/ovnha/stall.h \
	libovnha/ovnha/sync_status.h \
	libovnha/ovnha/tail.h \
	libovnha/ovnha/text.h \
	libovnha/ovnha/unix_connect.h \
	libovnha/ovnha/unixctl.h
libovnha_libcore_la_LIBADD = $(NETTLE_LIBS)
libovnha_libcore_la_LDFLAGS = $(AM_LDFLAGS)
core_libs = libovnha/libcore.a $(NETTLE_LIBS)

# The same objects as a plain archive, for a link without libtool.
CLEANFILES += libovnha/libcore.a
SUFFIXES = .la .a
.la.a:
	$(AM_V_GEN)cp $(@D)/.libs/$(@F) $@
include libovnha/protocol/automake.mk
include libovnha/rules/automake.mk
include libovnha/copies/automake.mk
include libovnha/ovsdb/automake.mk
include libovnha/base/automake.mk

# The installed library.  Its SONAME is libovnha.so.1.  The linker takes from libcore.a only the
# objects that these two files need; with libcore.la, libtool would include all of them.
lib_LTLIBRARIES = libovnha/libovnha.la
libovnha_libovnha_la_SOURCES = libovnha/base/err.c libovnha/ovsdb/watch.c
libovnha_libovnha_la_LIBADD = $(JANSSON_LIBS)
libovnha_libovnha_la_LDFLAGS = $(AM_LDFLAGS) -version-info 3:1:2 -Wl,libovnha/libcore.a \
	-Wl,--version-script=$(srcdir)/libovnha/libovnha.map
EXTRA_libovnha_libovnha_la_DEPENDENCIES = libovnha/libcore.a libovnha/libovnha.map
EXTRA_DIST += libovnha/libovnha.map

pkgconfigdir = $(libdir)/pkgconfig
pkgconfig_DATA = libovnha/libovnha.pc
