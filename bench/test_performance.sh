#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_performance - the pages with figures and their charts are exactly what bench/performance generates
# from bench/results, the README quotes them correctly, and the generator rejects incomplete results.

# shellcheck disable=SC2317,SC2329 # functions are called by ok

set -euo pipefail

SOURCE=${OVNHA_SRCDIR:-${BASH_SOURCE[0]%/bench/*}}
# shellcheck source=tests/lib/tap.sh
. "$SOURCE/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"

work=$(mktemp -d)
on_exit rm -rf "$work"
generate=$work/tree/bench/performance
page=$work/tree/doc/development/benchmarks.md
summary=$work/tree/doc/performance.md
results=$work/tree/bench/results

reset_tree() {
	rm -rf "$work/tree"
	mkdir -p "$work"/tree/{bench,doc/development}
	cp -R "$SOURCE"/bench/{performance,{performance,benchmarks}.md.in,lib,results} "$work/tree/bench"
	cp "$SOURCE"/doc/{performance.md,benchmark-{outage,timeline}.svg} "$work/tree/doc"
	cp "$SOURCE/doc/development/benchmarks.md" "$page"
	chmod -R u+w "$work/tree"
}

fails_with() { # TEXT ARGUMENT...
	local output
	if output=$("$generate" "${@:2}" 2>&1); then return 1; fi
	[[ $output == *"$1"* ]] || { printf '%s\n' "$output"; return 1; }
}

# Prints each table row of the README whose figures are not the medians of one row of the page.
misquoted_rows() { # README
	python3 - "$SOURCE/doc/performance.md" "$1" <<'PYTHON'
import sys
from pathlib import Path

# Yields the label of each row, and its figures as (system, median) pairs.
def rows(path):
    for block in Path(path).read_text(encoding="utf-8").split("\n\n"):
        if not block.startswith("|"):
            continue
        head, _, *body = ([cell.strip() for cell in line.split("|")[1:-1]] for line in block.splitlines())
        systems = ["ovnha" if name in ("Asynchronous", "Durable", "Floating addresses") else name for name in head[1:]]
        for label, *cells in body:
            yield label, {(system, cell) for system, cell in zip(systems, cells) if any(map(str.isdigit, cell))}

page = [figures for _, figures in rows(sys.argv[1])]
for label, figures in rows(sys.argv[2]):
    if not any(figures <= medians for medians in page):
        print(label)
PYTHON
}

is "the README's table has the page's figures" "$(misquoted_rows "$SOURCE/README")" ""
sed 's/^| Large site, switchover: first new flow | /&99/' "$SOURCE/README" >"$work/README"
is "a figure that differs is detected" "$(misquoted_rows "$work/README")" "Large site, switchover: first new flow"
sed -E 's/^([|] Large site, switchover: first new flow [|])([^|]*[|])([^|]*[|])/\1\3\2/' "$SOURCE/README" >"$work/README"
is "and so is a figure of another system" "$(misquoted_rows "$work/README")" "Large site, switchover: first new flow"

is "figures have two significant digits, and counts are exact" "$(PYTHONPATH=$SOURCE/bench python3 -Bc '
from lib.samples import show
print(*(show(value, "a_ms") for value in (0, 209, 994, 995, 1050, 9960, 184940)),
      show(12481, "a_tps"), show(5, "a_ppm"), show(907, "lost"), sep="; ")')" \
	"0 ms; 210 ms; 990 ms; 1.0 s; 1.1 s; 10 s; 180 s; 12,000; 0.00050%; 907"

ok "the committed page and charts are up to date" "$SOURCE/bench/performance" --check
ok "the charts are well-formed" xmllint --noout "$SOURCE"/doc/benchmark-{outage,timeline}.svg

for file in performance.md development/benchmarks.md benchmark-{outage,timeline}.svg; do
	reset_tree
	echo edited >>"$work/tree/doc/$file"
	ok "a manual edit of $file is detected" fails_with "--- doc/$file" --check
done
ok "the files are regenerated" "$generate"
ok "and are then up to date" "$generate" --check

# A new run, with known values for one cell.
cp -R "$results/failover" "$work/run"
sed -i '/^#/d; /\tours\tkill\t\(outage_ms\|lost\)\t/d' "$work/run/samples.tsv"
printf '%s\tours\tkill\t%s\t%s\n' 1 outage_ms 500 2 outage_ms 400 3 outage_ms 9000 \
	1 lost 3 2 lost 4 2 unsettled 1 >>"$work/run/samples.tsv"
sed -i 's|"system":|"steps": [{"what": "/local/path"}], &|' "$work/run/timelines/standby.json"
ok "a new run is published" "$generate" --failover "$work/run"
ok "with its median and range" grep -qF '| ovsdb-server crash | 500 ms (400 ms to 9.0 s) |' "$page"
ok "with only the median in the operator's page" grep -qF '| ovsdb-server crash | 500 ms | ' "$summary"
ok "with its lost writes" grep -qF 'ovsdb-server crash: 7' "$page"
ok "with its problems" grep -qx '[*] .ours., event .kill.: a node did not recover (round 2)' "$page"
ok "its stored results generate the same page" "$generate" --check
is "and contain no local path" "$(grep -rl /local/path "$results")" ""

reset_tree
tr ' ' '\t' >"$work/known" <<'SAMPLES'
1 ours kill outage_ms 100
1 synchronous kill outage_ms 120
1 bundle kill outage_ms 150
1 synchronous throughput-16 rate_tps 6000
1 ours throughput-16 rate_tps 8000
1 raft throughput-16 rate_tps 1500
1 ours stall lost 900
1 synchronous stall lost 0
2 synchronous stall lost 0
3 synchronous stall lost 2
1 bundle stall failed 1
SAMPLES
cp -R "$results/failover" "$work/failover"
grep -vFf <(cut -f2-4 "$work/known") "$results/failover/samples.tsv" | cat - "$work/known" >"$work/failover/samples.tsv"
ok "a run with known values is published" "$generate" --failover "$work/failover"
ok "with the baseline of the same run" grep -qxF '| ovsdb-server crash | 120 ms | 1.2 x |' "$page"
ok "also for a bundle" grep -qxF '| ovsdb-server crash | 150 ms | 1.5 x |' "$page"
ok "with its rates" grep -qF '16 clients | 6,000 | 8,000 | 1,500 |' "$page"
ok "and their ratios" grep -qF '| - | 0.75 x | 4.0 x |' "$page"
ok "with a loss in any round" grep -qF '| Acknowledged writes lost | 0 (0 to 2) | 900 |' "$page"
ok "with its failed events" grep -qx '[*] .bundle., event .stall.: did not complete (round 1)' "$page"
ok "the stored run generates the same page" "$generate" --check
sed -i '/\tbundle\t/d' "$work/failover/samples.tsv"
ok "a run without a mode is rejected" fails_with "lacks samples for the table 'bundle pauses'" --failover "$work/failover"
printf 'ovnha\tabc1234-dirty\n' >>"$work/failover/facts.tsv"
ok "or from a changed clone" fails_with "in a clone without changes" --failover "$work/failover"

new_run() { # NAME: with the facts of the stored runs
	mkdir "$work/$1"
	sed '/^#/d' "$results/sync/facts.tsv" >"$work/$1/facts.tsv"
}

new_run cloud
tr ' ' '\t' >"$work/cloud/samples.tsv" <<'SAMPLES'
1 ours start-1000 change_ms 300
1 ours start-10000 change_ms 3000
1 ours cloud_switchover-1000 feeder_cpu_ms 100
1 ours cloud_switchover-10000 feeder_cpu_ms 900
1 ours cloud_switchover-10000 pause_sum_ms 1000
1 earlier cloud_switchover-10000 pause_sum_ms 20000
1 ours cloud_switchover_stream-10000 pause_sum_ms 6000
1 earlier cloud_switchover_stream-10000 pause_sum_ms 30000
1 ours cloud_crash-10000 flow_ms 4500
1 ours cloud_crash-10000 pause_longest_ms 110
1 raft-5s cloud_crash-10000 flow_ms 4000
1 ours cloud_switchover-10000 replica_memory_before_kib 1000
1 ours cloud_switchover-10000 replica_memory_after_kib 1050
1 strict-incremental throughput-16 rate_tps 800
1 strict-full throughput-16 rate_tps 1000
1 ours kill outage_ms 240
1 earlier kill outage_ms 200
2 earlier kill outage_ms 300
1 ours load_standby outage_ms 800
1 ours load_standby outage_ms 900
1 ours load_standby outage_ms 2500
1 ours load_standby switches 9000
1 large-site start-1000 change_ms 300
1 large-site-direct start-1000 change_ms 300
1 large-site cloud_switchover-1000 flow_ms 900
1 large-site cloud_switchover-1000 chassis_lost 0
1 large-site-direct cloud_switchover-1000 chassis_lost 200
SAMPLES
"$SOURCE/bench/scale_report" "$work/cloud" >"$work/report"
while read -r row; do
	ok "the report of a run with a cloud has the row ${row%% |*}" grep -qxF "| $row |" "$work/report"
done <<'ROWS'
Switchover: sum of the pauses | 1.0 s | -
CPU time of all feeders in a switchover | 100 ms | 900 ms | - | -
Recommended order | - | 900 ms (800 ms to 2.5 s) | 9,000
Switchover: connections lost | 0 | 200
ROWS
while read -r row; do
	ok "the run's report has the target ${row%% |*}" grep -qxF "| $row |" "$work/report"
done <<'ROWS'
Switchover: sum of the pauses / earlier version | at most 0.1 x | 0.050 x | 0.20 x **missed** | - | -
Northbound crash: first new flow / one change | at most 2 x | 1.5 x | - | - | -
Northbound crash: first new flow / Raft | at most 1 x | 1.1 x **missed** | - | - | -
A replica's memory: after / before a switchover | at most 1.1 x | 1.1 x | - | - | -
Feeder: CPU time per port, largest / smallest cloud | at most 1 x | 0.90 x | - | - | -
Feeder: throughput with / without it | at least 0.9 x | - | - | 0.80 x **missed** | -
Empty databases, ovsdb-server crash: pause / longest of the earlier version | at most 1 x | 0.80 x | - | - | -
ROWS

new_run sync
tr ' ' '\t' >"$work/sync/samples.tsv" <<'SAMPLES'
1 ours start-10000 change_ms 5000
1 ours start-10000 sb_file_kib 10240
1 ours cloud_switchover_stream-10000 replica_memory_after_kib 204800
1 ours cloud_switchover_stream-10000 replica_files_after_kib 20480
1 ours cloud_switchover_stream-10000 feeder_peak_kib 5120
1 ours cloud_switchover_stream-10000 first_in_sync_ms 1500
1 ours cloud_poweroff_stream-10000 first_in_sync_ms 2500
1 ours cloud_idle-10000 active_core_ppm 5000
1 ours cloud_idle-10000 replica_core_ppm 30000
SAMPLES
ok "a sync run is published" "$generate" --sync "$work/sync"
ok "with its times in the operator's page" grep -qxF '| Switchover: first replica in sync | 1.5 s |' "$summary"
ok "and its memory" grep -qxF "| A replica's memory | 200 MiB |" "$summary"
while read -r row; do
	ok "with the target ${row%% |*}" grep -qxF "| $row |" "$page"
done <<'ROWS'
Switchover, with new ports: first replica in sync / one change | at most 0.4 x | 0.30 x
Host loss, with new ports: first replica in sync / one change | at most 0.4 x | 0.50 x **missed**
Idle active node: CPU use / 2% of a CPU | at most 1 x | 0.25 x
Idle replica: CPU use / 2% of a CPU | at most 1 x | 1.5 x **missed**
ROWS
ok "a run of another suite is rejected" fails_with "lacks samples for the table 'load'" --load "$work/sync"
printf 'ovnha\tabc1234\n' >>"$work/sync/facts.tsv"
ok "and so is one of another commit" fails_with "(abc1234), but " --sync "$work/sync"

new_run resume
tr ' ' '\t' >"$work/resume/samples.tsv" <<'SAMPLES'
1 large-site-resume start-10000 change_ms 3000
1 large-site-resume cloud_poweroff-10000 chassis_served 200
1 large-site-resume cloud_poweroff-10000 chassis_resumed 180
1 large-site-resume cloud_poweroff-10000 pause_longest_ms 5000
1 large-site-resume cloud_poweroff-10000 chassis_pause_longest_ms 9500
1 large-site-resume cloud_poweroff-10000 flow_ms 8000
1 raft-5s cloud_poweroff-10000 flow_ms 10000
1 large-site-resume cloud_sb_crash-10000 flow_ms 2000
1 large-site-floating cloud_sb_crash-10000 flow_ms 4000
1 raft-5s cloud_sb_crash-10000 flow_ms 8000
1 raft-5s start-10000 change_ms 3000
1 raft-5s cloud_poweroff-10000 chassis_pause_longest_ms 19000
SAMPLES
ok "a run with chassis that resume is published" "$generate" --resume "$work/resume"
while read -r row; do
	ok "with the row ${row%% |*}" grep -qxF "| $row |" "$page"
done <<'ROWS'
Host loss: time without updates, last client | 9.5 s | - | 19 s
Host loss: first new flow / Raft | at most 0.75 x | 0.80 x **missed** | -
Host loss: clients that resume / all | at least 0.95 x | 0.90 x **missed** | -
Host loss: time without updates, less the pause of Southbound / one change | at most 2 x | 1.5 x | -
Host loss: the same / 4 s | at most 1 x | 1.1 x **missed** | -
Southbound crash: first new flow / Raft | at most 1 x | 0.25 x | 0.50 x
Host loss: time without updates / Raft | at most 1 x | 0.50 x | -
ROWS
refused "the operator's page has only some of these rows" grep -F 'longest pause of Southbound | 5.0 s | -' "$summary"

reset_tree
printf 'rate\t45\n' >>"$work/run/facts.tsv"
ok "a run with other settings is published" "$generate" --failover "$work/run"
ok "with its own method" grep -q 'inserts 45 rows' "$page"

reset_tree
sed -i '/\traft-fast\tpoweroff\t/d' "$work/run/samples.tsv"
ok "an incomplete run is rejected" fails_with "no sample 'raft-fast poweroff outage_ms'" --failover "$work/run"
ok "and does not replace the stored one" diff -r "$SOURCE/bench/results" "$results"
echo truncated >"$work/run/samples.tsv"
ok "a malformed sample is located" fails_with "samples.tsv:1: expected 5" --failover "$work/run"

echo '{{new}}' >>"$work/tree/bench/performance.md.in"
ok "an unknown placeholder is rejected" fails_with "unknown placeholder 'new'"
finish
