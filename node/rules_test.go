package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/claims"
	"paxon/internal/logqueue"
	"paxon/node/backup"
	"paxon/node/internal/host"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/tob"
	"paxon/wire"
)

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
		Logger:   testLogger(),
		AutoInit: true,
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

func TestAnAddressThatOnlyTellsWhereToListenYieldsToTheAnnouncedOne(t *testing.T) {
	for listed, want := range map[string]string{"a:0": "b:2", ":1": "b:2", "0.0.0.0:1": "b:2", "a:1": "a:1"} {
		require.Equal(t, want, Config{Process: 1, Peers: map[process.ID]string{1: listed}}.own("b:2"))
	}
}

func TestTheLongestHostNameMayHaveTheHighestPort(t *testing.T) {
	longest := strings.Repeat("a.", 126) + "a:65535"
	require.NoError(t, checkDialled("peers", longest))
	require.Error(t, checkDialled("peers", "a"+longest))
}

func TestDeliverGetsTheOffsetsOfABatch(t *testing.T) {
	var at []tob.Position
	l := &broadcasts{indicate: func(d Delivery) { at = append(at, d.Position) }}
	l.claims = claims.New(claims.Host{Digest: func([]byte) uint64 { return 1 }})
	l.deliver(3, tob.AppendRun(nil, tob.Client{}, 1, make([][]byte, 2)))
	require.Equal(t, []tob.Position{{Instance: 3}, {Instance: 3, Offset: 1}}, at)
}

func TestTimeoutsMayHaveTheirLeastValues(t *testing.T) {
	const ms = time.Millisecond
	least := Timeouts{
		Heartbeat: ms, Retransmit: ms, RetransmitMax: ms, Suspect: 2 * ms, SuspectMax: 2 * ms, Tick: ms,
	}
	require.NoError(t, least.check())
}

func TestACommandIsAListThatBeginsWithAProgram(t *testing.T) {
	for list, valid := range map[string]bool{"[echo, hi]": true, "[]": true, `["", hi]`: false} {
		_, err := ReadConfig(writeConfig(t, goodConfig+"onLeader: "+list+"\n"))
		require.Equal(t, valid, err == nil, "%s: %v", list, err)
	}
}

func TestExplainNamesJoinAsOnlyIfItIsGiven(t *testing.T) {
	l, err := loadWith("PAXON_PROCESS=3")
	require.NoError(t, err)
	require.NotContains(t, l.Explain(), "by joinAs")
}

func TestALayerJudgesOnlyTheVariantOfADirectoryThatHasOne(t *testing.T) {
	c, refusal := newCluster(t, 1, "paxos", nil), errors.New("another variant")
	refuse := func(string) error { return refusal }
	require.NoError(t, c.configs[1].CheckDirectoryOf(refuse))
	c.open(1)
	require.ErrorIs(t, c.configs[1].CheckDirectoryOf(refuse), refusal)
}

// stall holds up the event loop until the test ends, and returns a context that has ended.
func stall(t *testing.T, r *running) context.Context {
	t.Helper()
	r.inbox.Post(func() { <-t.Context().Done() })
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return ctx
}

func TestAProcessWhoseEventLoopDoesNotAnswerIsStalled(t *testing.T) {
	_, n := lonely(t, nil)
	require.ErrorAs(t, n.Healthy(stall(t, n.running)), new(*StalledError))
}

func TestRegistersTellAStallFromTheirEnd(t *testing.T) {
	c := newRegistersCluster(t, nil)
	stalled, closed := c.running[1], c.running[2]
	require.ErrorAs(t, stalled.Healthy(stall(t, stalled.running)), new(*StalledError))
	c.close(2)
	require.ErrorIs(t, closed.Healthy(t.Context()), ErrClosed)
}

func TestAChangeThatWaitsForRoomEndsWithItsContext(t *testing.T) {
	r := &Registers{running: newRunning(1, logqueue.Wrap(testLogger()))}
	r.room = newRoom(tob.Limits{Pending: 1})
	require.NoError(t, r.room.drain(t.Context()))
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	require.ErrorIs(t, r.Submit(ctx, "key", nil, nil), context.DeadlineExceeded)
}

func TestTheSuccessorOfAMemberMayTakeItsAddress(t *testing.T) {
	c, n := lonely(t, nil)
	e := Edit{
		Add: []process.ID{4}, Remove: []process.ID{3},
		Addresses: map[process.ID]string{4: c.relays[3].Address()},
	}
	refusal, err := host.Ask(c.ctx, n.host, func() error { return n.checkEdit(e, e.ofBroadcast()) })
	require.NoError(t, err)
	require.NoError(t, refusal)
}

func TestTheOnlyAccusationIsTheReasonOfALostDirectory(t *testing.T) {
	_, n := lonely(t, nil)
	refusal := &link.RefusedError{Peer: 2}
	n.host.Guard.Accused(2, refusal)
	<-n.Done()
	var lost *LostDirectoryError
	require.ErrorAs(t, n.Err(), &lost)
	require.Same(t, refusal, lost.Err)
}
