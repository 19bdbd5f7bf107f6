//go:build long

package tables

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

// In virtual time a loop takes what its round trips take, between any number of places.
func TestPlaces(t *testing.T) {
	for _, n := range []int{2, 5, 6} {
		d := places(n)
		r := runner{RoundTrips: d.Matrix, Variants: []string{catalog.Default}}
		simulated, err := r.latencies(t.Context(), Simulated)
		require.NoError(t, err)
		rows := cells(simulated)
		for i, estimate := range d.estimates(Estimated) {
			name := "CASPaxos"
			if i > 0 {
				name = ledAt(broadcastName(catalog.Default), d.Names[i-1])
			}
			require.Equal(t, estimate.Cells, rows[name], "%s, %d places", name, n)
		}
	}
}

// Each client has a key of its own, so generalized has no collision. Unless its leader is in the farthest
// place, all places then wait equally long.
func TestClientsDoNotConflict(t *testing.T) {
	r := runner{RoundTrips: places(3).Matrix, Variants: []string{"generalized"}}
	simulated, err := r.latencies(t.Context(), Simulated)
	require.NoError(t, err)
	for _, leader := range []string{"a", "b"} {
		row := cells(simulated)[ledAt(broadcastName("generalized"), leader)]
		require.Equal(t, []Cell{one(120), one(120), one(120)}, row, "leader in %s", leader)
	}
}

// Real processes go round their loops in any number of places.
func TestRealPlaces(t *testing.T) {
	var got []Result
	err := Run(t.Context(), Config{
		Tables: []string{"wan"}, RoundTrips: places(2).Matrix, Variants: []string{catalog.Default},
		Scale: 0.1,
		Times: Times{Duration: time.Millisecond}, Repeat: 1, Dir: t.TempDir(),
	}, func(r Result) error {
		got = append(got, r)
		return nil
	})
	require.NoError(t, err)
	require.Len(t, got, 1)
	require.Len(t, got[0].Tables, 2)
	for _, row := range got[0].Tables[1].Rows {
		require.Len(t, row.Cells, 2)
		require.Positive(t, row.sum())
	}
}

// A picture has room for eight kinds of bars.
func TestDrawnPlaces(t *testing.T) {
	r := runner{RoundTrips: places(6).Matrix}
	simulated, err := r.latencies(t.Context(), Simulated)
	require.NoError(t, err)
	require.Len(t, best(simulated, broadcastName(catalog.Default)+","), mostDrawn)
}
