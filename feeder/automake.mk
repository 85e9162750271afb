# SPDX-License-Identifier: Apache-2.0
#
# ovnha-feeder.  It shares the gate's library.

noinst_LIBRARIES += feeder/libfeeder.a
feeder_libfeeder_a_SOURCES = \
	feeder/adapter.c \
	feeder/adapter.h \
	feeder/adapter_link.c \
	feeder/adapter_link.h \
	feeder/announcement.c \
	feeder/announcement.h \
	feeder/answer.c \
	feeder/answer.h \
	feeder/answer_command.c \
	feeder/answer_command.h \
	feeder/buckets.c \
	feeder/buckets.h \
	feeder/commands.c \
	feeder/commands.h \
	feeder/compare.c \
	feeder/compare.h \
	feeder/digest.c \
	feeder/digest.h \
	feeder/fetch.c \
	feeder/fetch.h \
	feeder/file.c \
	feeder/file.h \
	feeder/input.c \
	feeder/input.h \
	feeder/kept.c \
	feeder/kept.h \
	feeder/ledger.c \
	feeder/ledger.h \
	feeder/mac.h \
	feeder/options.c \
	feeder/options.h \
	feeder/position.c \
	feeder/position.h \
	feeder/probe.c \
	feeder/probe.h \
	feeder/question.c \
	feeder/question.h \
	feeder/reply.c \
	feeder/reply.h \
	feeder/resume.c \
	feeder/resume.h \
	feeder/row_hash.c \
	feeder/row_hash.h \
	feeder/rows.c \
	feeder/rows.h \
	feeder/scan.c \
	feeder/scan.h \
	feeder/schema.c \
	feeder/schema.h \
	feeder/session.c \
	feeder/session.h \
	feeder/session_link.c \
	feeder/session_link.h \
	feeder/status.c \
	feeder/status.h \
	feeder/store.c \
	feeder/store.h \
	feeder/tables.c \
	feeder/tables.h \
	feeder/updates.c \
	feeder/updates.h \
	feeder/values.c \
	feeder/values.h
feeder_libs = feeder/libfeeder.a $(gate_libs) $(NETTLE_LIBS)

pkglibexec_PROGRAMS += feeder/ovnha-feeder
feeder_ovnha_feeder_SOURCES = feeder/main.c
feeder_ovnha_feeder_LDADD = $(feeder_libs)

EXTRA_DIST += feeder/README.md
