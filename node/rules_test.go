package node

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node/backup"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
	"paxon/wire"
)

// A late heartbeat must not hide that a peer has come back with an older directory.
func TestTheDurableProgressOfAPeerNeverFalls(t *testing.T) {
	var s stable
	s.heard(2, 9)
	s.heard(2, 4)
	require.EqualValues(t, 9, s[2].Load())
}

func TestAProcessIsCurrentWithABareMajority(t *testing.T) {
	s := Status{Process: 1, NextBatch: 5, Peers: []Peer{{ID: 2, Next: 5}, {ID: 3, Next: 6}}}
	s.Configuration.Members = []process.ID{1, 2, 3}
	require.True(t, s.current(time.Second))
	s.Peers[0].Silence = time.Second
	require.False(t, s.current(time.Second))
}

func TestAChangeOfMembersNamesProcessesInRange(t *testing.T) {
	for id, valid := range map[process.ID]bool{0: false, 1: true, MaxID: true, MaxID + 1: false} {
		require.Equal(t, valid, memberChange{ids: []process.ID{id}}.check() == nil, id)
	}
}

func TestMessagesShareAFourthOfTheRoom(t *testing.T) {
	r := newRoom(tob.Limits{Pending: 12, PendingBytes: 1200})
	count, needs := r.fits(make([][]byte, 5))
	require.Equal(t, []int64{3, 300}, []int64{int64(count), needs})
	count, _ = r.fits([][]byte{make([]byte, 1000), nil})
	require.Equal(t, 1, count, "a large one goes alone")
}

func TestABroadcastGivesItsRoomBackWithItsLastOutcome(t *testing.T) {
	l := &broadcasts{}
	s := &submission{loop: l, left: 3, room: 7, many: func(int, int, tob.Outcome) {}}
	s.end(0, 2, tob.Outcome{Status: tob.Delivered})
	require.Zero(t, l.done)
	s.end(2, 1, tob.Outcome{Status: tob.Delivered})
	require.EqualValues(t, 7, l.done)
}

func TestRestoredRegistersServeAndSurvive(t *testing.T) {
	c := RegistersConfig{
		Cluster: "test", Process: 1, Dir: "p1", Peers: map[process.ID]string{1: "127.0.0.1:0"},
		Logger: testLogger(),
	}
	c.Storage.FS, c.Storage.SegmentBytes = vfs.NewMem(), 1<<18
	kept := backup.Item{Key: "kept", Version: 3, Value: []byte("old")}
	require.NoError(t, RestoreRegisters(c, func(yield func(backup.Item, error) bool) { yield(kept, nil) }))
	options := caspaxos.DefaultOptions()
	options.Limits.Pending, c.Options = 2, &options
	r, err := OpenRegisters(c)
	require.NoError(t, err)
	defer r.Close()
	ctx, cancel := context.WithTimeout(t.Context(), guard)
	defer cancel()
	for range 5 { // These are more than may be pending.
		_, err := r.Change(ctx, "new", caspaxos.Set{Value: []byte("value")})
		require.NoError(t, err)
	}
	require.NoError(t, r.Ready(ctx))
	require.NoError(t, r.Close())
	require.ErrorIs(t, r.Submit(ctx, "late", nil, func(caspaxos.Outcome) {}), ErrClosed)

	s, err := OpenSurvivor(c.Dir, c.Storage)
	require.NoError(t, err)
	defer s.Close()
	items, err := s.Items()
	require.NoError(t, err)
	require.Len(t, items, 2)
	require.Contains(t, items, kept)
	changed := func(i backup.Item) bool { return string(i.Value) == "value" }
	require.True(t, slices.ContainsFunc(items, changed))
}

func TestAConfigErrorWithoutALineNamesNone(t *testing.T) {
	require.NotContains(t, (&ConfigError{File: "node.yaml", Key: "dir"}).Error(), ":0")
}

// A correct leader with other limits would be taken for faulty.
func TestOnlyProcessesAmongLiarsMustAgreeOnTheLimitsOfAProposal(t *testing.T) {
	byzantine, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	require.Contains(t, vouched(byzantine, seasons.DefaultOptions()), "batch-bytes=")
	require.Empty(t, vouched(seasons.Paxos(), seasons.DefaultOptions()))
}

func TestADirectoryIsReadByTheFormatOfItsRecords(t *testing.T) {
	require.True(t, holdsRegisters(storage.Identity{Variant: "caspaxos"}))
	require.False(t, holdsRegisters(storage.Identity{Variant: "caspaxos", Records: "of a broadcast"}))

	byzantine, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	records, err := wire.New(wire.Vmihailenco, anys(byzantine.Records())...)
	require.NoError(t, err)
	like, _, err := storedBy(storage.Identity{Variant: "unknown", Records: recordFormat(byzantine, records)})
	require.NoError(t, err)
	require.NotNil(t, like.Liars)
}
