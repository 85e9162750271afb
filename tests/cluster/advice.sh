# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# advice.sh - reads the next steps of `ovnha status` as an administrator would.  Source it after lib.sh.

next_steps() { # HOST: prints one on each line
	local text
	text=$(status_of "$1") || return
	sed -n 's/^next step *//p' <<<"$text"
}

# Prints the nodes on which STEP says to run its command, or else HOST, whose status it is.
nodes_of_step() { # HOST STEP
	local one='run (as root )?on (node[0-9]+)' several='run on the node [^(]*\((node[^)]*)\)'
	if [[ $2 =~ $several ]]; then
		echo "${BASH_REMATCH[1]// or / }"
	elif [[ $2 =~ $one ]]; then
		echo "${BASH_REMATCH[2]}"
	else
		echo "$1"
	fi
}

# If STEP leaves a choice, this is the node with the history of HOST.
node_of_step() { # HOST STEP
	local nodes name
	nodes=$(nodes_of_step "$1" "$2")
	[[ $nodes == *' '* ]] || { echo "$nodes"; return; }
	for name in $nodes; do
		if status_of "$1" | grep -E "^ +on [^:]*\b$1\b[^:]*: last served" | grep -qw "$name"; then echo "$name" && return; fi
	done
	return 1
}

# Prints the node that the status of HOST names for that command, and the command with its arguments.
find_advice() { # HOST OVNHA-COMMAND
	local steps step target command="ovnha $2( --[a-z-]+| node[0-9]+)*"
	steps=$(next_steps "$1") || return
	while read -r step; do
		[[ $step =~ $command ]] || continue
		target=$(node_of_step "$1" "$step") || break
		echo "$target ${BASH_REMATCH[0]}"
		return
	done <<<"$steps"
	status_of "$1"
	return 1
}

# The administrator confirms the command.  It must not be refused, but it may warn.
run_confirmed() { # HOST ovnha COMMAND [ARGUMENT...]
	local code=0 worst=1 said
	local -a confirmation=(--yes)
	[[ $3 != ban ]] || worst=0 # the outage is its purpose
	[[ " $* " != *' --yes '* ]] || confirmation=()
	echo "following: ${*:2} on $1"
	said=$(on "$1" "$PREFIX/sbin/ovnha" "$3" "${confirmation[@]}" "${@:4}" </dev/null) || code=$?
	echo "$said"
	! grep -q '^  error ' <<<"$said" || { echo "status advises this command, but it reports errors"; return 1; }
	((code <= worst)) || { echo "status advises this command, but it exits with $code"; return 1; }
}

# Waits until the status of HOST advises that command, and runs it once.
follow_advice() { # HOST OVNHA-COMMAND
	local advice
	advice=$(answer find_advice "$@") || { status_of "$1"; return 1; }
	# shellcheck disable=SC2086 # one word each
	run_confirmed $advice
}
