package links

import (
	"context"
	"sync"
	"time"
)

// A chunk is bytes with the time at which they are delivered.
type chunk struct {
	bytes []byte
	due   time.Time
}

// queue has the chunks in flight of one direction. One goroutine puts, and another one takes.
type queue struct {
	most int // Bytes.

	mu      sync.Mutex
	changed sync.Cond
	chunks  []chunk
	bytes   int // Including those that are taken, but not written.
	ended   bool
}

// newQueue returns a queue that ends with ctx at the latest.
func newQueue(ctx context.Context, most int) *queue {
	q := &queue{most: most}
	q.changed.L = &q.mu
	context.AfterFunc(ctx, q.end)
	return q
}

// put adds a chunk, and waits while too many bytes are in flight. It returns false if the queue has ended.
func (q *queue) put(c chunk) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.chunks = append(q.chunks, c)
	q.bytes += len(c.bytes)
	q.changed.Broadcast()
	for q.bytes > q.most && !q.ended {
		q.changed.Wait()
	}
	return !q.ended
}

// end tells the goroutine that takes that no chunk follows.
func (q *queue) end() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.ended = true
	q.changed.Broadcast()
}

// take waits for chunks, and returns all that there are. It uses the memory of the last ones. After the
// last chunk it returns none.
func (q *queue) take(last []chunk) []chunk {
	clear(last)
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.chunks) == 0 && !q.ended {
		q.changed.Wait()
	}
	chunks := q.chunks
	q.chunks = last[:0]
	return chunks
}

// written says that so many bytes are no longer in flight.
func (q *queue) written(bytes int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.bytes -= bytes
	q.changed.Broadcast()
}
