package lookup

import (
	"context"
	"sync"
	"time"

	"paxon/internal/wait"
)

// Among asks several processes at once, and returns their errors. Each call of ask must limit itself by
// WithTimeout. Once one call has succeeded, the others get the limit to connect, and are then given up with
// ErrGivenUp. So a name without an answer does not hold up the processes that have one.
//
// Package net/http reports its connections to Among. Any other client must call Connected.
func Among(ctx context.Context, processes int, limit time.Duration, ask Request) []error {
	attempts := make([]*attempt, processes)
	for at := range attempts {
		attempts[at] = begin(ctx)
	}
	var all sync.WaitGroup
	var first sync.Once
	errs := make([]error, processes)
	for at, a := range attempts {
		all.Go(func() {
			errs[at] = a.ask(ask, at)
			if errs[at] != nil {
				return
			}
			first.Do(func() {
				for _, other := range attempts {
					all.Go(func() { other.giveUpAfter(limit, at) })
				}
			})
		})
	}
	all.Wait()
	return errs
}

// ask makes the request, and ends the attempt. The error of a request that is given up is ErrGivenUp.
func (a *attempt) ask(ask Request, at int) error {
	defer a.end()
	err := ask(a.asking, at)
	a.stopConnecting()
	if err != nil && GivenUp(a.asking) {
		return ErrGivenUp
	}
	return err
}

// giveUpAfter gives the attempt up in favour of another process, unless it is decided within the limit.
func (a *attempt) giveUpAfter(limit time.Duration, other int) {
	if wait.For(a.connecting, limit) == nil {
		a.giveUp(other)
	}
}
