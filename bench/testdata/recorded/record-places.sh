#!/usr/bin/env bash
# Measure the real runs by place, with reads and with a killed leader, that the simulated benchmark is held against.
# Distance sets these latencies, so the machine need not be quiet. It needs jq and four minutes:
#
#   bash bench/testdata/recorded/record-places.sh
#
# Never fit the model or its costs to these runs.
set -euo pipefail
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [[ -z ${PAXON:-} ]]; then
	PAXON=$work/paxon
	go build -o "$PAXON" ../../../cmd/paxon
fi

measure() {
	"$PAXON" bench --rtt continents.csv --fsync off --json - "$@" |
		jq -c '{processes, variant, fsync, at, sizeBytes, ratePerSecond, poisson, mix, byPlace,
			gaps: [.repetitions[] | select(.crash) | .longestGap.seconds],
			warmUp: .conditions.warmUpSeconds, duration: .conditions.durationSeconds}' >>"$work/places.ndjson"
}

measure --variant fall+spring,fall+lease=2s+spring,mencius,generalized --at all --rate 20 --reads 50 --conflicts 10 \
	--warm-up 6s --duration 20s --repeat 1
measure --variant fall+spring,paxos --kill leader@30% --load-from Paris --rate 100 --arrivals even \
	--warm-up 4s --duration 5s --repeat 3
cp "$work/places.ndjson" places.ndjson
