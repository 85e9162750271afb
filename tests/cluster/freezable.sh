# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# freezable.sh - file systems of a host that a test can freeze, fail or fill.  Source it after lib.sh.
#
#   add_freezable node1 /var/lib/ovn    # before anything uses the directory
#   freeze /var/lib/ovn                 # every write to it blocks, and cannot be killed
#   thaw /var/lib/ovn
#   fail_file_system /var/lib/ovn       # as after an I/O error; statvfs() still calls it writable
#
# Each is a new ext4 or XFS file system on a loop device.  A keeper process mounts it in a namespace of its own, and
# thaws it when the test has ended, even by SIGKILL.  The loop device and its deleted image disappear with the
# last mount.  fsfreeze only gets a path that exists in no other file system.

# shellcheck disable=SC2016 # the scripts are expanded by other shells

declare -A freezable # by directory: a path on that file system
declare -A freezable_type

readonly KEEPER='set -e
	mount -o loop "$1/image" "$1/mount"
	rm "$1/image"
	mkdir "$1/mount/volume"
	cd "$1/mount/volume"
	trap "fsfreeze --unfreeze . || :" EXIT
	trap exit TERM INT HUP
	findmnt --noheadings --output MAJ:MIN --target . >"$1/device.new"
	mv "$1/device.new" "$1/device"
	while kill -0 "$2"; do sleep 0.2; done'

end_keeper() { # PID
	kill -TERM "$1" 2>/dev/null || true
	wait "$1" || true
}

# Not for ok, which runs its command in a subshell.
add_freezable() { # HOST DIRECTORY [ext4|xfs]
	local home device type=${3:-ext4}
	# shellcheck disable=SC2154 # set by cluster_up
	home=$(mktemp -d "$scratch/freezable.XXXXXX")
	mkdir "$home/mount"
	truncate --size 320M "$home/image" # the least for XFS
	case $type in
	ext4) mkfs.ext4 -q -e remount-ro "$home/image" ;;
	xfs) mkfs.xfs -q "$home/image" ;;
	esac
	freezable_type[$2]=$type
	setsid unshare --mount bash -c "$KEEPER" keeper "$home" $$ </dev/null >"$home/log" 2>&1 &
	on_exit end_keeper $!
	freezable[$2]=/proc/$!/root$home/mount/volume
	wait_for "$LIMIT" test -e "$home/device" || bail_out "cannot mount a loop device: $(<"$home/log")"
	read -r device <"$home/device"
	on "$1" sh -ec 'mknod "/dev/loop-$2" b "$1" "$2"
		mkdir -p "/run/loop-$2" "$3"
		mount "/dev/loop-$2" "/run/loop-$2"
		mount --bind "/run/loop-$2/volume" "$3"' sh "${device%:*}" "${device#*:}" "$2" ||
		bail_out "cannot mount the loop device on $1"
}

freeze() { # DIRECTORY...
	local directory
	for directory; do fsfreeze --freeze "${freezable[$directory]}" || return; done
}

thaw() { # DIRECTORY...
	local directory
	for directory; do fsfreeze --unfreeze "${freezable[$directory]}" || return; done
}

fail_file_system() { # DIRECTORY
	local path=${freezable[$1]} device
	if [[ ${freezable_type[$1]} == xfs ]]; then
		xfs_io -x -c shutdown "$path"
		return
	fi
	device=$(readlink "/sys/dev/block/$(stat --format %Hd:%Ld "$path")") || return
	[[ ${device##*/} == loop* ]] && echo "a test" >"/sys/fs/ext4/${device##*/}/trigger_fs_error"
}

# Replays the journal, as a repair does.  The file system cannot be frozen or failed afterwards.
mount_again() { # HOST DIRECTORY [ITS-OTHER-MOUNT...]
	local keeper=${freezable[$2]#/proc/}
	kill -TERM "${keeper%%/*}"
	wait_for "$LIMIT" not test -e "${freezable[$2]}" || return
	wait_for "$LIMIT" has_no_process "$1" 'ovsdb-server|ovnha-.*' || return
	on "$1" sh -ec 'name=$(cd /run && echo loop-*)
		exec 3<"/dev/$name" # keeps the loop device
		umount "$@" "/run/$name"
		# Until the last process of the keeper has ended, a mount gets the failed file system again.
		for try in $(seq 100); do
			if mount "/dev/$name" "/run/$name" && touch "/run/$name/works"; then break; fi
			umount "/run/$name" || :
			sleep 0.1
		done
		mount --bind "/run/$name/volume" "$1"' sh "${@:2}"
}

# The last page of a database file may still have room for a few writes.
fill_disk() { # HOST: the file system of /var/lib/ovn, with the file "fill"
	on "$1" sh -ec 'fallocate -l $(($(df -k --output=avail /var/lib/ovn | tail -n 1) - 4096))k /var/lib/ovn/fill
		! dd if=/dev/zero of=/var/lib/ovn/fill bs=4k oflag=append conv=notrunc 2>/dev/null'
}
