package commuting

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/machine"
	"paxon/register"
	"paxon/tob"
)

// installed is a history that an image has made begin at instance 5.
type installed struct{ tob.History }

func (installed) Bounds() (first, next register.Instance) { return 5, 5 }

// write is the command with an id that sets the key k from a version to the next.
func write(id, from uint64) []byte {
	return command{kind: set, id: id, key: "k", expected: from, version: from + 1}.encode()
}

// TestGate has commands become stable between the installation of an image and its Restore.
func TestGate(t *testing.T) {
	r, applied := newReplica(), register.Instance(1)
	g := &gate{replica: r, history: installed{}, from: 1}
	g.applied.Store(new(func() register.Instance { return applied }))
	found, cancel := r.expect(7)
	defer cancel()
	g.stable(tob.Broadcast{Payload: write(7, 0)}) // It fails: the image has version 2.
	g.stable(tob.Broadcast{Payload: write(8, 2)})
	require.Empty(t, found)
	require.Equal(t, kv.Item{}, r.item("k"))

	require.NoError(t, r.Restore(strings.NewReader(imageFormat1)))
	applied = 5
	g.stable(tob.Broadcast{Payload: write(9, 3)})
	require.EqualValues(t, 4, r.item("k").Version)
	require.Empty(t, found, "a held command is answered at its delivery")
	r.Apply(machine.Command{Bytes: write(7, 0)})
	require.Len(t, found, 1)
	require.EqualValues(t, 2, (<-found).Version)
}

// TestGateHoldsOneEpoch shows that the replica takes the commands of earlier epochs from the history.
func TestGateHoldsOneEpoch(t *testing.T) {
	r, applied := newReplica(), register.Instance(1)
	g := &gate{replica: r, history: installed{}, from: 1}
	g.applied.Store(new(func() register.Instance { return applied }))
	g.stable(tob.Broadcast{Payload: write(7, 0)})
	g.delivered(6, nil)
	require.Empty(t, g.held)
	applied = 6
	require.False(t, g.open())
	applied = 7
	require.True(t, g.open())
}
