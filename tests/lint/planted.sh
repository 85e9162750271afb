# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# planted.sh - a linter that says nothing may not have looked: here each has a fault to find, in a
# small tree of its own.  For tests/lint/run, whose variables these are.

plant() { # PATH: what standard input has
	mkdir -p "$(dirname "$planted/$1")"
	cat >"$planted/$1"
}

plant_faults() {
	mkdir "$planted"
	cp .clang-format .clang-tidy "$planted"
	printf '%s\n' old/untidy.c old/moved.c | plant "$LIST"
	echo 'int untidy( int n ) { return n; }' | tee >(plant old/untidy.c) | plant new/untidy.c
	plant new/null.h <<-'C'
		static inline int value(const int *at)
		{
		    return at ? 0 : *at;
		}
	C
	plant new/integer.c <<-'C'
		#include "libovnha/ovnha/err.h"
		#include <stdlib.h>
		int integer(const char *text);
		int integer(const char *text)
		{
		    return atoi(text);
		}
	C
	plant new/variadic.h <<-'C'
		#include <stdarg.h>
		static inline int first(int count, ...)
		{
		    va_list arguments;
		    va_start(arguments, count);
		    return va_arg(arguments, int);
		}
	C
	printf '%s\n' '#!/usr/bin/python3' 'import os' | plant new/unused
	printf '%s\n' 'def untyped(n):' '    return n' | plant new/untyped.py
	# shellcheck disable=SC2016 # the fault
	printf '%s\n' '#!/bin/bash' 'rm $1' | plant new/unquoted
	plant new/library.sh <<-'SH'
		# shellcheck shell=bash
		compute() {
		    answer=$question
		}
	SH
	plant new/sourcing <<-'SH'
		#!/bin/bash
		# shellcheck source=new/library.sh
		. "$1"
		question=1 unread=2
		compute
		echo "$answer" "$unset"
	SH
	seq $((MANUAL_WORD_LIMIT - 1)) | plant doc/long.md
	echo last | plant doc/short.md
	echo uncounted | plant doc/development/details.md
	plant tests/field/test-waits <<-'SH'
		#!/bin/bash
		sleep 1
		until true; do :; done
		while ((SECONDS < 1)); do :; done
		sleep 1 # fault: marked
		true && sleep "$1" # a remark is no mark
		# load: marked
		while sleep 1; do :; done

		while ! true; do :; done
	SH
}

check_linters() { # DIRECTORY: where the small tree is made
	local planted=$1 found
	plant_faults
	found=$(OVNHA_SRCDIR=$planted OVNHA_BUILDDIR=$BUILD "$SELF" tree || true)
	ok "clang-format finds a planted fault" grep 'new/untidy\.c:1:.*clang-format' <<<"$found"
	ok "clang-tidy does" grep 'new/integer\.c:6:.*cert-err34-c' <<<"$found"
	ok "... in a header" grep 'new/null\.h:3:.*NullDereference' <<<"$found"
	ok "... in a variadic function" grep 'new/variadic\.h:6:.*is leaked.*VAList' <<<"$found"
	refused "... and has the flags that our headers need" grep 'clang-diagnostic-error' <<<"$found"
	ok "pyflakes does" grep "new/unused:2:.*'os'" <<<"$found"
	ok "mypy does" grep 'new/untyped\.py:1:.*no-untyped-def' <<<"$found"
	ok "shellcheck does" grep 'new/unquoted:2:.*SC2086' <<<"$found"
	is "... in variables that a sourced script neither sets nor reads" \
		"$(sed -En 's/.*new\/sourcing:[0-9:]+ [a-z]+: ([a-z]+) .*/\1/p' <<<"$found")" $'unread\nunset'
	is "waits.awk finds the sleeps and loops without a mark" \
		"$(sed -En 's/.*test-waits:([0-9]+):1: a .* without a mark/\1/p' <<<"$found" | xargs)" "2 3 4 6 10"
	ok "a manual that reaches its limit is too long" grep "the manual has $MANUAL_WORD_LIMIT words" <<<"$found"
	refused "none looks at a released file" grep 'old/untidy\.c' <<<"$found"
	ok "a released file that was moved is missed" grep 'old/moved\.c' <<<"$found"
	echo '#include "null.h"' | plant new/outer.h
	echo '#include "new/outer.h"' | plant new/outer.c
	is "a changed file is linted with its includers" \
		"$(cd "$planted" && with_includers $'new/null.h\nnew/library.sh' | xargs)" \
		"new/null.h new/outer.h new/outer.c new/library.sh new/sourcing"
}
