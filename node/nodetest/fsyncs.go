package nodetest

import (
	"sync"
	"time"
)

// fsyncTimes says how long the fsyncs of a drive take. With the zero value they take no time.
type fsyncTimes struct {
	mu    sync.Mutex
	slow  time.Duration // The time of a slow fsync.
	every int           // One in so many is slow.
	quick int           // So many come before the next slow one.
}

// set makes the next fsync slow, and then one in every so many.
func (f *fsyncTimes) set(slow time.Duration, every int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.slow = slow
	f.every = every
	f.quick = 0
}

// next counts an fsync, and returns its time.
func (f *fsyncTimes) next() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.quick > 0 {
		f.quick--
		return 0
	}
	f.quick = f.every - 1
	return f.slow
}

// delayed reports whether any fsync takes time.
func (f *fsyncTimes) delayed() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.slow > 0
}
