# SPDX-License-Identifier: Apache-2.0
AC_PREREQ([2.69])
AC_INIT([ovnha], [2.0.0], [], [ovnha])
AC_CONFIG_SRCDIR([libovnha/ovnha/err.h])
AC_CONFIG_HEADERS([config.h])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_MACRO_DIRS([m4])
AM_INIT_AUTOMAKE([1.15 foreign subdir-objects tar-ustar no-dist-gzip dist-xz -Wall])
AM_SILENT_RULES([yes])
# The same bytes each time: names in order, no owner, no umask, one time (Makefile.am).
am__tar='LC_ALL=C $${TAR-tar} --format=ustar --sort=name --mtime="@$(dist_epoch)" --owner=0 --group=0 --numeric-owner --mode=u+rw,go=u,go-w,a-s -chf - "$$tardir"'
AC_REQUIRE_AUX_FILE([tap-driver.sh])

AC_USE_SYSTEM_EXTENSIONS
AC_PROG_CC
AC_PROG_AWK
AC_PROG_LN_S
AM_PROG_AR
LT_INIT([disable-static])
PKG_PROG_PKG_CONFIG([0.29])

# OVNHA_ACCEPTS(FLAGS, IF-TRUE, IF-FALSE): whether the compiler and the linker
# take FLAGS without so much as a warning.
AC_DEFUN([OVNHA_ACCEPTS], [
  AC_MSG_CHECKING([whether $CC accepts $1])
  ovnha_saved_CFLAGS=$CFLAGS
  CFLAGS="$CFLAGS $1 -Werror"
  AC_LINK_IFELSE([AC_LANG_PROGRAM([[#include <string.h>]],
                  [[char s[16]; memset(s, 0, sizeof s); return s[3];]])],
    [CFLAGS=$ovnha_saved_CFLAGS; AC_MSG_RESULT([yes]); $2],
    [CFLAGS=$ovnha_saved_CFLAGS; AC_MSG_RESULT([no]); $3])
])

# OVNHA_SWITCH(NAME, DEFAULT, HELP): --enable-NAME into enable_NAME, and nothing
# but yes and no.
AC_DEFUN([OVNHA_SWITCH], [
  AC_ARG_ENABLE([$1], [AS_HELP_STRING([--enable-$1], [$3 (default $2)])],
                [], [enable_$1=$2])
  AS_CASE([$enable_$1], [yes|no], [],
          [AC_MSG_ERROR([--enable-$1 takes yes or no, not '$enable_$1'])])
])

OVNHA_SWITCH([werror], [no], [treat compiler warnings as errors])
OVNHA_SWITCH([sanitizers], [no], [build with ASan and UBSan])
OVNHA_SWITCH([coverage], [no], [build for gcov])
OVNHA_SWITCH([hardening], [yes], [build with the usual hardening flags])

AC_SUBST([OVNHA_CFLAGS])
AC_SUBST([OVNHA_LDFLAGS])
OVNHA_CFLAGS=-std=gnu23
AC_MSG_CHECKING([whether $CC supports C23])
ovnha_saved_CFLAGS=$CFLAGS
CFLAGS="$CFLAGS $OVNHA_CFLAGS"
AC_COMPILE_IFELSE([AC_LANG_SOURCE([[
    #include <stdckdint.h>
    constexpr int step = 1;
    [[nodiscard]] bool advance(int *count);
    bool advance(int *count) { return count != nullptr && !ckd_add(count, *count, step); }
  ]])],
  [AC_MSG_RESULT([yes])],
  [AC_MSG_RESULT([no])
   AC_MSG_ERROR([$CC does not support C23. Set CC to GCC 16, or use your distribution's compiler:
  Debian 13:           gcc (GCC 14)
  Debian 12:           sudo apt install clang-22 && ./configure CC=clang-22
  Enterprise Linux 9:  sudo dnf install gcc-toolset-14 && . /opt/rh/gcc-toolset-14/enable])])
CFLAGS=$ovnha_saved_CFLAGS
dnl Since GCC 15, {0} need not clear padding, nor more of a union than its first member.
OVNHA_ACCEPTS([-fzero-init-padding-bits=all],
  [OVNHA_CFLAGS="$OVNHA_CFLAGS -fzero-init-padding-bits=all"])

m4_foreach_w([flag], [-Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes
                      -Wpointer-arith -Wwrite-strings -Wvla -Wformat=2 -Wswitch-enum
                      -Wimplicit-fallthrough -Wundef],
  [OVNHA_ACCEPTS(flag, [OVNHA_CFLAGS="$OVNHA_CFLAGS ]flag["])])
AS_IF([test $enable_werror = yes], [OVNHA_CFLAGS="$OVNHA_CFLAGS -Werror"])

# OVNHA_ADD(SWITCH, FLAGS): FLAGS for compiling and linking, or a loud end.  Those
# for the linker alone stay away from the compiler, which would complain.
AC_DEFUN([OVNHA_ADD], [
  OVNHA_ACCEPTS([$2],
    [AS_CASE(["$2"], [-Wl,*], [], [OVNHA_CFLAGS="$OVNHA_CFLAGS $2"])
     OVNHA_LDFLAGS="$OVNHA_LDFLAGS $2"],
    [AC_MSG_ERROR([$1 needs $2, which $CC does not support])])
])

AS_IF([test $enable_sanitizers = yes], [
  OVNHA_ADD([--enable-sanitizers], [-fsanitize=address,undefined])
  OVNHA_ADD([--enable-sanitizers], [-fno-sanitize-recover=all -fno-omit-frame-pointer])
])
AS_IF([test $enable_coverage = yes], [OVNHA_ADD([--enable-coverage], [--coverage])])
AS_IF([test $enable_hardening = yes], [
  OVNHA_ADD([--enable-hardening], [-fstack-protector-strong])
  OVNHA_ADD([--enable-hardening], [-Wl,-z,relro,-z,now])
  # A library names all that it needs (the sanitizers' run-time comes with the program).
  AS_IF([test $enable_sanitizers = no],
        [OVNHA_ADD([--enable-hardening], [-Wl,-z,defs])])
  # The rest is not there on every architecture, and _FORTIFY_SOURCE warns when
  # the user compiles with -O0: take what goes.
  AS_IF([test $enable_sanitizers = no], [
    OVNHA_ACCEPTS([-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2],
      [OVNHA_CFLAGS="$OVNHA_CFLAGS -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2"])])
  m4_foreach_w([flag], [-fstack-clash-protection -fcf-protection],
    [OVNHA_ACCEPTS(flag, [OVNHA_CFLAGS="$OVNHA_CFLAGS ]flag["])])
])

PKG_CHECK_MODULES([JANSSON], [jansson >= 2.13])
PKG_CHECK_MODULES([NETTLE], [nettle >= 3.5])
AC_CHECK_FUNC([close_range], [],
  [AC_MSG_ERROR([the C library lacks close_range(): ovnha needs glibc 2.34 or later, as in Debian 12, Enterprise Linux 9 and Ubuntu 22.04])])
PKG_CHECK_MODULES([LIBQB], [libqb >= 2.0])
PKG_CHECK_MODULES([COROSYNC], [libcmap >= 3.0 libcfg >= 3.0 libcorosync_common >= 3.0])
PKG_CHECK_MODULES([GROUP], [libcpg >= 3.0 libquorum >= 3.0 libvotequorum >= 3.0
                           libcorosync_common >= 3.0])
PKG_CHECK_MODULES([CIB], [pacemaker-cib >= 2.1.2])
dnl Pacemaker's headers are not ours to warn about.
CIB_CFLAGS=`AS_ECHO(["$CIB_CFLAGS"]) | sed 's/-I/-isystem /g'`
ovnha_saved_CPPFLAGS=$CPPFLAGS
CPPFLAGS="$CPPFLAGS $CIB_CFLAGS"
AC_CHECK_DECLS([free_xml], [], [], [[#include <crm/common/xml.h>]])
CPPFLAGS=$ovnha_saved_CPPFLAGS
PKG_CHECK_MODULES([RULES], [pacemaker-pe_rules >= 2.1.2])
PKG_CHECK_MODULES([UUID], [uuid])
PKG_CHECK_MODULES([OPENSSL], [libssl >= 1.1.1 libcrypto >= 1.1.1])
PKG_CHECK_MODULES([LIBXML], [libxml-2.0 >= 2.9])
PKG_CHECK_MODULES([GLIB], [glib-2.0 >= 2.66])
PKG_CHECK_MODULES([MICROHTTPD], [libmicrohttpd >= 0.9.71])
dnl Nor are those of GLib.
GLIB_CFLAGS=`AS_ECHO(["$GLIB_CFLAGS"]) | sed 's/-I/-isystem /g'`

PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1.5], [have_cmocka=yes], [have_cmocka=no])
PKG_CHECK_EXISTS([cmocka >= 2],
  [AC_DEFINE([CMOCKA_DISABLE_DEPRECATION_WARNINGS], [1],
    [The replacements of what cmocka 2 deprecates do not exist in cmocka 1.])])
dnl For tests/mocks.mk: Automake accepts such a flag in LDADD only as a substitution.
AC_SUBST([NO_LTO_FLAGS], [-fno-lto])
dnl Such a link needs objects that also contain machine code.
AS_CASE([" $CFLAGS"], [*" -flto"*],
  [OVNHA_ACCEPTS([-ffat-lto-objects], [OVNHA_CFLAGS="$OVNHA_CFLAGS -ffat-lto-objects"])])
AM_CONDITIONAL([HAVE_CMOCKA], [test $have_cmocka = yes])

# The agent's manual page is made by running a program that was built.
AM_CONDITIONAL([CROSS_COMPILING], [test "$cross_compiling" = yes])

# Agents live under OCF_ROOT/resource.d/PROVIDER.  pacemaker.pc names either the
# root or its resource.d, depending on the version.
AC_ARG_WITH([ocfdir],
  [AS_HELP_STRING([--with-ocfdir=DIR],
    [OCF root; the agent goes to DIR/resource.d/ovnha (default: what pacemaker.pc
     says, else /usr/lib/ocf)])],
  [ocfdir_is_given=yes],
  [ocfdir_is_given=no
   with_ocfdir=`$PKG_CONFIG --variable=ocfdir pacemaker 2>/dev/null`])
AS_CASE([$with_ocfdir],
  [""], [ocfdir=/usr/lib/ocf],
  [/*], [ocfdir=${with_ocfdir%/}; ocfdir=${ocfdir%/resource.d}],
  [AC_MSG_ERROR([--with-ocfdir takes an absolute directory, not '$with_ocfdir'])])
# Who installs into a home directory may not write elsewhere.
ocf_hint=
AS_CASE([$ocfdir_is_given:$prefix], [no:"$HOME"/*],
  [AS_IF([test ! -w "$ocfdir/resource.d"],
    [ocf_hint="
  Pacemaker looks for agents in $ocfdir/resource.d. As root, for each node:
    ln -s $prefix/lib/ocf/resource.d/ovnha $ocfdir/resource.d/ovnha
"
     ocfdir=$prefix/lib/ocf])])
AC_SUBST([ocfdir])

# Below our own data directory, where bash-completion looks for what is installed there.
AC_ARG_WITH([bash-completion-dir],
  [AS_HELP_STRING([--with-bash-completion-dir=DIR],
    [where bash's completion goes (default: what bash-completion.pc says, else
     DATADIR/bash-completion/completions)])],
  [], [with_bash_completion_dir=`$PKG_CONFIG --define-variable=datadir='${datadir}' \
         --variable=completionsdir bash-completion 2>/dev/null`])
AS_CASE([$with_bash_completion_dir],
  [""|yes], [completionsdir='${datadir}/bash-completion/completions'],
  [completionsdir=$with_bash_completion_dir])
AC_SUBST([completionsdir])

AC_CONFIG_FILES([Makefile libovnha/libovnha.pc])
AC_OUTPUT

AS_IF([test $have_cmocka = yes], [tests="all but the cluster tests"],
      [tests="none written in C: cmocka (>= 1.1.5) was not found"])
AC_MSG_NOTICE([
  agent               $ocfdir/resource.d/ovnha/ovndb-servers
  werror              $enable_werror
  sanitizers          $enable_sanitizers
  coverage            $enable_coverage
  hardening           $enable_hardening
  make check runs     $tests
$ocf_hint])
