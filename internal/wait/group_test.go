package wait

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

const (
	waits  = -9
	left   = -int(Cancelled)
	halted = -int(Stopped)
)

// party is the callers of one group. The answer to a caller is the number of its first request.
type party struct {
	t       *testing.T
	stop    context.Context
	gate    Gate
	list    []Recipient[int, func()]
	results [8]int
}

func runParty(t *testing.T, test func(p *party, stop func())) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		stopped, stop := context.WithCancel(t.Context())
		defer stop()
		p := &party{t: t, stop: stopped, gate: Gate{Opened: func() {}}}
		test(p, stop)
	})
}

func (p *party) call(contexts ...context.Context) {
	for _, ctx := range contexts {
		c, result := NewCaller[int](ctx, p.stop, &p.gate), &p.results[len(p.list)]
		p.list = Enlist(p.list, &c, nil)
		*result = waits
		go func() {
			first, offset, ending := c.Await()
			*result = -int(ending)
			if ending == Answered {
				*result = first + offset
			}
		}()
	}
}

func (p *party) answer(first, count int) { p.list[0].Group.Answer(first, count, first) }

func (p *party) expect(results ...int) {
	p.t.Helper()
	synctest.Wait()
	require.Equal(p.t, results, p.results[:len(p.list)])
	require.True(p.t, p.gate.Open())
}

func TestAContextEndsOnlyItsOwnCallers(t *testing.T) {
	runParty(t, func(p *party, _ func()) {
		shared, endShared := context.WithCancel(p.t.Context())
		own, endOwn := context.WithCancel(p.t.Context())
		p.call(shared, own, shared, context.Background(), p.t.Context())
		endOwn()
		p.expect(waits, left, waits, waits, waits)
		endShared()
		p.expect(left, left, left, waits, waits)
		p.call(shared)
		p.expect(left, left, left, waits, waits, left)
		p.answer(0, 6)
		p.expect(left, left, left, 3, 4, left)
	})
}

func TestAStopEndsAllCallersAlsoOfAGroupThatWasEmpty(t *testing.T) {
	runParty(t, func(p *party, stop func()) {
		shared, end := context.WithCancel(p.t.Context())
		p.call(shared, shared)
		end()
		p.expect(left, left)
		p.call(context.Background(), context.Background(), p.t.Context())
		p.expect(left, left, waits, waits, waits)
		stop()
		p.expect(left, left, halted, halted, halted)
		p.answer(0, 5)
		p.expect(left, left, halted, halted, halted)
	})
}

func TestACallerWaitsOnlyForItsOwnAnswer(t *testing.T) {
	runParty(t, func(p *party, _ func()) {
		ctx := p.t.Context()
		p.call(ctx, ctx, ctx, ctx)
		p.answer(1, 2)
		p.expect(waits, 1, 2, waits)
		p.answer(0, 1)
		p.expect(0, 1, 2, waits)
		p.answer(3, 1)
		p.expect(0, 1, 2, 3)
	})
}

func TestTheContextThatEndsFirstCounts(t *testing.T) {
	for _, want := range []int{left, halted} {
		runParty(t, func(p *party, stop func()) {
			shared, end := context.WithCancel(p.t.Context())
			p.call(shared, shared, shared)
			p.expect(waits, waits, waits)
			if want == halted {
				stop()
			}
			end()
			stop()
			p.expect(want, want, want)
		})
	}
}

func TestCallersWatchTheirContextAfterTheFirstIsAnswered(t *testing.T) {
	runParty(t, func(p *party, _ func()) {
		shared, end := context.WithCancel(p.t.Context())
		p.call(shared, shared, shared)
		p.answer(0, 1)
		p.expect(0, waits, waits)
		end()
		p.expect(0, left, left)
	})
}
