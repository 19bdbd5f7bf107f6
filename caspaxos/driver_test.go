package caspaxos_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// hang is the time of an fsync on a disk that hangs.
const hang = time.Minute

// abandonRemoval lets p1 crash while it removes a member. The only other proposer is p2, whose disk hangs
// from then on.
func abandonRemoval(t *testing.T, removed process.ID) *sifting {
	t.Helper()
	s := newSifting(t, 1, 2)
	s.world.Call(1, func() {
		s.at(1).Edit(caspaxos.Edit{Remove: []process.ID{removed}}, func(caspaxos.Status) {})
	})
	s.until(time.Second, func() bool { return len(s.at(2).Configuration().Target) > 0 })
	s.world.Crash(1)
	s.fsync[1] = hang
	return s
}

func TestAProcessTakesAChangeOverOnlyWithAWorkingDisk(t *testing.T) {
	s := abandonRemoval(t, 1)
	before := s.puts[1]
	s.pass(hang / 2)
	require.Equal(t, before+1, s.puts[1], "one record waits for the disk")
	require.Equal(t, caspaxos.PhaseIdle, s.at(2).MembershipPhase())
	s.fsync[1] = 0
	s.until(2*hang, func() bool { return len(s.at(2).Configuration().Target) == 0 })
	require.Equal(t, []process.ID{2, 3}, s.at(2).Configuration().Acceptors())
}

// p1 returns and drives again while p2 waits for the fsync of its takeover.
func TestAProcessTakesNoChangeOverThatHasFoundADriverMeanwhile(t *testing.T) {
	s := abandonRemoval(t, 3)
	s.pass(hang / 2)
	s.fsync[1] = 0
	s.world.Start(1)
	s.until(2*hang, func() bool {
		require.Equal(t, caspaxos.PhaseIdle, s.at(2).MembershipPhase())
		return len(s.at(2).Configuration().Target) == 0
	})
}
