# SPDX-License-Identifier: Apache-2.0
# How distributions package it; see doc/development/contributing.md.
firewallddir = $(prefix)/lib/firewalld/services
dist_firewalld_DATA = \
	firewalld/ovnha-ic-replication.xml \
	firewalld/ovnha-replication.xml

EXTRA_DIST += ovnha.spec \
	debian/README.source \
	debian/changelog \
	debian/control \
	debian/copyright \
	debian/libovnha-dev.install \
	debian/libovnha1.install \
	debian/libovnha1.symbols \
	debian/needrestart/ovnha.conf \
	debian/not-installed \
	debian/ovnha.install \
	debian/resource-agents-ovnha.README.Debian \
	debian/resource-agents-ovnha.install \
	debian/rules \
	debian/source/format \
	debian/source/lintian-overrides
