# SPDX-License-Identifier: Apache-2.0
# This host's servers and files, from the highest layer to the lowest.

include agent/host/operation/automake.mk
include agent/host/witness/automake.mk
include agent/host/verify/automake.mk
include agent/host/repair/automake.mk
include agent/host/listeners/automake.mk
include agent/host/preserve/automake.mk
include agent/host/checks/automake.mk
include agent/host/service/automake.mk
include agent/host/database/automake.mk
