# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# random.sh - repeatable random choices; $RANDOM differs between versions of bash.
# The caller sets the variable random to a seed.

draw() { # N: sets drawn to a number below N
	random=$(((random * 1103515245 + 12345) % 2147483648))
	drawn=$((random / 65536 % $1))
}

draw_from() { # WORD...: sets drawn to one of them
	draw $#
	drawn=${*:drawn+1:1}
}
