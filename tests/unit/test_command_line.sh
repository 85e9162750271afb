#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Every command of `ovnha` with every option.  A command that changes something refuses an option that it
# would ignore, unless the option is harmless.  No cluster is needed: a command that starts fails soon.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"
mkdir empty bin
# No command may get far, or reach a cluster on this machine.
for tool in cibadmin crmadmin crm_{attribute,mon,node,resource} journalctl tar; do ln -s /bin/false "bin/$tool"; done
export LC_ALL=C

# A command or an option that is not listed here is expected to be strict.
readonly READ_ONLY=" status metrics salvage kept doctor history timeline upgrade-check "
readonly HARMLESS=" --json --yes --timeout --force --all --watch --public "

# libtool's wrapper needs the usual PATH.
program=$OVNHA_BUILDDIR/cli/.libs/ovnha
[[ -x $program ]] || program=$OVNHA_BUILDDIR/cli/ovnha

# Sets $said to the exit code and the output.
ovnha() { # ARGUMENT...
	local code=0
	said=$(PATH=$work/bin LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/empty \
		OVNHA_DURABLE_DIR=$work/empty "$program" "$@" 2>&1 </dev/null) || code=$?
	said="$code $said"
}

# The cause, the synopsis, and no output of the command itself.
was_refused() { # CAUSE
	[[ $said == "3 "*"$1"*$'\nusage: ovnha '* && $said != *$'\n'*$'\n'* ]]
}

was_started() {
	[[ $said != *"usage: ovnha"* ]]
}

# Sets the array $operands to valid ones.
choose_operands() { # COMMAND
	case $1 in
	restore | upgrade-check) operands=(backup) ;;
	reinit | standby | unstandby) operands=(node1) ;;
	manual) operands=(demote) ;;
	maintenance) operands=(on node1) ;;
	*) operands=() ;;
	esac
}

# Adds the options of a command to $takes_value, and sets $used to their names.
declare -A takes_value letter
read_help() { # COMMAND
	local line
	ovnha "$1" --help
	used=" "
	while IFS= read -r line; do
		[[ $line =~ ^\ \ (--[a-z-]+)(\ [A-Z]+\ )?.*\((-.)\)$ ]] || continue
		[[ ${BASH_REMATCH[1]} != --help && ${BASH_REMATCH[1]} != --version ]] || continue
		takes_value[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
		letter[${BASH_REMATCH[1]}]=${BASH_REMATCH[3]}
		used+="${BASH_REMATCH[1]} "
	done <<<"$said"
}

# Prints the options that the command mishandles.  The value is valid for --timeout, but not for --listen.
mishandled() { # strict|lenient COMMAND [ARGUMENT...]
	local option plain
	local -a value
	read_help "$2"
	ovnha "${@:2}"
	plain=$said
	was_started || echo "without options: $said"
	for option in "${!takes_value[@]}"; do
		value=()
		[[ ! ${takes_value[$option]} ]] || value=(1s)
		ovnha "${@:2}" "$option" "${value[@]}"
		if [[ $used == *" $option "* ]]; then
			was_started && [[ $said != *"$2 does not use"* ]] && continue
		elif [[ $1 == strict && $HARMLESS != *" $option "* ]]; then
			was_refused "$2 does not support $option" &&
				ovnha "${letter[$option]}" "${value[@]}" "${@:2}" &&
				was_refused "$2 does not support $option" && continue
		elif [[ $said == "${plain%% *} ovnha: $2 does not use $option, and "*"; see 'ovnha $2 --help'"$'\n'"${plain#* }" ]]; then
			continue
		fi
		echo "$option: $said"
	done
}

ovnha --help
commands=$(sed -n 's/^  \([a-z][a-z-]*\) .*/\1/p' <<<"$said")
for command in $commands; do read_help "$command"; done
ok "the help lists the commands and options" test "$(wc -w <<<"$commands")" -ge 20 -a "${#takes_value[@]}" -ge 18

for command in $commands; do
	kind=strict
	[[ $READ_ONLY != *" $command "* ]] || kind=lenient
	choose_operands "$command"
	# The journal of this machine is no part of the test.
	[[ $command != timeline ]] || operands=(missing.tar.gz)
	is "$command is $kind with every option" "$(mishandled "$kind" "$command" "${operands[@]}")" ""
done
for option in --apply --done; do
	is "salvage $option is strict with every option" "$(mishandled strict salvage "$option" name)" ""
done

refuses() { # CAUSE ARGUMENT...
	ovnha "${@:2}"
	if was_refused "$1"; then pass "refused: ${*:2}"; else fail "refused: ${*:2}" "$said"; fi
}

starts() { # OUTPUT ARGUMENT...
	ovnha "${@:2}"
	if was_started && [[ $said == *"$1"* ]]; then pass "started: ${*:2}"; else fail "started: ${*:2}" "$said"; fi
}

refuses "restore does not support --to 14:02, so nothing was changed" restore --yes --to 14:02 backup
refuses "to select a node, run 'ovnha switchover [NODE]'" switchover --to node3
refuses "does not support --to node3" switchover --to=node3
refuses "does not support --to o" switchover -to node3
refuses "does not support --to node3" switchover -yt node3
refuses "does not support --dry-run" restore --yes --dry backup
refuses "does not support --since 2h" salvage --app --yes --si 2h name
refuses "option '--t' is ambiguous" switchover --t node3
refuses "unrecognized option '--node'" switchover --node node3
refuses "unrecognized option '--node'" --node node3 clear
refuses "unexpected operand 'node2'" ban node1 node2
refuses "unexpected operand 'directory'" backup directory
refuses "unexpected operand 'node1'" accept-loss --yes node1
refuses "both --resource 'a' and --resource 'b'" -r a accept-loss --yes --res b
refuses "both --to 'a' and --to 'b'" backup --to a --to b --to a
refuses "got --to '--dry-run'" backup --to --dry-run
refuses "got --resource ''" accept-loss --yes --resource ''

refuses "unrecognized option '--dryrun'; did you mean '--dry-run'?" switchover --dryrun
refuses "unrecognized option '--resuorce'; did you mean '--resource'?" status --resuorce=a
refuses "option '--to' requires an argument" backup --to
refuses "option '--resource' requires an argument" status -r
refuses "option '--json' takes no argument" status --json=yes
refuses "invalid option '-x'" status -jxa
ovnha --jsno
is "a mistyped option without a command" "$said" "3 ovnha: unrecognized option '--jsno'; did you mean '--json'?"

for pair in stauts:status STATUS:status stat:status switch:switchover swichover:switchover \
	accept_loss:accept-loss unstanby:unstandby stanby:standby backups:backup metric:metrics; do
	ovnha "${pair%:*}" node1
	is "mistyped: ${pair%:*}" "$said" "3 ovnha: unknown command '${pair%:*}'; did you mean '${pair#*:}'?"
done
for typed in "" xyzzy $'a\nb' "$(printf 'x%.0s' {1..500})"; do
	ovnha "$typed"
	typed=${typed:0:40}
	is "no command is near '${typed//$'\n'/?}'" "$said" \
		"3 ovnha: unknown command '${typed//$'\n'/ }'; 'ovnha --help' lists the commands"
done

starts "crm_mon failed" -r a switchover -r a --yes --yes
starts "crm_mon failed" --timeout 5 switchover --time 1
starts "no preserved databases" salvage -r a -r b
starts "backup does not use --json, and prints text instead" backup --json
starts "restore does not use --json, and prints text instead" restore --json backup
# 0.1.0 and 0.2.0 ignored these.
starts "no preserved databases" --yes --force salvage
starts "no preserved database 'name'" --yes salvage --done name

is "no file was written" "$(find . -mindepth 1 ! -name empty ! -path "./bin*")" ""
finish
