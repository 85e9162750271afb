# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# histories.sh - the steps that give a cluster a second history, by accept-loss or with foreign disks, and their checks.
# Source it after fault.sh.
#
#   1. No write that was acknowledged after the administrator's last choice is lost.  Earlier ones may be, from the fault
#      on, but a node must keep them.
#   2. A node whose history was discarded replicates without a command.
#   3. A foreign node, or one that was chosen too, is not overwritten before the command that status advises.
#   4. Neither kind of node needs a command before clients are served, unless no node was serving when it arrived.

# shellcheck disable=SC2034,SC2154 # shares variables with round.sh, steps.sh, fault.sh and the test

# shellcheck source=tests/cluster/images.sh
. "$HERE/images.sh"

# More promotions than a round has before the foreign node arrives.
readonly FOREIGN_LEAD=4
# So that a new cluster lasts for several rounds before it has caught up.
readonly FOREIGN_GENERATIONS=12
readonly FOREIGN_ROW=foreign

declare -A foreign_hosts # the names in the image, by their last role

reset_histories() {
	chosen_at= # the time of the last accept-loss, as uptime_ms
	keeper=    # the host whose history the administrator wants
	stranger=  # the host that needs a command before it may be overwritten
	own_row=   # a row that only the stranger's history has
	was_idle=  # whether no node was serving when the other history arrived
}

# --- foreign disks ----------------------------------------------------------------------------

foreign_disks_are_ahead() {
	local foreign own=0
	has_image foreign || return
	foreign=$(generation_in "$(image_of foreign "${foreign_hosts[replica]}")") || return
	[[ ! $(hosts) ]] || own=$(generation_in "$(disk_of "$(observer)")") || return
	((foreign > own + FOREIGN_LEAD))
}

retire_cluster() {
	local active
	eventually is_healthy || return
	until (($(generation_in "$(disk_of "$(observer)")") >= FOREIGN_GENERATIONS)); do move_role || return; done
	nbctl create Address_Set name="$FOREIGN_ROW" && eventually data_is_equal || return
	active=$(the_promoted)
	foreign_hosts=([active]=$active [replica]=$(other_hosts "$active" | head -n 1))
	# shellcheck disable=SC2046 # one word each
	sandbox poweroff $(hosts) && save_image foreign "${foreign_hosts[@]}"
}

# The cluster of the earlier rounds becomes the foreign one, because it has had more promotions than a new cluster.
need_foreign_disks() { # ARGUMENTS OF need_cluster...
	if [[ ${scratch-} ]] && foreign_disks_are_ahead; then return; fi
	need_cluster "$@"
	round=$scratch/round && mkdir -p "$round"
	check "a cluster leaves its disks behind" retire_cluster || tap_after_failed_wait
	sandbox down 2>/dev/null
}

install_foreign_disks() { # HOST active|replica
	stranger=$1 own_row=$FOREIGN_ROW
	keeper=$(answer active_host) && restore_data foreign "$1" "${foreign_hosts[$2]}" && erase_cib "$1"
}

# The host is off, and stays off.
swap_disks() { # HOST active|replica
	eventually is_down "$1" && note_discarded_rows "$1" && install_foreign_disks "$@"
}

step_foreign_active() { swap_disks "$1" active; }
step_foreign_replica() { swap_disks "$1" replica; }

grow_with_disks() { # active|replica
	node[D]=$spare
	sandbox node add "$spare" && install_foreign_disks "$spare" "$1" || return
	update_fencing_device && change_node_list add "$spare" && start_new_host "$spare"
}

step_grow_foreign_active() { grow_with_disks active; }
step_grow_foreign_replica() { grow_with_disks replica; }

# --- accept-loss ------------------------------------------------------------------------------

step_new_generation() {
	step_restart && await_command && step_recover_again
}

step_blackout() {
	was_idle=yes
	# shellcheck disable=SC2046 # one word each
	sandbox poweroff $(hosts)
}

# As `pcs quorum expected-votes 1`.  The node then fences the others, which stay off.
step_boot_alone() {
	sandbox boot "$1" && eventually on "$1" corosync-quorumtool -e 1 && eventually helper_pid "$1" &&
		eventually has_calmed_down
}

# The administrator gives up the nodes that are off.
step_choose() {
	eventually find_advice "$1" accept-loss || return
	chosen_at=$(uptime_ms) keeper=$1 was_idle=''
	follow_advice "$1" accept-loss && step_recover_again
}

is_served_or_advises_choice() { # HOST
	is_served_within "$GRACE" || find_advice "$1" accept-loss
}

# A second administrator does not know of the first choice.  A node that was the only voter serves without accept-loss.
step_choose_again() {
	stranger=$keeper
	own_row=$(awk -v after="$chosen_at" '$4 / 1e6 > after { print $1; exit }' "$round/acks")
	chosen_at=$(uptime_ms) keeper=$1 was_idle=''
	step_boot_alone "$1" && eventually is_served_or_advises_choice "$1" || return
	is_served_within "$GRACE" || step_choose "$1"
}

step_save_image() { save_image before-choice "$1"; }

step_restore_image() {
	take_out_of_service "$1" && sandbox poweroff "$1" && restore_image before-choice "$1" && stopped=
}

# --- the reunion ------------------------------------------------------------------------------

# The keeper comes first: two other nodes would have quorum without it.  A host that is late gets fenced.
step_boot_all() {
	local host
	! is_pending enable || was_idle=yes
	# shellcheck disable=SC2046 # one word each
	sandbox boot "$keeper" $(all_nodes) && eventually has_calmed_down || return
	for host in $(all_nodes); do step_boot "$host" || return; done
}

has_own_row() { # SOURCE: of chaos/rows
	"$HERE/chaos/rows" "$1" >"$round/stranger-rows" && grep -q "^$own_row " "$round/stranger-rows"
}

stranger_is_intact() {
	has_own_row "$(disk_of "$stranger")/var/lib/ovn/ovnnb_db.db" || { echo "$stranger was overwritten"; return 1; }
}

asks_for_choice() {
	nobody_is_promoted && has_calmed_down && find_advice "$keeper" accept-loss
}

is_served_or_asks() {
	is_served_within "$GRACE" || asks_for_choice || find_advice "$keeper" reinit
}

step_await_stranger() { eventually find_advice "$(observer)" reinit && stranger_is_intact; }

# The quarantine is no preserved database, so `ovnha salvage` does not report its rows.
rebuild_stranger() {
	local quarantine
	quarantine=$(disk_of "$stranger")/var/lib/ovnha/$RESOURCE/quarantine
	step_await_stranger || return
	((needed > 1)) || is_served outside || return
	follow_advice "$(observer)" reinit && eventually follows "$stranger" "$(the_promoted)" || return
	has_own_row "$quarantine" || { echo "$stranger has not kept its database"; return 1; }
	cut -d' ' -f1 "$round/stranger-rows" >>"$round/discarded"
}

settle_dispute() {
	eventually is_served_or_asks && advice_is_accepted || return
	if [[ $was_idle ]] && asks_for_choice; then
		stranger_is_intact && follow_advice "$keeper" accept-loss
	else
		rebuild_stranger
	fi
}

step_reunite() {
	[[ ! $stranger ]] || settle_dispute || return
	stranger='' was_idle=''
	eventually all_are_in_sync || { status_of "$keeper"; return 1; }
	is_served outside
}

# --- the end of the round ---------------------------------------------------------------------

# After active_has_all_rows.
no_row_after_choice_is_lost() {
	awk -v chosen="$chosen_at" '
		FILENAME == ARGV[1] { lost[$1]; next }
		$5 / 1e6 > chosen { n_after++; if ($1 in lost && !n_lost++) first = $1 " at " $6 }
		END { print n_lost + 0, "of", n_after + 0, "rows are lost", first; exit n_lost || !n_after }' \
		"$round/lost" "$round/acks"
}

check_choice() {
	[[ ! $chosen_at ]] ||
		check '[data-loss]' "every row that was acknowledged after the choice is served" no_row_after_choice_is_lost || true
}
