package store

import "time"

const (
	// MaxBacklog is how many bytes may wait to become durable, besides the values of open instances. Beyond
	// that the loop takes no more packets. A fast disk writes about so much in a tenth of a second.
	MaxBacklog = 16 << 20
	// maxStandstill is how long an fsync may wait without progress of the disk, in a healthy process.
	maxStandstill = 3 * time.Second
	// longestStall bounds what that limit learns from a wrong suspicion. It grows to a minute at most.
	longestStall = 30 * time.Second
	// fading is how many times its own length it takes to forget a stall.
	fading = 16
	// joiningTime is how long after the beginning of an fsync a put may still become a part of it. The
	// storage takes all that waits once its goroutine runs, which a loaded machine delays.
	joiningTime = 500 * time.Millisecond
)

// stalls remembers how long the disk has recently stood still in an fsync that has ended. The next fsyncs may
// stand still for twice as long. With a fixed limit, each such fsync would silence its process. A leader
// would lose its quorum, and cancel the round that is being stored. The next round needs another fsync, so
// nothing would ever be decided.
//
// The memory fades with time, and not with each fsync, because one real fsync may end many that wait.
type stalls struct {
	present time.Duration // The longest that was seen in the oldest fsync in progress.
	longest time.Duration // The one that is remembered,
	at      time.Time     // and the end of its fsync.
}

func (s *stalls) remembered(now time.Time) time.Duration {
	return s.longest - min(now.Sub(s.at)/fading, s.longest)
}

// ended notes the end of the oldest fsync. The time is read only if it matters.
func (s *stalls) ended(now func() time.Time) {
	if 2*s.present > maxStandstill && s.present > s.remembered(now()) {
		s.longest, s.at = min(s.present, longestStall), now()
	}
	s.present = 0
}

// beginWait notes that another fsync is the oldest one.
func (s *Store) beginWait() {
	s.progress = s.now()
	s.covered = s.values.highest
	s.outrun = false
}

// waited is how long the oldest fsync in progress has been the oldest, and 0 without one.
func (s *Store) waited() time.Duration {
	if len(s.syncing) == 0 {
		return 0
	}
	return s.now().Sub(s.progress)
}

// Healthy says whether the disk makes progress. An fsync may take any time while the disk takes piece after
// piece. Equal disks are busy together, so a limit on that time would fail all processes at once.
func (s *Store) Healthy() bool {
	if s == nil {
		return true
	}
	stall := min(s.waited(), s.log.Standstill())
	s.stalls.present = max(s.stalls.present, stall)
	return stall < maxStandstill || stall < 2*s.stalls.remembered(s.now())
}

// KeepsUp says whether the process should send heartbeats. Progress excuses a long fsync only until the
// others decide a value that this disk has not begun. This disk alone is slow then. The process must not
// lead, because the leaders of some variants wait for their own disk. Progress excuses no fsync on trial.
// Earlier stalls excuse neither, so a leader whose disk alone is slow is always replaced equally soon.
func (s *Store) KeepsUp() bool {
	mustBeQuick := s.outrun || s.trial.on
	return s.Healthy() && (!mustBeQuick || s.waited() < maxStandstill)
}

// Behind says whether the loop must take no more packets, because the disk lags behind the cluster. The inbox
// calls it between two iterations of the loop.
//
// A process that takes no packets hears no heartbeats. So the values of open instances do not count: the
// cluster waits for them, and memory holds them anyway. A process that does not deliver, such as an
// auxiliary, sees no instance end. So at most one window is left out.
func (s *Store) Behind() bool {
	open := min(int64(s.values.openBytes), s.WindowBytes)
	return int64(s.log.Backlog())-open > MaxBacklog
}
