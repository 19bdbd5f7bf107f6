#!/usr/bin/env bash
# Compares two commits on this machine: bash bench/compare.sh REV_A REV_B [flags of paxon bench]
#                                   or: bash bench/compare.sh REV_A REV_B cluster [flags of paxon cluster]
#                                   or: bash bench/compare.sh REV_A REV_B callers [flags, such as -test.bench]
#
# Both are built in temporary worktrees and measured in turns, A B, B A and so on, so that what drifts
# on the machine meets both alike; then benchstat says what differs, and whether noise could. Above
# that are the conditions. Nothing passes or fails by it. The path of a program may stand for a commit.
#
# ROUNDS  how often each is measured; 6 unless set, the fewest of which benchstat tells the spread
# COUNT   with cluster, how many lines of 42 B are generated and broadcast; 2000000 unless set
#
# With no flags: closed loops of 1, 64, 1,024 and 8,192, 128 B at the leader, fsync on and off, 1 s each.
# With callers: BenchmarkCallers of package machine, as the working tree has it, on two commits from f1a11961 on.
# Do not give --repeat, --benchstat or --json.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() {
	printf 'compare.sh: %s\n' "$1" >&2
	exit 2
}
[[ $# -ge 2 ]] || fail "$# arguments: expected REV_A REV_B [flags of paxon bench]"
rounds=${ROUNDS:-6}
[[ $rounds =~ ^[1-9][0-9]*$ ]] || fail "ROUNDS=$rounds: expected a number above 0"
count=${COUNT:-2000000}
[[ $count =~ ^[1-9][0-9]*$ ]] || fail "COUNT=$count: expected a number above 0"
revisions=("$1" "$2")
shift 2
arguments=("$@")
[[ $# -gt 0 ]] || arguments=(--duration 1s --warm-up 500ms)
[[ ${arguments[0]} == cluster || ${arguments[0]} == callers ]] || arguments=(bench "${arguments[@]}")
is_program() { [[ ${arguments[0]} != callers && $1 == /* && -f $1 && -x $1 ]]; }
for r in "${revisions[@]}"; do
	is_program "$r" || git rev-parse --quiet --verify "$r^{commit}" >/dev/null ||
		fail "$r: expected a commit of this repository, or except with callers the absolute path of a program"
done

dir=$(mktemp -d)
cleanup() {
	for side in a b; do
		git worktree remove --force "$dir/$side" 2>/dev/null || true
	done
	rm -rf "$dir"
}
trap cleanup EXIT
trap 'exit 130' INT TERM

for i in 0 1; do
	side=$([[ $i == 0 ]] && echo a || echo b)
	if is_program "${revisions[i]}"; then
		cp "${revisions[i]}" "$dir/paxon-$side"
	else
		git worktree add --quiet --detach "$dir/$side" "${revisions[i]}"
		if [[ ${arguments[0]} == callers ]]; then
			cp machine/callers_test.go "$dir/$side/machine"
			go test -C "$dir/$side" -c -o "$dir/paxon-$side" ./machine
			continue
		fi
		(cd "$dir/$side" && go build -o "$dir/paxon-$side" ./cmd/paxon)
	fi
	help=$("$dir/paxon-$side" bench --help)
	[[ $help == *--benchstat* ]] ||
		fail "${revisions[i]}: its bench has no --benchstat, expected a commit with it"
done

measure_bench() { # side
	"$dir/paxon-$1" "${arguments[@]}" --repeat 1 --benchstat "$dir/round.txt" >/dev/null
	cat "$dir/round.txt" >>"$dir/$1.txt"
}
measure_callers() { # side
	echo "# three members in one process" >>"$dir/$1.txt"
	"$dir/paxon-$1" -test.run '^$' -test.bench Callers "${arguments[@]:1}" >>"$dir/$1.txt" ||
		{ tail "$dir/$1.txt" >&2 && exit 1; }
}
# The rate is that up to the last delivery anywhere. The CPU time is that of the command and its processes.
measure_cluster() { # side
	[[ -f $dir/lines ]] || seq -f 'line %010.0f of the input, with padding' "$count" >"$dir/lines"
	local TIMEFORMAT='%U %S' LC_ALL=C
	{ time "$dir/paxon-$1" "${arguments[@]}" --out "$dir/out" --json "$dir/lines" >"$dir/round.json" 2>&3; } \
		3>&2 2>"$dir/cpu"
	awk -v n="$count" -v cpu="$(awk '{print $1 + $2}' "$dir/cpu")" '$1 == "\"seconds\":" {
		printf "# %d lines of 42 B\n", n
		printf "BenchmarkCluster 1 %.0f lines/s %.0f cpu-ns/line\n", n / $2, cpu * 1e9 / n
	}' "$dir/round.json" >>"$dir/$1.txt"
}
load() { uptime | sed 's/.*load average[s]*: *//'; }
before=$(load)
for ((round = 1; round <= rounds; round++)); do
	printf 'round %d of %d\n' "$round" "$rounds" >&2
	order=(a b)
	((round % 2)) || order=(b a)
	for side in "${order[@]}"; do "measure_${arguments[0]}" "$side"; done
done

# What benchstat passes over: Go, kernel, file system and times, which are the same for both as a rule.
conditions() { # side
	sed -n 's/^# //p' "$dir/$1.txt" | sed 's/^commit [^,]*, //' | sort -u | paste -sd ';' | sed 's/;/; /g'
}
for i in 0 1; do
	side=$([[ $i == 0 ]] && echo a || echo b)
	if is_program "${revisions[i]}"; then
		printf '%s is the program %s\n' "${side^}" "${revisions[i]}"
	else
		git log -1 --format="${side^} is ${revisions[i]}, %h of %cs: %s" "${revisions[i]}"
	fi
	printf '  %s\n' "$(conditions "$side")"
done
measured="paxon ${arguments[*]}"
[[ ${arguments[0]} != callers ]] || measured="BenchmarkCallers ${arguments[*]:1}"
printf '%s, %d rounds in turns on %d cores\n' "${measured% }" "$rounds" "$(getconf _NPROCESSORS_ONLN)"
printf 'load average %s before and %s after: what else ran shows there, and in the ranges\n\n' \
	"$before" "$(load)"
go tool -modfile=tools/go.mod benchstat "A ${revisions[0]}=$dir/a.txt" "B ${revisions[1]}=$dir/b.txt"
