package wait

import "sync"

// Once is sync.OnceValue for a function that may take time. Further callers wait on a channel, because a wait
// for a mutex would stop the clock of testing/synctest.
func Once[T any](f func() T) func() T {
	once := sync.OnceValue(f)
	turn := make(chan struct{}, 1)
	return func() T {
		turn <- struct{}{}
		defer func() { <-turn }()
		return once()
	}
}

// Closing lets a method Close take a second call, and concurrent ones. Its zero value is ready.
type Closing struct {
	prepared sync.Once
	release  func() error
}

// Do runs release in the first call. Every call waits for its end, and returns its error.
func (c *Closing) Do(release func() error) error {
	c.prepared.Do(func() { c.release = Once(release) })
	return c.release()
}
