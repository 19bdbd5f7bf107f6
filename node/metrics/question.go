package metrics

import (
	"context"
	"sync"
)

// question is a call that may block for ever. Scrapes share the call in progress. Unlike with package
// singleflight, a scrape that gives up leaves nothing behind.
type question[T any] struct {
	ask func() (T, error)

	mu   sync.Mutex
	open *reply[T] // Nil if no call is in progress.
}

// reply is the result of one call, once done is closed.
type reply[T any] struct {
	done  chan struct{}
	value T
	err   error
}

// pose begins the call, unless one is in progress.
func (q *question[T]) pose() *reply[T] {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.open == nil {
		q.open = &reply[T]{done: make(chan struct{})}
		go q.answer(q.open)
	}
	return q.open
}

func (q *question[T]) answer(r *reply[T]) {
	r.value, r.err = q.ask()
	q.mu.Lock()
	defer q.mu.Unlock()
	q.open = nil
	close(r.done)
}

// await returns the value, or the zero value if the call has failed or ctx ends first.
func (r *reply[T]) await(ctx context.Context) (value T, ok bool) {
	select {
	case <-r.done:
	case <-ctx.Done():
	}
	select {
	case <-r.done: // It counts even if the wait for another reply has used up ctx.
		if r.err == nil {
			return r.value, true
		}
	default:
	}
	return value, false
}
