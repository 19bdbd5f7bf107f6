package state_test

import (
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/register"
	"paxon/tob"
)

func TestAHeadOfAnotherFormatIsRejected(t *testing.T) {
	plain := state.Head{Order: tob.Checkpoint{Next: 1}}
	as := func(format byte, h state.Head) []byte { return append([]byte{format}, h.Encode()[1:]...) }
	keyless, short := plain, plain
	keyless.Wary.Tables = []state.Table{{Sessions: make([]state.Session, 1)}}
	short.Wary.Tables = []state.Table{{Sessions: make([]state.Session, 1), Keys: [][]byte{{1}}}}
	for _, row := range []struct {
		head []byte
		want string
	}{
		{nil, "its first byte"},
		{as(0, plain), "its first byte"},
		{as(state.FloorFormat+1, plain), "its first byte"},
		{as(state.EditedFormat, plain), "not those of format 2"},
		{state.Head{}.Encode(), "at instance 0"},
		{keyless.Encode(), "a public key for each"},
		{short.Encode(), "a public key for each"},
	} {
		_, err := state.DecodeHead(row.head)
		require.ErrorContains(t, err, row.want)
	}
}

// A mark has only the sessions that were used since its head. With another head, commands could apply twice.
func TestAMarkCountsOnlyWithTheHeadThatItFollows(t *testing.T) {
	head := state.Head{Order: tob.Checkpoint{Next: 5}, Entries: 4}
	for _, row := range []struct {
		since      uint64
		next, want register.Instance
	}{{4, 5, 5}, {4, 9, 9}, {6, 9, 0}, {2, 4, 0}} {
		mark := state.Head{Order: tob.Checkpoint{Next: row.next}, Entries: 8, Since: row.since}
		a := recovered(t, &echo{mark: mark.Encode()}, &files{head: head.Encode()})
		require.Equal(t, row.want, a.Next())
	}
}

// A parcel of an earlier incarnation may have the number of a parcel that waits.
func TestOnlyCommandsOfThisIncarnationHaveOutcomes(t *testing.T) {
	a := recovered(t, &echo{}, &files{})
	var batch register.Value
	for _, c := range []tob.Client{
		{Process: 1, Incarnation: 2}, {Process: 2, Incarnation: 1}, {Process: 1, Incarnation: 1},
	} {
		m := tob.Broadcast{Client: c, Sequence: 1, Payload: parcelOf(state.Ticket{})}
		batch = tob.AppendFrame(batch, m)
	}
	outcomes, err := a.Apply(batch)
	require.NoError(t, err)
	require.Len(t, outcomes, 1)
	require.Equal(t, tob.Position{Instance: 1, Offset: 2}, outcomes[0].At)
}

func TestAMessageThatIsNoParcelAppliesNothing(t *testing.T) {
	m := &echo{}
	w, whole := newWary(t, m, &files{}), parcelOf(state.Ticket{}, []byte("command"))
	for _, payload := range [][]byte{nil, {0, 0}, append([]byte{0}, whole[1:]...), whole[:len(whole)-1]} {
		w.hear(2, payload)
		w.hear(3, payload)
	}
	require.Zero(t, m.applied)
	require.False(t, w.Full(), "none of them is an ask")
}

func TestAnImageOfACutHoldsTheApplierThere(t *testing.T) {
	head := state.Head{Order: tob.Checkpoint{Next: 5}, Wary: state.Wary{Cut: 5}}
	f := func() *files { return &files{base: state.Base{Next: 5}, image: head.Encode()} }
	require.True(t, newWary(t, &echo{}, f()).Full())
	require.False(t, recovered(t, &echo{}, f()).Full(), "without askers, no process would pass the cut")
}

// Replicas must agree on the results that they keep: a retry gets its result at each of them, or at none.
func TestResultsAreDroppedOnlyBeyondTheirLimit(t *testing.T) {
	w := newWary(t, &echo{}, &files{})
	tickets := []state.Ticket{w.open(1), w.open(1), w.open(1)}
	for range 3 {
		w.do(tickets[0], "aaa")
		tickets[0].Sequence++
	}
	w.do(tickets[1], "bbb")
	w.do(tickets[2], "ccc")
	w.do(tickets[0], "ddd")
	var kept []string
	for _, s := range w.Head().Wary.Tables[0].Sessions {
		kept = append(kept, string(s.Result))
	}
	require.Equal(t, []string{"", "ccc", "ddd"}, kept)
}

func TestATrailCountsBytesAndFindsEntries(t *testing.T) {
	a, trail, bytes := recovered(t, &echo{}, &files{}), state.Trail{}, 0
	trail.Follow(a)
	require.Equal(t, tob.Position{Instance: 1}, trail.Position(1))
	for _, payload := range [][]byte{nil, parcelOf(state.Ticket{}), nil, parcelOf(state.Ticket{}), nil} {
		batch := batchOf(a, payload)
		_, err := a.Apply(batch)
		require.NoError(t, err)
		trail.Follow(a)
		bytes += len(batch) + state.InstanceBytes
	}
	require.EqualValues(t, bytes, trail.Bytes)
	first, sums := trail.Sums(0, 9)
	require.Zero(t, first, "an instance without entries keeps the trail")
	require.Len(t, slices.Compact(sums), 3)
	for n, l := range []register.Instance{2, 2, 4} {
		require.Equal(t, tob.Position{Instance: l}, trail.Position(uint64(n)))
	}
}

func TestAnImageThatIsNoNewerIsNotRestored(t *testing.T) {
	a := recovered(t, &echo{restore: io.ErrUnexpectedEOF}, &files{})
	require.NoError(t, a.Restore(state.Base{Next: a.Next()}))
}

// unsynced is a Durable machine whose disk has failed.
type unsynced struct{ echo }

func (*unsynced) Sync() error { return io.ErrShortWrite }

func TestAFailedSyncFailsTheStart(t *testing.T) {
	_, err := state.Recover(config, &unsynced{}, &files{})
	require.ErrorIs(t, err, io.ErrShortWrite)
}

func TestASessionWithAKeyTakesAnEmptyCommand(t *testing.T) {
	w := newWary(t, &echo{}, &files{})
	require.Equal(t, state.Applied, w.do(w.open(1), "").Status)
}
