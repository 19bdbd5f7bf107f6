package tob_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// newMarker returns an end that marks clients, and has room for two.
func newMarker(t *testing.T) *end {
	t.Helper()
	e := newEnd(t, func(l *tob.Limits) { l.Clients = 2 })
	e.MarksClients = true
	return e
}

func isMarked(c tob.Client) bool { return c.Number>>63 == 1 }

func TestClientsAreMarkedOnceTheTableIsNearlyFull(t *testing.T) {
	e := newMarker(t)
	e.learn(1, batch(stranger(0), 1, "a"))
	require.False(t, isMarked(e.Client()), "the table has room")
	e.learn(2, batch(stranger(1), 1, "b"))
	require.True(t, isMarked(e.Client()), "it waits for no other process")
}

func TestClientsAreMarkedWhileTheTableHasAMarkedOne(t *testing.T) {
	e := newMarker(t)
	e.learn(1, batch(stranger(1<<63), 1, "a"))
	require.True(t, isMarked(e.Client()))
}

func TestOnlyAHostThatAsksForItMarksClients(t *testing.T) {
	e := newEnd(t, func(l *tob.Limits) { l.Clients = 2 })
	e.learn(1, slices.Concat(batch(stranger(0), 1, "a"), batch(stranger(1), 1, "b")))
	require.False(t, isMarked(e.Client()))
}
