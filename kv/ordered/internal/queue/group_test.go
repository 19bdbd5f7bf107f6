package queue

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/machine/state"
	"paxon/tob"
)

// setting is a process that sets the key k blindly.
type setting struct {
	*Queue
	state *items.State
	now   time.Time
}

// add queues a blind write.
func (s setting) add(t *testing.T, value string) {
	t.Helper()
	set := func([]kv.Item) ([]kv.Item, any) { return []kv.Item{{Exists: true, Value: []byte(value)}}, nil }
	steps := []kv.Step{{Keys: []string{"k"}, Blind: true, Change: set}}
	s.Add(&Request{Context: t.Context(), Steps: steps, Done: make(chan struct{})})
}

// send makes the next command. Arrive applies it, and reports whether it has lost a conflict.
func (s setting) send(untimed bool) (bytes int, arrive func() (lost bool)) {
	g := s.Ready(s.now)[0]
	g.Load(s.state)
	g.Untimed = untimed
	command := g.Evaluate(nil, items.MaxBytes)
	return len(command), func() bool {
		at := tob.Position{Instance: 1}
		defer s.Release(g, s.now)
		return g.End(s.state.Apply(state.Command{Bytes: command, At: at}), at, nil)
	}
}

// set writes a value without a rival.
func (s setting) set(t *testing.T, value string) {
	t.Helper()
	s.add(t, value)
	_, arrive := s.send(false)
	require.False(t, arrive())
}

func twoSetting() (far, near setting) {
	shared, now := &items.State{}, time.Unix(1, 0)
	return setting{New(time.Second), shared, now}, setting{New(time.Second), shared, now}
}

func TestABlindWriteOfALongValueIsAPatchUntilItKeepsLosing(t *testing.T) {
	far, near := twoSetting()
	long := strings.Repeat("x", 50_000)
	near.set(t, long+"0")
	far.add(t, long+"far")
	for range 4 {
		bytes, arrive := far.send(false)
		require.Less(t, bytes, 200)
		near.set(t, long+"near")
		require.True(t, arrive())
		far.now = far.now.Add(starvation / 4)
	}
	bytes, arrive := far.send(false)
	require.Greater(t, bytes, len(long))
	near.set(t, long+"near")
	require.False(t, arrive())
	require.Equal(t, long+"far", string(far.state.Get("k").Value))
}

func TestABlindWriteThatHasWaitedForItsTurnIsAPatch(t *testing.T) {
	far, near := twoSetting()
	long := strings.Repeat("x", 50_000)
	near.set(t, long+"0")
	far.Saw(items.Contest{Rank: 1, Keys: []string{"k"}, Rejected: true}, far.now)
	far.add(t, long+"far")
	require.Empty(t, far.Ready(far.now))
	far.Saw(items.Contest{Rank: 1, Keys: []string{"k"}}, far.now)
	bytes, _ := far.send(false)
	require.Less(t, bytes, 200)
}

func TestABlindWriteIsCheckedOnlyWhileItCanHaveNoDeadline(t *testing.T) {
	for _, untimed := range []bool{true, false} {
		far, near := twoSetting()
		far.add(t, "old")
		_, arrive := far.send(untimed)
		near.set(t, "new")
		require.Equal(t, untimed, arrive())
	}
}
