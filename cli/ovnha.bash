# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Completion of `ovnha` in bash, by what `ovnha --help` and `ovnha COMMAND --help` print: a new
# command or option needs nothing here, unless its argument is a new word in capitals.

# What can stand for a word of the help; `files` when it is a file's name.
_ovnha_words() { # "NODE", "on|off"
	local directory
	case $1 in
	NODE) crm_node --list 2>/dev/null | awk '{ print $2 }' ;;
	RESOURCE)
		for directory in "${OVNHA_STATE_DIR:-/run/ovnha}"/*/; do
			[[ ! -d $directory ]] || basename "$directory"
		done
		;;
	*DIR* | *FILE* | LOG) echo files ;;
	*[a-z]*) tr '|' '\n' <<<"$1" ;;
	esac
}

_ovnha_commands() {
	ovnha --help 2>/dev/null | awk '/^  [a-z]/ { print $1 }'
}

# The options of all commands, because options may come before the command.
_ovnha_all_options() {
	local command
	for command in $(_ovnha_commands); do
		ovnha "$command" --help 2>/dev/null
	done | awk '/^  --/ && !seen[$1]++'
}

_ovnha() {
	local current=${COMP_WORDS[COMP_CWORD]} command='' argument='' operand=1 help words word
	help=
	if [[ ${COMP_WORDS[1]} == -* ]]; then help=$(_ovnha_all_options); fi
	for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
		if [[ $argument ]]; then
			argument=
		elif [[ $word == -* ]]; then
			argument=$(awk -v option="$word" '($1 == option || $NF == "(" option ")") && $2 ~ /^[A-Z]+$/ { print $2 }' <<<"$help")
		elif [[ $command ]]; then
			operand=$((operand + 1))
		else
			command=$word
			help=$(ovnha "$command" --help 2>/dev/null)
		fi
	done
	if [[ $argument ]]; then
		words=$(_ovnha_words "$argument")
	elif [[ $current == -* ]]; then
		words=$(awk '/^  --/ { print $1 }' <<<"$help")
	elif [[ $command ]]; then
		words=$(_ovnha_words "$(awk -v n="$operand" '/^usage/ { gsub(/[^A-Za-z| ]/, ""); print $(4 + n) }' <<<"$help")")
	else
		words=$(_ovnha_commands)
	fi
	if [[ $words == files ]]; then
		mapfile -t COMPREPLY < <(compgen -f -- "$current")
		compopt -o filenames 2>/dev/null || : # not while a test asks
	else
		mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
	fi
}

complete -F _ovnha ovnha
