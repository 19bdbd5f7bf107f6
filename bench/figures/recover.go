package figures

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/sirupsen/logrus"
	"golang.org/x/sync/errgroup"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
)

// measure logs messages at a process that is a cluster of its own, and ends it. It returns the time that
// the process then takes to recover and to deliver another message.
func (r *recovery) measure(ctx context.Context, dir string) (took time.Duration, err error) {
	dir, err = os.MkdirTemp(dir, "paxon-recovery-")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	// Only the recovery is measured, so filling the log needs no fsync.
	if err := r.use(dir, true, func(n *node.Node) error { return fill(ctx, n, r.messages) }); err != nil {
		return 0, err
	}
	start := time.Now()
	err = r.use(dir, false, func(n *node.Node) error {
		_, err := n.Broadcast(ctx, make([]byte, kilobyte))
		took = time.Since(start)
		return err
	})
	return took, err
}

// use opens the process, and closes it after what is done with it.
func (r *recovery) use(dir string, unforced bool, do func(*node.Node) error) error {
	addresses, err := ports.Free(1)
	if err != nil {
		return err
	}
	options := seasons.DefaultOptions()
	l := &options.Limits
	l.Batch = 1
	const never = 1 << 40
	l.CheckpointBytes, l.CheckpointBatches = never, never
	if r.checkpoint > 0 {
		l.CheckpointBatches = r.checkpoint
	}
	c := node.Config{
		Cluster: "recovery", Process: 1, Variant: r.name(), Composition: r.variant, AutoInit: true,
		Dir:   filepath.Join(dir, "p1"),
		Peers: map[process.ID]string{1: addresses[0]}, Options: &options, Log: logrus.ErrorLevel.String(),
	}
	c.Storage.Unforced = unforced
	n, err := node.Open(c)
	if err != nil {
		return err
	}
	return errors.Join(do(n), n.Close())
}

// fill broadcasts messages, each in an instance of its own, until all are delivered.
func fill(ctx context.Context, n *node.Node, messages int) error {
	const outstanding = 1000
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(outstanding)
	for range messages {
		group.Go(func() error {
			_, err := n.Broadcast(ctx, make([]byte, kilobyte))
			return err
		})
	}
	return group.Wait()
}
