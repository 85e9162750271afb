# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# lib.sh - what the cluster tests share: a sandbox with the agent in it, and questions to it.
#
#   . tests/cluster/lib.sh               # tap.sh comes along
#   cluster_up 3                         # a sandbox of this test's own; down at exit
#   create_resource monitor=2 -- master_ip=10.77.0.100 manage_northd=yes
#   ok_within 60 "all in order" in_order # what is promoted is active, served and followed
#   on node1 crm_mon -1                  # run something in a host
#
# The agent is taken from $OVNHA_PREFIX, the writer from $OVNHA_BUILDDIR.  The words of
# $OVNHA_SANDBOX_UP_OPTIONS, as --root DIR, are options of every `sandbox up`.  When a test fails,
# the state of the cluster is shown on standard error, and the logs are kept in
# $OVNHA_BUILDDIR/cluster-logs/TEST.  With $OVNHA_BUNDLE, the resource runs in a bundle (bundle.sh).
#
# A test stops at its first failed wait.  `finish` and `cluster_down` check the process table of
# every host.
#
# Questions are functions for ok, ok_within, refused and not.  What comes a moment later is for
# ok_within.  They have three answers (see tap.sh): who could not be asked has said neither yes nor
# no.  So a question keeps the exit code of what it asks, as in `text=$(status_of "$1") || return`,
# and never asks within [[ $(...) ]], behind ! or in a pipe.

HERE=$(cd -- "${BASH_SOURCE[0]%/*}" && pwd)
# shellcheck source=tests/lib/tap.sh
. "$HERE/../lib/tap.sh"
# shellcheck source=tests/lib/document.sh
. "$HERE/../lib/document.sh"
# shellcheck source=tests/cluster/holders.sh
. "$HERE/holders.sh"

SOURCE=${OVNHA_SRCDIR:-${HERE%/tests/cluster}}
BUILDDIR=${OVNHA_BUILDDIR:-$SOURCE/_build/gcc}
PREFIX=${OVNHA_PREFIX:-$SOURCE/_build/prefix}
WRITER=$BUILDDIR/tests/lib/writer
ENTER=$BUILDDIR/tests/lib/enter_host
HISTORY=$SOURCE/tests/lib/history
TEST=${0##*/}
HOSTS_ROOT= # the tree that has the hosts' packages; empty for this machine's
[[ ! ${OVNHA_SANDBOX_UP_OPTIONS-} =~ --root\ ([^ ]+) ]] || HOSTS_ROOT=${BASH_REMATCH[1]}
followed= # steps of documents
DOCUMENT_EDITS= # a sed script that is applied to their commands, and to the host that runs them

# What a test may change: where clients find the databases and how; the resource's name,
# and whether it is to run northd.
VIP=10.77.0.100
PROTOCOL=tcp
SB_PROTOCOL= # of Southbound replication, if it differs
TLS=()
RESOURCE=ovndb
NORTHD=yes
# MIN-MAX, in ms: how long everything takes from the active to a replica, if set before cluster_up.
# It needs synchronous=none: a gate identifies a replica by the addresses of its connection, which the proxy changes.
REPLICATION_DELAY=
# How many hosts `sandbox node add` may add later.  REPLICATION_DELAY needs their addresses in advance.
SPARE_HOSTS=0

SERVERS=(nb sb)
REPLICATION_PORT=6643 # of the first; that of the other is the next one
# Generous: what is waited for normally comes within seconds.
LIMIT=${OVNHA_LIMIT:-150}
TAP_PATIENCE=$LIMIT

export OVNHA_SANDBOX=${TEST#test-}-$$
# Where it keeps what it knows of its hosts.
SANDBOX_STATE=$(readlink -m -- "${OVNHA_SANDBOX_DIR:-/var/tmp}")/ovnha-sandbox-$OVNHA_SANDBOX

# shellcheck source=tests/cluster/bundle.sh
. "$HERE/bundle.sh"

# --- the end of a test ------------------------------------------------------------------------

# Every later wait would probably run to its limit too.  The checks that are left out might have found
# lost data, so the tag denies a second try to a test that ends this way.
tap_after_failed_wait() {
	fail "[incomplete] stopped at a failed wait: the later checks did not run"
	tap_end
}

tap_before_finish() {
	check_processes
}

check_processes() {
	[[ $(hosts) ]] || return 0
	ok_within "$LIMIT" "no zombies, and one ovnha-sync for each daemon" processes_are_clean
}

# The daemon reaps a child in its next round, so only a zombie that lasts is a fault.
processes_are_clean() {
	local host table later
	for host in $(hosts); do
		table=$(on "$host" ps -eo pid=,ppid=,state=,comm=) || return
		if awk -v host="$host" -f "$HERE/processes.awk" <<<"$table" >/dev/null; then continue; fi
		sleep 2
		later=$(on "$host" ps -eo pid=,ppid=,state=,comm=) || return
		awk 'NR == FNR { was[$1] = $3; next } $3 != "Z" || was[$1] == "Z"' <(echo "$table") <(echo "$later") |
			awk -v host="$host" -f "$HERE/processes.awk" || return
	done
}

# --- the sandbox ------------------------------------------------------------------------------

sandbox() {
	"$HERE/sandbox" "$@"
}

# As `sandbox exec`, without starting that: it takes six times as much of a processor, and is there to
# say what is wrong with a host that cannot be entered.
on() { # HOST COMMAND...
	local holder home=$SANDBOX_STATE/hosts/$1 code=0
	if (($# > 1)) && [[ -x $ENTER ]] && find_host "$home"; then
		OVNHA_SANDBOX_MEMBER=$SANDBOX_STATE "$ENTER" "$holder" "${@:2}" || code=$?
	else
		sandbox exec "$@" || code=$?
	fi
	case $code in
	0) ;;
	# Pacemaker is not connected; time limits of Pacemaker and of timeout; nothing was run; the time
	# limit of OVS's tools, which is SIGALRM.
	102 | 124 | 125 | 142) return "$UNANSWERED" ;;
	# It may have lost power meanwhile.
	*) find_holder "$home/init" && return "$code" || return "$UNANSWERED" ;;
	esac
}

from_client() { # COMMAND...: as `sandbox client`
	local holder
	if find_holder "$SANDBOX_STATE/client/init"; then
		OVNHA_SANDBOX_MEMBER=$SANDBOX_STATE nsenter --net="/proc/$holder/ns/net" -- "$@"
	else
		sandbox client "$@"
	fi
}

as_member() { # HOST COMMAND...: of haclient, and as nobody else
	on "$1" setpriv --reuid=65534 --regid=haclient --clear-groups "${@:2}"
}

need_cluster_software() {
	local tool missing
	missing=$("$HERE/check-machine") || skip_all "$missing"
	PATH=$PATH:/usr/sbin:/sbin
	for tool in corosync pacemakerd pcs crm_mon ovn-nbctl ovsdb-client xmllint ip; do
		command -v "$tool" >/dev/null || skip_all "$tool is not installed"
	done
	[[ -x $PREFIX/lib/ocf/resource.d/ovnha/ovndb-servers ]] ||
		bail_out "no agent in $PREFIX: install one there, or set OVNHA_PREFIX"
}

cluster_up() { # N [OPTIONS OF sandbox up...]
	local size=$1
	local -a everywhere bundle_up=()
	shift
	read -ra everywhere <<<"${OVNHA_SANDBOX_UP_OPTIONS-}"
	need_cluster_software
	if [[ ! ${scratch-} ]]; then
		scratch=$(mktemp -d)
		on_exit rm -rf "$scratch"
		on_exit sandbox down
		on_exit show_on_failure
	fi
	if [[ $REPLICATION_DELAY ]]; then
		delay_replication $((size + SPARE_HOSTS))
		set -- "$@" --at-boot /opt/delay-at-boot --bind "$scratch/at-boot:/opt/delay-at-boot" \
			--bind "$BUILDDIR/tests/lib/delay_proxy:/opt/delay_proxy"
	fi
	[[ ! $BUNDLE ]] || prepare_bundle_hosts
	# Pacemaker finds fence agents only in /usr/sbin.  An earlier release in the prefix lacks this one.
	printf '#!/bin/sh\nexec %s/sbin/fence_ovnha_delay "$@"\n' "$PREFIX" >"$scratch/fence_ovnha_delay"
	chmod +x "$scratch/fence_ovnha_delay"
	sandbox up "$size" --bind "$PREFIX:$PREFIX" \
		--bind "$PREFIX/lib/ocf/resource.d/ovnha:/usr/lib/ocf/resource.d/ovnha" \
		--bind "$PREFIX/libexec/ovnha:/usr/libexec/ovnha" \
		--bind "$scratch/fence_ovnha_delay:/usr/sbin/fence_ovnha_delay" \
		"${everywhere[@]}" "${bundle_up[@]}" "$@" >&2 ||
		bail_out "the sandbox does not come up"
}

cluster_down() { # before the next cluster_up of the same test
	check_processes
	code=0 TEST=$TEST-after-${SECONDS}s show_on_failure >&2
	sandbox down
}

# Replicas find the active at 10.78.0.N, which is an address of each host's own: the active's server
# listens there, and on the others a proxy, which goes by the network to one on the active's host.
# That one holds back what it sends: it is lost when the active's host loses power or is cut off.
delay_replication() { # SIZE
	{
		printf '#!/bin/bash\nsize=%d delay=%s\n' "$1" "$REPLICATION_DELAY"
		cat <<-'SCRIPT'
			[[ $HOSTNAME == node* ]] || exit 0
			for ((n = 1; n <= size; n++)); do
			 ip address add 10.78.0.$n/32 dev lo || exit
			 for port in 6643 6644; do
			  here=10.78.0.$n:$port network=10.77.0.$n:$port
			  if [[ $HOSTNAME == node$n ]]; then own+=($network=$here); else others+=($here=$network); fi
			 done
			done
			setsid /opt/delay_proxy -d "$delay" "${own[@]}" </dev/null >>/var/log/delay_proxy 2>&1 &
			setsid /opt/delay_proxy "${others[@]}" </dev/null >>/var/log/delay_proxy 2>&1 &
		SCRIPT
	} >"$scratch/at-boot"
	chmod +x "$scratch/at-boot"
	NODE_ADDRESSES=
	for ((n = 1; n <= $1; n++)); do NODE_ADDRESSES+="node$n:10.78.0.$n;"; done
	NODE_ADDRESSES="node_addresses='${NODE_ADDRESSES%;}'"
}

hosts() { # those of the cluster that are on
	local home holder
	for home in "$SANDBOX_STATE"/hosts/node*; do
		if find_holder "$home/init"; then printf '%s\n' "${home##*/}"; fi
	done
}

observer() { # one that is on
	local home holder
	for home in "$SANDBOX_STATE"/hosts/node*; do
		if find_holder "$home/init"; then printf '%s\n' "${home##*/}" && return; fi
	done
}

address() { # HOST: where replicas find it
	if [[ $REPLICATION_DELAY ]]; then
		printf '10.78.0.%s\n' "${1#node}"
	else
		printf '10.77.0.%s\n' "${1#node}"
	fi
}

show_on_failure() { # runs first of all that is done on exit
	local host logs=$BUILDDIR/cluster-logs/$TEST
	# shellcheck disable=SC2154 # code is tap_clean_up's
	if ((code == 0 && tap_failed == 0)); then return 0; fi
	show_state
	rm -rf -- "$logs"
	mkdir -p "$logs" || return 0
	for host in $(sandbox status | awk '$1 ~ /^(node|witness)/ { print $1 }'); do
		sandbox logs "$host" >"$logs/$host.log" 2>/dev/null || true
		mkdir -p "$logs/$host"
		cp -a "$SANDBOX_STATE/hosts/$host"/disk/var/{log/ovn,lib} "$logs/$host" 2>/dev/null || true
		status_of "$host" >"$logs/$host/status" 2>&1 || true
	done
	echo "logs of all hosts: $logs"
}

show_state() {
	local host db
	on "$(observer)" crm_mon -1 -Arf 2>&1 || true
	for host in $(hosts); do
		for db in "${SERVERS[@]}"; do
			printf '%s %s: %s\n' "$host" "$db" "$(sync_status "$host" "$db" 2>&1 | tr '\n' ' ')"
		done
	done
}

# --- the resource -----------------------------------------------------------------------------

# create_resource [NAME=VALUE...] -- PARAMETER...: the clone or bundle $CLONE, and vip.
#   order=promote-vip|vip-promote|demote-vip|vip-between|none  notify=true|false  vip=ADDRESS|none
#   monitor=SECONDS  of the promoted role; the other role's is a second longer, since Pacemaker
#                    tells the two apart by their intervals
#   agent=STANDARD:PROVIDER:TYPE  for the benchmark, which compares agents
#   pushed=FILE      of the host: the uptime at which Pacemaker gets it, without the time of pcs
#   replicas=N       of a bundle; by default, one for each host that is on
#   requires=quorum  for the databases and the virtual IP
create_resource() {
	local order=promote-vip notify=true monitor=2 vip=$VIP prefix=24 agent=ocf:ovnha:ovndb-servers
	local pushed='' requires='' replicas
	local -a script
	replicas=$(hosts | wc -l)
	while (($#)) && [[ $1 != -- ]]; do
		case $1 in
		order=*) order=${1#*=} ;;
		notify=*) notify=${1#*=} ;;
		monitor=*) monitor=${1#*=} ;;
		vip=*) vip=${1#*=} ;;
		agent=*) agent=${1#*=} ;;
		pushed=*) pushed=${1#*=} ;;
		replicas=*) replicas=${1#*=} ;;
		requires=*) requires=${1#*=} ;;
		*) bail_out "create_resource: $1?" ;;
		esac
		shift
	done
	shift
	[[ ! ${OVNHA_TEST_RESYNC-} ]] || set -- "$@" "resync=$OVNHA_TEST_RESYNC"
	[[ $vip != *:* ]] || prefix=64
	script=("cibadmin --query >/tmp/cib")
	if [[ $BUNDLE ]]; then
		script+=("$(bundle_commands "$@")")
	else
		script+=("pcs -f /tmp/cib resource create ovndb $agent $* \
			op monitor interval=${monitor}s timeout=60s role=Promoted \
			monitor interval=$((monitor + 1))s timeout=60s role=Unpromoted \
			${requires:+meta requires=$requires} promotable notify=$notify")
	fi
	script+=("CIB_file=/tmp/cib cibadmin --modify --allow-create --scope configuration \
		--xml-text '<configuration>$(vip_xml)</configuration>'")
	[[ ! $pushed ]] || script+=("cut -d' ' -f1 /proc/uptime >$pushed")
	script+=("cibadmin --replace --scope configuration --xml-file /tmp/cib")
	configure "${script[@]}"
}

# Not by pcs, which would take a second of a processor for each line; the variables are
# create_resource's.
vip_xml() {
	local sequence meta=''
	[[ $vip != none ]] || return 0
	[[ ! $requires ]] ||
		meta='<meta_attributes id="vip-meta_attributes"><nvpair id="vip-requires" name="requires" value="'$requires'"/></meta_attributes>'
	case $order in
	promote-vip) sequence='first="'$CLONE'" first-action="promote" then="vip" then-action="start"' ;;
	vip-promote) sequence='first="vip" first-action="start" then="'$CLONE'" then-action="promote"' ;;
	demote-vip)
		sequence='first="'$CLONE'" first-action="demote" then="vip" then-action="stop"'
		sequence+=' kind="Optional" symmetrical="false"'
		;;
	vip-between) sequence='first="vip" first-action="start" then="'$CLONE'" then-action="promote" kind="Optional"' ;;
	none) sequence= ;;
	esac
	[[ ! $sequence ]] || sequence="<rsc_order id=\"vip-order\" $sequence/>"
	cat <<-XML
		<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
		 <instance_attributes id="vip-parameters">
		  <nvpair id="vip-ip" name="ip" value="$vip"/>
		  <nvpair id="vip-prefix" name="cidr_netmask" value="$prefix"/>
		 </instance_attributes>
		 $meta
		 <operations><op id="vip-monitor" name="monitor" interval="10s"/></operations>
		</primitive></resources>
		<constraints>
		 <rsc_colocation id="vip-with-ovndb" rsc="vip" with-rsc="$CLONE" with-rsc-role="Promoted"
		  score="INFINITY"/>
		 $sequence
		</constraints>
	XML
}

configure() { # COMMAND...: lines of shell, on one host, until one fails
	on "$(observer)" sh -ec "$(printf '%s\n' "$@")" </dev/null
}

# Everything away, disks and the record of promotions included: the next starts from nothing.
remove_resource() {
	local name host
	for name in $(on "$(observer)" crm_resource --list-raw | sed 's/:.*//' | grep -vx fencing | sort -u); do
		configure "pcs resource delete $name --force" || return
	done
	wait_for "$LIMIT" nothing_runs || return
	on "$(observer)" crm_attribute -t crm_config -n "ovnha-$RESOURCE-record" -D || true
	for host in $(hosts); do
		on "$host" sh -c 'rm -rf /var/lib/ovn/* /var/lib/ovnha/* /run/ovn/* /run/ovnha'
	done
}

# One of our examples, into /root of node1, with this test's address.
example() { # FILE
	sed "s/192\.0\.2\.[12]0/$VIP/g; s/2001:db8::10/$VIP/g; s/192\.0\.2\.2\([1-3]\)\b/10.77.0.10\1/g" \
		"$SOURCE/crm-examples/$1" | sed 's/192\.0\.2\.254/10.77.0.254/' |
		on node1 sh -c "cat >/root/$1"
	[[ $1 != *.crm ]] || example load-crm.sh
	put_ovnha_on_path node1
}

put_ovnha_on_path() { # HOST
	on "$1" ln -sf "$PREFIX/sbin/ovnha" /usr/local/sbin/ovnha
}

# ... and what its first lines say to type.
type_example() { # FILE
	example "$1"
	# shellcheck disable=SC2016 # the host's
	on node1 sh -ec 'cd /root; sed -n "s/^#     //p" "$1" >to-type; cat to-type; . ./to-type' sh "$1" </dev/null
}

nothing_runs() {
	local host
	is_idle || return 1
	for host in $(hosts); do
		has_no_process "$host" 'ovsdb-server|ovn-northd|ovnha-(helper|worker)' || return 1
	done
}

# By exact name; that it cannot be asked is no answer.
has_no_process() { # HOST NAME|NAME...
	local found
	# shellcheck disable=SC2016 # the host's
	found=$(on "$1" sh -c 'pgrep -xl "$1"; [ $? -le 1 ] && echo asked' sh "$2") || return "$UNANSWERED"
	[[ $found == asked ]] || { echo "$1: $found"; return 1; }
}

# --- what Pacemaker says ----------------------------------------------------------------------

# Questions that ask several things look once: seen, of whoever calls, has the answer then.
crm_xml() {
	if [[ ${seen-} ]]; then printf '%s\n' "$seen"; else view_of "$(observer)"; fi
}

# For `seen=$(view_of "$host") || return`, where the hosts may disagree.
view_of() { # HOST
	local xml
	xml=$(on "$1" crm_mon -1 --output-as=xml) || return "$UNANSWERED"
	# Until a host that has just booted has joined, its CIB has no status: every node looks offline.
	[[ $xml == *' online="true"'* ]] || { echo "$1 has not joined the cluster yet" >&2; return "$UNANSWERED"; }
	if [[ $BUNDLE ]]; then guests_to_hosts "$xml"; else printf '%s\n' "$xml"; fi
}

ask_xml() { # XPATH: prints its string value
	local xml=${seen-}
	[[ $xml ]] || xml=$(crm_xml) || return
	xmllint --xpath "string($1)" - <<<"$xml"
}

# Every look begins with this, so no program is started to read it.
promoted_node() { # prints the one; fails when none or several are promoted
	local xml=${seen-} node
	local promoted="<resource id=\"$RESOURCE\"[^>]* role=\"(Promoted|Master)\"[^>]*>[^<]*<node name=\"([^\"]*)\""
	[[ $xml ]] || xml=$(crm_xml) || return
	[[ $xml =~ $promoted ]] || return 1
	node=${BASH_REMATCH[2]}
	[[ ! ${xml#*"${BASH_REMATCH[0]}"} =~ $promoted ]] || return 1
	printf '%s\n' "$node"
}

# For everything that is not asked again: while the role moves there is none for a moment.
the_promoted() {
	local deadline=$((SECONDS + LIMIT))
	until promoted_node; do
		((SECONDS <= deadline)) || { echo "nobody is promoted" >&2; return 1; }
		sleep 0.2
	done
}

# By somebody's word: no answer is not the answer that there is none.
nobody_is_promoted() {
	xml_says "boolean(//nodes/node) and not(//resource[@id='$RESOURCE' and
		(@role='Promoted' or @role='Master')])"
}

xml_says() { # XPATH: that it is true
	local answer
	answer=$(ask_xml "$1") || return
	[[ $answer == true ]]
}

is_promoted() { # [NODE | not NODE]
	local node
	node=$(promoted_node) || return
	case ${1-} in
	'') ;;
	not) [[ $node != "$2" ]] ;;
	*) [[ $node == "$1" ]] ;;
	esac
}

score() { # NODE
	ask_xml "//node_attributes/node[@name='$1']/attribute[@name='master-$RESOURCE']/@value"
}

score_is() { # NODE SCORE
	local score
	score=$(score "$1") || return
	[[ $score == "$2" ]] || { echo "$1 has $score"; return 1; }
}

# 100 for the active, 50 for those that follow it, on every host that is on; nothing else.
scores_are_right() {
	local host promoted got wanted='' query="''"
	promoted=$(promoted_node) || return
	for host in $(hosts); do
		query+=", '$host ', //node_attributes/node[@name='$host']/attribute[@name='master-$RESOURCE']/@value, ' '"
		if [[ $host == "$promoted" ]]; then wanted+="$host 100 "; else wanted+="$host 50 "; fi
	done
	got=$(ask_xml "concat($query)") || return
	[[ $got == "$wanted" ]] || { echo "the scores: $got"; return 1; }
}

# A degraded instance counts, whether it reports that with an exit code or in an attribute.
no_failed_actions() {
	local xml failed="//failures/failure | //node_attributes/node[attribute[contains(@name, '-degraded') and @value != 'none']]"
	xml=$(crm_xml) || return
	[[ $(xmllint --xpath "boolean(//nodes/node) and not($failed)" - <<<"$xml") == true ]] ||
		{ xmllint --xpath "$failed" - <<<"$xml"; return 1; }
}

# Nothing is under way and nothing is left to do.
is_idle() {
	local dc state
	dc=$(ask_xml '//current_dc/@name') || return
	[[ $dc ]] || { echo "there is no DC"; return 1; }
	state=$(on "$dc" crmadmin -S "$dc" 2>&1) || return "$UNANSWERED"
	# After a network partition, the CIB of Pacemaker 2.1.5 can name the node that lost the election.
	for dc in $(hosts); do
		[[ $state == *S_NOT_DC* ]] || break
		state=$(on "$dc" crmadmin -S "$dc" 2>&1) || state=S_NOT_DC
	done
	[[ $state == *S_IDLE* ]] || { echo "the DC: $state"; return 1; }
}

# What has failed with good reason is forgotten, when no more of it can come.
clean_up_failures() {
	wait_for "$LIMIT" has_settled || { echo "it does not settle"; return 1; }
	on "$(observer)" crm_resource --cleanup # what pcs runs, without its second of CPU time
}

has_settled() {
	local seen
	seen=$(crm_xml) || return
	all_follow && is_idle
}

sees_offline() { # HOST: the others do
	xml_says "//nodes/node[@name='$1']/@online = 'false'"
}

no_constraints_of_moves() {
	local constraints
	constraints=$(on "$(observer)" cibadmin -Q -o constraints) || return "$UNANSWERED"
	[[ $constraints == *'<constraints'* ]] && ! grep -E 'cli-(ban|prefer)|ovnha-move' <<<"$constraints"
}

vip_node() {
	ask_xml '//resource[@id="vip" and @role="Started"]/node/@name'
}

# --- what the servers say ---------------------------------------------------------------------

# What COMMAND prints once it succeeds: for what is asked once, of whom may be busy just then.
answer() { # COMMAND...
	local deadline=$((SECONDS + LIMIT)) text
	until text=$("$@"); do
		((SECONDS <= deadline)) || return 1
		sleep 0.2
	done
	printf '%s\n' "$text"
}

control() { # HOST nb|sb COMMAND...
	ask_server "$1" "/run/ovn/ovn$2_db.pid" ovs-appctl -T 5 -t "/run/ovn/ovn$2_db.ctl" "${@:3}"
}

# A server that is there but says nothing is busy, or its control socket is; that there is none is an
# answer, and so is what it refuses, for which ovs-appctl has a code of its own.
ask_server() { # HOST PIDFILE COMMAND...
	local code=0
	in_instance "$1" "${@:3}" || code=$?
	((code == 1)) || return "$code"
	# shellcheck disable=SC2016 # the host's
	if in_instance "$1" sh -c 'kill -0 "$(cat "$1")"' sh "$2" 2>/dev/null; then return "$UNANSWERED"; fi
	return 1
}

sync_status() { # HOST nb|sb
	control "$1" "$2" ovsdb-server/sync-status
}

server_pid() { # HOST nb|sb|northd
	local pid file=ovn$2_db.pid
	[[ $2 != northd ]] || file=ovn-northd.pid
	pid=$(on "$1" cat "/run/ovn/$file") && host_pid "$1" "$pid"
}

# As a hardware fault would: the server's file stays as it is.
alter_memory() { # HOST nb|sb TEXT TEXT-OF-THE-SAME-LENGTH
	on "$1" python3 -IS -c 'import re, sys
pid, old, new = sys.argv[1], sys.argv[2].encode(), sys.argv[3].encode()
with open(f"/proc/{pid}/maps") as maps, open(f"/proc/{pid}/mem", "r+b", 0) as memory:
    bounds = [int(n, 16) for line in maps if "[heap]" in line for n in line.split()[0].split("-")]
    begin, end = bounds[0], bounds[-1]
    memory.seek(begin)
    places = [match.start() for match in re.finditer(re.escape(old), memory.read(end - begin))]
    for place in places:
        memory.seek(begin + place)
        memory.write(new)
sys.exit(not places)' "$(server_pid "$1" "$2")" "$3" "$4"
}

all_pids() { # of the servers on all hosts that are on, as one text
	local host
	for host in $(hosts); do
		printf '%s %s %s\n' "$host" "$(server_pid "$host" nb)" "$(server_pid "$host" sb)"
	done
}

# The socket that no gate holds: the private one if the server has it.
direct_socket() { # HOST nb|sb
	local kind=sock
	if in_instance "$1" test -S "/run/ovn/ovn$2_db.priv"; then kind=priv; fi
	echo "unix:/run/ovn/ovn$2_db.$kind"
}

local_nbctl() { # HOST ARGUMENTS...: without the network
	in_instance "$1" ovn-nbctl --timeout=10 --db=unix:/run/ovn/ovnnb_db.sock "${@:2}"
}

has_switch() { # HOST NAME
	local_nbctl "$1" --db="$(direct_socket "$1" nb)" get Logical_Switch "$2" name >/dev/null
}

peer_of() { # HOST
	if [[ $1 == node1 ]]; then echo node2; else echo node1; fi
}

sees_promoted() { # HOST NODE: by its own cluster's word
	local seen
	seen=$(view_of "$1") && is_promoted "$2"
}

clock_ms() {
	date +%s%3N
}

helper_pid() { # HOST: of the resident one; what it starts for a moment has its name
	on "$1" pgrep -o -x ovnha-helper
}

# Only an operation of Pacemaker then starts a daemon again.
kill_daemon_and_supervisor() { # HOST [PID...]: and these processes, at the same time
	local supervisor daemon
	supervisor=$(on "$1" pgrep -o -x ovnha-supervise) && daemon=$(helper_pid "$1") &&
		on "$1" kill -KILL "$supervisor" "$daemon" "${@:2}"
}

is_active() { # HOST
	local db status
	for db in "${SERVERS[@]}"; do
		status=$(sync_status "$1" "$db") || return
		[[ $status == *"state: active"* ]] || { echo "$1 $db: $status"; return 1; }
	done
}

# By the promoted node's own address.  Only an unguarded bundle, which cannot look that up, uses the
# virtual IP and the client ports.
follows() { # HOST NODE
	local db port=$REPLICATION_PORT status protocol source
	source=$(address "$2")
	[[ $BUNDLE != unguarded ]] || source=$VIP port=6641
	for db in "${SERVERS[@]}"; do
		protocol=$PROTOCOL
		[[ $db != sb ]] || protocol=${SB_PROTOCOL:-$PROTOCOL}
		status=$(sync_status "$1" "$db") || return
		status=${status/unix:*-feeder@/}
		[[ $status == *"state: backup"* && $status == *"replicating: $protocol:$source:$port"* ]] ||
			{ echo "$1 $db: $status"; return 1; }
		port=$((port + 1))
	done
}

all_follow() { # the promoted node is active, everyone else that is on follows it
	local host promoted
	promoted=$(promoted_node) || return
	is_active "$promoted" || return
	for host in $(hosts); do
		[[ $host == "$promoted" ]] || follows "$host" "$promoted" || return
	done
}

northd_status() { # HOST
	ask_server "$1" /run/ovn/ovn-northd.pid ovn-appctl -T 5 -t ovn-northd status
}

northd_says() { # HOST TEXT
	local status
	status=$(northd_status "$1") || return
	[[ $status == *"$2"* ]] || { echo "northd of $1: $status"; return 1; }
}

waits_or_is_gone() { # HOST: its northd
	if [[ $NORTHD == no ]] && has_no_process "$1" ovn-northd; then return; fi
	northd_says "$1" "Status: standby" || northd_says "$1" "Status: paused" ||
		has_no_process "$1" ovn-northd
}

northd_is_right() { # active on the promoted node, waiting or not running on the others
	local host promoted
	promoted=$(promoted_node) || return
	if [[ $NORTHD == no ]]; then promoted=; fi
	[[ ! $promoted ]] || northd_says "$promoted" "Status: active" || return
	for host in $(hosts); do
		[[ $host == "$promoted" ]] || waits_or_is_gone "$host" || return
	done
}

# No backup listens, to clients or to replicas.
backups_are_closed() {
	local host db promoted remotes
	promoted=$(the_promoted) || return 1
	for host in $(hosts); do
		[[ $host != "$promoted" ]] || continue
		for db in "${SERVERS[@]}"; do
			remotes=$(answer control "$host" "$db" ovsdb-server/list-remotes) || return
			! grep -v '^punix:' <<<"$remotes" || return 1
		done
	done
}

# --- what is on their disks -------------------------------------------------------------------

files_of() { # HOST: what its helper says of them
	local judged
	judged=$(on "$1" ovs-appctl -T 5 -t "/run/ovnha/$RESOURCE/helper.ctl" ovnha/judge) || return "$UNANSWERED"
	python3 -c 'import json, sys; print(json.dumps(json.load(sys.stdin)["files"]["nb"]))' <<<"$judged"
}

file_of() { # HOST: its inode and its size
	on "$1" stat -c '%i %s' /var/lib/ovn/ovnnb_db.db
}

is_synced() { # HOST: all of its file
	local size files
	size=$(file_of "$1") || return
	files=$(files_of "$1") || return
	[[ $files == *"\"synced\": ${size#* },"* ]] || { echo "$files"; return 1; }
}

all_are_synced() { # [HOST...]
	local host
	# shellcheck disable=SC2046 # one word each
	(($#)) || set -- $(hosts)
	for host; do is_synced "$host" || return; done
}

# --- clients ----------------------------------------------------------------------------------

url() { # ADDRESS
	if [[ $1 == *:* ]]; then printf '[%s]\n' "$1"; else printf '%s\n' "$1"; fi
}

nbctl() { # ARGUMENTS...: through the virtual address
	from_client ovn-nbctl --timeout=10 "${TLS[@]}" --db="$PROTOCOL:$(url "$VIP"):6641" "$@"
}

sbctl() {
	from_client ovn-sbctl --timeout=10 "${TLS[@]}" --db="$PROTOCOL:$(url "$VIP"):6642" "$@"
}

writes_work() { # northd's answer included, if there is one
	local wait=sb
	if [[ $NORTHD == no ]]; then wait=none; fi
	nbctl --wait="$wait" set NB_Global . "external_ids:probe=$RANDOM$RANDOM"
}

# The active node reports its clients to the other daemons every 5 s, and those do not show what they have heard.
await_client_report() {
	sleep 7
}

# Prints a whole second that lies between the transactions before and after the call.
boundary() {
	sleep 1.5
	date +%T
	sleep 0.5
}

# Makes Northbound larger than 64 MiB, with rows for which ovn-northd computes nothing.
pad_database() { # [ADDRESS]: of the active server; by default the virtual IP
	from_client "$SOURCE/bench/client" fill "${1-$VIP}:6641" 68
}

names_on() { # HOST: the rows of the writer
	in_instance "$1" ovsdb-client -f csv --no-headings -d bare dump "$(direct_socket "$1" nb)" \
		OVN_Northbound Address_Set name || return "$UNANSWERED"
}

has_row() { # HOST NAME
	local names
	names=$(names_on "$1") || return
	grep -qxF -- "$2" <<<"$names"
}

save_names() { # HOST [FILE]: of its rows, into FILE, by default $scratch/names
	wait_for "$LIMIT" write_names "$1" "${2:-$scratch/names}"
}

write_names() { # HOST FILE
	names_on "$1" >"$2"
}

data_of() { # HOST nb|sb [SOCKET]: the same text for the same data
	local schema=OVN_Northbound text
	[[ $2 == nb ]] || schema=OVN_Southbound
	text=$(in_instance "$1" ovsdb-client -f csv dump "${3:-$(direct_socket "$1" "$2")}" "$schema") || return "$UNANSWERED"
	sort <<<"$text" | md5sum
}

data_is_equal() { # on all hosts that are on
	local host db first text
	for db in "${SERVERS[@]}"; do
		first=
		for host in $(hosts); do
			text=$(data_of "$host" "$db") || return
			[[ $text == "${first:=$text}" ]] || { echo "$db differs on $host"; return 1; }
		done
	done
}

# The writer runs in the background; its acknowledgements are in $acks.  No command for ok, which
# runs in a subshell, from which neither $acks nor $writer would come back.
start_writer() { # NAME [OPTIONS...]
	acks=$scratch/acks.$1
	"$HERE/sandbox" client "$WRITER" -r 50 -n "$@" "$VIP" 6641 "$acks" </dev/null >"$acks.log" 2>&1 &
	writer=$!
	ok_within "$LIMIT" "[outage] $1: a client writes" has_acknowledged 50
}

stop_writer() {
	kill -TERM "$writer" 2>/dev/null || true
	wait "$writer" || true
}

has_acknowledged() { # N
	[[ -r $acks ]] && (($("$HISTORY" count "$acks") >= $1))
}

# Until writes made from now on are acknowledged.
writer_goes_on() {
	wait_for "$LIMIT" has_acknowledged $(($("$HISTORY" count "$acks") + 50))
}

# Several writers at once; their acknowledgements are in the array all_acks, their files' names
# begin with NAME.  As start_writer, no command for ok.
start_writers() { # NAME N RATE-OF-EACH [OPTIONS...]
	local i
	all_acks=() writers=()
	for ((i = 1; i <= $2; i++)); do
		all_acks+=("$scratch/acks.$1.$i")
		"$HERE/sandbox" client "$WRITER" -r "$3" -n "$1.$i" "${@:4}" "$VIP" 6641 "$scratch/acks.$1.$i" \
			</dev/null >"$scratch/acks.$1.$i.log" 2>&1 &
		writers+=($!)
	done
	: >"$scratch/events"
	ok_within "$LIMIT" "$1: $2 clients write" have_acknowledged $(($2 * $3))
}

stop_writers() {
	kill -TERM "${writers[@]}" 2>/dev/null || true
	wait "${writers[@]}" || true
}

have_acknowledged() { # N
	(($("$HISTORY" count "${all_acks[@]}" 2>/dev/null) >= $1))
}

writers_go_on() { # [N]: until so many more are acknowledged
	wait_for "$LIMIT" have_acknowledged $(($("$HISTORY" count "${all_acks[@]}") + ${1:-500}))
}

# In the last seconds, of all writers together.
writes_come_at() { # ROWS A SECOND
	local rate
	rate=$("$HISTORY" rate -l 3 "${all_acks[@]}")
	((rate >= $1)) || { echo "$rate a second"; return 1; }
}

# Called right before what may cost the last writes: rows that were acknowledged up to so long
# before or after may be lost.
event() { # WITHIN-MS WHAT...
	local up
	read -r up _ </proc/uptime
	printf '%s0000000 %s\n' "${up/./}" "$*" >>"$scratch/events"
}

uptime_ms() {
	local up
	read -r up _ </proc/uptime
	printf '%s0\n' "${up/./}"
}

# As event, of what took from BEGAN to ENDED, by uptime_ms: whatever was acknowledged meanwhile may
# be lost, too.
event_between() { # BEGAN ENDED WITHIN-MS WHAT...
	printf '%s000000 %s\n' "$((($1 + $2) / 2))" "$(($3 + ($2 - $1 + 1) / 2)) ${*:4}" >>"$scratch/events"
}

# The last acknowledged row is not there, though it is asked for only now.
lacks_the_last() { # HOST
	local row rows
	row=$(tail -n 1 "${all_acks[0]}" | cut -d' ' -f2)
	rows=$(on "$1" ovsdb-client transact "$(direct_socket "$1" nb)" \
		'["OVN_Northbound",{"op":"select","table":"Address_Set","where":[["name","==","'"$row"'"]],
		"columns":["name"]}]') || return "$UNANSWERED"
	[[ $row && $rows == '[{"rows":[]}]' ]]
}

# After the faults, with writers stopped and all hosts up to date: every acknowledged row is on
# each, or was acknowledged near an event, and can be salvaged on one of them.  With REPLICATION_DELAY,
# an event that cost nothing had nothing to cost, and proves nothing.
nothing_else_is_lost() {
	local host
	local -a copies=()
	for host in $(hosts); do
		names_on "$host" >"$scratch/$host" || return
		copies+=("$scratch/$host")
		salvageable "$host" || return
	done >"$scratch/salvageable"
	"$HISTORY" check ${REPLICATION_DELAY:+-t} -e "$scratch/events" -s "$scratch/salvageable" \
		"${all_acks[@]}" -- "${copies[@]}"
}

salvage() { # HOST ARGUMENT...
	local host=$1
	shift
	on "$host" "$PREFIX/sbin/ovnha" salvage "$@"
}

# The names of what only the copies that are set aside on HOST have.
salvageable() { # HOST
	local copy copies rows
	copies=$(salvage "$1" | awk '/^nb-/ {print $1}') || return
	for copy in $copies; do
		rows=$(salvage "$1" --json "$copy") || return
		{ grep -o '"name": "[^"]*"' <<<"$rows" || true; } | cut -d'"' -f4
	done
}

# What `ovnha status` says on HOST.  What is wrong is said by its exit code, too, which is no reason
# to end a test; that nothing is known is one.
status_of() { # HOST
	on "$1" "$PREFIX/sbin/ovnha" status || (($? <= 2)) || return "$UNANSWERED"
}

status_exits() { # HOST CODE [TEXT...]: with that, and says all of it
	local text code=0 wanted=$2 part
	text=$(on "$1" "$PREFIX/sbin/ovnha" status 2>&1) || code=$?
	for part in "${@:3}"; do
		[[ $text == *"$part"* ]] || code+=", and it lacks '$part'"
	done
	[[ $code == "$wanted" ]] || { echo "$1 exits with $code: $text"; return 1; }
}

# For a site that no majority protects: two nodes, or guard=no.
status_misses_only_fencing() { # HOST
	local text codes
	text=$(on "$1" "$PREFIX/sbin/ovnha" status --json) || (($? <= 2)) || return "$UNANSWERED"
	codes=$(python3 -c 'import json, sys
print(*(one["severity"] + " " + one["code"] for one in json.load(sys.stdin)["findings"] if one["severity"] != "OK"))' <<<"$text")
	[[ $codes == "WARNING no-fencing" ]] || { status_of "$1"; return 1; }
}

status_says() { # HOST TEXT
	local text
	text=$(status_of "$1") || return
	[[ $text == *"$2"* ]] || { echo "$text"; return 1; }
}

in_sync_are() { # HOST...
	local text listed
	text=$(status_of "$(observer)") || return
	listed=$(sed -n 's/^in sync *//p' <<<"$text" | tr ' ' '\n' | sort | xargs)
	[[ $listed == "$(printf '%s\n' "$@" | sort | xargs)" ]] || { echo "in sync: $listed"; return 1; }
}

# --- the role moves ---------------------------------------------------------------------------

# move_role [by=WAY] [NODE]: to NODE, or to any other host that is on; for ok, as in
# `ok "the role moves" move_role`.  All copies are in sync and the cluster is idle before, and again
# when it returns; what it told Pacemaker is gone by then, also when it fails, which it explains.
#   by=move        as `pcs resource move` does it, by crm_resource, which has no Python to start, and
#                  works whatever is wrong with what this test tries (default)
#   by=ban         its host is barred, and Pacemaker chooses; takes no NODE
#   by=switchover  our own command
move_role() {
	local way=move from to why
	if [[ ${1-} == by=* ]]; then
		way=${1#by=}
		shift
	fi
	why=$(await_settled) || { echo "the role is not moved: $why"; return 1; }
	from=$(promoted_node) || return
	to=${1-$(hosts | grep -vxF -- "$from")}
	to=${to%%$'\n'*}
	[[ $to && $to != "$from" ]] || { echo "the role is not moved: it is on $from already"; return 1; }
	push_role "$way" "$from" "$to" || return
	why=$(await_settled) || { echo "the role has moved from $from, but: $why"; return 1; }
	[[ $way == ban ]] || is_promoted "$to" || { echo "the role did not stay on $to"; return 1; }
}

# crm_resource of Pacemaker 3.0 denies that a bundle is promotable, so this writes its constraint.
prefer_role() { # HOST CLONE NODE
	[[ $BUNDLE ]] || { on "$1" crm_resource --move --promoted --resource "$2" --node "$3"; return; }
	on "$1" cibadmin --modify --allow-create --scope constraints --xml-text \
		"<rsc_location id='cli-prefer-$2' rsc='$2' role='Promoted' node='$3' score='INFINITY'/>"
}

# Its failures are a no, also when nobody answers: who asks again would move the role twice.
push_role() { # WAY FROM TO
	local clone barred arrived=("$3") code=0
	clone=$(ask_xml "(//clone[resource/@id='$RESOURCE'] | //bundle[replica/resource/@id='$RESOURCE'])/@id") || return 1
	case $1 in
	move)
		barred=$(role_node "$3") || return 1
		prefer_role "$2" "$clone" "$barred" || code=1
		;;
	ban)
		barred=$(role_node "$2") || return 1
		arrived=(not "$2")
		on "$2" crm_resource --ban --promoted --resource "$clone" --node "$barred" || code=1
		;;
	switchover)
		on "$2" "$PREFIX/sbin/ovnha" switchover --yes "$3" </dev/null || return 1
		return
		;;
	*) echo "move_role: by=$1?"; return 1 ;;
	esac
	((code)) || wait_for "$LIMIT" has_arrived "${arrived[@]}" || { echo "the role does not leave $2"; code=1; }
	wait_for "$LIMIT" on "$3" crm_resource --clear --resource "$clone" --node "$barred" ||
		{ echo "the constraint that moved the role stays"; code=1; }
	return "$code"
}

# Until it has the active's score, nothing but the constraint keeps the role there.
has_arrived() { # NODE | not NODE
	local seen
	seen=$(crm_xml) || return
	is_promoted "$@" && score_is "$(promoted_node)" 100
}

# Says what is missing when the limit has passed; what is there by then is in time.
await_settled() {
	wait_for "$LIMIT" is_settled || is_settled 2>&1 || { echo "(not within ${LIMIT}s)"; return 1; }
}

# Every copy follows the active and may take over from it, and nothing is under way.
is_settled() {
	local seen
	seen=$(crm_xml) || return
	is_promoted || { echo "nobody is promoted"; return 1; }
	all_follow && scores_are_right && record_has_all && is_idle
}

# Who has a record, unless the parameter guard is off, has everybody in it.
record_has_all() {
	local host promoted record
	promoted=$(promoted_node) || return
	record=$(on "$promoted" crm_attribute -t crm_config -n "ovnha-$RESOURCE-record" -G -q -d none) ||
		return "$UNANSWERED"
	[[ $record != none ]] || return 0
	[[ $record =~ \"active\":\ *\"$promoted\" ]] || { echo "the record has another active: $record"; return 1; }
	# After a restart in place, the CIB briefly keeps the in-sync set of the previous generation.
	[[ $record != *'"attempt-node":"'"$promoted"'"'* ]] || { echo "$promoted is opening a generation"; return 1; }
	record=${record#*\"in-sync\":}
	for host in $(hosts); do
		[[ ${record%%\}*} =~ \"$host\":\"[^~^] ]] || { echo "$host is not in sync, by the record"; return 1; }
	done
}

# --- documents --------------------------------------------------------------------------------

# The commands of doc/DOCUMENT.md at STEP, as they stand there but for the address.
follow() { # DOCUMENT STEP
	followed+=" $1:$2 "
	ok "doc/$1.md: $2" run_step "$@"
}

# Those of a step that only looks, until its exit code says that all is well: it is a warning, too,
# that somebody was late with an answer.
follow_until_well() { # DOCUMENT STEP
	followed+=" $1:$2 "
	ok_within "$LIMIT" "doc/$1.md: $2" run_step "$@"
}

# Runs a read-only step until its last command exits with a code that matches the glob CODES.
follow_until_exit() { # DOCUMENT STEP CODES
	followed+=" $1:$2 "
	ok_within "$LIMIT" "doc/$1.md: $2 exits with $3" run_step "$@"
}

# A command that the document has in its text.  AS is what is typed instead: with another node's name, or
# with the answer to the question whether one is sure.
follow_text() { # WHERE DOCUMENT COMMAND [AS]
	ok "doc/$2.md: $3" run_text "$@"
}

run_text() { # WHERE DOCUMENT COMMAND [AS]
	document_mentions "$SOURCE/doc/$2.md" "$3" || { echo "it is not there"; return 1; }
	run_commands "$1" "${4-$3}"
}

run_step() { # DOCUMENT STEP [CODES]
	local file=$SOURCE/doc/$1.md where commands
	where=$(document_where "$file" "$2" | sed "$DOCUMENT_EDITS")
	commands=$(document_commands "$file" "$2" | sed -E "s/192\.0\.2\.[12]0\b/$VIP/g; s/192\.0\.2\.1([1-9])\b/10.77.0.\1/g
		s/192\.0\.2\.2([1-3])\b/10.77.0.10\1/g; s/192\.0\.2\.(40|254)\b/10.77.0.\1/g" | sed "$DOCUMENT_EDITS")
	(($# < 3)) || commands=$(document_expect_exit "$3" "$commands")
	run_commands "$where" "$commands"
}

run_commands() { # WHERE COMMANDS
	local host
	[[ $1 && $2 ]] || { echo "there is no such step"; return 1; }
	if [[ $1 == nodes ]]; then
		for host in $(hosts); do run_commands "$host" "$2" || return; done
		return
	fi
	if [[ $1 == client ]]; then
		sandbox client bash -ec "$2" </dev/null
	else
		on "$1" env PATH="$PREFIX/sbin:$PREFIX/bin:/usr/sbin:/usr/bin:/sbin:/bin" bash -ec "$2" < <(document_input "$2")
	fi
}

# Follows doc/security.md; the clients of the test use the nodes' certificate.  No host has a server for scp.
set_up_tls() {
	local host file
	follow security authority
	for file in ca.pem sb-ca.pem ovn.key ovn.pem; do
		on node1 cat "/etc/ovn/$file" >"$scratch/$file"
		for host in $(hosts); do on "$host" sh -c "umask 077; cat >/etc/ovn/$file" <"$scratch/$file"; done
	done
	PROTOCOL=ssl
	TLS=(--private-key="$scratch/ovn.key" --certificate="$scratch/ovn.pem" --ca-cert="$scratch/ca.pem")
}

all_steps_were_followed() { # DOCUMENT [STEP...]: but for these, which another test follows
	steps_were_followed "$1" "$(document_steps "$SOURCE/doc/$1.md")" "${@:2}"
}

section_was_followed() { # DOCUMENT HEADING
	steps_were_followed "$1" "$(document_section "$SOURCE/doc/$1.md" "$2" | document_steps -)"
}

steps_were_followed() { # DOCUMENT STEPS [EXCEPTION...]
	local step missing=
	[[ $2 ]] || missing="there are no steps"
	for step in $2; do
		[[ ${followed-} == *" $1:$step "* || " ${*:3} " == *" $step "* ]] || missing+=" $step"
	done
	is "doc/$1.md: nothing was left out" "$missing" ""
}

# `ovnha timeline` on HOST has these patterns, in this order.
timeline_tells() { # HOST PATTERN...
	local told rest
	told=$(on "$1" "$PREFIX/sbin/ovnha" timeline --since 2min) || return
	rest=$told
	shift
	while (($#)); do
		[[ $rest =~ $1 ]] || { printf 'no %s in:\n%s\n' "$1" "$told"; return 1; }
		rest=${rest#*"${BASH_REMATCH[0]}"}
		shift
	done
}

# What `ovnha doctor` says on HOST; it warns by its exit code.
doctor() { # HOST ARGUMENT...
	local host=$1
	shift
	on "$host" "$PREFIX/sbin/ovnha" doctor "$@" || (($? <= 2))
}

# Exactly these checks find something, but for what depends on the machine that this runs on.
doctor_finds() { # HOST CHECK...
	local host=$1 found
	shift
	found=$(doctor "$host" --json | python3 -c 'import json, sys
print(*sorted({one["check"] for one in json.load(sys.stdin)["findings"] if one["severity"] != "info"} - {"clock", "disk"}))') || return
	[[ $found == "$(printf '%s\n' "$@" | sort | xargs)" ]] || { echo "found: $found"; return 1; }
}

# What it says mends them is done, in its own words.
mend() { # HOST pcs|crm CHECK...
	local host=$1 tool=$2 commands
	shift 2
	commands=$(doctor "$host" --json | python3 -c 'import json, sys
for one in json.load(sys.stdin)["findings"]:
    if one["check"] in sys.argv[2:]:
        print(one[sys.argv[1]].replace("crm ", "crm --force ") + " </dev/null")' "$tool" "$@") || return
	[[ $commands ]] || { echo "nothing to do"; return 1; }
	echo "$commands"
	on "$host" sh -ec "$commands"
}

# --- all of it at once ------------------------------------------------------------------------

# No file is kept for a database whose contents the new one includes.
nothing_is_set_aside() {
	local host copies
	for host in $(hosts); do
		copies=$(on "$host" find /var/lib/ovn /var/lib/ovnha -ignore_readdir_race \
			-name 'ovnha-aside.*' -o \
			-path '*/aside/*.db') || return
		[[ ! $copies ]] || { echo "$host: $copies"; return 1; }
	done
}

# What is promoted is active, followed by everyone, and served; Pacemaker is content.
in_order() {
	local seen
	seen=$(crm_xml) || return
	all_follow && northd_is_right && scores_are_right && is_idle && no_failed_actions
}

# The one failed wait after which a test may go on: if only failed actions are wrong, a cleanup repairs
# that, and all later checks can run.
check_order() { # DESCRIPTION
	local description="$1: northd runs there only; scores; no failed actions; idle"
	if wait_for "$LIMIT" in_order; then
		pass "$description"
		return
	fi
	fail "$description" "not within ${LIMIT}s: in_order"$'\n'"$(in_order 2>&1)"
	if no_failed_actions >/dev/null 2>&1; then tap_after_failed_wait; fi
	ok "$1: the failed actions are cleaned up" clean_up_failures
	ok_within "$LIMIT" "$1: all is in order after that" in_order
}

# For use after every change: waits until all is in order, then looks whether it is useful.  What is
# wrong is said once: what has failed by then is cleaned up, for it would fail all that comes later.
all_is_well() { # DESCRIPTION
	ok_within "$LIMIT" "$1: the promoted node is active, all others follow it" all_follow
	check_order "$1"
	ok_within "$LIMIT" "[outage] $1: a client writes, northd answers" writes_work
	ok_within "$LIMIT" "[data-loss] $1: the same data everywhere" data_is_equal
}
