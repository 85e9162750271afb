/* SPDX-License-Identifier: Apache-2.0 */
#ifndef OVNHA_TESTS_LIB_MOCK_H
#define OVNHA_TESTS_LIB_MOCK_H

/* Starts the definition of a function that replaces the function `name` in one test
 * program:
 *
 *     MOCK(bool, ovnha_is_ready, const char *path)
 *     {
 *         return true;
 *     }
 *
 * Add -Wl,--wrap=NAME to the program's LDFLAGS in tests/mocks.mk, and $(wrap_ldadd) to
 * its LDADD.  Calls from the file that defines `name` still reach the original.
 *
 * The compiler checks the signature against the original's.  The reference to __real_NAME
 * makes the link fail if the option is missing. */
#define MOCK(type, name, ...)                                                            \
    extern __typeof__(name) __real_##name, __wrap_##name;                                \
    __attribute__((used)) static __typeof__(name) *const real_##name = __real_##name;    \
    type __wrap_##name(__VA_ARGS__)

#endif
