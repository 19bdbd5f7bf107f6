package caspaxos_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// p3 sets the last key of the batch again. The Glance finds only a promise there, which is not durable yet.
func TestAKeyThatIsSetAgainDuringAGlanceIsStoredOnce(t *testing.T) {
	s := newBacklog(t)
	s.fsync[2] = farRoundTrip
	s.changeKeys(3, 3*smallBatch-1, 3*smallBatch, caspaxos.Set{Value: []byte("long")})
	s.requireStoredOnce()
}

// p1 returns with two batches of tombstones. Only the Glance shows that the last key has got a value.
func TestAValueInALargeBatchIsStoredOnce(t *testing.T) {
	s := newDeletions(t, 2)
	s.pass(s.far) // The tombstones are durable.
	s.world.Crash(1)
	s.changeKeys(2, 2*smallBatch-1, 2*smallBatch, caspaxos.Set{Value: []byte("long")})
	s.restart(2)
	s.loses = func(_, _ process.ID, m process.Message) bool {
		_, sweeps := m.(caspaxos.Compare)
		return sweeps
	}
	s.world.Start(1)
	s.pass(aftermath)
	s.loses = nil
	s.requireStoredOnce()
}

// The answers of p3 are missing, as those of an earlier build. A late one to another Glance clears no key.
func TestAnUnansweredGlanceCostsARoundTripForEachGroupOfLooks(t *testing.T) {
	s := newDeletions(t, 5)
	var earlier []caspaxos.Glanced
	s.loses = func(from, to process.ID, m process.Message) bool {
		glanced, is := m.(caspaxos.Glanced)
		lost := is && from == 3 && to == 1
		if lost {
			earlier = append(earlier, glanced)
		}
		return lost
	}
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 2 })
	require.Len(t, earlier, 1)
	s.world.Call(1, func() { s.at(1).CASPaxos.Receive(3, earlier[0]) })
	took := s.until(time.Minute, func() bool { return s.at(1).Collected() == 3 })
	require.EqualValues(t, smallBatch/looksAtATime+4, took/farRoundTrip)
	require.Equal(t, 2*smallBatch, s.at(3).Copies())
}

func TestAGlanceOfAnotherEpochGetsNoAnswer(t *testing.T) {
	s := newFarMember(t, 1, 2, 3)
	var answered []uint64
	s.loses = func(_, _ process.ID, m process.Message) bool {
		if glanced, is := m.(caspaxos.Glanced); is {
			answered = append(answered, glanced.Number)
		}
		return false
	}
	epoch := s.at(2).Configuration().Epoch
	s.world.Call(2, func() {
		s.at(2).CASPaxos.Receive(1, caspaxos.Glance{Number: 1, Epoch: epoch + 1})
		s.at(2).CASPaxos.Receive(1, caspaxos.Glance{Number: 2, Epoch: epoch})
	})
	s.pass(farRoundTrip)
	require.Equal(t, []uint64{2}, answered)
}

// p1 has no cache after its restart. But other processes may begin to collect the same keys now.
func TestAFirstCollectionHasNoGlance(t *testing.T) {
	s := newDeletions(t, 2)
	s.restart(1)
	s.until(time.Minute, func() bool { return s.at(3).Copies() == smallBatch })
	require.Zero(t, s.glances)
	s.until(time.Minute, func() bool { return s.at(3).Copies() == 0 })
	require.NotZero(t, s.glances)
}

func TestFewKeysAfterABacklogGetACallAndNoGlance(t *testing.T) {
	s := newFarMember(t, 1, 2, 3)
	s.changeKeys(1, 0, smallBatch+looksAtATime, caspaxos.Set{Value: []byte("x")})
	s.changeKeys(1, 0, smallBatch+looksAtATime, caspaxos.Delete{})
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 1 })
	took := s.until(time.Minute, func() bool { return s.at(1).Collected() == 2 })
	require.EqualValues(t, 6, took/farRoundTrip, "the call, the sieve, and the steps (a) to (d)")
	require.Zero(t, s.glances)
}

// The process that hands keys over may have asked another proposer before.
func TestKeysThatAreHandedOverGetNoGlance(t *testing.T) {
	s := newDeletions(t, 2)
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 2 })
	s.glances = 0
	m := caspaxos.Collect{Epoch: s.at(1).Configuration().Epoch, Keys: []string{"a", "b", "c"}}
	require.Greater(t, len(m.Keys), looksAtATime)
	s.world.Call(1, func() { s.at(1).CASPaxos.Receive(2, m) })
	s.until(time.Minute, func() bool { return s.at(1).Collected() == 3 })
	require.Zero(t, s.glances)
}
