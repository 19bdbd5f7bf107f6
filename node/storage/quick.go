package storage

import "time"

// An fsync on the event loop saves two goroutine switches, but the process sends no heartbeat meanwhile. On a
// slow disk that silence would cause an election, and the election's fsync would cause the next one. So the
// loop does an fsync itself only while the disk is quick, and otherwise leaves it to the storage's goroutine.
// That goroutine also takes the work that may need further fsyncs: an amendment, a new segment, and a wait
// for the history's index. A disk that turns slow still holds the loop up once, which can cause an election.

const (
	// quickFsync is the longest fsync of a quick disk. It is far below the time-out of a heartbeat. Beside a
	// longer fsync, the goroutine switches that ForceIfQuick saves do not matter.
	quickFsync = 10 * time.Millisecond
	// probationUnit is the part of a slow fsync's time for which the disk owes one quick fsync.
	probationUnit = time.Millisecond
	// maxProbation bounds what a disk owes after a hang.
	maxProbation = 3000
)

// probation is how many quick fsyncs a disk owes before it counts as quick again. So a disk that is slow
// every tenth time never counts as quick, and a fast one soon gets over a hiccup. Idle time proves nothing
// about a disk, and does not count.
type probation struct{ owed int64 }

// note takes account of an fsync.
func (p *probation) note(took time.Duration) {
	if took <= quickFsync {
		p.owed = max(p.owed-1, 0)
		return
	}
	due := min(int64(took/probationUnit), maxProbation)
	p.owed = max(p.owed, due)
}

func (p *probation) over() bool { return p.owed == 0 }

// ForceIfQuick is ForceNow for an event loop, which sends no heartbeat while it waits for the disk. It does
// nothing unless the force writes little, stays in the active segment and needs only one fsync, and the disk
// is quick. The caller then uses Force.
//
// After an fsync of over 10 ms, the disk is quick again once it has done a quick fsync for each of those
// milliseconds, or 3,000. The time of an fsync includes the writes before it. Open's fsync of the log counts.
// So a disk that turns slow holds the caller up for one fsync.
func (s *Storage) ForceIfQuick() (forced bool, err error) {
	f := s.log()
	if !f.nextIsQuick() {
		return false, nil
	}
	return f.forceInline(f.maintenanceIsQuick)
}

// nextIsQuick reports whether ForceIfQuick may force.
func (f *forcer) nextIsQuick() bool {
	if !f.nextIsShort() {
		return false
	}
	// The goroutine is idle, and only the caller can give it work. So the log needs no lock.
	// An amendment may replace identity.json. The first force of a segment may wait for the file newest.
	furtherFsyncs := f.adding.amends || f.log.headerPending
	return f.log.fsyncs.probation.over() && !furtherFsyncs
}

// maintenanceIsQuick reports whether the disk is still quick, and maintain would not wait for it.
func (f *forcer) maintenanceIsQuick() bool {
	mayRoll := f.log.truncated || f.log.rollIsDue()
	return f.log.fsyncs.probation.over() && !mayRoll && !f.history.mustAwaitFlush()
}
