# SPDX-License-Identifier: Apache-2.0
# Sources and tests of the salvage work.

libovnha_libcore_la_SOURCES += \
	libovnha/copies/content.h \
	libovnha/ovsdb/ownership.c \
	libovnha/ovsdb/ownership.h
