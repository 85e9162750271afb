# SPDX-License-Identifier: Apache-2.0
#
# processes.awk - check one host's process table, as "ps -eo pid=,ppid=,state=,comm=" prints it.
#
# It fails if a zombie is one of our processes or the child of one, or if a daemon does not have exactly
# one ovnha-sync child.  A process that a daemon has just forked still has the daemon's name.

{ parent[$1] = $2; state[$1] = $3; name[$1] = $4 }

function is_ours(pid) {
	return pid in name && name[pid] ~ /^(ovnha|ovndb-servers)/
}

function is_daemon(pid) {
	return name[pid] == "ovnha-helper" && state[pid] != "Z" &&
		(!is_ours(parent[pid]) || name[parent[pid]] == "ovnha-supervise")
}

function report(text) {
	print host ": " text
	failed = 1
}

END {
	for (pid in parent) {
		if (state[pid] == "Z" && (is_ours(pid) || is_ours(parent[pid])))
			report("zombie " name[pid] ", pid " pid ", child of " parent[pid])
		else if (name[pid] == "ovnha-sync")
			syncs[parent[pid]]++
	}
	for (pid in parent) {
		if (is_daemon(pid) && syncs[pid] != 1)
			report("daemon " pid " has " syncs[pid] + 0 " ovnha-sync children")
		if (name[pid] == "ovnha-sync" && !is_ours(parent[pid]))
			report("ovnha-sync " pid " has no daemon")
	}
	exit failed
}
