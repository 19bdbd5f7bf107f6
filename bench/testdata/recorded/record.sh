#!/usr/bin/env bash
# Measure the real runs that the simulated benchmark is held against. It needs jq, a quiet machine, and seven minutes:
#
#   bash bench/testdata/recorded/record.sh
#
# Never fit the model or its costs to these runs.
set -euo pipefail
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
go build -o "$work/paxon" ../../../cmd/paxon

measure() {
	"$work/paxon" bench --variant fall+spring,paxos,raft,chain+fall+spring,fall+votes,byzantine+fall \
		--fsync off --repeat "${REPEAT:-3}" --warm-up 2s --duration 2s --json - "$@" |
		jq -c '{processes, variant, fsync, bitsPerSecond, at, sizeBytes, outstanding,
			rate: .messagesPerSecond.median, p50: .latencyP50Seconds.median,
			warmUp: .conditions.warmUpSeconds, duration: .conditions.durationSeconds,
			roundTrips: .conditions.roundTripsMilliseconds}' >>"$work/runs.ndjson"
}

measure --processes 5 --size 4096 --outstanding 64 --bandwidth 50Mbit
measure --processes 9 --size 128 --outstanding 64 --bandwidth 5Mbit
measure --processes 5 --size 128 --outstanding 1 --rtt regions.csv --at other
measure --processes 9 --size 1024 --outstanding 128 --rtt even.csv --bandwidth 50Mbit
cp "$work/runs.ndjson" runs.ndjson
