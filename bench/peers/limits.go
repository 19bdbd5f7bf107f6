package main

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/bench"
	"paxon/bench/internal/gauge"
)

// limits are the limits of the machine, measured at one time. Times are in seconds.
type limits struct {
	ForcedWrite float64 `json:"forcedWriteSeconds"` // Of a message's bytes, in a zero-filled file.
	ForcedPage  float64 `json:"forcedWrite4KiBSeconds"`
	RoundTrip   float64 `json:"roundTripSeconds"` // Of a message's bytes over loopback TCP.
	// Decision is the time until a majority of the members has fsynced a message's bytes. All begin to
	// write at the same time, each to its own log.
	Decision float64 `json:"forcedByMajoritySeconds"`
	// Logs is the bandwidth of each of three logs that are written side by side, in bytes a second.
	Logs float64 `json:"forcedBytesPerSecondOfThreeLogs"`
	// Rate is how many messages a second a majority of the members can fsync if it does nothing else. As
	// many are in flight as at the point that is measured next.
	Rate float64 `json:"messagesPerSecondForcedByMajority,omitempty"`
}

// gauges measure the limits. They keep their files for a whole run, because filling files takes longer than
// measuring.
type gauges struct {
	dir    string
	size   int // Of a message.
	files  gauge.Logs
	latest limits
}

// openGauges makes the files in a directory below dir, which close removes.
func openGauges(dir string, size int) (*gauges, error) {
	dir, err := os.MkdirTemp(dir, "limits-")
	if err != nil {
		return nil, err
	}
	files, err := gauge.NewLogs(dir, members)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	return &gauges{dir: dir, size: size, files: files}, nil
}

func (g *gauges) close() error { return errors.Join(g.files.Close(), os.RemoveAll(g.dir)) }

// measureRound measures the limits that are the same for all points.
func (g *gauges) measureRound(ctx context.Context) error {
	prober, err := bench.NewProber(g.dir, g.size)
	if err != nil {
		return err
	}
	err = prober.Measure(ctx)
	if err = errors.Join(err, prober.Close()); err != nil {
		return err
	}
	found := prober.Limits()
	g.latest = limits{
		ForcedWrite: found.ForcedWrite.Median, ForcedPage: found.ForcedPage.Median,
		RoundTrip: found.RoundTrip.Median,
	}
	if g.latest.Decision, err = logs(g.files).decision(ctx, g.size); err == nil {
		g.latest.Logs, err = g.files.Bandwidth(ctx, blockOf(bench.ForcedBlock), logTime)
	}
	return err
}

// measurePoint measures the rate that the logs allow at a point. Without fsync there is none.
func (g *gauges) measurePoint(ctx context.Context, at point) error {
	g.latest.Rate = 0
	outstanding := min(at.outstanding, gauge.LogBytes/g.size)
	// Whether it is better to force all at once or in parts depends on the disk.
	for _, parts := range []int{1, rateParts} {
		if !at.fsync || parts > outstanding {
			break
		}
		rate, err := logs(g.files).rate(ctx, g.size*outstanding/parts, parts)
		if err != nil {
			return err
		}
		g.latest.Rate = max(g.latest.Rate, rate*float64(outstanding))
	}
	return nil
}

const (
	logTime   = 300 * time.Millisecond // How long the logs are written.
	decisions = 200                    // Of which the median counts.
	rateParts = 4                      // In which the messages in flight are forced, if not at once.
)

// logs are those of the members.
type logs gauge.Logs

// decision is how long it takes until a majority has forced so many bytes, in seconds.
func (l logs) decision(ctx context.Context, size int) (float64, error) {
	block, took := blockOf(size), make([]float64, 0, decisions)
	each, next := make([]float64, len(l)), make([]int64, len(l))
	for range decisions {
		if ctx.Err() != nil {
			return 0, context.Cause(ctx)
		}
		var all errgroup.Group
		begun := time.Now()
		for i, f := range l {
			all.Go(func() error {
				err := f.Force(block, &next[i])
				each[i] = time.Since(begun).Seconds()
				return err
			})
		}
		if err := all.Wait(); err != nil {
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
func (l logs) rate(ctx context.Context, size, parts int) (float64, error) {
	waiting := make([]chan chan<- error, len(l))
	var writers, loops errgroup.Group
	for i, f := range l {
		waiting[i] = make(chan chan<- error, parts)
		writers.Go(func() error { return forceWaiting(f, blockOf(size), waiting[i]) })
	}
	var forced atomic.Int64
	begun := time.Now()
	for range parts {
		loops.Go(func() error {
			for ; time.Since(begun) < logTime; forced.Add(1) {
				if ctx.Err() != nil {
					return context.Cause(ctx)
				}
				answers := make(chan error, len(l))
				for _, w := range waiting {
					w <- answers
				}
				for range len(l)/2 + 1 {
					if err := <-answers; err != nil {
						return err
					}
				}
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
func forceWaiting(f gauge.Log, block []byte, waiting <-chan chan<- error) (err error) {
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
