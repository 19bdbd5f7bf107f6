package replica

import (
	"crypto/sha256"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// standing is a Worker and a Notary that stay at one progress, and note what the part asks of them.
type standing struct {
	Worker
	Notary
	progress state.Progress
	sources  []process.ID
	rounds   []int
	disputes []DisputeError
}

func (s *standing) Look(see func(*state.Trail)) { see(&state.Trail{Progress: s.progress}) }
func (*standing) Newest() state.Base            { return state.Base{} }
func (s *standing) Disputes(e *DisputeError)    { s.disputes = append(s.disputes, *e) }

func (s *standing) FetchProven(from process.ID, _ state.Proof, round int, _ func(bool)) {
	s.sources, s.rounds = append(s.sources, from), append(s.rounds, round)
}

// newPart makes p1 with the history from 5 to below 8, all of it applied. Its peers p2 to p4 are up.
func newPart() (*Part, *standing) {
	s := &standing{progress: state.Progress{Next: 8}}
	p := &Part{net: fake.NewNet[Message](1, 4), worker: s, timeout: 3, silence: 4, tob: &tob.TOB{}}
	p.tob.History = &fake.History{First: 5, Batches: make([]register.Value, 3)}
	for id := process.ID(2); id <= 4; id++ {
		p.peers = append(p.peers, &peer{id: id, up: 1})
	}
	return p, s
}

func newWaryPart() (*Part, *standing) {
	p, s := newPart()
	p.byzantine = &byzantine{notary: s, liars: 1, certified: 1}
	return p, s
}

func proofOf(cut register.Instance, letter string) state.Proof {
	return state.Proof{Image: state.Base{Next: cut}, Digest: strings.Repeat(letter, sha256.Size)}
}

// A removed process may have the only state that the history continues.
func TestOnlyAStateWithinItsHistoryCounts(t *testing.T) {
	p, s := newPart()
	require.True(t, p.hasState(1, 8))
	require.False(t, p.hasState(1, 9))
	s.progress.Next = 4
	require.False(t, p.hasState(1, 8), "the history does not reach back to the state")
	p.worker = nil
	require.False(t, p.hasState(1, 0))

	q := p.peer(2)
	q.reaches = 8
	require.True(t, p.hasState(2, 8))
	require.False(t, p.hasState(2, 9))
	require.False(t, p.hasState(9, 8), "a stranger")
	p.Restarted(2)
	p.Restarted(9)
	require.False(t, p.hasState(2, 8), "its state may be gone")
	q.reaches, q.up = 8, 0
	require.False(t, p.hasState(2, 8), "it is down")
}

func TestAnImageNeedsMoreVouchersThanLiars(t *testing.T) {
	p, _ := newWaryPart()
	old, newer, lie := proofOf(10, "a"), proofOf(20, "b"), proofOf(30, "c")
	p.peer(2).vouched = []state.Proof{old, newer, lie}
	p.peer(3).vouched = []state.Proof{old, newer, proofOf(30, "d")}
	p.peer(4).vouched = []state.Proof{old}
	for _, least := range []register.Instance{1, 20} {
		proof, sources := p.confirmed(least)
		require.Equal(t, newer, proof)
		require.Equal(t, []process.ID{2, 3}, sources)
	}
	_, sources := p.confirmed(21)
	require.Empty(t, sources)

	p.peer(3).up = 0
	proof, sources := p.confirmed(1)
	require.Equal(t, old, proof, "a peer that is down lends no history")
	require.Equal(t, []process.ID{2, 4}, sources)
}

func TestTheSourcesOfAnImageTakeTurns(t *testing.T) {
	p, s := newWaryPart()
	p.fetchProven(9)
	require.Empty(t, s.sources)
	p.peer(2).vouched, p.peer(4).vouched = []state.Proof{proofOf(10, "a")}, []state.Proof{proofOf(10, "a")}
	for _, failures := range []int{0, 2, 6} {
		p.byzantine.seeking.failures = failures
		p.fetchProven(9)
	}
	require.Equal(t, []process.ID{2, 4, 2}, s.sources)
	require.Equal(t, []int{0, 0, 2}, s.rounds)
}

func TestAVouchOfNoCorrectReplicaIsUnsound(t *testing.T) {
	var most []state.Proof
	for cut := range register.Instance(maxImages) {
		most = append(most, proofOf(cut+1, "a"))
	}
	require.True(t, Vouch{most}.sound())
	require.False(t, Vouch{append(most, proofOf(9, "a"))}.sound())
	require.False(t, Vouch{[]state.Proof{proofOf(2, "a"), proofOf(2, "b")}}.sound())
	require.False(t, Vouch{[]state.Proof{proofOf(2, "")}}.sound())
}

// A liar may claim a history and never send it, or deny one.
func TestAmongLiarsAnInstanceIsDroppedOnlyAfterATimeOut(t *testing.T) {
	gone, kept, level := Report{First: 9, Next: 20}, Report{First: 8, Next: 20}, Report{First: 9, Next: 8}
	for name, row := range map[string]struct {
		reports [3]Report
		down    process.ID
		dropped bool
	}{
		"two have dropped it":    {[3]Report{gone, gone, level}, 0, true},
		"one claims to keep it":  {[3]Report{gone, kept, level}, 0, true},
		"all that are ahead do":  {[3]Report{kept, kept, level}, 0, false},
		"only a liar is ahead":   {[3]Report{gone, level, level}, 0, false},
		"the second one is down": {[3]Report{gone, gone, level}, 3, false},
	} {
		p, _ := newWaryPart()
		for i, q := range p.peers {
			if q.report = row.reports[i]; q.id == row.down {
				q.up = 0
			}
		}
		for range 1 + p.timeout {
			require.False(t, p.Lacks(), name)
			p.seek(p.view())
		}
		require.Equal(t, row.dropped, p.Lacks(), name)
		require.False(t, p.dropped(7), name)
	}
}

func TestAnInstanceIsDroppedIfNoPeerThatIsAheadKeepsIt(t *testing.T) {
	p, _ := newPart()
	p.peer(2).report = Report{First: 9, Next: 20}
	p.peer(3).report = Report{First: 1, Next: 8}
	p.peer(4).report = Report{First: 8, Next: 20}
	require.False(t, p.Lacks())
	p.peer(4).up = 0
	require.True(t, p.Lacks())
}

func TestOnlyAPeerThatAppliesLendsAnImage(t *testing.T) {
	p, _ := newPart()
	able := Report{First: 5, Applied: 9}
	require.True(t, p.lends(&peer{up: 1, report: able}, 9))
	require.False(t, p.lends(&peer{up: 1, report: able}, 10))
	require.False(t, p.lends(&peer{report: able}, 9))
	require.False(t, p.lends(&peer{up: 1, stuck: p.silence, report: able}, 9))
}

func TestADisputeIsCertainOnlyWithMoreDissentersThanLiars(t *testing.T) {
	p, s := newWaryPart()
	own, other := []state.Proof{proofOf(8, "a")}, []state.Proof{proofOf(8, "b")}
	p.byzantine.proofs = own
	round := func(second, third, fourth []state.Proof) int {
		p.peer(2).vouched, p.peer(3).vouched, p.peer(4).vouched = second, third, fourth
		p.findDispute(p.view())
		return len(s.disputes)
	}
	require.Zero(t, round(other, own, nil))
	require.Equal(t, 1, round(other, other, nil))
	require.Equal(t, DisputeError{8, []process.ID{2, 3, 1}, true}, s.disputes[0])
	round(own, nil, nil)
	require.Equal(t, 1, round(other, other, nil), "it is told once")
	round(own, own, other)
	require.Equal(t, 2, round(other, other, nil), "the replicas have agreed in between")
}

func TestAReplicaThatWaitsReportsDifferentImagesOfItsPeers(t *testing.T) {
	p, s := newWaryPart()
	s.progress.Next = 1
	p.peer(2).vouched = []state.Proof{proofOf(4, "a"), proofOf(5, "a")}
	p.peer(3).vouched = []state.Proof{proofOf(4, "b"), proofOf(5, "b")}
	for range p.silence {
		require.Empty(t, s.disputes)
		p.findDispute(p.view())
	}
	require.Equal(t, []DisputeError{{Cut: 5, Processes: []process.ID{2, 3}}}, s.disputes)
	p.peer(3).up = 0
	require.Nil(t, p.disputeOfPeers(5), "one peer differs from no other")
	p.peer(3).vouched, p.peer(4).vouched = nil, p.peer(2).vouched
	require.Nil(t, p.disputeOfPeers(5), "the image is confirmed")
}

func TestALoanLastsWhileItsPeerMakesProgress(t *testing.T) {
	l := loan{from: 5, image: state.Base{Next: 5, Size: 10}, left: 1}
	renews := func(before, now Report) bool {
		l.left = 1
		l.extend(before, now, 9)
		return l.left == 9
	}
	require.False(t, renews(Report{}, Report{}))
	require.True(t, renews(Report{}, Report{Fetched: maxFailures * 10}))
	require.False(t, renews(Report{}, Report{Fetched: 1}), "a full disk would hold the history for ever")
	require.True(t, renews(Report{}, Report{Next: 7}))
	require.EqualValues(t, 7, l.needs(Report{Next: 7}))

	l.least = 9
	require.False(t, renews(Report{}, Report{Next: 7}))
	require.EqualValues(t, 5, l.needs(Report{Next: 7}), "the new image is not lent yet")
}
