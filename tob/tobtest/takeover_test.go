package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/raft"
	"paxon/sim"
)

type raftNet = retransmit.Net[raft.Message]

// raftWith is Raft whose server gets another store or network.
func raftWith(t *testing.T, change func(h *seasons.Host, net *raftNet)) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(raft.Season())
	require.NoError(t, err)
	part, is := v.Own[0].(seasons.OwnPart[raft.Message])
	require.True(t, is)
	sound := part.New
	part.New = func(h seasons.Host, net raftNet) seasons.Receiver[raft.Message] {
		change(&h, &net)
		return sound(h, net)
	}
	v.Own = []seasons.Own{part}
	return v
}

func unchanged(*seasons.Host, *raftNet) {}

// carelessVoter is a store that leaves it to put how a rival's term is stored. It stores each compaction.
// Without that, a restart would also lose the log, and the old leader could not count on this voter.
type carelessVoter struct {
	process.Store
	self process.ID
	base *register.Instance // That of the last state.
	put  func(store func(done func()), done func())
}

func (s carelessVoter) Put(space process.Space, key uint64, r process.Record, done func()) {
	store := func(done func()) { s.Store.Put(space, key, r, done) }
	state, isState := r.(raft.State)
	compacts := isState && state.Base != *s.base
	if compacts {
		*s.base = state.Base
	}
	if compacts || state.Voted == s.self || state.Term < 2 {
		store(done)
		return
	}
	s.put(store, done)
}

// neverStores keeps a rival's term only in memory.
func neverStores(h *seasons.Host, net *raftNet) {
	put := func(_ func(func()), done func()) { done() }
	h.Store = carelessVoter{h.Store, (*net).Self(), new(register.Instance), put}
}

// answersEarly stores it, but does not wait for the disk.
func answersEarly(h *seasons.Host, net *raftNet) {
	put := func(store func(func()), done func()) {
		store(func() {})
		done()
	}
	h.Store = carelessVoter{h.Store, (*net).Self(), new(register.Instance), put}
}

// reticent drops each refusal that names an index. So a follower tells its term only when it is asked.
type reticent struct{ raftNet }

func (n reticent) Send(to process.ID, m raft.Message) {
	if a, is := m.(raft.Appended); !is || a.OK || a.Index == 0 {
		n.raftNet.Send(to, m)
	}
}

func keepsItsTerm(_ *seasons.Host, net *raftNet) { *net = reticent{*net} }

// firstFailure is the first failure among the takeovers with one ending.
func firstFailure(v seasons.Variant, a conformance.Assumptions, then ending) *conformance.Failure {
	for answer, reached := 1, true; reached && answer <= mostAnswers; answer++ {
		var f *conformance.Failure
		f, reached = takeover{answer, then}.run(configure(v, a), itself, a)
		if f != nil {
			return f
		}
	}
	return nil
}

func TestEachEndingOfATakeoverFindsItsMistake(t *testing.T) {
	lost := []string{raft.LeaderCompleteness, sim.ConsensusAgreement}
	for _, c := range []struct {
		then    ending
		mistake func(*seasons.Host, *raftNet)
		breaks  []string
	}{
		{restarts, neverStores, lost},
		{forgets, answersEarly, lost},
		{dies, keepsItsTerm, []string{Agreement}},
	} {
		for _, processes := range []int{3, 5} {
			sound := raftWith(t, unchanged)
			a := Assumed(sound, processes)
			require.Nil(t, firstFailure(sound, a, c.then))
			found := firstFailure(raftWith(t, c.mistake), a, c.then)
			require.NotNil(t, found, "%s, with %d processes", c.then, processes)
			require.Contains(t, c.breaks, found.Property)
		}
	}
}

func TestTakeoversHaveOnlyTheCrashesThatAreAssumed(t *testing.T) {
	v := raftWith(t, neverStores)
	a := Assumed(v, 5)
	a.Crashes = 2
	require.NotNil(t, firstFailure(v, a, restarts))
	a.Crashes = 1
	require.Nil(t, firstFailure(v, a, restarts))
	a.Crashes, a.Recovers = 2, false
	require.Nil(t, firstFailure(v, a, restarts))
}
