# SPDX-License-Identifier: Apache-2.0
# Known mistakes in the configuration, and on this host.

cli_libcli_a_SOURCES += \
	cli/doctor/check_address.c \
	cli/doctor/check_bundle.c \
	cli/doctor/check_clone.c \
	cli/doctor/check_cluster.c \
	cli/doctor/check_host.c \
	cli/doctor/check_nodes.c \
	cli/doctor/check_operations.c \
	cli/doctor/check_parameters.c \
	cli/doctor/check_placement.c \
	cli/doctor/check_quorum_device.c \
	cli/doctor/check_quorum_promotion.c \
	cli/doctor/check_race.c \
	cli/doctor/check_relays.c \
	cli/doctor/check_security.c \
	cli/doctor/check_synchronous.c \
	cli/doctor/checks.c \
	cli/doctor/doctor.h \
	cli/doctor/doctor_security.c \
	cli/doctor/preflight.c \
	cli/doctor/quorum_facts.c \
	cli/doctor/quorum_facts.h \
	cli/doctor/unchecked.c

cli_ovnha_SOURCES += \
	cli/doctor/doctor.c \
	cli/doctor/doctor_host.c \
	cli/doctor/witness_probe.c \
	cli/doctor/witness_probe.h
