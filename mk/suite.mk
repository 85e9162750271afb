# SPDX-License-Identifier: Apache-2.0
# What "ovnha accept-loss" shares with the daemon, and its test.
cli_ovnha_SOURCES += agent/resident/accept.h
script_tests += tests/integration/test_accept_loss_waits.sh
