# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# build.sh - what the tests of the Debian and of the RPM packages have in common: a Debian 12 with
# what packages are built with, and a release in it.
#
#   SELF=$(readlink -f -- "$0")
#   . tests/packaging/build.sh     # also runs what the trees are asked to run
#   make_build_tree PACKAGE...     # $base.build, with debian/control's packages and these
#   release_into DIRECTORY         # of that tree; sets VERSION
#   build_debs                     # the Debian packages of a release, in $DEBS of that tree
#   run .build COMMAND...          # there; quietly, unless it fails
#
# $base is as debootstrap makes it.  Both trees are kept, and made for one test at a time.

umask 022
PATH=$PATH:/usr/sbin:/sbin
readonly SOURCE=${SELF%/tests/packaging/*}
readonly DEBS=/usr/src/packages

# shellcheck disable=SC2034 # debian_tree.sh reads it
release=bookworm
base=${OVNHA_PACKAGES_ROOT:-/var/tmp/ovnha-packages}
root=$base
# shellcheck source=tests/lib/debian_tree.sh
. "$SOURCE/tests/lib/debian_tree.sh"

if [[ ${1-} == --inside ]]; then
	shift
	tree_inside "$@"
fi

# shellcheck source=tests/lib/tap.sh
. "$SOURCE/tests/lib/tap.sh"

((EUID == 0)) || skip_all "this needs root"
tree_check_path OVNHA_PACKAGES_ROOT
tree_lock

run() { # TREE CMD...: quietly, unless it fails
	local log
	log=$(mktemp)
	root=$base$1
	shift
	if ! in_tree "$@" >"$log" 2>&1 </dev/null; then
		diag "failed: $*"$'\n'"$(tail -n 60 "$log")"
		rm -f "$log"
		return 1
	fi
	rm -f "$log"
}

make_build_tree() { # PACKAGE...
	root=$base
	tree_make
	if [[ ! -e $base.build ]]; then
		tree_remove "$base.build.new"
		cp -a "$base" "$base.build.new"
		mv -T "$base.build.new" "$base.build"
	fi
	root=$base.build
	tree_make fakeroot "$@"
	tree_add_security # for clang-22
	tree_copy_source "$SOURCE/debian" /usr/src/control/debian
	in_tree apt-get -o Dpkg::Use-Pty=0 update
	in_tree apt-get -o Dpkg::Use-Pty=0 build-dep -y --no-install-recommends /usr/src/control
}

release_into() { # DIRECTORY: an empty one afterwards, but for the release
	local directory=$base.build$1
	rm -rf "$directory"
	mkdir -p "$directory"
	env -u MAKEFLAGS -u MFLAGS make -s -C "$OVNHA_BUILDDIR" dist >&2
	mv "$OVNHA_BUILDDIR"/ovnha-*.tar.xz "$directory"
	VERSION=$(basename "$directory"/ovnha-*.tar.xz .tar.xz)
	VERSION=${VERSION#ovnha-}
}

build_debs() {
	local work=$base.build$DEBS
	release_into "$DEBS"
	mv "$work/ovnha-$VERSION.tar.xz" "$work/ovnha_$VERSION.orig.tar.xz"
	tar -C "$work" --no-same-owner -xf "$work/ovnha_$VERSION.orig.tar.xz"
	# shellcheck disable=SC2016 # expanded by the shell in the tree
	run .build sh -c 'cd "$1" && DEB_BUILD_OPTIONS="parallel=$(nproc) $2" dpkg-buildpackage -us -uc' \
		build "$DEBS/ovnha-$VERSION" "${OVNHA_PACKAGES_OPTIONS-}"
}
