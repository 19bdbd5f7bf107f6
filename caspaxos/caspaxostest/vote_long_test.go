//go:build long

package caspaxostest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/process"
	"paxon/seasons"
)

// atEachStep adds p5 to three founders, and to four. It interrupts the change after each millisecond in turn.
func atEachStep(t *testing.T, f Factory, interrupt func(s *stage, adding *reconfiguration)) {
	t.Helper()
	for _, founders := range [][]process.ID{ids(1, 2, 3), ids(1, 2, 3, 4)} {
		ended := false
		for after := time.Duration(0); !ended; after += time.Millisecond {
			story := script{name: fmt.Sprint(founders, " after ", after), processes: 5}
			story.adjust = func(p *plan) { p.initial = caspaxos.Initial(founders) }
			story.tell = func(s *stage) {
				s.do(1, keys.Set)
				adding := s.beginReconfigure(1, members(slices.Concat(founders, ids(5))...))
				s.pass(after)
				ended = adding.ended
				interrupt(s, adding)
			}
			requireHolds(t, story, f)
		}
	}
}

func TestAnEmptiedNewcomerVotesOnlyAfterItsOwnCopy(t *testing.T) {
	outcomes := map[bool]int{}
	atEachStep(t, Ours, func(s *stage, _ *reconfiguration) {
		s.empty(5)
		emptied := s.part(5).(*caspaxos.Process)
		votes := func() bool { return slices.Contains(emptied.Configuration().Acceptors(), 5) }
		copied := false
		s.holdIf(func(m sent) bool {
			copied = copied || is[caspaxos.Caught](m.body) && !votes()
			return false
		})
		s.await(Membership, func() bool { return votes() || emptied.Unearned() != 0 }, "a vote for p5")
		s.demand(Membership, copied || !votes(), "p5 not to vote without a copy")
		outcomes[votes()]++

		s.reconfigure(2, members(1, 2, 3))
		s.reconfigure(2, members(1, 2, 3, 5))
		s.awaitEpoch(5, s.newest().Epoch)
		s.do(5, keys.Read)
	})
	require.Len(t, outcomes, 2, "p5 copies again after an early loss, and refuses after a late one")
}

// joinedAtOnce stores what released builds do: they set Joined when the copy begins.
type joinedAtOnce struct{ process.Store }

func (j joinedAtOnce) Put(space process.Space, key uint64, r process.Record, done func()) {
	if standing, ok := r.(caspaxos.Standing); ok && len(standing.Configuration.Learners) > 0 {
		standing.Joined = standing.Configuration.Learners[0].Since
		r = standing
	}
	j.Store.Put(space, key, r, done)
}

func TestANewcomerThatRestartsGetsItsVote(t *testing.T) {
	upgraded := func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		if h.Net.Self() == 5 && h.Incarnation == 1 {
			h.Store = joinedAtOnce{h.Store}
		}
		return Ours(h, o, s)
	}
	for _, f := range []Factory{Ours, upgraded} {
		atEachStep(t, f, func(s *stage, adding *reconfiguration) {
			s.restart(5)
			s.finishReconfigure(adding, caspaxos.Done)
			s.awaitEpoch(5, s.newest().Epoch)
			s.do(5, keys.Read)
		})
	}
}
