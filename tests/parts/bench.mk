# SPDX-License-Identifier: Apache-2.0
script_tests += bench/test_load.sh
