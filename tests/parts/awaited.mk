# SPDX-License-Identifier: Apache-2.0
tests_model_test_model_SOURCES += tests/model/gate.c
