package node

import (
	"errors"
	"maps"
	"slices"
	"sync"

	"paxon/process"
)

// accusations has the peers that say that this process has lost its directory, and the reason of each. It is
// safe for concurrent use.
type accusations struct {
	mu sync.Mutex
	by map[process.ID]error
}

// accused notes that a peer says that this process has lost its directory. The process stops once more
// peers have said so than may lie.
func (r *running) accused(by process.ID, reason error) {
	a := &r.accusations
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.by == nil {
		a.by = map[process.ID]error{}
	}
	_, repeated := a.by[by]
	if a.by[by] = reason; len(a.by) <= r.liars {
		if !repeated {
			r.log.WithError(reason).WithField("peer", by.String()).Warn(
				"a peer says that this process has lost its directory: it goes on, because the peer may lie")
		}
		return
	}
	if r.liars > 0 {
		var all []error
		for _, p := range slices.Sorted(maps.Keys(a.by)) {
			all = append(all, a.by[p])
		}
		reason = errors.Join(all...)
	}
	r.inbox.post(func() { r.fail(&LostDirectoryError{Directory: r.storage.Directory(), Err: reason}) })
}
