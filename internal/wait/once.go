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
