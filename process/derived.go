package process

// Derived marks a field such as a cache, memory to use again, or a counter for metrics. It is not
// part of the state: the part behaves the same whatever is in it. An exhaustive search (package explore)
// therefore ignores such fields when it compares states.
type Derived[T any] struct{ Value T }

// Push appends v to a queue, and returns the queue. Entries are removed from its front by queue =
// queue[1:], and should be set to zero before. Memory is the whole slice that the queue is the end of,
// and is used by nothing else.
//
// If the queue has reached the end of memory and at least half of that is free at the front, the queue
// moves there. So a queue of bounded length ends up in memory for at most four times as many entries,
// and allocates no more.
func Push[T any](queue []T, memory *Derived[[]T], v T) []T {
	n := len(queue)
	switch {
	case n < cap(queue):
		return append(queue, v)
	case cap(memory.Value) >= 2*max(n, 1):
		moved := memory.Value[:n]
		copy(moved, queue)
		clear(queue)
		return append(moved, v)
	}
	grown := append(make([]T, 0, max(2*n, leastPushed)), queue...)
	memory.Value = grown[:0]
	return append(grown, v)
}

// leastPushed is the capacity of the first memory, in entries.
const leastPushed = 8
