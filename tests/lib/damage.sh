# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# damage.sh - damages database files in place, as a failing disk would.

# Prints the offset of the first record that contains TEXT.
record_offset() { # FILE TEXT
	grep -ab -e '^OVSDB JSON ' -e "$2" "$1" |
		awk -F: '$2 ~ /^OVSDB JSON / { at = $1; next } !done { print at; done = 1 }'
}

last_record_offset() { # FILE
	grep -ab '^OVSDB JSON ' "$1" | tail -n 1 | cut -d: -f1
}

# Damages the record at OFFSET.
damage() { # header|body|zeros|truncate FILE OFFSET
	local -a write=(dd of="$2" bs=1 conv=notrunc status=none)
	case $1 in
	header) printf '#' | "${write[@]}" seek=$(($3 + 3)) ;;
	body) printf '#' | "${write[@]}" seek=$(($3 + 70)) ;;
	zeros) "${write[@]}" if=/dev/zero count=40 seek=$(($3 + 40)) ;;
	truncate) truncate -s $(($3 + 70)) "$2" ;;
	esac
}
