# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# document.sh - the commands of a document, to be run as they stand there.
#
# A block of commands begins with one of these lines:
#
#   ```sh step=NAME on=WHERE    is run, by the test that follows the document, at NAME
#   ```sh not-run               is not, and says so to whoever reads the source
#
# WHERE is a node's name, nodes (each of them), or client.

# Prints the section "## HEADING" with its subsections, and fails if there is no such section.
document_section() { # FILE HEADING
	awk -v heading="## $2" '
		/^## / { inside = $0 == heading }
		inside { found = 1; print }
		END { exit !found }' "$1"
}

document_steps() { # FILE: prints the names, in their order; - is standard input
	sed -n 's/^ *```sh step=\([a-z0-9-]*\) .*/\1/p' "$1"
}

document_where() { # FILE STEP
	sed -n "s/^ *\`\`\`sh step=$2 on=\([a-z0-9]*\)\$/\1/p" "$1"
}

document_commands() { # FILE STEP: prints them
	awk -v step="$2" '
		inside && /^ *```$/ { exit }
		inside { print }
		$1 == "```sh" && $2 == "step=" step { inside = 1 }' "$1"
}

# Prints COMMANDS, changed so that the last one must exit with a code that matches the glob CODES.
document_expect_exit() { # CODES COMMANDS
	[[ $2 ]] || return 0
	# shellcheck disable=SC2016 # expanded where the commands run
	printf '%s && code=0 || code=$?\n[[ $code == %s ]] || { echo "exit code $code, expected %s"; exit 1; }\n' \
		"$2" "$1" "$1"
}

# Prints what a user types for COMMANDS: twice the password, if they ask for one.
readonly DOCUMENT_PASSWORD=Typed-4711-word
document_input() { # COMMANDS
	[[ $1 != *@(passwd hacluster|pcs host auth|read -rs)* ]] || printf '%s\n' "$DOCUMENT_PASSWORD" "$DOCUMENT_PASSWORD"
}

# Other commands stand in the text, as `crm status` does here.
document_mentions() { # FILE COMMAND
	[[ $(tr -s ' \n' ' ' <"$1") == *"\`$2\`"* ]]
}

# Blocks of commands that neither are run nor say that they are not.
document_unmarked() { # FILE: prints LINE: TEXT
	grep -nE '^ *```(sh|console|bash|shell)\>' "$1" |
		grep -vE '```sh (step=[a-z0-9-]+ on=[a-z0-9]+|not-run)$' || true
}

# sed scripts for the commands of the tutorial and its variants.
# shellcheck disable=SC2034 # the tests read them
{
	# "With three nodes", apart from fencing.  node3's address is that of node2, plus one.
	TUTORIAL_THREE_NODES='s/node1 node2/& node3/; s/ totem consensus=200//; s/^\(.*\)2 node2$/&\n\13 node3/; /two_node/d
		s/^\( *ring0_addr: .*\)2$/&\n    }\n    node {\n        name: node3\n        nodeid: 3\n\13/'
	TUTORIAL_ASYNCHRONOUS='s/manage_northd=yes/& synchronous=none/'
	# For two nodes without fencing.
	TUTORIAL_UNCHECKED='/ --preflight /d'
	TUTORIAL_SANDBOX_FENCING="s/ \(ip\|username\|lanplus\)=[^ ]*//g; s/ password_script='[^']*'//; s/fence_ipmilan/fence_sandbox/"
	# pcs accepts only a watchdog that is a device.
	TUTORIAL_SANDBOX_WATCHDOG='s/sbd enable/& --no-watchdog-validation/'
}
