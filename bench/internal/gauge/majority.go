package gauge

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// Rate returns how many messages a second a majority fsyncs if it does nothing else, with a number of them
// in flight. It forces them at once and in parts, each for a time, because disks differ in which is faster.
func (all Logs) Rate(ctx context.Context, size, outstanding int, d time.Duration) (float64, error) {
	best := 0.0
	outstanding = min(outstanding, LogBytes/size)
	for _, parts := range []int{1, 4} {
		if parts > outstanding {
			break
		}
		rate, err := all.rate(ctx, size*outstanding/parts, parts, d)
		if err != nil {
			return 0, err
		}
		best = max(best, rate*float64(outstanding))
	}
	return best, nil
}

// Decision returns the median time until a majority has forced so many bytes, in seconds.
// It tries for a time.
func (all Logs) Decision(ctx context.Context, size int, d time.Duration) (float64, error) {
	block, took := blockOf(size), []float64{}
	each, next := make([]float64, len(all)), make([]int64, len(all))
	for first := time.Now(); len(took) == 0 || time.Since(first) < d; {
		if ctx.Err() != nil {
			return 0, context.Cause(ctx)
		}
		var group errgroup.Group
		begun := time.Now()
		for i, f := range all {
			group.Go(func() error {
				err := f.Force(block, &next[i])
				each[i] = time.Since(begun).Seconds()
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return 0, err
		}
		slices.Sort(each)
		took = append(took, each[len(each)/2])
	}
	slices.Sort(took)
	return took[len(took)/2], nil
}

// rate returns how many times a second a majority fsyncs a part. A number of parts are in flight, and
// each is written to all logs again as soon as a majority has it.
func (all Logs) rate(ctx context.Context, size, parts int, d time.Duration) (float64, error) {
	waiting := make([]chan chan<- error, len(all))
	var writers, loops errgroup.Group
	for i, f := range all {
		waiting[i] = make(chan chan<- error, parts)
		writers.Go(func() error { return forceWaiting(f, blockOf(size), waiting[i]) })
	}
	var forced atomic.Int64
	begun := time.Now()
	for range parts {
		loops.Go(func() error {
			for again := true; again; again = time.Since(begun) < d {
				if ctx.Err() != nil {
					return context.Cause(ctx)
				}
				answers := make(chan error, len(all))
				for _, w := range waiting {
					w <- answers
				}
				for range len(all)/2 + 1 {
					if err := <-answers; err != nil {
						return err
					}
				}
				forced.Add(1)
			}
			return nil
		})
	}
	err := loops.Wait()
	elapsed := time.Since(begun)
	for _, w := range waiting {
		close(w)
	}
	err = errors.Join(err, writers.Wait())
	return float64(forced.Load()) / float64(parts) / elapsed.Seconds(), err
}

// forceWaiting writes a block for each who waits, forces all together, and answers, until waiting is
// closed. After an error it answers with that.
func forceWaiting(f Log, block []byte, waiting <-chan chan<- error) (err error) {
	at := int64(0)
	for first := range waiting {
		answers := []chan<- error{first}
		for len(waiting) > 0 {
			answers = append(answers, <-waiting)
		}
		for range answers {
			if err == nil {
				err = f.Put(block, &at)
			}
		}
		if err == nil {
			err = f.SyncData()
		}
		for _, answer := range answers {
			answer <- err
		}
	}
	return err
}

// blockOf is so many bytes that are not zeros, which a disk may treat in another way.
func blockOf(size int) []byte {
	block := make([]byte, size)
	for i := range block {
		block[i] = byte(i*167+i>>8) | 1
	}
	return block
}
