# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# packages.sh - hosts that have either release $FROM or the present version; after cluster/lib.sh.
#
# Each host has its own files at $PREFIX, and packages are replaced as dpkg does it: by renaming,
# under whatever runs from them, without a word to anybody.

: "${FROM:?}"
readonly RELEASED=$SOURCE/_build/released/$FROM
# Where a host finds the two versions, and keeps what it has installed.
readonly VERSIONS=/opt/ovnha-versions INSTALLED=/opt/ovnha-installed

# At each boot a host gets its own files; at its first they are those of the released version.
write_package_mounts() { # FILE
	{
		printf '#!/bin/bash\nset -e\nprefix=%q versions=%q installed=%q\n' "$PREFIX" "$VERSIONS" "$INSTALLED"
		cat <<-'SCRIPT'
			[[ -d $installed ]] || cp -a "$versions/released" "$installed"
			mount --bind "$installed" "$prefix"
			mount --bind "$prefix/lib/ocf/resource.d/ovnha" /usr/lib/ocf/resource.d/ovnha
			mount --bind "$prefix/libexec/ovnha" /usr/libexec/ovnha
		SCRIPT
	} >"$1"
	chmod +x "$1"
}

# In a host.  All that is new is there, beside the old, before the first file takes its place.
# shellcheck disable=SC2016 # expanded by the shell in the host
readonly INSTALL='
set -e
new=$1 installed=$2 part=$3
rm -rf "$installed.new"
cp -a "$new" "$installed.new"
cd "$installed.new"
find . -type d | while read -r directory; do
	mkdir -p "$installed/$directory"
	find "$directory" -maxdepth 1 ! -type d -path "./$part*" -exec mv -f -t "$installed/$directory" {} +
done
cd "$installed"
find . ! -type d -path "./$part*" | while read -r file; do
	[[ -e $new/$file || -L $new/$file ]] || rm "$file"
done
rm -rf "$installed.new"'

ovnha() { # HOST ARGUMENT...: of the version that HOST has
	on "$1" "$PREFIX/sbin/ovnha" "${@:2}" </dev/null
}

install_version() { # HOST released|present [DIRECTORY]
	on "$1" bash -c "$INSTALL" install "$VERSIONS/$2" "$INSTALLED" "${3-}"
}

# Runs a function that takes options of `sandbox up`, so that the hosts start with the release.
with_released_packages() { # FUNCTION ARGUMENT...
	local own
	need_cluster_software
	"$SOURCE/tests/upgrade/build-released" "$FROM" "$PREFIX" "$RELEASED" >&2 ||
		bail_out "there is no released version to come from: see above"
	own=$(mktemp -d)
	on_exit rm -rf "$own"
	write_package_mounts "$own/at-boot"
	"$@" --at-boot /opt/at-boot --bind "$own/at-boot:/opt/at-boot" \
		--bind "$RELEASED/root$PREFIX:$VERSIONS/released" --bind "$PREFIX:$VERSIONS/present"
}
