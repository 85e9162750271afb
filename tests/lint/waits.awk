# SPDX-License-Identifier: Apache-2.0
#
# waits.awk - prints each sleep and each polling loop of a test that has no mark, and fails if there is one.
#
# A mark is a comment "# fault: WHY", "# load: WHY" or "# timer: WHY"; see tests/README.md.  It covers its own line.  If
# it has the line to itself, it also covers the following ones, up to an empty line.

function report(what) {
	printf "%s:%d:1: %s\n", FILENAME, FNR, what
	found = 1
}

FNR == 1 || /^[ \t]*$/ { is_covered = 0 }
/^[ \t]*# (fault|load|timer): ./ { is_covered = 1 }
is_covered || /^[ \t]*#/ || /# (fault|load|timer): ./ { next }

/(^|[^A-Za-z0-9_-])sleep( +["'$0-9.]|\()/ { report("a sleep without a mark"); next }
/(^[ \t]*|[;&|({'"] *)until .*[; \t]do([ \t]|$)/ || /^[ \t]*until [^=]/ ||
	/(^|[^A-Za-z0-9_-])while (! |\[\[? ! |.*(SECONDS|time\.monotonic))/ { report("a polling loop without a mark") }

END { exit found }
