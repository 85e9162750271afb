# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# monitor.sh - pauses the monitor of the promoted role, for tests of what ovnha does between two monitors.
#
# If a monitor finds a crashed server, Pacemaker restarts that instance before it promotes any.  The former
# active node then competes with the replicas, and either can win.

monitor_the_active() { # true|false
	on "$(observer)" cibadmin --modify --xpath "//op[@id='ovndb-monitor-interval-2s']" \
		--xml-text "<op id='ovndb-monitor-interval-2s' enabled='$1'/>"
}

# Pacemaker has cancelled the monitor, and its last run has ended.
is_not_monitored() { # HOST
	local cib
	is_idle || return 1
	cib=$(on "$1" cibadmin -Q --xpath "//node_state[@uname='$1']//lrm_resource[@id='ovndb']") || return 1
	[[ $cib == *'<lrm_rsc_op'* && $cib != *'ovndb_monitor_2000'* ]]
}
