#!/usr/bin/env bash
# Measures the figures that README repeats, in some 11 minutes: bash bench/headline.sh DIR
# The tables go to the terminal, and the pictures into DIR. Nothing else should run on the machine.
set -euo pipefail
[[ $# == 1 ]] || {
	printf 'headline.sh: %d arguments: expected a directory for the pictures\n' $# >&2
	exit 2
}
mkdir -p "$1"
plots=$(cd "$1" && pwd)
cd "$(dirname "$0")/.."
programs=$(mktemp -d)
trap 'rm -rf "$programs"' EXIT

go build -o "$programs/paxon" ./cmd/paxon
go build -C bench/peers -o "$programs/paxon-peers"
"$programs/paxon" bench --kill all --peer all --plots "$plots"
"$programs/paxon-peers" --fsync on --warm-up 1s --duration 500ms --repeat 4 --plots "$plots"
