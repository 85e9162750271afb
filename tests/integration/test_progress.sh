#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The progress line of the real command, on a pseudo-terminal and on a pipe.  A stopped daemon or a
# waiting crm_mon blocks the command until the test has seen what it expects.

# shellcheck disable=SC2016 # $PID and $@ are for the inner shells
# shellcheck disable=SC2317 # functions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"
mkdir -p "$work/state/ovndb" "$work/answers" "$work/bin"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state TERM=xterm COLUMNS=200
ovnha=$OVNHA_BUILDDIR/cli/ovnha

printf chosen >"$work/answers/accept-loss"
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/state/ovndb/helper.ctl" "$work/answers" &
daemon=$!
on_exit kill -KILL $daemon
disown
wait_for 60 test -S "$work/state/ovndb/helper.ctl" || bail_out "the scripted daemon does not start"
proceed="kill -CONT $daemon"

run() { # TRIGGER ACTION COMMAND...: sets $drawn and $screen
	local output
	kill -STOP $daemon
	output=$(python3 "$OVNHA_SRCDIR/tests/integration/on_terminal.py" "$@")
	$proceed
	drawn=$(sed -n 's/^drawn: //p' <<<"$output")
	screen=$(grep -v '^drawn: ' <<<"$output")
}

was_drawn() { # REGEX
	grep -qx "$1" <<<"$drawn" || { echo "drawn: $drawn"; return 1; }
}

two_ticks='\[\d+ s\].*\[\d+ s\]'
done=$'chosen\nexit code 0'

run "$two_ticks" "$proceed" "$ovnha" accept-loss --yes
ok "a terminal shows the step and the elapsed time" was_drawn '\[[0-9]* s\] Waiting for the ovnha daemon'
ok "the time advances while the command blocks" test "$(sort -u <<<"$drawn" | wc -l)" -ge 2
is "only the result remains on the screen" "$screen" "$done"

run ' s\]' '^C' "$ovnha" accept-loss --yes
is "Ctrl-C erases the line and still ends the command" "$screen" "exit code -2"
run ' s\]' 'kill $PID' "$ovnha" accept-loss --yes
is "so does SIGTERM" "$screen" "exit code -15"
run ' s\]' "kill -HUP \$PID; $proceed" sh -c 'trap "" HUP; exec "$@"' - "$ovnha" accept-loss --yes
is "an ignored signal stays ignored" "$screen" "$done"

COLUMNS=16 run ' s\]' "$proceed" "$ovnha" accept-loss --yes
ok "the line does not wrap on a narrow terminal" was_drawn '\[[0-9]* s\] Wait.\{0,3\}'

run ' s\]' "$proceed" sh -c '"$@" >"$0"' "$work/out" "$ovnha" accept-loss --yes
is "standard output does not contain the line" "$(cat "$work/out")" chosen

run 1 "$proceed" sh -c '"$@" 2>&1 | cat' - "$ovnha" accept-loss --yes
is "a pipe gets no progress line" "$drawn$screen" "$done"
TERM=dumb run 1 "$proceed" "$ovnha" accept-loss --yes
is "nor does a dumb terminal" "$drawn$screen" "$done"
run 1 "$proceed" bash -c 'set -m; "$@" & set +m; wait' - "$ovnha" accept-loss --yes
is "nor does a background job" "$drawn" ""
run 1 "$proceed" "$ovnha" verify --json
is "nor does --json" "$drawn$(grep -c "^{$" <<<"$screen")" 1

for command in verify backup "restore $work"; do
	# shellcheck disable=SC2086 # a command and its operand
	run ' s\]' "$proceed" "$ovnha" $command
	ok "${command%% *} shows progress" was_drawn '\[[0-9]* s\] [A-Z].*'
	is "... and erases it before an error" "${screen:0:7}" "ovnha: "
done

# The commands that work through Pacemaker handle signals themselves.
data=$OVNHA_SRCDIR/tests/data/pacemaker
cat >"$work/bin/crm_mon" <<SCRIPT
#!/bin/sh
until [ -e "$work/go" ]; do sleep 0.1; done # fault: it hangs
cat "$data/plain.crm_mon.xml"
SCRIPT
printf '#!/bin/sh\ncat "%s"\n' "$data/plain.cib.xml" >"$work/bin/cibadmin"
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >"$work/bin/crmadmin"
chmod +x "$work/bin"/*
PATH=$work/bin:$PATH

run ' s\]' '^C' "$ovnha" switchover
ok "switchover shows progress" was_drawn '\[[0-9]* s\] Waiting for Pacemaker to become idle^*C*'
ok "... and erases it after Ctrl-C" \
	answers $'ovnha: interrupted before any change was made*\nexit code 3' echo "$screen"
for command in "switchover --dry-run" "standby --dry-run node2" "unstandby --dry-run node2" "ban node9"; do
	rm -f "$work/go"
	# shellcheck disable=SC2086 # a command and its arguments
	run ' s\]' "touch $work/go" "$ovnha" $command
	code=0
	# shellcheck disable=SC2086
	piped=$("$ovnha" $command 2>&1) || code=$?
	is "$command leaves on the screen what a pipe gets" \
		"$(sed -E 's/^ *[0-9.]+ s //' <<<"$screen")" \
		"$(sed -E 's/^ *[0-9.]+ s //' <<<"$piped")"$'\n'"exit code $code"
done
finish
