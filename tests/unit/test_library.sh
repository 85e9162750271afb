#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The installed library is watch.h and err.h, and programs that were linked with 1.4.0 still run.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
libs=$OVNHA_BUILDDIR/libovnha/.libs

run_make() { # ARGUMENT...
	env -u MAKEFLAGS make -s --no-print-directory -C "$OVNHA_BUILDDIR" -o Makefile "$@"
}

# shellcheck disable=SC2016 # expanded by make
read -ra compile < <(run_make print-compiler \
	--eval='print-compiler:; @echo $(CC) $(filter -fsanitize=%,$(OVNHA_CFLAGS))')

# The functions of the two headers, with the versions that they have in 1.4.0.
symbols="ovnha_err_wrap@@LIBOVNHA_1
ovnha_fail@@LIBOVNHA_1
ovnha_fail_errno@@LIBOVNHA_1
ovnha_result_to_str@@LIBOVNHA_1
ovnha_watch_active@@LIBOVNHA_1.1
ovnha_watch_address@@LIBOVNHA_1.1
ovnha_watch_close@@LIBOVNHA_1.1
ovnha_watch_fd@@LIBOVNHA_1.1
ovnha_watch_json@@LIBOVNHA_1.1
ovnha_watch_open@@LIBOVNHA_1.1
ovnha_watch_wait@@LIBOVNHA_1.1"

is "the library exports the functions of the two headers and nothing else" \
	"$(nm -D --defined-only "$libs/libovnha.so" | awk '$2 != "A" { print $3 }' | LC_ALL=C sort)" "$symbols"
is "its SONAME is libovnha.so.1" \
	"$(objdump -p "$libs/libovnha.so" | awk '$1 == "SONAME" { print $2 }')" libovnha.so.1
is "it contains no rules and no protocol" \
	"$(nm "$libs/libovnha.so" | grep -E ' ovnha_(plan|repl)_' || true)" ""
is "it needs no function of ovnha that it lacks" \
	"$(nm -D --undefined-only "$libs/libovnha.so" | grep ovnha_ || true)" ""

run_make install-ovnhaincludeHEADERS includedir="$work/include" >/dev/null
is "two headers are installed" "$(cd "$work/include" && echo */*)" "ovnha/err.h ovnha/watch.h"
strict=(-Wall -Wextra -Werror -pedantic-errors -fsyntax-only -I"$work/include")
for header in err.h watch.h; do
	echo "#include <ovnha/$header>" >"$work/header.c"
	ok "$header is valid C11" "${compile[@]}" -std=c11 "${strict[@]}" "$work/header.c"
	if command -v c++ >/dev/null; then
		ok "$header is valid C++" c++ -x c++ -std=c++11 "${strict[@]}" "$work/header.c"
	else
		skip "$header is valid C++" "there is no C++ compiler"
	fi
done

# A program records only the SONAME, the names and their versions, so a stub can stand in for 1.4.0.
mkdir "$work/old"
while IFS=@ read -r name _; do echo "void $name(void) {}"; done <<<"$symbols" >"$work/old/stub.c"
cat >"$work/old/stub.map" <<'MAP'
LIBOVNHA_1 { global: ovnha_err_wrap; ovnha_fail*; ovnha_result_to_str; local: *; };
LIBOVNHA_1.1 { global: ovnha_watch_*; } LIBOVNHA_1;
LIBOVNHA_1.2 { } LIBOVNHA_1.1;
MAP
"${compile[@]}" -shared -fPIC -Wl,-soname,libovnha.so.1 -Wl,--version-script="$work/old/stub.map" \
	-o "$work/old/libovnha.so" "$work/old/stub.c"

# The example gets the socket of a mock instead of the node's daemon.
sed -e '1,/^\.EX/d' -e '/^\.EE/,$d' -e 's/\\-/-/g' -e 's/\\e/\\/g' -e 's|open(NULL|open("./helper.ctl"|' \
	"$OVNHA_SRCDIR/man/libovnha.3" >"$work/example.c"
grep -qF ./helper.ctl "$work/example.c" || bail_out "the example does not call ovnha_watch_open(NULL, ...)"
ok "the example of libovnha(3) links with the symbols of 1.4.0" \
	"${compile[@]}" -std=c11 -I"$work/include" -o "$work/example" "$work/example.c" -L"$work/old" -lovnha

cd "$work"
where='{"active":"node1","addresses":{"nb":"tcp:192.0.2.10:6641"}}'
python3 - "$where" <<'PYTHON' &
import json, os, socket, sys
listener = socket.socket(socket.AF_UNIX)
listener.settimeout(60)
listener.bind("new.ctl")
listener.listen()
os.rename("new.ctl", "helper.ctl")
client = listener.accept()[0]
request = json.loads(client.recv(4096))
client.sendall(json.dumps({"id": request["id"], "result": sys.argv[1], "error": None}).encode())
client.recv(4096)
PYTHON
wait_for 60 test -S helper.ctl
is "it runs with this library, and prints what the daemon says" \
	"$(LD_BIND_NOW=1 LD_LIBRARY_PATH=$libs ./example 2>errors || true)" "$where"
ok "it reports that the daemon has exited" grep -q "the local ovnha daemon has exited" errors
finish
