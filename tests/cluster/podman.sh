# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# podman.sh - containers by podman in the hosts of a sandbox, for tests that have sourced
# tests/cluster/lib.sh:
#
#   make_image [FILE...]           # $IMAGE, with these empty files, and without programs: a container
#                                  # has those of its host
#   write_at_boot [COMMAND...]     # what a host needs for podman, and then these lines of shell
#   cluster_up 3 "${WITH_PODMAN[@]}"
#
# $OVNHA_IMAGE names a tar file with the root file system of a complete image, which is used instead.

IMAGE=localhost/ovn-dbs:latest
work=$(mktemp -d)
on_exit rm -rf "$work"
# shellcheck disable=SC2034 # for tests
WITH_PODMAN=(--at-boot /opt/podman-at-boot --bind "$work/at-boot:/opt/podman-at-boot"
	--bind "$work/image.tar:/opt/image.tar")

make_image() { # [FILE...]
	local root=$work/image file
	[[ ! ${OVNHA_IMAGE-} ]] || { ln -s "$OVNHA_IMAGE" "$work/image.tar"; return; }
	mkdir -p "$root"/{etc/corosync,run,tmp,var/{lib/{corosync,pacemaker/cores},log,tmp}} || return
	ln -s usr/bin usr/sbin usr/lib usr/lib64 "$root" && ln -s /run "$root/var/run" || return
	cp -a "$HOSTS_ROOT"/etc/{passwd,group,ld.so.cache,alternatives} "$root/etc" || return
	for file; do install -D /dev/null "$root/$file" || return; done
	tar -C "$root" -cf "$work/image.tar" .
}

# What podman finds on a machine with systemd.  No control groups are made: they would be the machine's.
# shellcheck disable=SC2120 # not all have more
write_at_boot() { # [COMMAND...]
	local programs="\"/usr:/usr:ro\", \"$PREFIX:$PREFIX:ro\"," driver=vfs graph=/var/lib/containers/storage
	# Programs that were built in the hosts' tree have the paths of that tree.
	[[ $PREFIX != "$HOSTS_ROOT"/opt/* || ! $HOSTS_ROOT ]] || programs+=" \"$PREFIX:${PREFIX#"$HOSTS_ROOT"}:ro\","
	# vfs would copy a complete image for each container, and an overlay cannot be stored in the host's.
	[[ ! ${OVNHA_IMAGE-} ]] || programs='' driver=overlay graph=/var/lib/openvswitch/containers
	cat >"$work/at-boot" <<-SCRIPT
		#!/bin/bash
		set -e
		mount -t cgroup2 -o ro cgroup2 /sys/fs/cgroup
		mkdir -p /run/systemd/journal /etc/containers
		setsid python3 -c 'import socket
		journal = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
		journal.bind("/run/systemd/journal/socket")
		while True: journal.recv(1 << 20)' </dev/null >/dev/null 2>&1 &
		volumes='$programs'
		for file in /etc/ld.so.preload /run/ovnha-sandbox/sync_marks.so; do # see sandbox up --lose-unsynced
		 if [[ -e \$file ]]; then volumes+=" \"\$file:\$file:ro\","; fi
		done
		printf '%s\n' '[containers]' 'cgroups = "disabled"' "volumes = [\$volumes]" \
			'[engine]' 'cgroup_manager = "cgroupfs"' 'events_logger = "file"' >/etc/containers/containers.conf
		printf '%s\n' '[storage]' 'driver = "$driver"' 'runroot = "/run/containers/storage"' \
			'graphroot = "$graph"' >/etc/containers/storage.conf
		podman image exists $IMAGE || podman import /opt/image.tar $IMAGE
	SCRIPT
	printf '%s\n' "$@" >>"$work/at-boot"
	chmod +x "$work/at-boot"
}
