package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/internal/tooling/bandwidth"
)

// Links of 80 Mbit/s carry 10 MB/s.
func TestShowLinks(t *testing.T) {
	var points []bench.Point
	var who []int
	traffic := &bench.Traffic{Share: 0.6, Busiest: 4, LeaderChanges: 7}
	for i := range contestants() {
		points, who = append(points, bench.Point{
			Processes:   5,
			Repetitions: []bench.Repetition{{Traffic: traffic}},
		}), append(who, i)
	}
	table, picture := showLinks(points, who, 80*bandwidth.Mbit)
	require.Regexp(t, `mencius[ │]+5[ │]+1.50[ │]+12.50[ │]+0.12[ │]+4.00[ │]+7`, table.String())
	require.Regexp(t, `chain\S*[ │]+5[ │]+1.50[ │]+10.00[ │]+0.15`, table.String())
	require.Regexp(t, `hashicorp/raft[ │]+5[ │]+1.50[ │]+2.50[ │]+0.60`, table.String())
	require.Regexp(t, `coded=3\S*[ │]+5[ │]+1.50[ │]+1.88[ │]+0.80`, table.String())
	require.NoError(t, picture.Check())
	require.Len(t, picture.Lines, len(contestants())+5, "each bound is drawn once")
}
