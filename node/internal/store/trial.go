package store

import (
	"slices"
	"time"
)

const (
	// promptShare says when a decision follows an fsync promptly: within one such part of the fsync's time.
	// An equal disk that begins after the fsync needs about all of that time.
	promptShare = 2
	// trialTime is the shortest fsync in which the others can show that they are faster. The second beyond
	// maxStandstill is for the failover.
	trialTime = maxStandstill + time.Second
	// trialPause follows a trial in vain. On equal disks each trial may cost an election.
	trialPause = time.Minute
)

// trial finds out whether the others decide faster without this process. It is for variants whose decisions
// wait for the leader's disk: see seasons.Variant.AwaitsLeaderDisk.
//
// If the decision follows a leader's long fsync promptly, the other disks may be faster. The process is then
// on trial: it is silent in long fsyncs, also as a follower. The trial ends with an fsync of trialTime or
// more that the others have not overtaken. A pause follows. A peer that connects in that fsync or later
// cancels the pause.
//
// A follower stays on trial because cheap and vertical wait for each member. With two-votes, equal disks
// seldom begin a trial, because a follower's fsync begins after the leader's. With the other two, the pause
// limits the elections. A protocol whose followers are a quorum by themselves needs no trials.
//
// Trials have these limits:
//
//   - With two-votes, a leader whose disk is at most twice as slow as the others' gets no trial.
//   - A leader that is replaced by a time-out gets no demerits (docs/failover.md), so it may lead again after
//     its fsync. If the others have decided nothing by then, the trial may end, and that process leads during
//     the pause. That can happen with "failover: timeout", and on a loaded machine.
//   - A trial never ends while all fsyncs stay below trialTime. The trial of the only slow disk can end
//     wrongly, for example if its process takes no packets.
//   - On equal slow disks, a further election may follow each time that a peer connects.
type trial struct {
	leads func() bool // Reports whether this process leads. Nil for a variant without trials.
	on    bool

	durable uint64    // The highest instance whose value an fsync has stored.
	prompt  time.Time // A delivery of all durable values is prompt before this time. May be zero.
	next    time.Time // The end of the pause.
	joined  time.Time // When a peer has last connected.
}

// afterLongFsync notes the end of an fsync of maxStandstill or more. Overtaken says that this process has
// already delivered each instance that the fsync may cover.
func (t *trial) afterLongFsync(now time.Time, took time.Duration, overtaken bool) {
	switch {
	case t.on && !overtaken && took >= trialTime:
		t.on = false
		if begun := now.Add(-took); t.joined.Before(begun) {
			t.next = now.Add(trialPause)
		}
	case !t.on && t.leads() && !now.Before(t.next):
		t.prompt = now.Add(took / promptShare)
	}
}

// EnableTrials is for a variant that needs them. The function reports whether this process leads.
func (s *Store) EnableTrials(leads func() bool) { s.trial.leads = leads }

// PeerConnected ends the pause of the trials. Without that peer, the others may have lacked a quorum to
// overtake with.
func (s *Store) PeerConnected() { s.trial.joined, s.trial.next = s.now(), time.Time{} }

// delivered notes the delivery of an instance. The time is read only if it matters.
func (t *trial) delivered(instance uint64, now func() time.Time) {
	if t.prompt.IsZero() || instance < t.durable {
		return
	}
	if now().Before(t.prompt) {
		t.on = true
	}
	t.prompt = time.Time{}
}

// watchForTrial queues a callback for the next fsync, ahead of those of the parts. It updates trial.durable.
func (s *Store) watchForTrial() {
	highest := s.values.highest
	s.dones = slices.Insert(s.dones, 0, func() { s.trial.durable = highest })
}

// endWait tells the trial that the oldest fsync completes.
func (s *Store) endWait() {
	if took := s.waited(); took >= maxStandstill {
		overtaken := s.values.delivered >= s.covered
		s.trial.afterLongFsync(s.now(), took, overtaken)
	}
}
