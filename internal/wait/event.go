package wait

import "sync"

// Event is a condition variable that a select can wait for. A goroutine calls Watch, then tests its
// condition, and then waits. The zero Event is ready, and its methods are safe for concurrent use.
type Event struct {
	mu    sync.Mutex
	fired chan struct{} // Nil while no goroutine watches, so that Fire allocates nothing.
}

// Watch returns a channel that the next Fire closes.
func (e *Event) Watch() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.fired == nil {
		e.fired = make(chan struct{})
	}
	return e.fired
}

// Fire wakes all goroutines that watch.
func (e *Event) Fire() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.fired != nil {
		close(e.fired)
		e.fired = nil
	}
}
