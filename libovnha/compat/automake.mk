# SPDX-License-Identifier: Apache-2.0
# Released functions that only libovnha.so and the tests link.

noinst_LTLIBRARIES += libovnha/libcompat.la
libovnha_libcompat_la_LDFLAGS = $(AM_LDFLAGS)
libovnha_libcompat_la_SOURCES = \
	libovnha/compat/candidacy.c \
	libovnha/compat/decide.c \
	libovnha/compat/misc.c \
	libovnha/compat/northd_tries.c \
	libovnha/compat/northd_watch.c \
	libovnha/compat/record.c \
	libovnha/compat/record_convert.h \
	libovnha/compat/rows.c \
	libovnha/compat/salvage.c \
	libovnha/compat/salvage_commands.c \
	libovnha/compat/saved_copy.c \
	libovnha/compat/stall.c \
	libovnha/compat/upkeep.c \
	libovnha/compat/withdrawal.c
