package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// asks reports whether a RENEW makes the part broadcast an ask.
func (w *working) asks() bool {
	before := w.part.tob.Waiting()
	w.part.Receive(2, Renew{anyCut})
	return w.part.tob.Waiting() > before
}

// renews reports whether the part sends RENEW in the next interval.
func (w *working) renews() bool {
	w.tick()
	return receivers[Renew](w) != nil
}

func (w *working) vouched(cut register.Instance, by ...process.ID) {
	for _, id := range by {
		w.part.Receive(id, Vouch{[]state.Proof{proofOf(cut, "a")}})
	}
}

func TestAReplicaAsksOnceForEachCut(t *testing.T) {
	w := newWaryWorking()
	w.progress.Cut, w.progress.Held = 1, true
	require.False(t, w.asks(), "the applier waits at the last cut")
	w.progress.Held, w.part.started = false, func() {}
	require.False(t, w.asks(), "the part has not started")
	w.part.started, w.part.tob.Limits.Pending = nil, 0
	require.False(t, w.asks(), "the broadcast rejects the ask")
	w.part.tob.Limits.Pending = 9
	require.True(t, w.asks())
	require.False(t, w.asks(), "the ask is in flight")
	ask := tob.Broadcast{Client: tob.Client{Process: 1, Incarnation: 1, Born: 8}, Sequence: 1}
	w.part.tob.Receive(4, tob.Decision{Instance: 8, Value: tob.AppendFrame(nil, ask)})
	w.part.tob.Launch()
	require.Zero(t, w.part.tob.Waiting())
	require.False(t, w.asks(), "the ask is delivered")
}

func TestACutIsDueOnceTheHistoryHasGrownAndNoWorkIsLeft(t *testing.T) {
	w := newWaryWorking()
	w.part.byzantine.imaged, w.progress.Bytes = 100, 100+4*AskBytes-1
	require.False(t, w.renews())
	w.progress.Bytes++
	w.part.busy = true
	require.False(t, w.renews())
	w.part.busy, w.part.pause = false, pause{2, 2}
	require.False(t, w.renews())
	require.True(t, w.renews())
}

func TestTruncateReplacesAnImageThatIsNotCertifiedAfterTheSilence(t *testing.T) {
	for certified, replaces := range map[register.Instance]bool{1: true, 5: false} {
		w := newWaryWorking()
		w.part.byzantine.certified = certified
		w.part.Truncate(5)
		for range 3 {
			require.False(t, w.renews())
		}
		require.Equal(t, replaces, w.renews())
	}
}

// Liars could otherwise keep a replica writing images.
func TestAReplicaRestsEightTimesAsLongAsItWrites(t *testing.T) {
	w := newWaryWorking()
	w.progress.Cut, w.progress.Held = 8, true
	w.part.Held()
	require.Contains(t, w.take(), "snapshot")
	w.tick()
	w.tick()
	w.progress.Held = false
	w.written()
	for range w.part.timeout + 2*8 {
		require.False(t, w.asks())
		w.tick()
	}
	require.True(t, w.asks())
}

func TestAReplicaPassesACutThatItHasOrThatACorrectPeerHasLeftBehind(t *testing.T) {
	for _, row := range []struct {
		own, peers register.Instance
		want       string
	}{{5, 8, "snapshot"}, {8, 8, "pass"}, {5, 9, "pass"}} {
		w := newWaryWorking()
		w.images[0].Next, w.progress.Cut, w.progress.Held = row.own, 8, true
		w.vouched(row.peers, 2, 3)
		w.part.Held()
		require.Equal(t, row.want, w.take()[0], row)
	}
}

func TestAnImageIsCertifiedOnceAllButTheLiarsHaveItOrANewerOne(t *testing.T) {
	for cut, certified := range map[register.Instance]register.Instance{4: 1, 5: 5, 6: 5} {
		w := newWaryWorking()
		w.part.byzantine.proofs = []state.Proof{proofOf(5, "a")}
		w.vouched(cut, 2, 3)
		w.tick()
		require.Equal(t, certified, w.part.byzantine.certified, cut)
	}
}

func TestAnOlderImageIsProvenBehindTheNewest(t *testing.T) {
	w := newWaryWorking()
	w.images, w.part.byzantine.proofs = append(w.images, state.Base{Next: 8}), []state.Proof{proofOf(8, "a")}
	w.tick()
	require.Equal(t, []string{"prove 5"}, w.take())
}

func TestAReplicaWantsItsImageUntilItHasCaughtUp(t *testing.T) {
	ahead := Report{First: 1, Next: 20}
	for name, reason := range map[string]func(w *working){
		"none":                    func(w *working) { w.hear(ahead, 2) },
		"a correct peer is ahead": func(w *working) { w.hear(ahead, 2, 3) },
		"it is busy":              func(w *working) { w.part.busy = true },
		"it has no state":         func(w *working) { w.progress.Next, w.images = 1, nil },
	} {
		w := newWaryWorking()
		w.part.byzantine.seeking.image = 5
		reason(w)
		w.tick()
		require.Equal(t, name != "none", receivers[Want](w) != nil, name)
	}
}

func TestALiarAloneDoesNotUseUpTheTimeForPulling(t *testing.T) {
	w, gone := newWaryWorking(), Report{First: 9, Next: 20}
	for range 9 {
		w.hear(gone, 2)
		w.tick()
	}
	w.hear(gone, 2, 3)
	require.False(t, w.part.Lacks())
}

func TestAReplicaWithTheImageThatItNeedsAsksForNoOther(t *testing.T) {
	w := newWaryWorking()
	w.progress.Next, w.part.syncing = 1, true // The restore waits.
	require.False(t, w.renews())
}

func TestARoundOfFetchesEndsWithAFailureForEachPeer(t *testing.T) {
	w := newWaryWorking()
	w.progress.Next, w.images = 1, nil
	w.vouched(8, 2, 3)
	for range 7 {
		w.hear(Report{}, 2, 3)
		w.tick()
		w.fetched(false)
	}
	require.Equal(t, []int{0, 0, 0, 1, 1, 1, 2}, w.rounds)
}

func TestALoanFollowsTheWantAndEndsWithItsTerm(t *testing.T) {
	w := newWaryWorking()
	w.images = append(w.images, state.Base{Next: 8})
	w.part.byzantine.proofs, w.part.keeping.asked = []state.Proof{proofOf(5, "a"), proofOf(8, "a")}, 8
	lent := func() register.Instance { return w.part.peer(2).loan.image.Next }
	w.part.Receive(2, Want{5})
	w.progress.Bytes = 1
	for range 9 {
		w.part.Receive(2, Want{8})
		w.tick()
		require.EqualValues(t, 8, lent())
	}
	w.progress.Bytes += loanFactor * 4 * AskBytes
	w.tick()
	require.Zero(t, lent())
}

// A liar may name any command.
func TestADifferenceIsExactOnlyIfACorrectPeerShowsItsCommand(t *testing.T) {
	shown := func(l register.Instance, exact bool) comparison {
		return comparison{differs: 1, at: tob.Position{Instance: l}, exact: exact, told: true}
	}
	for name, second := range map[string]comparison{
		"exact": shown(6, true), "earlier": shown(5, true), "vague": shown(6, false), "unknown": {differs: 1},
	} {
		p, _ := newWaryPart()
		p.peer(2).sums, p.peer(3).sums = shown(6, true), second
		var e DiffersError
		require.Equal(t, name != "unknown", p.locateAmongLiars(&e), name)
		require.Equal(t, name == "exact", e.Exact, name)
	}
}
