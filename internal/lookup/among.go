package lookup

import (
	"context"
	"errors"
	"math"
	"sync"
	"time"
)

// ErrSlow says that a request was given up in a lookup, because another process has answered.
var ErrSlow = errors.New("the lookup of its name takes too long, and another process has answered")

// Among asks several processes at once, and returns their errors. Each call of ask must limit itself by
// WithTimeout. Once one call has succeeded, the lookups of the others get the limit to end. So a name without
// an answer does not hold up the processes that have one. The error of a call that is still in a lookup then
// is ErrSlow.
func Among(
	parent context.Context, processes int, limit time.Duration, ask func(ctx context.Context, i int) error,
) []error {
	late, expire := context.WithCancel(context.WithoutCancel(parent))
	defer expire()
	last := time.AfterFunc(limit, expire)
	last.Stop()
	defer last.Stop()
	answered := sync.OnceFunc(func() { last.Reset(limit) })
	errs := make([]error, processes)
	var all sync.WaitGroup
	for i := range errs {
		all.Go(func() {
			errs[i] = unlessSlow(parent, late, func(ctx context.Context) error { return ask(ctx, i) })
			if errs[i] == nil {
				answered()
			}
		})
	}
	all.Wait()
	return errs
}

// unlessSlow calls ask, and gives it up with ErrSlow if it is in a lookup at the end of late.
func unlessSlow(parent, late context.Context, ask func(context.Context) error) error {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	ctx, watch := AfterFunc(ctx, math.MaxInt64/2, func() {}) // It only tells which lookups run.
	defer watch.Stop()
	defer context.AfterFunc(late, func() {
		if watch.pending() != "" {
			cancel()
		}
	})()
	err := ask(ctx)
	if err != nil && ctx.Err() != nil && parent.Err() == nil {
		return ErrSlow
	}
	return err
}
