# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# bundle.sh - runs the resource of a cluster test in a Pacemaker bundle, with podman.  Part of lib.sh.
#
#   OVNHA_BUNDLE=guarded tests/cluster/test-power-orders
#
# OVNHA_BUNDLE is "guarded" or "unguarded" (without the cluster proxy).  A test may set it before it
# sources lib.sh.  The functions of lib.sh take and print host names, and process IDs as the host sees
# them.  The image is nearly empty: a container runs the programs of its host.

# shellcheck disable=SC2034,SC2154 # shares variables with lib.sh and the tests

BUNDLE=${OVNHA_BUNDLE-}
# The resource that constraints refer to.
CLONE=ovndb-clone
BUNDLE_MOUNTS=(/var/lib/ovn /var/lib/ovnha /var/log/ovn /run/ovn)
BUNDLE_OPTIONS="--stop-signal=SIGKILL --cap-add=NET_RAW --cap-add=NET_ADMIN --cap-add=SYS_PTRACE"

case $BUNDLE in
'') ;;
guarded | unguarded)
	CLONE=ovndb-bundle
	# shellcheck source=tests/cluster/podman.sh
	. "$HERE/podman.sh"
	;;
*) bail_out "invalid OVNHA_BUNDLE '$BUNDLE': expected guarded or unguarded" ;;
esac
[[ $BUNDLE != guarded ]] || BUNDLE_MOUNTS+=(/run/ovnha)

# --- hosts ------------------------------------------------------------------------------------

# The package conflicts with Pacemaker, so it is only unpacked, once for each version.
unpack_pacemaker_remote() { # prints the path of the program
	local version program
	version=$(dpkg-query --admindir="$HOSTS_ROOT/var/lib/dpkg" --show --showformat='${Version}' pacemaker) || return
	program=$BUILDDIR/cluster-cache/pacemaker-remoted-${version//:/_}
	if [[ ! -x $program ]]; then
		(cd "$work" && apt-get -o Dir="$HOSTS_ROOT/" download "pacemaker-remote=$version" &&
			dpkg-deb --extract pacemaker-remote_*.deb remote) >&2 || return
		install -D "$work/remote/usr/sbin/pacemaker-remoted" "$program.$$" && mv "$program.$$" "$program" || return
	fi
	printf '%s\n' "$program"
}

# Sets the array bundle_up to the options of `sandbox up`.
prepare_bundle_hosts() {
	local remoted
	command -v podman >/dev/null || skip_all "podman is not installed"
	remoted=$(unpack_pacemaker_remote) || bail_out "cannot download the package pacemaker-remote"
	[[ -e $work/image.tar ]] || make_image etc/libqb/force-filesystem-sockets || bail_out "cannot make the image"
	head -c 256 /dev/urandom >"$work/authkey"
	# A real host has no /run/ovn after a boot; the proxy must create it.
	write_at_boot "install -m 640 -g haclient /opt/authkey /etc/pacemaker/authkey" \
		"[[ $BUNDLE != guarded ]] || rmdir /run/ovn"
	bundle_up=("${WITH_PODMAN[@]}" --bind "$work/authkey:/opt/authkey"
		--bind "$remoted:/usr/sbin/pacemaker-remoted" --bind "$remoted:/usr/sbin/pacemaker_remoted")
}

# --- the resource -----------------------------------------------------------------------------

# Prints the commands that add the bundle to /tmp/cib.  The variables are those of create_resource.
bundle_commands() { # PARAMETER...
	printf '%s\n' "CIB_file=/tmp/cib cibadmin --modify --allow-create --scope configuration \
		--xml-text '<configuration>$(bundle_xml)$(proxy_xml)</configuration>'" \
		"pcs -f /tmp/cib resource create ovndb $agent $* \
		op monitor interval=${monitor}s timeout=60s role=Promoted \
		monitor interval=$((monitor + 1))s timeout=60s role=Unpromoted \
		meta notify=$notify container-attribute-target=host bundle ovndb-bundle"
}

bundle_xml() {
	local directory mappings=
	for directory in "${BUNDLE_MOUNTS[@]}"; do
		mappings+="<storage-mapping id=\"map${directory//\//-}\" source-dir=\"$directory\"
			target-dir=\"$directory\" options=\"rw\"/>"
	done
	cat <<-XML
		<resources><bundle id="ovndb-bundle">
		 <podman image="$IMAGE" replicas="$replicas" promoted-max="1" network="host"
		  options="$BUNDLE_OPTIONS" run-command="/usr/sbin/pacemaker-remoted"/>
		 <network control-port="3125"/>
		 <storage>$mappings</storage>
		</bundle></resources>
	XML
}

proxy_xml() {
	[[ $BUNDLE == guarded ]] || return 0
	cat <<-XML
		<resources><clone id="ovndb-proxy-clone">
		 <primitive id="ovndb-proxy" class="ocf" provider="ovnha" type="cluster-proxy">
		  <instance_attributes id="ovndb-proxy-parameters">
		   <nvpair id="ovndb-proxy-resource" name="resource" value="ovndb"/>
		  </instance_attributes>
		  <operations><op id="ovndb-proxy-monitor" name="monitor" interval="${monitor}s" timeout="20s"/></operations>
		 </primitive>
		</clone></resources>
		<constraints>
		 <rsc_order id="ovndb-proxy-order" first="ovndb-proxy-clone" then="ovndb-bundle" kind="Optional"/>
		</constraints>
	XML
}

# --- containers -------------------------------------------------------------------------------

# Prints the output of crm_mon, with each resource of a guest node located on the guest's host.
guests_to_hosts() { # XML
	local xml=$1 rest=$1 guest
	local container='<resource id="([^"]*)-podman-([0-9]+)"[^>]*[^/]>[^<]*<node name="([^"]*)"'
	while [[ $rest =~ $container ]]; do
		guest=${BASH_REMATCH[1]}-${BASH_REMATCH[2]}
		xml=${xml//"<node name=\"$guest\" id=\"$guest\" cached"/"<node name=\"${BASH_REMATCH[3]}\" cached"}
		rest=${rest#*"${BASH_REMATCH[0]}"}
	done
	printf '%s\n' "$xml"
}

# Prints the ID that a process of the instance has on its host.
host_pid() { # HOST PID
	local status
	[[ $BUNDLE ]] || { printf '%s\n' "$2"; return; }
	# shellcheck disable=SC2016 # expanded on the host
	status=$(on "$1" sh -c 'grep -lsP "^NSpid:\t\d+\t$1\$" /proc/[0-9]*/status | grep -m 1 .' sh "$2") || return
	printf '%s\n' "${status//[!0-9]/}"
}

# Runs COMMAND where the servers run: in the container, or on the host if there is no bundle.
in_instance() { # HOST COMMAND...
	local init
	[[ $BUNDLE ]] || { on "$@"; return; }
	init=$(host_pid "$1" 1) || return
	on "$1" nsenter --target "$init" --mount --pid --ipc --uts --wd=/ "${@:2}"
}

kill_container() { # HOST
	local init
	init=$(host_pid "$1" 1) && on "$1" kill -KILL "$init"
}

replica_on() { # HOST: prints the name of its container resource
	local replica
	replica=$(ask_xml "//replica/resource[contains(@id, '-podman-') and node/@name='$1']/@id") || return
	[[ $replica ]] && printf '%s\n' "$replica"
}

# Prints the node that a constraint on the promoted role must name: in a bundle, the guest node.
role_node() { # HOST
	local replica
	[[ $BUNDLE ]] || { printf '%s\n' "$1"; return; }
	replica=$(replica_on "$1") && printf '%s\n' "${replica/-podman-/-}"
}
