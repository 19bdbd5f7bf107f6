package node

import "time"

const (
	// promptShare says when a decision follows an fsync promptly: within one such part of the fsync's time.
	// An equal disk that begins after the fsync needs about all of that time.
	promptShare = 4
	// trialPause is the least time between two trials of a process. On equal disks each costs an election.
	trialPause = time.Minute
)

// trial lets another process try to lead, where decisions wait for the leader's disk: see
// seasons.Variant.AwaitsLeaderDisk. Nobody can outrun that disk. But if the decision follows a long fsync
// promptly, the cluster has waited for no other disk. The leader is then silent in its next long fsync.
//
// The zero trial is for all other variants, and never becomes due.
type trial struct {
	leads func() bool // Reports whether this process leads.

	instance uint64    // The highest instance that the leader's last long fsync may have covered.
	prompt   time.Time // The decision of that instance is prompt before this time.
	due      bool      // The next long fsync is a trial.
	next     time.Time // The end of the pause after the last trial.
}

// afterLongFsync notes that an fsync of maxStandstill or more has ended, with the values up to an instance.
func (t *trial) afterLongFsync(now time.Time, took time.Duration, covered uint64) {
	switch {
	case t.due:
		t.due = false
		t.next = now.Add(trialPause)
	case t.leads != nil && t.leads() && !now.Before(t.next):
		t.instance = covered
		t.prompt = now.Add(took / promptShare)
	}
}

// delivered notes that all instances up to one are delivered. The time is read only if it matters.
func (t *trial) delivered(instance uint64, now func() time.Time) {
	if t.prompt.IsZero() || instance < t.instance {
		return
	}
	t.due = now().Before(t.prompt)
	t.prompt = time.Time{}
}
