#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What `ovnha` makes of a helper that is not there, says no, or hangs.  An ovsdb-server's control
# socket takes the helper's place: it speaks the same, and knows none of its commands.

# shellcheck disable=SC2317 # questions are called by ok and wait_for

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

ovnha=$OVNHA_BUILDDIR/cli/ovnha

says() { # CODE PATTERN ARGUMENTS...: exits with CODE, and what it says matches
	local wanted=$1 pattern=$2 code=0
	shift 2
	timeout -k 5 180 env LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" \
		OVNHA_STATE_DIR="$work/state" "$ovnha" "$@" >"$work/out" 2>&1 </dev/null || code=$?
	if [[ $code == "$wanted" && $(cat "$work/out") =~ $pattern ]]; then
		pass "${expecting:-ovnha}: $1 exits with $wanted"
	else
		fail "${expecting:-ovnha}: $1 exits with $wanted" "exit code: $code"$'\n'"$(cat "$work/out")"
	fi
}

expecting="no helper"
says 3 "no ovnha daemon is running on this node" status
says 3 "no ovnha daemon is running on this node" accept-loss --yes
says 2 "not done: cannot connect to .*helper.ctl: No such file" accept-loss --yes --resource ovndb
says 3 "resource name .* is too long" status --resource "$(printf 'x%.0s' {1..300})"
says 3 "unknown command .surrender" surrender
says 0 "^usage: ovnha maintenance .OPTIONS. on.off NODE.*--force" maintenance --help
says 3 "^usage: ovnha standby NODE" standby
says 3 "^ovnha: ban does not support --dry-run" ban --dry-run
says 3 "^ovnha: status does not use --force.*no ovnha daemon" status --force
says 0 "^ovnha: metrics does not use --json.*ovnha_status" metrics --json
says 3 "^ovnha: demote does not support --dry-run" demote --dry-run
says 3 "^ovnha: status does not use --dry-run.*no ovnha daemon" status -n

# --- ovnha metrics ----------------------------------------------------------------------------

fetch() { # REQUEST-LINE [PORT]: what the server says to it
	exec 7<>"/dev/tcp/127.0.0.1/${2:-$port}" || return
	printf '%s\r\nHost: localhost\r\n\r\n' "$1" >&7
	cat <&7
	exec 7>&-
}

answers() { # STATUS TEXT REQUEST-LINE
	local answer
	answer=$(fetch "$3") || return
	[[ $answer == "HTTP/1.1 $1"* && $answer == *"$2"* ]] || { echo "it says: $answer"; return 1; }
}

listens() {
	port=$(sed -n 's/.*listening on .*:\([0-9]*\)$/\1/p' "$work/metrics.log")
	[[ $port ]]
}

expecting="metrics of nothing"
says 0 'ovnha_status.* 3' metrics
says 0 '# EOF$' metrics
expecting="an address that others reach"
says 3 "0.0.0.0 is not a loopback address: use --public" metrics --listen 0.0.0.0:0
says 3 "invalid --listen 'nowhere': expected .ADDRESS:.PORT" metrics --listen nowhere
env LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" OVNHA_STATE_DIR="$work/state" \
	"$ovnha" metrics --listen 0 2>"$work/metrics.log" &
server=$!
on_exit kill_jobs
wait_for 30 listens || bail_out "no server"
ok "it is scraped" answers "200 OK" "# EOF" "GET /metrics HTTP/1.1"
ok "... and says which text it is" answers 200 "application/openmetrics-text; version=1.0.0" \
	"GET /metrics HTTP/1.1"
ok "there is nothing else" answers 404 "only /metrics is available" "GET / HTTP/1.1"
ok "nor another method" answers 405 "Allow: GET, HEAD" "DELETE /metrics HTTP/1.1"
ok "a health check may use HEAD" answers 200 "openmetrics-text" "HEAD /metrics HTTP/1.1"
expecting="a failure to listen"
says 3 "cannot listen on 127.0.0.1, port $port: Address already in use" metrics --listen "$port"
says 3 "cannot listen on 192.0.2.77, port 0: Cannot assign" metrics --public --listen 192.0.2.77:0
refused "nonsense gets no metrics" answers 200 "" "hello"
exec 8<>"/dev/tcp/127.0.0.1/$port"
ok "one that says nothing holds up nobody" answers 200 "# EOF" "GET /metrics HTTP/1.1"
exec 8>&-
kill "$server"
if wait "$server"; then pass "a signal ends it in good order"; else fail "a signal ends it in good order" "exit code $?"; fi

# --- ovnha status --watch ---------------------------------------------------------------------

expecting="no terminal"
says 3 "requires a terminal" status --watch

# On a terminal of its own: q, or a signal, ends it, and the terminal is as it was.
watch() { # KEY
	python3 - "$1" "$ovnha" "$OVNHA_BUILDDIR/libovnha/.libs" "$work/state" <<-'PYTHON'
		import fcntl, os, pty, sys, termios
		key, ovnha, libraries, state = sys.argv[1:]
		master, slave = pty.openpty()
		before = termios.tcgetattr(slave)
		pid = os.fork()
		if pid == 0:
		    os.setsid()
		    fcntl.ioctl(slave, termios.TIOCSCTTY, 0)
		    for fd in 0, 1, 2:
		        os.dup2(slave, fd)
		    os.environ.update(LD_LIBRARY_PATH=libraries, OVNHA_STATE_DIR=state)
		    os.execv(ovnha, [ovnha, "status", "--watch"])
		seen = b""
		while b"no ovnha daemon" not in seen:
		    seen += os.read(master, 65536)
		during = termios.tcgetattr(slave)
		os.write(master, key.encode().decode("unicode_escape").encode())
		while b"\x1b[?1049l" not in seen:
		    seen += os.read(master, 65536)
		status = os.waitpid(pid, 0)[1]
		assert os.WIFEXITED(status) and os.WEXITSTATUS(status) == 3, status
		assert seen.startswith(b"\x1b[?1049h"), seen
		assert during[3] != before[3], "the terminal was never changed"
		assert termios.tcgetattr(slave) == before, "the terminal is not as it was"
	PYTHON
}

if command -v python3 >/dev/null; then
	ok "q ends --watch" watch q
	ok "so does Ctrl-C" watch '\x03'
fi

mkdir -p "$work/state/ovndb"
ovsdb-server --detach --no-chdir --no-db --pidfile="$work/fake.pid" --log-file="$work/fake.log" \
	--unixctl="$work/state/ovndb/helper.ctl" 2>/dev/null ||
	bail_out "cannot start what takes the helper's place"
expecting="one that says no"
says 3 "not a valid command" status
says 2 "not done: .*not a valid command" accept-loss --yes

kill -STOP "$(cat "$work/fake.pid")"
expecting="one that hangs"
says 3 "the request may or may not have taken effect" accept-loss --yes

# Pacemaker's tools, in their place: what they say of one state, and that they change nothing.  Without the
# addresses, at which the command would look for servers.
mkdir -p "$work/bin"
cat >"$work/bin/crm_mon" <<SCRIPT
#!/bin/sh
cat "$OVNHA_SRCDIR/tests/data/pacemaker/\$STATE.crm_mon.xml"
SCRIPT
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
[ "\$1" = --query ] || exit 1
sed "s|<nvpair [^>]*name=.master_ip.|<nvpair id='any' name='listen_on_master_ip_only' value='no'/>&|
	s|</constraints>|\$CONSTRAINT&|; s|value=.10.77.0.100.|value=''|" \\
	"$OVNHA_SRCDIR/tests/data/pacemaker/\$STATE.cib.xml"
SCRIPT
cat >"$work/bin/crmadmin" <<'SCRIPT'
#!/bin/sh
[ ! "$ASKED" ] || echo asked >>"$ASKED"
echo "<pacemaker-result><crmd state=\"${DC:-S_IDLE}\"/></pacemaker-result>"
SCRIPT
printf '#!/bin/sh\nexit 1\n' >"$work/bin/crm_attribute"
cp "$work/bin/crm_attribute" "$work/bin/crm_resource"
chmod +x "$work/bin"/*
PATH=$work/bin:$PATH

export STATE=plain

# Prints the first line of the status, with ESC for the escape character, or "colour" if only a later
# line has one.
verdict() { # pty|pipe [NAME=VALUE...]
	env -u NO_COLOR TERM=xterm "${@:2}" LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" \
		OVNHA_STATE_DIR="$work/no-helper" python3 - "$1" "$ovnha" <<-'PYTHON'
			import contextlib, os, pty, subprocess, sys
			reader, writer = pty.openpty() if sys.argv[1] == "pty" else os.pipe()
			child = subprocess.Popen([sys.argv[2], "status"], stdout=writer)
			os.close(writer)
			text = b""
			with contextlib.suppress(OSError):  # a pty ends with EIO
			    while data := os.read(reader, 65536):
			        text += data
			child.wait()
			lines = text.decode().replace("\x1b", "ESC").splitlines()
			print("colour" if "ESC" not in lines[0] and b"\x1b" in text else lines[0])
		PYTHON
}

plain="OK: ovndb is active on node3, 2 of 2 replicas in sync"
coloured="ESC[32mOKESC[0m${plain#OK}"
is "status: no colour in a pipe" "$(verdict pipe)" "$plain"
is "status: colour on a terminal" "$(verdict pty)" "$coloured"
is "status: colour with an empty NO_COLOR" "$(verdict pty NO_COLOR=)" "$coloured"
is "status: no colour with NO_COLOR" "$(verdict pty NO_COLOR=1)" "$plain"
is "status: no colour on a dumb terminal" "$(verdict pty TERM=dumb)" "$plain"

expecting="all in order"
says 0 "ovndb: switchover from node3 to node1.*node1 is in sync" --dry-run switchover node1
says 0 "from node3 to node1" --dry-run switchover
says 0 '"to": "node2".*"result": "done"' --json --dry-run switchover node2
says 0 "node3 is already the active node" switchover node3
says 2 "no node 'node4'" switchover node4
says 3 "switchover: unexpected operand 'node2'" switchover node1 node2
says 3 "^ovnha: switchover does not support --to node2" switchover --to node2
says 3 "usage: ovnha maintenance" maintenance node1
says 3 "invalid --timeout 'soon'" --timeout soon switchover
says 3 "invalid --timeout '25h'" --timeout 25h switchover
says 3 "invalid --timeout '99999999999999999999'" --timeout 99999999999999999999 switchover
says 3 "invalid --timeout '9223372036854776'" --timeout 9223372036854776 switchover
says 3 "the cluster has no resource 'vip'" --resource vip promote
says 0 "node1 can serve clients without node3" --dry-run maintenance on node3
says 2 "node3 will be demoted and banned from promotion until .ovnha clear node3[^?]*; to continue, use --yes" demote
says 2 "the active node is node3, not node1" --yes demote node1
if [[ -e /etc/default/ovn-central ]]; then
	printf '%s\r\n' '# OVN_CTL_OPTS=--none' ' OVN_CTL_OPTS="--ovn-northd-n-threads=4"' >"$work/options"
	mount --bind "$work/options" /etc/default/ovn-central
	says 1 "old-settings: .*this resource: '--ovn-northd-n-threads=4'" doctor
	umount /etc/default/ovn-central
fi
expecting="tools that fail"
says 2 "cannot create the location constraint" --timeout 60 switchover node1
says 2 "not done" maintenance on node1
says 2 "not done" --yes demote
says 2 "not done" promote
cp "$work/bin/cibadmin" "$work/cibadmin"
expecting="a constraint that cannot be removed yet"
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
case \$1 in
--query) CONSTRAINT=\$(cat "$work/constraint" 2>/dev/null) exec "$work/cibadmin" --query ;;
--create) echo "\$5" >"$work/constraint" ;;
--delete) [ -e "$work/removable" ] && rm -f "$work/constraint" ;;
esac
SCRIPT
reads_all() { # as a script does that wants to know what it says
	# shellcheck disable=SC2016 # expanded by that shell
	timeout 180 env LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" sh -c '"$0" --timeout 15 switchover node1 2>&1 | cat >"$1"' \
		"$ovnha" "$work/out" && grep -q "cannot remove the temporary constraint .*; process [0-9]* keeps trying" "$work/out"
}
ok "$expecting: nobody waits for the process that goes on trying" reads_all
touch "$work/removable"
ok_within 60 "$expecting: it does so at last" test ! -e "$work/constraint"
expecting="a target-role that somebody has left"
cp "$work/cibadmin" "$work/bin/cibadmin"
sed -i 's|^sed |&-e "s,<nvpair id=.ovndb-clone-meta_attributes-notify.,<nvpair id=\\"t\\" name=\\"target-role\\" value=\\"Stopped\\"/>\&," -e |' \
	"$work/bin/cibadmin"
printf '#!/bin/sh\necho "$*" >>"%s/told"\n' "$work" >"$work/bin/crm_resource"
for words in clear "clear node1" promote "--json clear"; do
	# shellcheck disable=SC2086 # several arguments
	says 2 "ovndb-clone has target-role=Stopped, .*the databases will start.*use --yes" $words
done
refused "[data-loss] nothing was changed without a confirmation" test -e "$work/told"
says 0 "removed target-role=Stopped from ovndb-clone.*node3 is the active node" --yes promote
ok "Pacemaker was told so" grep -q -- "--resource ovndb-clone --meta --delete-parameter target-role" "$work/told"
mv "$work/cibadmin" "$work/bin/cibadmin"
cp "$work/bin/crm_attribute" "$work/bin/crm_resource"
STATE=busy
expecting="failures and constraints"
says 2 "warning +ovndb has failed 1 time on.*error +constraint cli-ban-ovndb-clone-on-node2" --dry-run switchover node2
says 2 "error +constraint location-ovndb-clone bans ovndb from being promoted on node3" switchover node3
says 2 "error +no node other than node1 can serve clients.*not done: .*--force" --yes demote
says 2 "error +no node other than node1 can serve clients.*not done: .*crm_resource" --force --yes demote
STATE=plain
expecting="another move"
export ASKED=$work/asked DC=S_TRANSITION_ENGINE
export CONSTRAINT="<rsc_location id='ovnha-move-ovndb-clone' rsc='ovndb-clone' role='Promoted'>\
<rule id='ovnha-move-ovndb-clone-by-node2-1' score='INFINITY' boolean-op='and'>\
<expression id='e' attribute='#uname' operation='eq' value='node2' type='string'/>\
<date_expression id='d' operation='lt' end='2199-01-31 09:30:00Z'/></rule></rsc_location>"
says 2 "error +another switchover, to node2, is in progress.*error +a Pacemaker transition is in progress" switchover node1
is "its end is not waited for" "$(cat "$ASKED")" asked
unset ASKED DC CONSTRAINT
STATE=nothing
expecting="no answer"
says 3 "cannot query Pacemaker" switchover

# --- who is not root --------------------------------------------------------------------------

# Somebody else than whoever runs this, if that is root; with files that everybody may read.
STATE=plain
other=$(mktemp -d)
on_exit rm -rf "$other"
cp "$ovnha" "$OVNHA_BUILDDIR"/libovnha/.libs/libovnha.so.1 "$work/bin"/* \
	"$OVNHA_SRCDIR"/tests/data/pacemaker/plain.*.xml "$other"
sed -i "s|$OVNHA_SRCDIR/tests/data/pacemaker|$other|" "$other/crm_mon" "$other/cibadmin"
mkdir -p "$other/state/ovndb" "$other/durable/ovndb/aside"
python3 -c 'import socket, sys
socket.socket(socket.AF_UNIX).bind(sys.argv[1])' "$other/state/ovndb/helper.ctl"
chmod -R a+rX "$other"
chmod 000 "$other/state/ovndb/helper.ctl" "$other/durable/ovndb/aside"
has_second_user() { setpriv --reuid=65534 true 2>/dev/null; }
if has_second_user; then
	identity=(setpriv --reuid=65534 --regid=65534 --clear-groups --)
else
	identity=(unshare --user --)
fi

says_to_other() { # CODE PATTERN ARGUMENTS...
	local wanted=$1 pattern=$2 code=0 said
	shift 2
	said=$(cd / && timeout -k 5 180 env PATH="$other:$PATH" LD_LIBRARY_PATH="$other" OVNHA_STATE_DIR="$other/state" \
		OVNHA_DURABLE_DIR="$other/durable" "${identity[@]}" "$other/ovnha" "$@" 2>&1 </dev/null) || code=$?
	if [[ $code == "$wanted" && $said =~ $pattern ]]; then
		pass "not root: ${1#--} exits with $wanted"
	else
		fail "not root: ${1#--} exits with $wanted" "exit code: $code"$'\n'"$said"
	fi
}

says_to_other 0 "only Pacemaker's view is shown: only root can query the ovnha daemon" status
says_to_other 0 "from node3 to node1" --dry-run switchover node1
says_to_other 1 "warning +fencing.*unchecked: this user is not root, so .*: files, " doctor
says_to_other 3 "only root can connect to the ovnha daemon" backup
says_to_other 3 "only root can connect to the ovnha daemon" restore "$other"
says_to_other 2 "not done: only root can connect to the ovnha daemon" accept-loss --yes
says_to_other 3 "permission denied for .*/aside: run this command as root" salvage
# As Pacemaker's umask leaves them: nobody else sees what is in there.
chmod 700 "$other/state/ovndb" "$other/durable/ovndb"
if ! has_second_user; then chmod 000 "$other/state" "$other/durable"; fi
says_to_other 3 "permission denied: run this command as root to find the resources on this node" backup
says_to_other 3 "permission denied: run this command as root to find the resources on this node" accept-loss --yes
says_to_other 3 "permission denied for .*/durable: run this command as root" salvage
if ! has_second_user; then chmod 700 "$other/state" "$other/durable"; fi

# --- --json -----------------------------------------------------------------------------------

answers_programs() { # NAME-IN-THE-SCHEMA ARGUMENTS...
	local name=$1
	shift
	env LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" OVNHA_STATE_DIR="$work/no-helper" \
		OVNHA_DURABLE_DIR="$work/durable" "$ovnha" --json "$@" </dev/null >"$work/json" 2>"$work/out" || true
	"$OVNHA_SRCDIR/tests/lib/json_schema.py" "$name" <"$work/json"
}

STATE=busy
ok "--json: status" answers_programs status status
ok "--json: doctor" answers_programs doctor doctor --cib "$OVNHA_SRCDIR/tests/data/pacemaker/busy.cib.xml"
ok "--json: timeline" answers_programs timeline timeline "$OVNHA_SRCDIR/tests/data/journal/failover.jsonl"
ok "--json: salvage" answers_programs salvage salvage
ok "--json: verify" answers_programs verify verify
ok "--json: switchover" answers_programs operation --dry-run switchover node1
ok "--json: maintenance" answers_programs operation --dry-run maintenance on node3
ok "--json: promote" answers_programs operation promote node9
ok "--json: demote" answers_programs operation demote

finish
