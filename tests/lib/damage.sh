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

# Inserts a record with a valid checksum that ovsdb-server cannot apply.
insert_bad_record() { # FILE OFFSET
	local body='{"No_Such_Table":{}}' rest
	rest=$(tail -c +$(($2 + 1)) "$1")
	truncate -s "$2" "$1"
	printf 'OVSDB JSON %d %s\n%s\n%s\n' $((${#body} + 1)) "$(sha1sum <<<"$body" | cut -d' ' -f1)" \
		"$body" "$rest" >>"$1"
}

# Damages the record at OFFSET.
damage() { # header|body|zeros|truncate|boundary FILE OFFSET
	local -a write=(dd of="$2" bs=1 conv=notrunc status=none)
	case $1 in
	header) printf '#' | "${write[@]}" seek=$(($3 + 3)) ;;
	body) printf '#' | "${write[@]}" seek=$(($3 + 70)) ;;
	zeros) "${write[@]}" if=/dev/zero count=40 seek=$(($3 + 40)) ;;
	truncate) truncate -s $(($3 + 70)) "$2" ;;
	boundary) truncate -s "$3" "$2" ;;
	esac
}

# Prints four Northbound transactions, one on each line.  The second leaves a dangling weak reference
# and the third inserts its target again.  A server writes the fourth, and then crashes.
fatal_transactions() { # NAME
	local uuid port switch group
	uuid=$(</proc/sys/kernel/random/uuid)
	port='{"op":"insert","table":"Logical_Switch_Port","uuid":"'$uuid'","row":{"name":"'$1'-port"}}'
	switch='{"op":"update","table":"Logical_Switch","where":[["name","==","'$1'"]],"row"'
	group='{"op":"update","table":"Port_Group","where":[["name","==","'$1'"]],"row"'
	local member='"ports":["uuid","'$uuid'"]' none='{"ports":["set",[]]}'
	local row='"row":{"name":"'$1'",'$member'}'
	printf '["OVN_Northbound",%s]\n' \
		"$port"',{"op":"insert","table":"Logical_Switch",'"$row"'},{"op":"insert","table":"Port_Group",'"$row}" \
		"$group"':{"external_ids":["map",[["x","1"]]]}},'"$switch:$none}" \
		"$port,$switch:{$member}}" \
		"$group:$none}"
}
