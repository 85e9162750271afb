# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# journal.sh - compares the journal with the faults of a round and with the pauses of its clients.  Source it after lib.sh.

# shellcheck disable=SC2154 # all_acks is from synchronous.sh

# All hosts must show the same incidents.  The text is for the reader of a failed round.
save_timelines() { # DIRECTORY
	local host first=
	for host in $(hosts); do
		[[ $host == node* ]] || continue
		on "$host" "$PREFIX/sbin/ovnha" timeline --since 30min --all >"$1/timeline-$host.txt" || return
		on "$host" "$PREFIX/sbin/ovnha" timeline --since 30min --json >"$1/timeline.json" || return
		first=${first:-$host}
		diff "$1/timeline-$first.txt" "$1/timeline-$host.txt" || return
	done
}

# A FAULT is 'EVENT:NODE|...', as for `outages compare`.  Leaves the result in DIRECTORY/comparison.
journal_is_true() { # DIRECTORY PROBES [FAULT...]
	save_timelines "$1" || return
	"$HERE/commands/outages" compare "$2" "$1/timeline.json" "${@:3}" >"$1/comparison" || { cat "$1/comparison"; return 1; }
}

summarize_comparison() { # DIRECTORY
	awk '/: journal / { printf " %s/%s", $3, $5 }' "$1/comparison" 2>/dev/null
}

# Each Northbound writer tries again within 0.6 s, and writes five times a second.
print_probes_of_writers() {
	local acks
	for acks in "${all_acks[@]}"; do
		[[ $acks == *.nb.[0-9] ]] || continue
		awk '/^# clock/ { offset = $4 - $3 } /^[0-9]/ { ms = ($1 + offset) / 1e6; printf "%.0f %.0f\n%.0f -\n", ms, ms, ms + 200 }' "$acks"
	done
}

# For a round of test-cables, after its writers have ended.  Corosync survives a short fault, and any loss of packets can
# delay a client alone, so no daemon need notice those.
check_journal_of_cable() { # NAME VICTIM STATE...
	local directory=$scratch/journal probes faults=()
	mkdir -p "$directory"
	probes=$directory/probes
	print_probes_of_writers >"$probes"
	if [[ $* =~ -[0-9]{1,2}(:| |$) ]]; then
		ok_within 10 "$1: all nodes have the same journal" save_timelines "$directory"
		return 0
	fi
	if [[ ${*: -1} != *:* && $2 == witness ]]; then
		faults=('witness-lost:')
	elif [[ ${*: -1} != *:* ]]; then
		faults=("node-lost:$2")
	fi
	ok_within 10 "$1: the journal has the fault and every pause" journal_is_true "$directory" "$probes" "${faults[@]}"
	diag "$1: outages in ms, recorded/measured:$(summarize_comparison "$directory")"
}
