package caspaxos_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// sifting is a cluster of three that counts how often the value "long" is stored.
type sifting struct {
	*cluster
	prompt
	fsync   [3]time.Duration // By process, in addition to that of prompt.
	far     time.Duration    // The delay of each message from or to p3.
	loses   func(from, to process.ID, m process.Message) bool
	stored  [3]int // By process.
	puts    [3]int // Of any record, by process.
	calls   int    // The messages that begin a collection.
	glances int
}

const (
	// busyFsync outlasts the ticks after which a promise counts as abandoned.
	busyFsync = 12 * time.Second
	// aftermath is enough for several collections on such disks.
	aftermath = 10 * busyFsync
)

func newSifting(t *testing.T, proposers ...process.ID) *sifting {
	t.Helper()
	return newSiftingWith(t, caspaxos.DefaultOptions(), []process.ID{1, 2, 3}, proposers)
}

func newSiftingWith(t *testing.T, options caspaxos.Options, acceptors, proposers []process.ID) *sifting {
	t.Helper()
	s := &sifting{}
	w := sim.NewWorld(3, s)
	initial := caspaxos.Initial(acceptors)
	initial.Proposers = proposers
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		self := offer.Net.Self()
		return caspaxos.Build(seasons.Paxos(), offer, options, caspaxos.Setting{
			Initial: initial,
			Rand:    rand.New(rand.NewPCG(1, uint64(self))),
			Watch: func(_ string, state caspaxos.State) {
				if string(state.Value) == "long" {
					s.stored[self-1]++
				}
			},
		})
	}
	s.cluster = &cluster{t, w}
	for _, p := range w.All() {
		w.Start(p)
	}
	return s
}

func (s *sifting) Disk(p process.ID) time.Duration {
	s.puts[p-1]++
	return s.prompt.Disk(p) + s.fsync[p-1]
}

func (s *sifting) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	switch p.Body.(type) {
	case caspaxos.Install:
		s.calls++
	case caspaxos.Glance:
		s.glances++
	}
	if s.loses != nil && s.loses(from, to, p.Body) {
		return nil
	}
	if s.far > 0 && (from == 3) != (to == 3) {
		return []time.Duration{s.far}
	}
	return s.prompt.Message(from, to, p)
}

func (s *sifting) pass(d time.Duration) { s.world.Until(s.world.Now() + d) }

// set begins to give the key its value, at p1.
func (s *sifting) set() {
	s.world.Call(1, func() {
		s.at(1).Change("k", caspaxos.Set{Value: []byte("long")}, func(caspaxos.Outcome) {})
	})
}

// requireStoredOnce also requires that no other key is left.
func (s *sifting) requireStoredOnce() {
	s.t.Helper()
	s.pass(aftermath)
	require.NotZero(s.t, s.calls, "no collection has begun")
	require.Equal(s.t, [3]int{1, 1, 1}, s.stored)
	for _, p := range s.world.All() {
		require.Equal(s.t, 1, s.at(p).Copies())
	}
}

func isAccept(m process.Message) bool {
	ask, ok := m.(caspaxos.Ask)
	return ok && ask.Kind == caspaxos.Accept
}

func TestANewKeyBehindBusyDisksIsStoredOnce(t *testing.T) {
	for name, fsync := range map[string][3]time.Duration{
		"all":                  {busyFsync, busyFsync, busyFsync},
		"all but the proposer": {0, busyFsync, busyFsync},
		"all but another":      {busyFsync, busyFsync, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSifting(t, 1, 2, 3)
			s.fsync = fsync
			s.set()
			s.requireStoredOnce()
		})
	}
}

func TestANewKeyThatAMereAcceptorHandsOverIsStoredOnce(t *testing.T) {
	s := newSifting(t, 1, 2)
	s.fsync = [3]time.Duration{busyFsync, busyFsync, 0}
	s.loses = func(_, to process.ID, m process.Message) bool {
		ask, ok := m.(caspaxos.Ask)
		return ok && ask.Kind == caspaxos.Prepare && to == 2 // So p2 has nothing of its own to collect.
	}
	s.set()
	s.requireStoredOnce()
}

// p3 has only the promise. Its collection also has a promise that is really abandoned.
func TestAValueAtOtherAcceptorsIsStoredOnce(t *testing.T) {
	s := newSifting(t, 1, 2, 3)
	s.loses = func(from, to process.ID, m process.Message) bool {
		_, sweeps := m.(caspaxos.Compare)
		ask, _ := m.(caspaxos.Ask)
		return sweeps || from == 1 && to == 3 && isAccept(m) && ask.Key == "k"
	}
	s.set()
	s.change(1, "abandoned", caspaxos.Read{})
	s.pass(aftermath)
	require.Equal(t, [3]int{1, 1, 0}, s.stored)
	require.Equal(t, 1, s.at(3).Copies())
	s.loses = nil
	s.requireStoredOnce()
}

func TestAKeyThatIsSetAgainWhileItsCollectorIsDownIsStoredOnce(t *testing.T) {
	s := newSifting(t, 1, 2, 3)
	s.change(3, "k", caspaxos.Set{Value: []byte("x")})
	s.change(3, "k", caspaxos.Delete{})
	s.world.Crash(3)
	s.set()
	s.pass(time.Second)
	s.loses = func(_, _ process.ID, m process.Message) bool {
		_, sweeps := m.(caspaxos.Compare)
		return sweeps
	}
	s.world.Start(3)
	s.pass(aftermath)
	s.loses = nil
	s.requireStoredOnce()
}

// p3 hears nothing of the value, and still trusts its cache.
func TestAKeyThatIsSetAgainBehindItsCollectorsBackIsStoredOnce(t *testing.T) {
	s := newSifting(t, 1, 2, 3)
	s.change(3, "k", caspaxos.Set{Value: []byte("x")})
	s.change(3, "k", caspaxos.Delete{})
	s.loses = func(from, to process.ID, m process.Message) bool {
		_, sweeps := m.(caspaxos.Compare)
		_, asks := m.(caspaxos.Ask)
		return sweeps || asks && from == 1 && to == 3
	}
	s.set()
	s.pass(aftermath)
	s.loses = nil
	s.requireStoredOnce()
}

// The value overtakes the tombstone that p3 is spreading.
func TestAKeyThatIsSetDuringItsCollectionIsStoredOnce(t *testing.T) {
	s := newSifting(t, 1, 2, 3)
	s.change(3, "k", caspaxos.Set{Value: []byte("x")})
	s.change(3, "k", caspaxos.Delete{})
	spreading := false
	s.loses = func(from, to process.ID, m process.Message) bool {
		lost := from == 3 && to != 3 && isAccept(m)
		spreading = spreading || lost
		return lost
	}
	s.until(time.Minute, func() bool { return spreading })
	s.set()
	s.until(time.Second, func() bool { return !slices.Contains(s.stored[:], 0) })
	s.loses = nil
	s.requireStoredOnce()
}

// p3 has missed the deletion, and no sweep tells it.
func TestAnOlderValueDoesNotSpareATombstone(t *testing.T) {
	s := newSifting(t, 1, 2, 3)
	s.change(1, "k", caspaxos.Set{Value: []byte("x")})
	s.loses = func(_, to process.ID, m process.Message) bool {
		_, sweeps := m.(caspaxos.Compare)
		return sweeps || to == 3 && s.calls == 0
	}
	s.change(1, "k", caspaxos.Delete{})
	s.pass(aftermath)
	for _, p := range s.world.All() {
		require.Zero(t, s.at(p).Copies())
	}
}

const (
	smallBatch   = 32
	looksAtATime = smallBatch / 16
	longAnswer   = 1 << 10
	farRoundTrip = 200 * time.Millisecond
)

// newFarMember returns a cluster with small batches and a far p3. All three processes propose.
func newFarMember(t *testing.T, acceptors ...process.ID) *sifting {
	t.Helper()
	options := caspaxos.DefaultOptions()
	options.Limits.Keys = smallBatch
	options.Limits.Batch = smallBatch
	s := newSiftingWith(t, options, acceptors, []process.ID{1, 2, 3})
	s.far = farRoundTrip / 2
	return s
}

// newDeletions returns such a cluster, in which p1 has deleted so many batches of keys.
func newDeletions(t *testing.T, batches int) *sifting {
	t.Helper()
	s := newFarMember(t, 1, 2, 3)
	s.changeKeys(1, 0, batches*smallBatch, caspaxos.Set{Value: []byte("x")})
	s.changeKeys(1, 0, batches*smallBatch, caspaxos.Delete{})
	return s
}

// changeKeys changes the keys from first up to, but without, end.
func (s *sifting) changeKeys(at process.ID, first, end int, change caspaxos.Change) {
	open := end - first
	s.world.Call(at, func() {
		for key := first; key < end; key++ {
			s.at(at).Change(strconv.Itoa(key), change, func(caspaxos.Outcome) { open-- })
		}
	})
	s.until(time.Minute, func() bool { return open == 0 })
}

// newBacklog returns such a cluster at the beginning of its third collection. No cache spares a look by then.
func newBacklog(t *testing.T) *sifting {
	t.Helper()
	s := newDeletions(t, 5)
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 2 })
	return s
}

// The prepares need only the near quorum. The sieve and the steps (a) to (d) each await p3.
func TestABacklogTakesFiveRoundTripsToAFarMemberForEachBatch(t *testing.T) {
	s := newBacklog(t)
	took := s.until(time.Minute, func() bool { return s.at(1).Collected() == 3 })
	require.EqualValues(t, 5, took/farRoundTrip)
	require.Equal(t, 2*smallBatch, s.at(3).Copies())
}

// Each collection restarts the write, which needs two round trips. Only the call and step (b) await p3.
func TestABacklogLeavesAFarMereProposerTheTimeForAWrite(t *testing.T) {
	const batches = 10
	s := newFarMember(t, 1, 2)
	s.changeKeys(1, 0, batches*smallBatch, caspaxos.Set{Value: []byte("x")})
	s.changeKeys(1, 0, batches*smallBatch, caspaxos.Delete{})
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 2 })
	s.change(3, "k", caspaxos.Set{Value: []byte("x")})
	require.EqualValues(t, 3, s.at(1).Collected())
}

func TestAFullSieveLeavesRoomForReads(t *testing.T) {
	s := newBacklog(t)
	begun := s.world.Now()
	s.read(1, "k")
	require.Zero(t, (s.world.Now()-begun)/s.far, "the read has waited for the looks at p3")
}

// mostLongAnswers passes the aftermath without sweeps. It returns the most looks of p1 that p3 has answered
// with a long value within one round trip.
func (s *sifting) mostLongAnswers() (most int) {
	answered := map[uint64]bool{}
	var recent []time.Duration // The times of the answers in the last round trip.
	s.loses = func(from, to process.ID, m process.Message) bool {
		seen, _ := m.(caspaxos.Seen)
		if from == 3 && to == 1 && len(seen.Value) > longAnswer && !answered[seen.Number] {
			answered[seen.Number] = true
			now := s.world.Now()
			recent = slices.DeleteFunc(recent, func(at time.Duration) bool { return now-at >= farRoundTrip })
			recent = append(recent, now)
			most = max(most, len(recent))
		}
		_, sweeps := m.(caspaxos.Compare)
		return sweeps
	}
	s.pass(aftermath)
	return most
}

// p1 returns with the tombstones of keys that have got values. These are in its second batch, which has
// a Glance. Some short values precede the long ones.
func TestTheSieveAsksForFewLongValuesAtATime(t *testing.T) {
	for _, short := range []int{0, smallBatch / 4} {
		s := newDeletions(t, 2)
		s.pass(s.far) // The tombstones are durable.
		s.world.Crash(1)
		s.changeKeys(2, smallBatch, smallBatch+short, caspaxos.Set{Value: []byte("x")})
		s.changeKeys(2, smallBatch+short, 2*smallBatch, caspaxos.Set{Value: make([]byte, longAnswer)})
		s.restart(2)
		s.world.Start(1)
		require.Equal(t, looksAtATime, s.mostLongAnswers(), "after %d short values", short)
	}
}

// p3 has missed the deletion of long values. So each newest state is short, and each answer of p3 is long.
func TestTheSieveAsksForFewOutdatedValuesAtATime(t *testing.T) {
	s := newFarMember(t, 1, 2, 3)
	s.changeKeys(1, 0, 2*smallBatch, caspaxos.Set{Value: make([]byte, longAnswer)})
	s.pass(farRoundTrip)
	s.world.Crash(3)
	s.changeKeys(1, 0, 2*smallBatch, caspaxos.Delete{})
	s.restart(1)
	s.world.Start(3)
	require.Equal(t, looksAtATime, s.mostLongAnswers())
	require.Zero(t, s.at(3).Copies())
}

// restart makes a process forget its caches, and the messages that it still sends.
func (s *sifting) restart(p process.ID) {
	s.pass(farRoundTrip)
	s.world.Crash(p)
	s.world.Start(p)
}
