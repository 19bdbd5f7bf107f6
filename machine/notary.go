package machine

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"time"

	"paxon/machine/state"
	"paxon/process"
)

// The methods of replica.Notary.

func (w worker) Images() []state.Base { return w.images.All() }

func (w worker) Prove(b state.Base, done func(p state.Proof, ok bool)) {
	var proof state.Proof
	var err error
	w.run(func() { done(proof, err == nil) }, func() error {
		proof, err = w.images.Prove(b)
		return err
	})
}

func (w worker) Pass(done func()) {
	w.run(done, func() error {
		return w.change(func() error {
			w.applier.state.Pass()
			return nil
		})
	})
}

// FetchProven resumes after a broken connection, but only with the same peer.
func (w worker) FetchProven(from process.ID, p state.Proof, round int, done func(ok bool)) {
	w.fetch(from, p.Image, done, func() error {
		defer w.images.Abandon()
		limit := w.config.fetchTime(p.Image.Size, round)
		ctx, cancel := context.WithTimeoutCause(w.stopped, limit,
			fmt.Errorf("the peer has not sent the snapshot within %v", limit))
		defer cancel()
		for {
			before := w.images.Fetched()
			err := w.dial(ctx, from, func(conn net.Conn) error { return w.images.FetchProven(ctx, conn, p) })
			if err == nil || errors.Is(err, state.ErrDamaged) || w.images.Fetched()-before < resumeBytes {
				return err
			}
		}
	})
}

// resumeBytes is the progress after which a broken transfer goes on: a block of an image.
const resumeBytes = 1 << 20

// fetchTime is how long a peer may take to send an image: Silence, and twice the time at ImageRate. It
// doubles with each round.
func (c Config) fetchTime(size int64, round int) time.Duration {
	const longest = 365 * 24 * time.Hour
	seconds := math.Ldexp(c.Silence.Seconds()+2*float64(size)/float64(c.ImageRate), round)
	return time.Duration(min(seconds, longest.Seconds()) * float64(time.Second))
}

func (w worker) Disputes(e *DisputeError) {
	w.counts.disputed.Store(true)
	w.node.Log().WithError(e).Error("snapshots differ")
}
