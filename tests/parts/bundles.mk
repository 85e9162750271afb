# SPDX-License-Identifier: Apache-2.0
EXTRA_DIST += Containerfile tests/packaging/test-container
nobase_dist_doc_DATA += doc/bundles.md
