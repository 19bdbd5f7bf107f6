package client

import (
	"context"
	"sync"

	"paxon/internal/wait"
	"paxon/tob"
)

const (
	// mostRuns is how many runs of answers wait for Receive. A process holds as many for a direct stream.
	mostRuns = 1 << 16
	// mostTaken bounds the answers of one ReceiveBatch, as the buffer of a direct stream does.
	mostTaken = 4096
)

// answerQueue holds the answers of pieces until they are received. One goroutine adds, and another takes.
type answerQueue struct {
	mu      sync.Mutex
	changed wait.Event
	runs    []answerRun
	err     error // Why no more answers come.
}

// answerRun is the answers to consecutive messages that have one status, and follow each other in a batch.
type answerRun struct {
	first Answer
	count int
}

// at returns the answer with an index.
func (r answerRun) at(i int) Answer {
	o := tob.Outcome{Status: r.first.Status, Position: r.first.Position}.After(i)
	return Answer{r.first.Sequence + uint64(i), o.Status, o.Position}
}

// add appends answers, and then waits until the queue has room for more, or ctx ends.
func (q *answerQueue) add(ctx context.Context, answers []Answer) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, a := range answers {
		if last := len(q.runs) - 1; last >= 0 && q.runs[last].at(q.runs[last].count) == a {
			q.runs[last].count++
		} else {
			q.runs = append(q.runs, answerRun{a, 1})
		}
	}
	q.changed.Fire()
	for len(q.runs) >= mostRuns && ctx.Err() == nil {
		q.await(ctx.Done())
	}
}

// end says why no more answers come.
func (q *answerQueue) end(err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.err = err
	q.changed.Fire()
}

// take waits for an answer, and appends at most so many to a slice. Behind the last one it returns the error
// of end.
func (q *answerQueue) take(answers []Answer, most int) ([]Answer, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.runs) == 0 {
		if q.err != nil {
			return answers, q.err
		}
		q.await(nil)
	}
	for ; most > 0 && len(q.runs) > 0; most-- {
		r := &q.runs[0]
		answers = append(answers, r.first)
		r.first, r.count = r.at(1), r.count-1
		if r.count == 0 {
			q.runs = q.runs[1:]
		}
	}
	q.changed.Fire()
	return answers, nil
}

// await releases the lock until the queue has changed, or done is closed.
func (q *answerQueue) await(done <-chan struct{}) {
	changed := q.changed.Watch()
	q.mu.Unlock()
	defer q.mu.Lock()
	select {
	case <-changed:
	case <-done:
	}
}
