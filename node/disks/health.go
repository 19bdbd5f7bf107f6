package disks

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"path"
	"time"
)

const (
	probeName  = "probe"
	probeBytes = 4096 // A file system may keep less in the inode, and so take it although it is full.
	ticks      = 5    // Of watch, in Config.Timeout.
	mostGrace  = 12 * ticks
)

// health has the reasons for which a disk fails.
type health struct {
	hung       error // The current call of the file system has not returned in time.
	failed     error // Of the last try.
	unwritable error // Of a write. Only a probe clears it, because a full disk still serves reads.
	unremoved  error // Of the remover.

	// In ticks: the silence of the last slow call, and by how much such calls have lengthened the time-out.
	longest, grace int32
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
// the whole process is not held against the disk. A late answer lengthens the time-out for a while. On very
// slow disks, each leader would otherwise give up in the middle of its first write.
func (v *volume) watch() {
	for v.pause(v.timeout / ticks) {
		v.update(func() {
			switch v.hung = nil; {
			case v.trying.IsZero() || v.silence.Add(1) == 1:
				v.grace, v.longest = max(v.grace-1, min(v.longest, mostGrace)), 0
			default:
				if v.longest = v.silence.Load(); v.longest > ticks+v.grace {
					v.hung = hungError(v.path, v.timeout)
				}
			}
		})
		signal(v.wake)
	}
}

// step notes that the file system has answered, perhaps after an fsync.
func (v *volume) step(fsynced bool) {
	if v.silence.Store(0); fsynced {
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
