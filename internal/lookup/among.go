package lookup

import (
	"context"
	"errors"
	"sync"
	"time"
)

// ErrSlow says that a request was given up in a lookup, because another process has answered.
var ErrSlow = errors.New("the lookup of its name takes too long, and another process has answered")

// Among asks several processes at once, and returns their errors. Each call of ask must limit itself by
// WithTimeout, with the same limit. Once one call has succeeded, the others get that limit once more, and
// their lookups count. So a name without an answer does not hold up the processes that have one.
// The error of a call that ends for that reason is ErrSlow.
func Among(
	parent context.Context, processes int, limit time.Duration, ask func(ctx context.Context, i int) error,
) []error {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	last := time.AfterFunc(limit, cancel)
	last.Stop()
	defer last.Stop()
	answered := sync.OnceFunc(func() { last.Reset(limit) })
	errs := make([]error, processes)
	var all sync.WaitGroup
	for i := range errs {
		all.Go(func() {
			errs[i] = ask(ctx, i)
			if errs[i] == nil {
				answered()
			} else if errors.Is(errs[i], context.Canceled) && parent.Err() == nil {
				errs[i] = ErrSlow
			}
		})
	}
	all.Wait()
	return errs
}
