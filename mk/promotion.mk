# SPDX-License-Identifier: Apache-2.0
# Sources and tests of the promotion work.
