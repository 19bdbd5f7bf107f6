package disks

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"path"
	"time"

	"paxon/internal/wait"
)

const (
	probeName  = "probe"
	probeBytes = 4096 // A file system may keep less in the inode, and so take it although it is full.
	// ticks is how often watch looks at the disk within Config.Timeout.
	ticks = 5
	// mostGrace is by how many ticks a late answer may lengthen the time-out: a minute by default. Without a
	// bound, a disk that once hung for an hour could hang unnoticed for another hour. The factor is a choice,
	// and follows from no other number. TestALateAnswerLengthensTheTimeOutByAMinuteAtMost holds it.
	mostGrace = 12 * ticks
)

// health has the reasons for which a disk fails.
type health struct {
	hung       error // The current call of the file system has not returned in time.
	failed     error // Of the last try.
	unwritable error // Of a write. Only a probe clears it, because a full disk still serves reads.
	unremoved  error // Of the remover.

	longest int32 // The ticks for which the current slow call has been silent, until adjustGrace counts them.
	grace   int32 // The ticks by which slow calls have lengthened the time-out.
}

func (h health) err() error { return cmp.Or(h.hung, h.failed, h.unwritable, h.unremoved) }

func hungError(path string, timeout time.Duration) error {
	return fmt.Errorf("%s has not answered for %v: check its mount and its server", path, timeout)
}

// update changes the volume under its lock, and reports if the disk thereby begins or ceases to fail.
func (v *volume) update(change func()) {
	v.reporting.Lock()
	defer v.reporting.Unlock()
	v.mu.Lock()
	before := v.err()
	change()
	path, err := v.path, v.err()
	v.mu.Unlock()
	if (before == nil) != (err == nil) {
		v.report(path, err)
	}
}

// watch notices that the disk hangs, and wakes an idle volume for its probe. It counts ticks, so a pause of
// the whole process is not held against the disk.
func (v *volume) watch() {
	for v.pause(v.timeout / ticks) {
		v.update(v.tick)
		wait.Wake(v.wake)
	}
}

// tick decides anew whether the disk hangs. The caller holds the lock.
func (v *volume) tick() {
	v.hung = nil
	idle := v.trying.IsZero()
	if idle {
		v.adjustGrace()
		return
	}
	// An answer resets v.silence without the lock. A second read might see 0, and lose the call's duration.
	silence := v.silence.Add(1)
	if silence == 1 { // The current call has begun since the last tick.
		v.adjustGrace()
		return
	}
	v.longest = silence
	if v.longest > ticks+v.grace {
		v.hung = hungError(v.path, v.timeout)
	}
}

// adjustGrace follows a tick at which no call is slow. A slow call that has just ended lengthens the time-out
// by its own duration. On very slow disks, each leader would otherwise give up in the middle of its first
// write. The grace then shrinks by one at each such tick.
func (v *volume) adjustGrace() {
	earned := min(v.longest, mostGrace)
	left := v.grace - 1
	v.grace = max(earned, left)
	v.longest = 0
}

// step notes that the file system has answered, perhaps after an fsync that has taken a time.
func (v *volume) step(fsync time.Duration) {
	v.silence.Store(0)
	if fsync > 0 {
		v.forcing.Add(int64(fsync))
		v.forces.Add(1)
	}
}

// probeDue reports whether the disk must show that it takes a write. A follower writes no blocks.
func (v *volume) probeDue() bool {
	since := time.Since(v.written)
	return since >= v.timeout/2 || v.unwritable != nil && since >= v.retry
}

// probe writes and removes a file that is as long as the longest write that has failed.
func (v *volume) probe() {
	a, content := v.attached, make([]byte, max(v.refused, probeBytes))
	rand.Read(content) // A file system may compress zeros.
	err := a.replace(probeName, content)
	if err == nil {
		v.refused, err = 0, a.root.Remove(path.Join(dirOf(a.self), probeName))
	}
	v.written = time.Now()
	v.update(func() { v.unwritable = err })
}

// wrote takes account of a write of blocks.
func (v *volume) wrote(writes []*request, err error) {
	if err != nil {
		for _, r := range writes {
			v.refused = max(v.refused, len(r.file))
		}
		v.update(func() { v.unwritable = err })
	} else if v.unwritable == nil {
		v.written = time.Now()
	}
}
