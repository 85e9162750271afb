# SPDX-License-Identifier: Apache-2.0
# The meaning of Pacemaker's XML, for the helper and for the command.

noinst_LIBRARIES += agent/libxml.a
agent_libxml_a_SOURCES = \
	agent/cib/address.c \
	agent/cib/address.h \
	agent/cib/bans.c \
	agent/cib/bans.h \
	agent/cib/bundle.c \
	agent/cib/bundle.h \
	agent/cib/config.c \
	agent/cib/config.h \
	agent/cib/constraints.c \
	agent/cib/constraints.h \
	agent/cib/managed.c \
	agent/cib/managed.h \
	agent/cib/node_status.c \
	agent/cib/node_status.h \
	agent/cib/nvpairs.c \
	agent/cib/nvpairs.h \
	agent/cib/resources.c \
	agent/cib/resources.h \
	agent/cib/rule.c \
	agent/cib/rule.h \
	agent/cib/sets.c \
	agent/cib/sets.h \
	agent/cib/xml.c \
	agent/cib/xml.h
