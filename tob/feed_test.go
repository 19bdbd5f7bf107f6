package tob_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// piped is an end whose links are pipes. An UPDATE has one batch.
type piped struct {
	*end
	probes map[process.ID]uint64 // How many each process has got.
}

func newPiped(t *testing.T, instances int) *piped {
	t.Helper()
	e := newEnd(t, func(l *tob.Limits) { l.Update, l.Window, l.Ahead = 1, 4, 8 })
	p := &piped{e, map[process.ID]uint64{}}
	p.links.Order(func(process.ID) bool { return true })
	p.deliverMore(instances)
	return p
}

func (p *piped) deliverMore(instances int) {
	for range instances {
		p.learn(p.Next(), batch(stranger(0), uint64(p.Next()), "a"))
	}
}

// out completes all reads of the history, and returns the messages that were sent, without the probes.
func (p *piped) out() (all []string) {
	for p.history.Serve() > 0 {
	}
	for _, s := range p.links.Take() {
		if s.Message == nil {
			p.probes[s.To]++
		} else {
			all = append(all, fmt.Sprint(s.To, " ", s.Message))
		}
	}
	return all
}

// echo answers the last probe to p3.
func (p *piped) echo() {
	p.links.Receive(3, retransmit.Packet{From: 1, To: 1, Seq: 2*p.probes[3] + 1})
}

// beats is so many heartbeats of a process, and returns what they have caused.
func (p *piped) beats(count int, from process.ID, next uint64) []string {
	for range count {
		p.heard(from, next)
	}
	return p.out()
}

// write sends a WRITE to p3.
func (p *piped) write(l register.Instance) retransmit.Ticket {
	return p.links.SSend(3, register.Write{Instance: l})
}

func TestAFeedSendsEachInstanceOnce(t *testing.T) {
	p := newPiped(t, 34)
	p.Receive(3, tob.Pull{Next: 1})
	require.Len(t, p.out(), 32, "the UPDATEs that may be in flight")
	p.Receive(3, tob.Pull{Next: 1})
	require.Empty(t, p.beats(5, 3, 1), "they are on their way")
	p.Receive(3, tob.Pull{Next: 2})
	require.Equal(t, []string{"p3 UPDATE(L33+1,next=L35)"}, p.out())
	p.Receive(3, tob.Pull{Next: 9})
	require.Equal(t, []string{"p3 UPDATE(L34+1,next=L35)"}, p.out())
	p.deliverMore(1)
	p.Receive(3, tob.Pull{Next: 34})
	require.Empty(t, p.out(), "WRITEs and DECISIONs have followed the feed")
}

func TestAFeedBeginsAgainAfterALoss(t *testing.T) {
	p := newPiped(t, 2)
	p.Receive(3, tob.Pull{Next: 1})
	require.Len(t, p.out(), 2)
	p.Receive(3, tob.Pull{Next: 2})
	p.Receive(3, tob.Pull{Next: 2})
	require.Empty(t, p.out())
	p.echo()
	p.Receive(3, tob.Pull{Next: 2})
	require.Equal(t, []string{"p3 UPDATE(L2+1,next=L3)"}, p.out())
}

func TestWritesFollowTheFeed(t *testing.T) {
	p := newPiped(t, 1)
	p.lead(1)
	p.broadcast("b")
	p.broadcast("c")
	p.broadcast("d")
	p.out()
	p.Receive(3, tob.Pull{Next: 1})
	p.links.Cancel(p.write(2))
	p.decide(p.consensus.proposals[0])
	p.write(3)
	p.decide(p.consensus.proposals[2])
	require.Equal(t, []string{
		"p2 DECISION(L2,1.p1.1)", "p2 DECISION(L4,1.p1.1)",
		"p3 UPDATE(L1+1,next=L3)",
		fmt.Sprint("p3 ", register.Write{Instance: 3}), "p3 DECISION(L4,0,9 bytes)",
		"p3 UPDATE(L2+1,next=L3)",
	}, p.out())
	p.decide(p.consensus.proposals[1])
	require.Contains(t, p.out(), "p3 DECISION(L3,1.p1.1,9 bytes)", "its first WRITE has preceded the feed")
	p.broadcast("e")
	p.decide(p.consensus.last())
	require.Contains(t, p.out(), "p3 DECISION(L5,1.p1.1)")
}

// The receiver may be needed for a quorum.
func TestNoWriteIsHeldForEver(t *testing.T) {
	for name, happen := range map[string]func(p *piped){
		"the UPDATEs are lost":  func(p *piped) { p.beats(1, 3, 1); p.echo(); p.heard(3, 1) },
		"it has another source": func(p *piped) { p.heard(3, 33) },
		"it restarts":           func(p *piped) { p.Restarted(3) },
		"the history is gone":   func(p *piped) { p.Receive(3, tob.Pull{Next: 2}); p.history.Truncate(39) },
		"it has all":            func(p *piped) { p.Receive(3, tob.Pull{Next: 41}) },
	} {
		t.Run(name, func(t *testing.T) {
			p := newPiped(t, 40)
			p.Receive(3, tob.Pull{Next: 1})
			p.out()
			p.write(41)
			require.Empty(t, p.out())
			happen(p)
			require.Equal(t, []string{fmt.Sprint("p3 ", register.Write{Instance: 41})}, p.out())
		})
	}
}

func TestABaseIsSentOnceWhileItIsOnItsWay(t *testing.T) {
	p := newPiped(t, 1)
	p.Receive(3, tob.PullBase{})
	p.Receive(3, tob.PullBase{})
	require.Equal(t, []string{"p3 BASE(L1,L2)"}, p.out())
	p.echo()
	p.Receive(3, tob.PullBase{})
	require.Equal(t, []string{"p3 BASE(L1,L2)"}, p.out())
}

// following is p1 behind the leader p2, with nothing to catch up yet.
func following(t *testing.T) *piped {
	t.Helper()
	p := newPiped(t, 0)
	p.lead(2)
	p.heard(2, 1)
	p.heard(3, 1)
	return p
}

func TestAStartPullsFromTheLeaderAlone(t *testing.T) {
	p := newPiped(t, 0)
	p.heard(3, 9)
	p.lead(3)
	require.Empty(t, p.out(), "a process that is not heard yet may lead")
	p.leader = 2
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(1, 2, 9))
	p.Launch()
	require.NotContains(t, p.beats(3, 3, 9), "p3 PULL(L1)")
}

// A newcomer learns of its leader at the end of a feed. The rest still waits in the link of that leader.
func TestAFeedOfTheLeaderIsFollowedByNoSecondOne(t *testing.T) {
	p := newPiped(t, 0)
	p.rebuild(func(p *tob.Parts) { p.Failover = true })
	p.leader = 0
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(8, 2, 2))
	require.Empty(t, p.beats(2, 3, 99))
	p.Receive(2, tob.Update{First: 1, Batches: noops(1), Next: 2})
	p.lead(2)
	require.Empty(t, p.out())
}

func TestAStartWaitsForALeaderThatConnectsLate(t *testing.T) {
	p := newPiped(t, 0)
	require.Empty(t, p.beats(7, 3, 9))
	require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(1, 3, 9), "p2 may be down")
}

func TestNoPullOfWhatWaitsInTheLinkOfTheLeader(t *testing.T) {
	p := following(t)
	for range 20 {
		p.Arriving(2)
		require.Empty(t, p.beats(3, 3, 99))
	}
	for range 20 {
		p.deliverMore(1)
		require.Empty(t, p.beats(3, 3, 99))
	}
	require.Equal(t, []string{"p3 PULL(L21)"}, p.beats(5, 3, 99), "the link has stopped")
}

func TestALeaderThatDoesNotHearIsPassedOver(t *testing.T) {
	p := following(t)
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(2, 2, 99))
	beats := 0
	for ; beats < 1000 && len(p.beats(1, 3, 99)) == 0; beats++ {
		p.Arriving(2)
	}
	require.InDelta(t, 512, beats, 8)
	p.Receive(3, tob.Update{First: 1, Batches: []register.Value{batch(stranger(0), 1, "a")}, Next: 99})
	require.Equal(t, []string{"p3 PULL(L2)"}, p.beats(3, 2, 99))
}

func TestTheLeaderTakesOverAFeed(t *testing.T) {
	update := func(p *piped) []string {
		batches := []register.Value{batch(stranger(0), uint64(p.Next()), "a")}
		p.Receive(3, tob.Update{First: p.Next(), Batches: batches, Next: 99})
		return p.out()
	}
	fed := func() *piped {
		p := following(t)
		require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(8, 3, 99))
		require.Equal(t, []string{"p3 PULL(L2)"}, update(p))
		p.heard(2, 9)
		p.Arriving(3)
		return p
	}
	p := fed()
	require.Equal(t, []string{"p2 PULL(L2)"}, p.beats(1, 2, 9), "at its second heartbeat")
	require.Empty(t, update(p), "the feed of p3 must end")
	require.Equal(t, []string{"p2 PULL(L3)"}, update(fed()), "at the next UPDATE")
}

// A newcomer learns of the leader while UPDATEs of a follower are in flight.
func TestANewcomerTakesTheUpdatesInFlightBeforeItTurnsToTheLeader(t *testing.T) {
	fed := func() *piped {
		p := newPiped(t, 0)
		p.rebuild(func(p *tob.Parts) { p.Failover, p.Configurations = true, tob.Joining(1, p.Limits) })
		p.leader = 0
		require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(2, 3, 99))
		p.heard(2, 99)
		p.lead(2)
		return p
	}
	p := fed()
	for range 20 {
		p.Arriving(3)
		require.Empty(t, p.beats(1, 2, 99), "bytes of p3 arrive")
	}
	p.Receive(3, tob.Update{First: 1, Batches: noops(1), Next: 99})
	require.Empty(t, p.beats(3, 3, 99), "p3 may have sent more, and must send no further UPDATE")
	require.Equal(t, []string{"p2 PULL(L2)"}, p.beats(2, 2, 99))

	require.Equal(t, []string{"p2 PULL(L1)"}, fed().beats(2, 2, 99), "p3 is silent")
	require.Equal(t, []string{"p3 PULL(L1)"}, fed().beats(8, 3, 99), "p2 is silent, and the PULL may be lost")
}

// The leader's heartbeats wait behind its UPDATEs, so its last one tells too little.
func TestAnUpdateOfAFormerSourceTakesNoFeedFromTheLeader(t *testing.T) {
	p := following(t)
	require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(8, 3, 99))
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(2, 2, 2))
	p.Receive(3, tob.Update{First: 1, Batches: []register.Value{batch(stranger(0), 1, "a")}, Next: 99})
	require.Empty(t, p.out())
	p.heard(2, 2)
	require.Equal(t, []string{"p3 PULL(L2)"}, p.beats(8, 3, 99), "the leader has no more after all")
}

func TestAnIdleTimeGivesAFollowerNoHeadStart(t *testing.T) {
	p := following(t)
	require.Empty(t, p.beats(99, 3, 1))
	require.Empty(t, p.beats(2, 3, 9))
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(2, 2, 9))
}

func TestHeartbeatsThatHaveWaitedTogetherCauseNoPull(t *testing.T) {
	t.Run("behind a decision", func(t *testing.T) {
		p := following(t)
		p.Receive(2, tob.Decision{Instance: 1, Value: batch(stranger(0), 1, "a")})
		require.Empty(t, p.beats(9, 2, 2))
	})
	t.Run("after a change of leader", func(t *testing.T) {
		p := following(t)
		p.Failover = true
		p.lead(3)
		p.Receive(3, tob.Decision{Instance: 1, Value: batch(stranger(0), 1, "a")})
		p.HeardEarly(3, omega.Progress{Next: 2})
		require.Empty(t, p.out())
		p.Launch()
		p.HeardEarly(3, omega.Progress{Next: 3})
		require.Equal(t, []string{"p3 PULL(L2)"}, p.out())
	})
	t.Run("during a pause", func(t *testing.T) {
		p := following(t)
		clock := &paced{now: time.Hour}
		p.Pacing = clock
		require.Empty(t, p.beats(99, 3, 9))
		for range 7 {
			clock.now += time.Millisecond
			p.heard(3, 9)
		}
		require.Equal(t, []string{"p3 PULL(L1)"}, p.out())
	})
}

func TestAFeedIsFollowedByEachLaterValueOnce(t *testing.T) {
	p := newPiped(t, 1)
	p.lead(1)
	p.broadcast("b")
	p.broadcast("c")
	p.write(2)
	p.decide(p.consensus.proposals[1])
	p.out()
	p.Receive(3, tob.Pull{Next: 1})
	require.Equal(t, []string{"p3 UPDATE(L1+1,next=L2)", "p3 DECISION(L3,0,9 bytes)"}, p.out())
	p.echo()
	require.Equal(t, []string{fmt.Sprint("p3 ", register.Write{Instance: 2})}, p.out())
	p.decide(p.consensus.proposals[0])
	require.Contains(t, p.out(), "p3 DECISION(L2,1.p1.1)", "its WRITE was repeated")
}

func TestAFollowerBeginsItsFeedWithOneUpdate(t *testing.T) {
	for leader, updates := range map[process.ID]int{0: 9, 1: 9, 2: 1} {
		p := newPiped(t, 9)
		p.lead(leader)
		p.Receive(3, tob.Pull{Next: 1})
		require.Len(t, p.out(), updates, "under %v", leader)
		p.Receive(3, tob.Pull{Next: 2})
		require.Len(t, p.out(), min(9-updates, 2), "an UPDATE that has helped makes room for two")
	}
}

// The heartbeat behind a long packet may show that its sender leads.
func TestAStartWaitsForTheHeartbeatBehindALongPacket(t *testing.T) {
	for sender, pulls := range map[process.ID][]string{2: nil, 3: {"p3 PULL(L1)"}} {
		p := newPiped(t, 0)
		p.lead(3)
		p.heard(3, 1)
		p.Arriving(sender)
		require.Equal(t, pulls, p.beats(1, 3, 9), "bytes of %v", sender)
	}
}

func TestAChangeOfLeaderHurriesOnlyAnInformedProcess(t *testing.T) {
	change := func(p *piped) []string {
		p.Failover = true
		p.lead(3)
		p.HeardEarly(3, omega.Progress{Next: 9})
		return p.out()
	}
	require.Equal(t, []string{"p3 PULL(L1)"}, change(following(t)))
	require.Empty(t, change(newPiped(t, 0)), "p2 was not heard yet")
	p := following(t)
	p.Arriving(3)
	require.Empty(t, change(p), "a heartbeat waits behind a long packet")
}

func TestOnlyANewLeaderPullsAtOnceBesideAFeed(t *testing.T) {
	for leader, pulls := range map[process.ID][]string{1: {"p3 PULL(L1)"}, 2: nil} {
		p := following(t)
		p.lead(3)
		require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(2, 3, 9))
		p.Failover = true
		p.lead(leader)
		require.Equal(t, pulls, p.out(), "under %v", leader)
	}
}

func TestAProcessWaitsForEachFollowerThatPassesAWriteOn(t *testing.T) {
	for upstreamNext, beats := range map[uint64]int{1: 3 * 8, 9: 8} {
		p := newPiped(t, 0)
		p.rebuild(func(p *tob.Parts) {
			p.Configurations = tob.Founding(1, tob.Homeless([]process.ID{1, 2, 3, 4, 5}), p.Limits)
			p.Upstream = func(process.ID) process.ID { return 3 }
		})
		p.lead(2)
		p.beats(2, 3, 1)
		p.heard(3, upstreamNext)
		require.Empty(t, p.beats(beats-1, 2, 9))
		require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(1, 2, 9))
	}
}

func TestANewUpstreamIsNotAskedWhileTheFirstUpdateArrives(t *testing.T) {
	p, upstream := following(t), process.ID(3)
	p.Upstream = func(process.ID) process.ID { return upstream }
	p.lead(2)
	p.heard(2, 9)
	require.Equal(t, []string{"p3 PULL(L1)"}, p.beats(2, 3, 9))
	upstream = 2
	for range 20 {
		p.Arriving(3)
		require.Empty(t, p.beats(1, 2, 9))
	}
	require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(1, 2, 9), "no more bytes arrive")
}

func TestTheLeaderIsAskedLaterWhileAFollowerMayPassTheWrite(t *testing.T) {
	for followerNext, beats := range map[uint64]int{1: 8, 9: 2} {
		p := following(t)
		p.Upstream = func(leader process.ID) process.ID { return leader }
		p.lead(2)
		p.heard(3, followerNext)
		require.Empty(t, p.beats(beats-1, 2, 9))
		require.Equal(t, []string{"p2 PULL(L1)"}, p.beats(1, 2, 9))
	}
}
