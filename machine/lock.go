package machine

import (
	"context"
	"sync"
)

// stateLock is a sync.RWMutex whose readers can give up. A writer takes the lock for those that have waited.
type stateLock struct {
	sync.RWMutex
	writers chan struct{} // Has the token of the writer. A second one would make that hand-over block.
	once    sync.Once

	mu      sync.Mutex
	writing bool
	waiting int
	granted chan struct{} // Nil until a reader waits.
}

func (l *stateLock) Lock() {
	l.once.Do(func() { l.writers = make(chan struct{}, 1) })
	l.writers <- struct{}{}
	l.mu.Lock()
	l.writing = true
	l.mu.Unlock()
	l.RWMutex.Lock()
}

func (l *stateLock) Unlock() {
	defer func() { <-l.writers }()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.RWMutex.Unlock()
	for ; l.waiting > 0; l.waiting-- {
		l.RLock()
	}
	if l.granted != nil {
		close(l.granted)
	}
	l.writing, l.granted = false, nil
}

// share is RLock of the applier's lock, unless ctx ends or the replica stops first.
func (h *host) share(ctx context.Context) error {
	l := &h.applier.mu
	if l.TryRLock() {
		return nil
	}
	l.mu.Lock()
	if !l.writing {
		defer l.mu.Unlock()
		l.RLock()
		return nil
	}
	if l.waiting++; l.granted == nil {
		l.granted = make(chan struct{})
	}
	granted := l.granted
	l.mu.Unlock()
	err := h.await(ctx, granted)
	if err != nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.granted == granted {
			l.waiting--
		} else {
			l.RUnlock()
		}
	}
	return err
}
