package node

import "time"

// The disks of a cluster are usually equal, so a burst keeps all of them busy at once. That must seldom cause
// an election. So a process is unhealthy only once an fsync has waited maxStandstill without progress. The
// log is written in pieces of 256 KiB, and each piece that the disk takes is progress. For a file in the page
// cache, Linux's sync_file_range shows the pieces. An fsync that shows no progress for so long counts as a
// hang. Such fsyncs can stop the service if each quorum needs a disk that has them.
//
// A leader whose disk alone is slow is replaced, and a follower with such a disk falls silent likewise:
//
//   - Under a heavy load it reaches maxBacklog, takes no packets, and so answers no probes (behind).
//   - Under a light load the others decide a value that its disk has not even begun. A long fsync then stops
//     its heartbeats, although the process stays healthy (keepsUp).
//
// A leader stays if its disk ends each value before the next one comes. That does no harm where the others
// can decide without that disk. The remaining variants need a trial.
//
// These rules avoid elections, and loggedValues lets an election end on a slow disk. Both are needed, because
// a leader can die during a burst.

const (
	// maxBacklog is how many bytes may wait to become durable, besides the values of open instances. Beyond
	// that the loop takes no more packets. A fast disk writes about so much in a tenth of a second.
	maxBacklog = 16 << 20
	// maxStandstill is how long an fsync may wait without progress of the disk, in a healthy process.
	maxStandstill = 3 * time.Second
	// joiningTime is how long after the beginning of an fsync a put may still become a part of it. The
	// storage takes all that waits once its goroutine runs, which a loaded machine delays.
	joiningTime = 500 * time.Millisecond
)

// beginWait notes that another fsync is the oldest one.
func (s *store) beginWait() {
	s.progress = s.now()
	s.covered = s.values.highest
	s.outrun = false
}

// waited is how long the oldest fsync in progress has been the oldest, and 0 without one.
func (s *store) waited() time.Duration {
	if len(s.forcing) == 0 {
		return 0
	}
	return s.now().Sub(s.progress)
}

// healthy says whether the disk makes progress. An fsync may take any time while the disk takes piece after
// piece. Equal disks are busy together, so a limit on that time would fail all processes at once.
func (s *store) healthy() bool {
	return s.waited() < maxStandstill || s.log.Standstill() < maxStandstill
}

// keepsUp says whether the process should send heartbeats. Progress excuses a long fsync only until the
// others decide a value that this disk has not begun. This disk alone is slow then. The process must not
// lead, because the leaders of some variants wait for their own disk. Progress excuses no fsync on trial.
func (s *store) keepsUp() bool {
	if s.outrun || s.trial.on {
		return s.waited() < maxStandstill
	}
	return s.healthy()
}

// behind says whether the loop must take no more packets, because the disk lags behind the cluster. The inbox
// calls it between two iterations of the loop.
//
// A process that takes no packets hears no heartbeats. So the values of open instances do not count: the
// cluster waits for them, and memory holds them anyway. A process that does not deliver, such as an
// auxiliary, sees no instance end. So at most one window is left out.
func (s *store) behind() bool {
	open := min(int64(s.values.openBytes), s.windowBytes)
	return int64(s.log.Backlog())-open > maxBacklog
}
