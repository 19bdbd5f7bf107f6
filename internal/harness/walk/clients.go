package walk

import (
	"bytes"
	"cmp"
	"context"
	"sync"
	"time"

	"paxon/internal/wait"
	"paxon/process"
)

// atOnce begins some work for all at once. The result waits for its end, and returns one of the errors.
func atOnce[T any](all []T, work func(i int, one T) error) (await func() error) {
	var workers sync.WaitGroup
	errs := make([]error, len(all))
	for i, one := range all {
		workers.Go(func() { errs[i] = work(i, one) })
	}
	return func() error {
		workers.Wait()
		return cmp.Or(errs...)
	}
}

// seenByClients returns copies of some hosts, which stay as they are when the operator ends a process.
func (s *site) seenByClients(ids []process.ID) (copies []*host) {
	for _, id := range ids {
		copies = append(copies, new(*s.hosts[id]))
	}
	return copies
}

// beside does some work while a client at each of some processes repeats a call until its first error. It
// returns one of these errors.
func (o *operator) beside(at []process.ID, pause time.Duration, call func(*host) error, work func()) error {
	ctx, cancel := o.within(time.Hour)
	await := atOnce(o.seenByClients(at), func(_ int, h *host) (err error) {
		for err == nil && wait.For(ctx, pause) == nil {
			err = call(h)
		}
		return err
	})
	defer await() //nolint:errcheck // The work has ended the walk.
	defer cancel()
	work()
	cancel()
	return await()
}

// send writes a new value, filled up to a size, that conflicts with no other client's. It is safe for
// concurrent use. Call noteSent once all clients have ended.
func (o *operator) send(ctx context.Context, h *host, client string, size int) error {
	p, is := h.program.(keyed)
	if !is {
		return o.record(ctx, h.id, concurrentWrite(h.program), size)
	}
	value := o.newValue()
	return p.set(ctx, client, bytes.Repeat([]byte(value), max(size/len(value), 1)))
}

// record is send for a write into the one order, whose answer it keeps.
func (o *operator) record(ctx context.Context, at process.ID, write writer, size int) error {
	value := o.newValue()
	position, err := write(ctx, padded(value, size))
	o.mu.Lock()
	defer o.mu.Unlock()
	o.sent = append(o.sent, answer{receipt{position, value}, at, err})
	return err
}

func (o *operator) noteSent() {
	for _, a := range o.sent {
		o.note(a)
	}
	o.sent = nil
}

// launch begins the writes of a busy step, and returns when the step is due. The client writes one value
// after the other, up to its first error.
func (o *operator) launch(ctx context.Context, s Step) (await func() error) {
	const writes = 6 // They take about as long as an edit whose processes are all up.
	var at []process.ID
	if h := o.taker(s.At); s.Busy > 0 && h != nil {
		at = append(at, h.id)
		defer time.Sleep(s.Busy)
	}
	return atOnce(o.seenByClients(at), func(_ int, h *host) (err error) {
		for n := 0; n < writes && err == nil; n++ {
			err = o.record(ctx, h.id, h.program.write, 0)
		}
		return err
	})
}
