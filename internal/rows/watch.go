package rows

import (
	"sync"
	"sync/atomic"
	"time"
)

// Patience bounds a Sleep that waits for other processes. One of them may die between a store and the bell.
const Patience = 50 * time.Millisecond

// Watched implements process.WatchedRows for an event loop. A goroutine sleeps on the bell, and never spins.
type Watched struct {
	*Rows
	post           func(call func()) bool
	posted, closed atomic.Bool
	woken          sync.Once
	ended          chan struct{} // Nil before Watch.
}

// Watching returns rows that tell of changes by post, which runs a function on the loop. The caller must
// Close them before the set.
func (r *Rows) Watching(post func(call func()) bool) *Watched { return &Watched{Rows: r, post: post} }

// Watch is process.WatchedRows. It may be called once.
func (w *Watched) Watch(changed func()) {
	w.ended = make(chan struct{})
	call := func() {
		w.posted.Store(false)
		changed()
	}
	go func() {
		defer close(w.ended)
		var before uint64
		for w.Arm(); !w.closed.Load(); w.Arm() {
			if now := w.sum(); now != before {
				if before = now; !w.posted.Swap(true) {
					w.post(call)
				}
			}
			w.Sleep(Patience)
		}
	}()
}

// sum adds up the counters of the other processes. They only grow, so each store changes it.
func (w *Watched) sum() (sum uint64) {
	for _, p := range w.all {
		for _, counter := range w.rows[p].counters {
			if p != w.self {
				sum += counter.Load()
			}
		}
	}
	return sum
}

// Close ends the goroutine.
func (w *Watched) Close() {
	w.closed.Store(true)
	w.woken.Do(w.Wake) // As soon as any call has returned, the set may be unmapped.
	if w.ended != nil {
		<-w.ended
	}
}
