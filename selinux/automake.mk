# SPDX-License-Identifier: Apache-2.0
#
# The SELinux policy module, which needs no build.  ovnha.spec installs it.
EXTRA_DIST += selinux/ovnha.cil
