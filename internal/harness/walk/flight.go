package walk

import (
	"context"
	"sync"
	"time"
)

// flightWrites take about as long as an edit whose processes are all up.
const flightWrites = 6

// flight is a client that writes during a step, one value after the other, up to its first error.
type flight struct {
	cancel  context.CancelFunc
	writer  sync.WaitGroup
	answers []answer
}

// launch begins the writes of a busy step, and returns when the step is due.
func (o *operator) launch(s Step) *flight {
	ctx, cancel := o.within(glance)
	f, h := &flight{cancel: cancel}, o.taker(s.At)
	if s.Busy == 0 || h == nil {
		return f
	}
	var values [flightWrites]string
	for i := range values {
		values[i] = o.newValue()
	}
	p := h.program // The step may end it.
	f.writer.Go(func() {
		for _, value := range values {
			at, err := p.write(ctx, []byte(value))
			if f.answers = append(f.answers, answer{receipt{at, value}, h.id, err}); err != nil {
				return
			}
		}
	})
	time.Sleep(s.Busy)
	return f
}

// await returns the answers after the last write.
func (f *flight) await() []answer {
	f.writer.Wait()
	return f.answers
}

// abandon interrupts the client. The cluster may still deliver its last write.
func (f *flight) abandon() {
	f.cancel()
	f.writer.Wait()
}
