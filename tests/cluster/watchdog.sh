# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# watchdog.sh - the part of `sandbox` that gives a host a watchdog for the real sbd.
#
# sbd and Pacemaker reset the kernel that they run on, which here is the machine's, through /proc/sysrq-trigger and
# reboot().  No process of any host has CAP_SYS_BOOT.  In a host with a watchdog, /proc/sysrq-trigger and /dev/watchdog
# are one FIFO, whose reader runs outside and resets only that host.

# shellcheck disable=SC2154 # the sandbox sets state and name

readonly WATCHDOG_TICK=0.25 TICKS_PER_SECOND=4
# How long a host takes to boot after a reset.
# shellcheck disable=SC2034 # for the sandbox
readonly RESET_SECONDS=12
# Where the kernel's procfs is if /proc consists of links, and how many process IDs such a host has.
readonly KERNEL_PROC=.kernel N_LINKED_PIDS=4096

# Runs in the host, when it boots and before each start of sbd and Pacemaker.
# shellcheck disable=SC2016 # expanded by the shell in the host
readonly CHECK_GUARDS='
refuse() { echo "sbd or Pacemaker could reset the machine: $*" >&2; exit 1; }
for file in /proc/sysrq-trigger /proc/sys/kernel/sysrq; do
	mountpoint -q "$file" && [[ $(stat -f -c %T "$file") != proc ]] || refuse "$file is not covered"
done
[[ -p /proc/sysrq-trigger ]] || refuse "/proc/sysrq-trigger is not a FIFO"
[[ -f /proc/sys/kernel/sysrq ]] || refuse "/proc/sys/kernel/sysrq is not a plain file"
[[ -p /dev/watchdog ]] || refuse "/dev/watchdog is not a FIFO"
sys_boot=22 n_sets=0
while read -r set mask; do
	((!(16#$mask >> sys_boot & 1))) || refuse "CAP_SYS_BOOT is in $set"
	n_sets=$((n_sets + 1))
done < <(grep -h ^Cap /proc/1/status /proc/$$/status)
((n_sets == 10)) || refuse "the capabilities are unknown"
'

# Runs in the host, and exports what the unit of Pacemaker reads too.  -R avoids real-time scheduling, and -T an ioctl on
# the FIFO.  A flush would be one of the whole machine.
# shellcheck disable=SC2016,SC2034 # expanded by the shell in the host
readonly START_SBD=$CHECK_GUARDS'
set -a
. /etc/default/sbd || exit 1
SBD_WATCHDOG_DEV=/dev/watchdog SBD_MOVE_TO_ROOT_CGROUP=no SBD_TIMEOUT_ACTION=noflush,reboot
set +a
pgrep -x sbd >/dev/null || sbd -R -T -p /run/sbd.pid watch || exit 1
'

has_watchdog() { # HOST
	[[ $(setting watchdog 0) == 1 && $(host_value "$1" kind) == node ]]
}

# --- in a new host ----------------------------------------------------------------------------

# A host without a watchdog has sbd and Pacemaker too.
cover_sysrq() { # HOME ROOT
	local file
	: >"$1/sysrq"
	for file in "$2/proc/sysrq-trigger" "$2/proc/sys/kernel/sysrq"; do
		if [[ -e $file ]]; then mount --bind "$1/sysrq" "$file"; fi
	done
}

mount_watchdog() { # HOME ROOT
	[[ -e $2/proc/sysrq-trigger ]] || replace_proc_by_links "$2/proc"
	printf '1\n' >"$1/watchdog/sysrq"
	: >"$2/dev/watchdog"
	mount --bind "$1/watchdog/fifo" "$2/dev/watchdog"
	mount --bind "$1/watchdog/fifo" "$2/proc/sysrq-trigger"
	mount --bind "$1/watchdog/sysrq" "$2/proc/sys/kernel/sysrq"
	# For tests/lib/systemctl.
	printf '%s\nexec "$@"\n' "$START_SBD" >"$2/run/with-sbd"
}

# A kernel without CONFIG_MAGIC_SYSRQ has no files to cover, and procfs accepts no new ones.  /proc then becomes a
# directory with these two files, and with a link for every other name and for every possible process.
replace_proc_by_links() { # PROC
	local kernel=$1/$KERNEL_PROC
	has_own_pid_max || die "$EXIT_FAILED" "--watchdog needs CONFIG_MAGIC_SYSRQ or Linux 6.14, not $(uname -r)"
	umount "$1"
	mount -t tmpfs -o nosuid,nodev,noexec,mode=555 tmpfs "$1"
	mkdir -p "$kernel" "$1/sys/kernel"
	mount -t proc -o nosuid,nodev,noexec proc "$kernel"
	echo "$N_LINKED_PIDS" >"$kernel/sys/kernel/pid_max"
	seq -f "$KERNEL_PROC/%g" $((N_LINKED_PIDS - 1)) | xargs ln -s -t "$1"
	link_missing_names "$1" ''
	link_missing_names "$1" /sys
	link_missing_names "$1" /sys/kernel
	: >"$1/sysrq-trigger"
	: >"$1/sys/kernel/sysrq"
}

# In earlier kernels, the limit is that of the whole machine.
has_own_pid_max() {
	printf '%s\n' 6.14 "$(uname -r)" | sort --version-sort --check=quiet
}

link_missing_names() { # PROC DIRECTORY
	local entry
	local -a targets=()
	for entry in "$1/$KERNEL_PROC$2"/[!0-9]*; do
		[[ -e $1$2/${entry##*/} ]] || targets+=("/proc${entry#"$1"}")
	done
	ln -s -t "$1$2" "${targets[@]}"
}

# --- outside ----------------------------------------------------------------------------------

start_watchdog() { # HOST
	local home=$state/hosts/$1/watchdog
	stop_watchdog "$1"
	mkdir -p "$home"
	rm -f -- "$home/fifo"
	mkfifo -m 600 "$home/fifo"
	spawn "$state/hosts/$1/console.log" "$SELF" --name "$name" --watchdog "$1"
	poll 20 is_holding "$home" || die "$EXIT_FAILED" "the watchdog of $1 does not start"
}

stop_watchdog() { # HOST: this also cancels the boot after a reset
	kill_recorded "$state/hosts/$1/watchdog/init"
}

set_watchdog_timeout() { # HOST SECONDS: before its first boot
	local directory=$state/hosts/$1/upper/etc/default
	mkdir -p "$directory"
	sed "s/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=$2/" "$(setting root)/etc/default/sbd" >"$directory/sbd"
}

watchdog_timeout() { # HOST: prints the seconds that sbd would set on a device
	local pid seconds
	pid=$(recorded_pid "$state/hosts/$1/init")
	seconds=$(sed -n 's/^SBD_WATCHDOG_TIMEOUT="\?\([0-9]\+\).*/\1/p' "/proc/$pid/root/etc/default/sbd" | tail -n 1)
	printf '%s\n' "${seconds:-5}"
}

# Sets cause.  sbd feeds the watchdog with a zero byte, and disarms it with "V".  The time is counted in
# ticks, so that it stands still while this process is stopped, as in a paused virtual machine.
await_reset() { # HOST: reads the FIFO from descriptor 3
	local byte timeout='' ticks=0
	while [[ ! $timeout ]] || ((ticks < timeout * TICKS_PER_SECOND)); do
		if ! read -r -d '' -n 1 -t "$WATCHDOG_TICK" -u 3 byte; then
			ticks=$((ticks + 1))
			continue
		fi
		case $byte in
		'') ticks=0 timeout=${timeout:-$(watchdog_timeout "$1")} ;;
		V) timeout= ;;
		[bco]) cause="sysrq $byte" && return ;;
		esac
	done
	cause=timeout
}

# The reset does not wait for the lock, which a command for another host may hold for seconds.
run_watchdog() { # HOST
	local home=$state/hosts/$1 cause
	exec 3<>"$home/watchdog/fifo"
	record_self "$home/watchdog/init"
	await_reset "$1"
	exec 3<&-
	printf '%s %s\n' "$(date +%s%3N)" "$cause" >>"$home/resets"
	cut_power "$1"
	sleep "$(setting boot_delay "$RESET_SECONDS")"
	lock
	rm -f -- "$home/watchdog/init"
	power_on "$1"
	start_daemons "$1"
}
