#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha accept-loss` waits for an operation that is under way, and for nothing else.  A small server
# with scripted answers takes the daemon's place; tests/field/test-examples has the real one.

# shellcheck disable=SC2317 # questions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"
mkdir -p "$work/state/ovndb"
busy="an operation is under way on this node: try again"

# The file "answers" begins with a method.  Each further line is "result TEXT" or "error TEXT"; the last one is repeated.
cat >"$work/daemon" <<'PYTHON'
import json, os, socket, sys
from pathlib import Path
answers, path = Path(sys.argv[1]), sys.argv[2]
listener = socket.socket(socket.AF_UNIX)
listener.bind(path + ".new")
listener.listen()
os.rename(path + ".new", path)
while True:
    with listener.accept()[0] as client:
        data = client.recv(65536)
        if not data:  # only a check for a listener
            continue
        request = json.loads(data)
        method, *lines = answers.read_text().splitlines()
        kind, text = "result", ""
        if request["method"] == method:
            answers.write_text("\n".join([method, *(lines[1:] or lines)]))
            kind, text = lines[0].split(" ", 1)
        client.sendall(json.dumps({"id": request["id"], "result": None, "error": None, kind: text}).encode())
PYTHON
python3 "$work/daemon" "$work/answers" "$work/state/ovndb/helper.ctl" &
on_exit kill $!
wait_for 60 test -S "$work/state/ovndb/helper.ctl" || bail_out "the scripted daemon does not start"

accept_loss() { # "OPTIONS" ANSWER...: prints the output and the exit code
	local code=0 method=ovnha/object-to-loss
	[[ $1 != --yes* ]] || method=ovnha/accept-loss
	printf '%s\n' "$method" "${@:2}" >"$work/answers"
	# shellcheck disable=SC2086 # one word each
	LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state \
		"$OVNHA_BUILDDIR/cli/ovnha" accept-loss --resource ovndb $1 2>&1 </dev/null || code=$?
	echo "exit code $code"
}

# Pacemaker's tools, in their place.  The daemon's socket appears at the third question to the DC.
mkdir "$work/bin"
printf '#!/bin/sh\ncat "%s"\n' "$OVNHA_SRCDIR/tests/data/pacemaker/plain.crm_mon.xml" >"$work/bin/crm_mon"
printf '#!/bin/sh\ncat "%s"\n' "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >"$work/bin/cibadmin"
cat >"$work/bin/crmadmin" <<SCRIPT
#!/bin/sh
echo >>"$work/asked"
[ "\$(wc -l <"$work/asked")" != 3 ] || mv "$work/socket" "$work/state/ovndb/helper.ctl"
echo "<pacemaker-result><crmd state='\$DC'/></pacemaker-result>"
SCRIPT
chmod +x "$work/bin"/*
PATH=$work/bin:$PATH
mv "$work/state/ovndb/helper.ctl" "$work/socket"
DC=S_IDLE ok "no daemon, and Pacemaker is idle: it does not wait" \
	answers $'*not done: *\nexit code 2' accept_loss --yes "result chosen"
DC=S_TRANSITION_ENGINE ok "it waits for the start that brings the daemon" \
	answers $'*chosen\nexit code 0' accept_loss --yes "result chosen"
rm "$work/asked"
mv "$work/state/ovndb/helper.ctl" "$work/socket"
python3 -c 'import socket, sys; socket.socket(socket.AF_UNIX).bind(sys.argv[1])' "$work/state/ovndb/helper.ctl"
DC=S_TRANSITION_ENGINE ok "... also if a killed container has left its socket behind" \
	answers $'*chosen\nexit code 0' accept_loss --yes "result chosen"

ok "it is done when the operation has ended" answers $'*chosen\nexit code 0' \
	accept_loss --yes "error $busy" "error $busy" "result chosen"
ok "a refusal after the operation stands" answers $'*not done: *node2 serves\nexit code 2' \
	accept_loss --yes "error $busy" "error node2 serves" "result chosen"
ok "the preview waits too" answers $'*refused: node2 serves\nexit code 2' \
	accept_loss "" "result $busy" "result node2 serves"
ok "the wait has a deadline" answers $'*did not finish within 1 s*not done: *under way*\nexit code 2' \
	accept_loss "--yes --timeout 1" "error $busy"
finish
