# SPDX-License-Identifier: Apache-2.0
#
# What a clone becomes: something that can be built, and packages.
TESTS += tests/unit/test_bootstrap.sh
EXTRA_DIST += tests/unit/test_bootstrap.sh
EXTRA_DIST += tests/packaging/build.sh tests/packaging/test-rpm tests/packaging/test-selinux
