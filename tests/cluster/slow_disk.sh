# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# slow_disk.sh - disks whose flushes are slow, as on loaded shared storage, or that have a bad sector.  Source it
# after lib.sh.
#
#   add_slow_disk node1    # for /var/lib/ovn and /var/lib/ovnha, before anything uses them
#   flushes_take 700       # milliseconds, on all of these disks
#   spoil_sector node1 FILE    # reads in the middle of the file fail with EIO
#
# Each disk is ext4 on a loop device, whose image tests/lib/slow_file serves.  The device and that process end
# with the host.  As on a real disk, a flush also waits for the one that is in progress.

# shellcheck disable=SC2016 # the scripts are expanded by other shells
# shellcheck disable=SC2154 # scratch is set by cluster_up

# To commit its journal, ext4 flushes the device twice.
flushes_take() { # MILLISECONDS
	echo $(($1 / 2)) >"$scratch/flush-delay"
}

# The device returns an I/O error for a write that contains TEXT.  The journal has no file contents, and so keeps working.
fail_writes_with() { # HOST TEXT once|always|never
	rm -f "$scratch/bad-sector-$1".*
	printf %s "$2" >"$scratch/bad-sector-$1.$3"
}

# The file must be flushed, so that its blocks have a place and can leave the page cache.
spoil_sector() { # HOST FILE
	local block
	block=$(on "$1" python3 -c 'import fcntl, os, struct, sys
FIBMAP, FIGETBSZ = 1, 2
file = os.open(sys.argv[1], os.O_RDONLY)
ask = lambda request, number: struct.unpack("i", fcntl.ioctl(file, request, struct.pack("i", number)))[0]
size = ask(FIGETBSZ, 0)
print(ask(FIBMAP, os.fstat(file).st_size // 2 // size) * size)' "$2") || return
	((block > 0)) || return
	echo "$block" >"$scratch/bad-sector-$1"
	on "$1" dd if="$2" iflag=nocache count=0 status=none
	! on "$1" cat "$2" >/dev/null
}

# Not for ok, which runs its command in a subshell.
add_slow_disk() { # HOST
	local home server device code=0
	home=$(mktemp -d "$scratch/slow.XXXXXX")
	flushes_take 0
	on_exit flushes_take 0
	touch "$home/file"
	truncate --size 128M "$home/image"
	mkfs.ext4 -q -E nodiscard,lazy_itable_init=0 "$home/image"
	setsid unshare --mount "$SOURCE/tests/lib/slow_file" "$home/image" "$home/file" "$scratch/flush-delay" \
		"$scratch/bad-sector-$1" </dev/null >"$home/log" 2>&1 &
	server=$!
	wait_for "$LIMIT" test -s "/proc/$server/root$home/file" || bail_out "cannot use FUSE: $(<"$home/log")"
	device=$(nsenter --target "$server" --mount losetup --find --show "$home/file") &&
		on "$1" sh -ec 'mknod /dev/slow b "${1%:*}" "${1#*:}"
			mkdir -p /run/slow
			mount /dev/slow /run/slow
			for name in ovn ovnha; do
				mkdir "/run/slow/$name"
				mount --bind "/run/slow/$name" "/var/lib/$name"
			done' sh "$(stat --format %Hr:%Lr "$device")" || code=$?
	# Both take effect when the host no longer has the file system mounted.
	[[ ! $device ]] || losetup --detach "$device"
	nsenter --target "$server" --mount umount --lazy "$home/file"
	((code == 0)) || bail_out "cannot mount a loop device on $1"
}
