package rtt

import (
	"slices"
	"time"
)

// Bounds of a matrix.
const (
	MinPlaces = 2
	maxPlaces = 20
	Longest   = 10 * time.Second // Round trip.
)

// Matrix has the round trips between places, which are numbered from 0 in the order of Names. The zero value
// has no place.
type Matrix struct {
	Names []string
	// Times has a row for each place, with the round trip to each place. It is symmetric. The diagonal has
	// the round trips within the places.
	Times [][]time.Duration
}

// RoundTrip returns the round trip between two places, or within one.
func (m Matrix) RoundTrip(a, b int) time.Duration { return m.Times[a][b] }

// Longest returns the longest round trip.
func (m Matrix) Longest() (longest time.Duration) {
	for _, row := range m.Times {
		longest = max(longest, slices.Max(row))
	}
	return longest
}

// CASPaxos returns the round trips between the three regions of the CASPaxos paper (§3.2).
func CASPaxos() Matrix {
	const near, far, farther = 21_800 * time.Microsecond, 169 * time.Millisecond, 189_200 * time.Microsecond
	return Matrix{
		Names: []string{"West US 2", "West Central US", "Southeast Asia"},
		Times: [][]time.Duration{{0, near, far}, {near, 0, farther}, {far, farther, 0}},
	}
}

// SwiftPaxos returns the round trips between the five regions that the authors of SwiftPaxos emulate. They
// are from the file latency.conf of github.com/imdea-software/swiftpaxos.
func SwiftPaxos() Matrix {
	const ms = time.Millisecond
	return Matrix{
		Names: []string{"Mumbai", "Tokyo", "Paris", "California", "Cape Town"},
		Times: [][]time.Duration{
			{0, 128 * ms, 108 * ms, 231 * ms, 164 * ms},
			{128 * ms, 0, 217 * ms, 110 * ms, 359 * ms},
			{108 * ms, 217 * ms, 0, 143 * ms, 152 * ms},
			{231 * ms, 110 * ms, 143 * ms, 0, 292 * ms},
			{164 * ms, 359 * ms, 152 * ms, 292 * ms, 0},
		},
	}
}

// First returns the round trips between the first n places.
func (m Matrix) First(n int) Matrix {
	first := Matrix{Names: slices.Clone(m.Names[:n])}
	for _, row := range m.Times[:n] {
		first.Times = append(first.Times, slices.Clone(row[:n]))
	}
	return first
}
