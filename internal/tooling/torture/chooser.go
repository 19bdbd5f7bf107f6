package torture

import (
	"errors"
	"math/rand/v2"
	"sync"
	"time"
)

// The messages of Config.LongValues have from largePayload to longestValue bytes.
const (
	oneInLongValues = 4         // With some clients, most moments then have one in flight.
	longestValue    = 256 << 10 // The readers must still get through the whole history after a restart.
)

// chooser makes the choices of one client, in either workload.
type chooser struct {
	round   *round
	number  int
	members []*member // The processes that it calls.
	random  *rand.Rand
	lanes   [2]int // Clients of the history; the second one is for the second of two calls at a time.
	sent    int
}

func newChooser(r *round, number int, members []*member) chooser {
	return chooser{
		round: r, number: number, members: members,
		random: rand.New(rand.NewPCG(r.Seed, uint64(number)+1)),
		lanes:  [2]int{r.recorder.lane(), r.recorder.lane()},
	}
}

// value names the next message.
func (c *chooser) value() string {
	c.sent++
	size := c.random.IntN(smallPayload)
	if c.random.IntN(oneInLarge) == 0 {
		size = c.random.IntN(largePayload)
	}
	if c.round.LongValues && c.random.IntN(oneInLongValues) == 0 {
		size = largePayload + c.random.IntN(longestValue-largePayload)
	}
	if c.round.long > 0 && c.random.IntN(oneInLong) == 0 {
		size = c.random.IntN(c.round.long)
	}
	return newValue(c.number, c.sent, size)
}

// session chooses a process that is running. It returns nil if there is none.
func (c *chooser) session() *session {
	from := c.random.IntN(len(c.members))
	for i := range c.members {
		if s := c.members[(from+i)%len(c.members)].enter(); s != nil {
			return s
		}
	}
	return nil
}

// patience draws the time that the next call waits for its answer.
func (c *chooser) patience() time.Duration {
	return within(c.random, c.round.Patience/shortestCall, c.round.Patience)
}

// hedge makes one call, or two at a time.
func (c *chooser) hedge(try func(s *session, lane int, timeout time.Duration) (bool, error)) (
	answered bool, err error,
) {
	calls := 1
	if c.random.IntN(oneInHedged) == 0 {
		calls = 2
	}
	var results [2]struct {
		answered bool
		err      error
	}
	var group sync.WaitGroup
	for i := range calls {
		s := c.session()
		if s == nil {
			break
		}
		timeout := c.patience()
		group.Go(func() {
			defer s.leave()
			results[i].answered, results[i].err = try(s, i, timeout)
		})
	}
	group.Wait()
	return results[0].answered || results[1].answered, errors.Join(results[0].err, results[1].err)
}
