# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# volumes.sh - late and lost mounts of a host's data volume.  Source it after lib.sh.
#
#   sandbox poweroff node1 node2 node3
#   boot_without_volume "$DATABASES_AND_STATE" node1 node2 node3   # the servers start on empty directories
#   mount_volume node1 node2 node3                                 # the real files appear under them
#   lose_volume "$DATABASES_ONLY" node1                            # umount --lazy under running servers
#
# The volume is the host's ordinary disk: `sandbox path HOST /var/lib/ovn` names it, whether it is mounted or not.
# Without the volume, the directories are those of the host's root file system, which is another device.  They
# are empty at first, and keep their files across mounts and boots.  A power cut does not truncate those files.
# An ordinary `sandbox boot` mounts the volume.

# shellcheck disable=SC2016 # the scripts are expanded in the host

# What a volume holds.
# shellcheck disable=SC2034 # for the tests
readonly DATABASES_ONLY=/var/lib/ovn DATABASES_AND_STATE='/var/lib/ovn /var/lib/ovnha'

lose_volume() { # DIRECTORIES HOST...
	local host
	for host in "${@:2}"; do
		on "$host" test -e /etc/ovnha-mount-points-cleared || clear_mount_points "$host" || return
		# With this file of the machine, the agent takes the host for a container and avoids its root file system.
		on "$host" rm -f /.dockerenv || return
		on "$host" sh -ec 'for directory in $1; do
			mountpoint -q "$directory" || continue
			mkdir -p "/run/volume$directory"
			mountpoint -q "/run/volume$directory" || mount --bind "$directory" "/run/volume$directory"
			umount --lazy "$directory"
		done' sh "$1" || return
	done
}

# The hosts must be off.  Does not wait for the cluster.
boot_without_volume() { # DIRECTORIES HOST...
	sandbox boot --no-cluster "${@:2}" && lose_volume "$@" && sandbox start-cluster "${@:2}"
}

# Mounts the directories that are not mounted, if any.
mount_volume() { # HOST...
	local host
	for host; do
		on "$host" sh -ec 'for directory in $1; do
			mountpoint -q "$directory" || mount --bind "/run/volume$directory" "$directory"
		done' sh "$DATABASES_AND_STATE" || return
	done
}

# Deletes the files that the mounted volume hides.  A bind mount of / shows no other mount.
clear_mount_points() { # HOST...
	local host
	for host; do
		on "$host" sh -ec 'mkdir -p /run/root
			mountpoint -q /run/root || mount --bind / /run/root
			for directory in $1; do find "/run/root$directory" -mindepth 1 -delete; done
			: >/etc/ovnha-mount-points-cleared' sh "$DATABASES_AND_STATE" || return
	done
}
