# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# booted_hosts.sh - hosts that boot their own systemd under systemd-nspawn.
#
#   hosts_run CMD...     run CMD in new network, mount and PID namespaces; all hosts end with it
#
# In CMD, with $root naming a Debian tree that has systemd-container:
#
#   hosts_prepare        once
#   host_boot NAME       nodeN gets 192.0.2.1N, and CMD has 192.0.2.1; there is no route out
#   on NAME CMD...       run CMD on a host
#
# A host's disk is an overlay of the tree in memory, and survives `reboot`.

: "${root:?}"
readonly HOSTS=/run/hosts
readonly REBOOT_CODE=133 # of systemd-nspawn

remove_cgroup() { # DIRECTORY
	[[ ! -d $1 ]] || find "$1" -depth -type d -delete
}

hosts_run() { # CMD...
	local top code=0
	top=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET) ||
		skip_all "cgroup v2 is not mounted"
	export HOSTS_CGROUP=$top/ovnha-hosts-$$
	mkdir "$HOSTS_CGROUP"
	on_exit wait_for 30 remove_cgroup "$HOSTS_CGROUP"
	if grep -qw memory "$HOSTS_CGROUP/cgroup.controllers"; then
		echo +memory >"$HOSTS_CGROUP/cgroup.subtree_control"
	fi
	tree_isolated unshare --net --mount-proc -- "$@" || code=$?
	return "$code"
}

hosts_prepare() {
	# This also hides the machine's own systemd and D-Bus.
	mount -t tmpfs -o mode=755 tmpfs /run
	mkdir "$HOSTS"
	ip link set lo up
	ip link add lan address 02:00:00:00:00:fe type bridge
	ip address add 192.0.2.1/24 dev lan
	ip link set lan up
}

host_make_disk() { # NAME: as after a fresh installation
	local disk=$HOSTS/$1/root unit
	mkdir -p "$HOSTS/$1"/{upper,work,root}
	mount -t overlay -o "lowerdir=$root,upperdir=$HOSTS/$1/upper,workdir=$HOSTS/$1/work" overlay "$disk"
	rm -f "$disk"/{usr/sbin/policy-rc.d,var/lib/dbus/machine-id,etc/machine-id}
	tr -d - </proc/sys/kernel/random/uuid >"$disk/etc/machine-id"
	echo debian >"$disk/etc/hostname"
	printf '127.0.0.1 localhost\n127.0.1.1 debian\n' >"$disk/etc/hosts"
	: >"$disk/etc/resolv.conf"
	# pcsd can delay a shutdown by 90 s.
	for unit in pcsd pcsd-ruby; do
		mkdir -p "$disk/etc/systemd/system/$unit.service.d"
		printf '[Service]\nTimeoutStopSec=3\n' >"$disk/etc/systemd/system/$unit.service.d/stop.conf"
	done
}

host_plug() { # NAME
	local n=${1#node}
	ip netns add "$1"
	ip link add "$1" master lan up type veth peer name eth0 address "02:00:00:00:00:0$n" netns "$1"
	ip -n "$1" address add "192.0.2.1$n/24" dev eth0
	ip -n "$1" link set eth0 up
}

# The tree's systemd-nspawn with the tree's libraries, so the machine needs none.  It sees only the
# host's own cgroup, where it expects PID 1, too.  The soft limit on files is systemd's default.
host_run() ( # NAME
	local libraries
	libraries=$root/usr/lib/$(uname -m)-linux-gnu
	mkdir "$HOSTS_CGROUP/$1"
	echo "$BASHPID" >"$HOSTS_CGROUP/$1/cgroup.procs"
	# shellcheck disable=SC2016 # expanded by that shell
	exec unshare --cgroup --pid --fork --mount-proc \
		sh -c 'mount -t cgroup2 cgroup2 /sys/fs/cgroup && exec env -i "$@"' boot \
		"$libraries"/ld-linux*.so.? --library-path "$libraries:$libraries/systemd" \
		"$root/usr/bin/systemd-nspawn" --boot --directory="$HOSTS/$1/root" --machine="$1" \
		--network-namespace-path="/run/netns/$1" --capability=CAP_IPC_LOCK,CAP_NET_ADMIN \
		--rlimit="NOFILE=1024:$(ulimit -Hn)" --register=no --keep-unit --console=read-only \
		--link-journal=no --resolv-conf=off --timezone=off
)

host_keep_running() { # NAME
	local code=$REBOOT_CODE
	while ((code == REBOOT_CODE)); do
		host_plug "$1"
		code=0
		host_run "$1" || code=$?
		ip link delete "$1"
		ip netns delete "$1"
		wait_for 30 remove_cgroup "$HOSTS_CGROUP/$1"
	done
}

host_boot() { # NAME
	host_make_disk "$1"
	host_keep_running "$1" </dev/null >"$HOSTS/$1/console" 2>&1 &
}

on() ( # NAME CMD...: $UNANSWERED while the host is down
	local cgroup=$HOSTS_CGROUP/$1/payload init
	{ read -r init <"$cgroup/init.scope/cgroup.procs"; } 2>/dev/null || exit "$UNANSWERED"
	mkdir -p "$cgroup/login"
	echo "$BASHPID" >"$cgroup/login/cgroup.procs"
	exec nsenter --target "$init" --mount --uts --ipc --net --pid --cgroup --root --wd \
		setpriv --bounding-set=-sys_module,-sys_time,-sys_boot \
		env -i PATH="$TREE_PATH" HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "${@:2}" </dev/null
)
