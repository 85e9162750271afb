# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# images.sh - saves the disks of hosts that are off, and puts them back, also into another host or a later sandbox.
# Source it after lib.sh.

# shellcheck disable=SC2154 # cluster_up sets scratch

readonly DATA_DIRECTORIES=(/var/lib/ovn /var/lib/ovnha)
readonly CIB_DIRECTORY=/var/lib/pacemaker/cib

disk_of() { # HOST: prints its path on this machine
	echo "$SANDBOX_STATE/hosts/$1/disk"
}

image_of() { # IMAGE HOST: prints its path
	echo "$scratch/images/$1/$2"
}

has_image() { # IMAGE
	[[ -d $scratch/images/$1 ]]
}

copy_directories() { # FROM-ROOT TO-ROOT DIRECTORY...
	local directory
	for directory in "${@:3}"; do
		mkdir -p "$2$directory" || return
		find "${2:?}$directory" -mindepth 1 -delete || return
		cp -a "$1$directory/." "$2$directory" || return
	done
}

save_image() { # IMAGE HOST...
	local host
	for host in "${@:2}"; do
		copy_directories "$(disk_of "$host")" "$(image_of "$1" "$host")" "${DATA_DIRECTORIES[@]}" "$CIB_DIRECTORY" || return
	done
}

# A real disk keeps its inode numbers.  ovnha notes them, and would distrust the databases as copies.
renumber_inodes() { # HOST
	local disk notes
	disk=$(disk_of "$1")
	notes=$disk/var/lib/ovnha/$RESOURCE/files.json
	[[ -e $notes ]] || return 0
	python3 -IS -c 'import json, os, pathlib, sys
path = pathlib.Path(sys.argv[1])
notes = json.loads(path.read_text())
for name, note in notes.items():
    note["inode"] = os.stat(f"{sys.argv[2]}/ovn{name}_db.db").st_ino
path.write_text(json.dumps(notes))' "$notes" "$disk/var/lib/ovn"
}

# The host in the image is HOST, unless another one is named.
restore_data() { # IMAGE HOST [HOST-IN-IMAGE]
	copy_directories "$(image_of "$1" "${3:-$2}")" "$(disk_of "$2")" "${DATA_DIRECTORIES[@]}" && renumber_inodes "$2"
}

restore_cib() { # IMAGE HOST [HOST-IN-IMAGE]
	copy_directories "$(image_of "$1" "${3:-$2}")" "$(disk_of "$2")" "$CIB_DIRECTORY"
}

restore_image() { # IMAGE HOST...
	local host
	for host in "${@:2}"; do
		restore_data "$1" "$host" && restore_cib "$1" "$host" || return
	done
}

# As `pcs cluster node add` does.  The host gets the CIB of the cluster that it joins.
erase_cib() { # HOST
	find "$(disk_of "$1")$CIB_DIRECTORY" -mindepth 1 -delete
}

generation_in() { # ROOT: of a disk or an image; prints the number of its last generation
	python3 -IS -c 'import json, sys
print(json.load(open(sys.argv[1]))["counter"])' "$1/var/lib/ovnha/$RESOURCE/record.json"
}

has_more_generations() { # ROOT OTHER-ROOT
	local more fewer
	more=$(generation_in "$1") && fewer=$(generation_in "$2") || return
	((more > fewer)) || { echo "generation $more is not above $fewer"; return 1; }
}
