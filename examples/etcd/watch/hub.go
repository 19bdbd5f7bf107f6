package watch

import (
	"sync"

	"paxon/examples/etcd/store"
)

// Hub hands the changes of a store to its watchers.
type Hub struct {
	// mu guards current, and all streams and watchers. It is taken within the replica's lock, and is never
	// held while a response is sent.
	mu      sync.Mutex
	current index
	// reading is held by the one stream that reads the log. The others wait outside the replica's lock, where
	// they hold up neither the applier nor the current watchers.
	reading chan struct{}
}

// NewHub returns a hub for store.New.
func NewHub() *Hub {
	return &Hub{
		current: index{byStem: map[string]map[*watcher]struct{}{}, lengths: map[int]int{}},
		reading: make(chan struct{}, 1),
	}
}

// Changed implements store.Observer.
func (h *Hub) Changed(revision int64, changes []store.Change) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, c := range changes {
		h.current.each(c.After.Key, func(w *watcher) {
			if !w.wants(c) {
				return
			}
			// A revision that has begun is completed.
			if w.queued < revision && (w.stream.full() || !w.stream.reserve(len(changes)-i)) {
				h.dropBehind(w, revision)
			} else {
				w.enqueue(c, revision)
			}
			w.stream.signal()
		})
	}
}

// Restored implements store.Observer. The log of the image has what the watchers have missed.
func (h *Hub) Restored(reached int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, group := range h.current.byStem {
		for w := range group {
			h.dropBehind(w, reached+1)
			w.stream.signal()
		}
	}
}

// dropBehind leaves a current watcher to its stream. The watcher has all its events below a revision.
func (h *Hub) dropBehind(w *watcher, next int64) {
	h.current.remove(w)
	w.next, w.current = max(w.next, next), false
	w.stream.behind = append(w.stream.behind, w)
}
