#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# In a bundle, the constraint of a switchover expires soon unless the command renews it.  Pacemaker's
# status is recorded output, in which the role stays on node2.

# shellcheck disable=SC2317 # questions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
data=$OVNHA_SRCDIR/tests/data/pacemaker
PATH=$PATH:/usr/sbin:/sbin
command -v cibadmin >/dev/null || skip_all "Pacemaker is not installed"
mkdir "$work/bin" "$work/state"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state

# Each change of the constraint is noted with its remaining lifetime in seconds.
cat >"$work/bin/cibadmin" <<END
#!/bin/sh
CIB_file="$work/cib" "$(command -v cibadmin)" "\$@" || exit
case \$1 in --create | --modify)
	end=\$(sed -n 's/.*ovnha-move-.* end="\([^"]*\)".*/\1/p' "$work/cib")
	echo "\$1 \$((\$(date -d "\$end" +%s) - \$(date +%s)))" >>"$work/changes" ;;
esac
END
printf '#!/bin/sh\ncat "%s"\n' "$data/bundle.crm_mon.xml" >"$work/bin/crm_mon"
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >"$work/bin/crmadmin"
chmod +x "$work/bin"/*
# Without an address, the command measures no outage.
sed 's/10\.77\.0\.100/none/' "$data/bundle.cib.xml" >"$work/cib"

has_lease_after() { # OPTION
	awk -v option="$1" '{ print } $1 == option && $2 <= 30 { found = 1 } END { exit !found }' "$work/changes"
}

PATH=$work/bin:$PATH "$OVNHA_BUILDDIR/cli/ovnha" switchover --yes node1 </dev/null >&2 &
command=$!
ok_within 60 "the constraint is created with a lease" has_lease_after --create
ok_within 60 "the lease is renewed while the role moves" has_lease_after --modify
kill "$command"
wait "$command" || true
ok "the constraint is removed" not grep ovnha-move- "$work/cib"
ok "a timeout names the clocks if no daemon reports the DC's" answers "*compare 'date -u' here and on node*" \
	not env PATH="$work/bin:$PATH" "$OVNHA_BUILDDIR/cli/ovnha" switchover --yes --timeout 15 node1 </dev/null

finish
