# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# tap.sh - Test Anything Protocol, waiting and cleaning up, for tests written in bash.
#
#   . tests/lib/tap.sh
#   on_exit rm -rf "$directory"          # run when the test ends, last registered first
#   ok "a file" test -e "$file"          # passes if the command succeeds
#   refused "no entry" grep x "$file"    # passes if the command fails
#   is "the answer" "$got" "$wanted"     # passes if the two texts are the same
#   prints "the answer" "42" ask x       # passes if the command succeeds and prints that
#   ok_within 30 "a VIP" ping -c1 ...    # passes if the command succeeds before the limit
#   ok "it stays" holds_for 5 has_vip    # passes if the command succeeds at every look for that time
#   ok "no VIP" not has_vip              # `not` turns a yes into a no, and a no into a yes
#   ok "a VIP" answers "*10.0.0.1*" ip a # the answer matches a pattern; where nobody answers, that stays
#   finish                               # prints the plan; the exit code is 1 if a test failed
#
# A question has three answers: yes (exit code 0), no, and that nobody answered ($UNANSWERED).  Then
# ok, refused and prints ask again, and fail in the end: silence is no refusal.
#
# Time limits are there to end a hopeless wait; how long something took is never a result.
# A caller may redefine tap_after_failed_wait and tap_before_finish.
# `plan N` may be called first instead of counting; `skip_all REASON` ends a test that cannot run.

tap_count=0
tap_failed=0
tap_planned=
tap_cleanups=()

# The exit code of a question that nobody answered: none of the tools has it, nor does a signal.
readonly UNANSWERED=119
# For how many seconds it is asked again.
TAP_PATIENCE=${TAP_PATIENCE:-150}

plan() { # N
	tap_planned=$1
	printf '1..%d\n' "$1"
}

skip_all() { # REASON
	printf '1..0 # SKIP %s\n' "$*"
	exit 0
}

bail_out() { # REASON
	printf 'Bail out! %s\n' "$*"
	exit 1
}

diag() { # TEXT...: a remark, every line of it behind a #
	local line
	while IFS= read -r line; do printf '# %s\n' "$line"; done <<<"$*"
}

pass() { # DESCRIPTION
	printf 'ok %d - %s\n' "$((++tap_count))" "$1"
}

fail() { # DESCRIPTION [REMARK...]
	printf 'not ok %d - %s\n' "$((++tap_count))" "$1"
	tap_failed=$((tap_failed + 1))
	shift
	if (($#)); then diag "$*"; fi
}

skip() { # DESCRIPTION REASON
	printf 'ok %d - %s # SKIP %s\n' "$((++tap_count))" "$1" "$2"
}

# Called after a check has failed that waited until its limit.
tap_after_failed_wait() {
	:
}

# Called by finish, for last checks.
tap_before_finish() {
	:
}

# A command that took as long as the patience lasts has waited in vain, itself or by being asked again.
tap_fail_since() { # SECONDS-AT-START DESCRIPTION REMARK
	fail "${@:2}"
	if ((SECONDS - $1 >= TAP_PATIENCE)); then tap_after_failed_wait; fi
}

# The functions that judge return true in either case, so that `set -e` does not end the test.

ok() { # DESCRIPTION COMMAND...
	local description=$1 output code=0 since=$SECONDS
	shift
	tap_ask "$@" || code=$?
	if ((code)); then
		tap_fail_since "$since" "$description" "$(tap_meaning "$code"): $*"$'\n'"$output"
	else
		pass "$description"
	fi
}

refused() { # DESCRIPTION COMMAND...
	local description=$1 output code=0 since=$SECONDS
	shift
	tap_ask "$@" || code=$?
	if tap_is_no "$code"; then
		pass "$description"
	else
		tap_fail_since "$since" "$description" "$(tap_meaning "$code"): $*"$'\n'"$output"
	fi
}

prints() { # DESCRIPTION WANTED COMMAND...
	local description=$1 wanted=$2 output code=0 since=$SECONDS
	shift 2
	tap_ask "$@" || code=$?
	if ((code)); then
		tap_fail_since "$since" "$description" "$(tap_meaning "$code"): $*"$'\n'"$output"
	else
		is "$description" "$output" "$wanted"
	fi
}

not() { # COMMAND...: that nobody answered stays so
	local code=0
	"$@" || code=$?
	if ((code == 0)); then return 1; fi
	tap_is_no "$code" || return "$code"
}

answers() { # PATTERN COMMAND...: that nobody answered stays so
	local answer
	answer=$("${@:2}") || return
	# shellcheck disable=SC2053 # a pattern
	[[ $answer == $1 ]] || { printf '%s\n' "$answer"; return 1; }
}

# Sets output, of whoever calls, and returns the exit code.
tap_ask() { # COMMAND...
	local deadline=$((SECONDS + TAP_PATIENCE)) answer
	while :; do
		answer=0
		output=$("$@" 2>&1) || answer=$?
		((answer == UNANSWERED && SECONDS < deadline)) || return "$answer"
		sleep 0.2
	done
}

# Neither is a command that the shell does not find, or cannot run.
tap_is_no() { # CODE
	(($1 != 0 && $1 != UNANSWERED && $1 != 126 && $1 != 127))
}

tap_meaning() { # CODE
	case $1 in
	0) echo "succeeded" ;;
	"$UNANSWERED") echo "nobody answered" ;;
	*) echo "exit code $1 of" ;;
	esac
}

is() { # DESCRIPTION GOT WANTED
	if [[ $2 == "$3" ]]; then
		pass "$1"
	else
		fail "$1" "got:"$'\n'"$2"$'\n'"wanted:"$'\n'"$3"
	fi
}

# Until the command succeeds; when the limit has passed it fails, as the command did at last if that
# was for want of an answer.  Between two looks it waits for as long as a look takes, and up to
# 0.6 s longer as the wait lasts, so that it does not load what is waited for.
wait_for() { # SECONDS COMMAND...
	local deadline=$((SECONDS + $1)) began code wait_backoff=0
	shift
	while :; do
		began=${EPOCHREALTIME//[!0-9]/} code=0
		"$@" >/dev/null 2>&1 || code=$?
		((code)) || return 0
		((SECONDS <= deadline)) || return $((code == UNANSWERED ? code : 1))
		tap_pause $((${EPOCHREALTIME//[!0-9]/} - began + wait_backoff))
		((wait_backoff >= 600000)) || wait_backoff=$((wait_backoff + 75000))
	done
}

# Without the growing pauses of wait_for, for a fault that is aimed at that moment.  Prints the last answer if it fails.
wait_closely() { # SECONDS COMMAND...
	local tap_deadline=$((SECONDS + $1))
	shift
	until "$@" >/dev/null 2>&1; do
		((SECONDS <= tap_deadline)) || { "$@"; return; }
		sleep 0.1
	done
}

# The last look begins when that time has passed, however busy the machine is.  To catch a short state, shorten the
# pause of 1 s, and ask for a number of looks.  It fails as the command does, so `ok` begins again if nobody has answered.
holds_for() { # [--looks AT-LEAST] [--pause SECONDS] SECONDS COMMAND...
	local tap_look=${EPOCHREALTIME//[!0-9]/} tap_answer tap_looks=1 tap_interval=1
	if [[ $1 == --looks ]]; then tap_looks=$2 && shift 2; fi
	if [[ $1 == --pause ]]; then tap_interval=$2 && shift 2; fi
	local tap_until=$((tap_look + $1 * 1000000))
	shift
	while :; do
		tap_answer=$("$@" 2>&1) || { set -- $?; printf '%s\n' "$tap_answer"; return "$1"; }
		((--tap_looks > 0 || tap_look < tap_until)) || return 0
		sleep "$tap_interval"
		tap_look=${EPOCHREALTIME//[!0-9]/}
	done
}

tap_pause() { # MICROSECONDS: from a tenth of a second to two
	local time=$(($1 < 100000 ? 100000 : $1 > 2000000 ? 2000000 : $1)) seconds
	printf -v seconds '%d.%06d' $((time / 1000000)) $((time % 1000000))
	sleep "$seconds"
}

ok_within() { # SECONDS DESCRIPTION COMMAND...
	local limit=$1 description=$2 output code=0
	shift 2
	if wait_for "$limit" "$@"; then
		pass "$description"
	else
		output=$("$@" 2>&1) || code=$?
		fail "$description" "not within ${limit}s; at last $(tap_meaning "$code"): $*"$'\n'"$output"
		tap_after_failed_wait
	fi
}

on_exit() { # COMMAND...: arguments are kept as they are
	local words
	printf -v words '%q ' "$@"
	tap_cleanups+=("$words")
}

# What runs in the background of the test is ended with it: `on_exit kill_jobs`.  The pid of one
# that has been waited for may be anybody's by then.
kill_jobs() {
	local still
	mapfile -t still < <(jobs -rp)
	if ((${#still[@]})); then kill -KILL "${still[@]}" 2>/dev/null || true; fi
}

tap_clean_up() { # THE COMMAND THAT RAN LAST
	local code=$? index words
	trap - EXIT
	# Under `set -e` a test may end without a word: at least say at what.
	if ((code && !tap_failed)); then diag "ended with $code at: $1"; fi
	for ((index = ${#tap_cleanups[@]} - 1; index >= 0; index--)); do
		# Quoted by on_exit, so that this splits into the very words it was given.
		declare -a words="(${tap_cleanups[index]})"
		"${words[@]}" >&2 || true
	done
	exit "$code"
}

trap 'tap_clean_up "$BASH_COMMAND"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

finish() {
	tap_before_finish
	tap_end
}

tap_end() {
	if [[ ! $tap_planned ]]; then printf '1..%d\n' "$tap_count"; fi
	if [[ $tap_planned && $tap_planned != "$tap_count" ]]; then
		diag "planned $tap_planned tests, ran $tap_count"
		exit 1
	fi
	if ((tap_failed)); then
		diag "$tap_failed of $tap_count failed"
		exit 1
	fi
	exit 0
}
