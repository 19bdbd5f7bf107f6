package machine

import (
	"context"
	"errors"
	"net"
	"sync/atomic"

	"github.com/sirupsen/logrus"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// worker implements replica.Worker with a goroutine for each piece of work.
type worker struct{ *host }

// counts are the images since the start, for Status.
type counts struct {
	written, fetched atomic.Uint64
	disputed         atomic.Bool
}

// run does some work, and then calls done on the event loop. Any error but a damaged image stops the process.
func (w worker) run(done func(), work func() error) {
	w.spawn(func() {
		if err := work(); errors.Is(err, state.ErrDamaged) {
			w.node.Log().WithError(err).Error("an image is damaged, and was discarded")
		} else if err != nil {
			w.fail(err)
			return
		}
		w.applier.signal()
		w.node.Post(done)
	})
}

func (w worker) log(b state.Base) logrus.FieldLogger {
	return w.node.Log().WithFields(logrus.Fields{"instance": uint64(b.Next), "bytes": b.Size})
}

func (w worker) Look(see func(*state.Trail)) { w.applier.progress.look(see) }
func (w worker) Newest() state.Base          { return w.images.Newest() }
func (w worker) Fetched() int64              { return w.images.Fetched() }

func (w worker) Snapshot(done func()) {
	w.run(done, func() error {
		var save func(state.ImageWriter) (state.Base, error)
		err := w.change(func() (err error) {
			save, err = w.applier.state.Snapshot()
			w.applier.state.Pass()
			return err
		})
		if err != nil {
			return err
		}
		w.applier.signal()
		b, err := save(w.images.WriteImage)
		if err == nil {
			w.counts.written.Add(1)
			w.log(b).Debug("image written")
		}
		return err
	})
}

func (w worker) Sync(done func()) {
	w.run(done, func() error {
		var sync func() error
		var synced func()
		err := w.change(func() error {
			sync, synced = w.applier.state.Sync()
			return nil
		})
		if err == nil {
			err = sync()
		}
		if err != nil {
			return err
		}
		return w.change(func() error {
			synced()
			return nil
		})
	})
}

func (w worker) Fetch(from process.ID, b state.Base, done func(ok bool)) {
	w.fetch(from, b, done, func() error {
		return w.dial(w.stopped, from, func(conn net.Conn) error {
			return w.images.Fetch(w.stopped, conn, b)
		})
	})
}

// fetch runs a transfer, and logs it.
func (w worker) fetch(from process.ID, b state.Base, done func(ok bool), transfer func() error) {
	ok := false
	w.run(func() { done(ok) }, func() error {
		log := w.log(b).WithField("peer", from.String())
		log.Info("fetching an image")
		err := transfer()
		if ok = err == nil; ok {
			w.counts.fetched.Add(1)
		} else if w.Err() == nil {
			log.WithError(err).Warn("the fetch of an image has failed, and will be retried")
		}
		return nil
	})
}

func (w worker) dial(ctx context.Context, to process.ID, use func(net.Conn) error) error {
	conn, err := w.node.Dial(ctx, to)
	if err != nil {
		return err
	}
	defer conn.Close() //nolint:errcheck // The image is checked by then.
	return use(conn)
}

func (w worker) Checkpoint(b state.Base, done func(c tob.Checkpoint, ok bool)) {
	var c tob.Checkpoint
	var err error
	w.run(func() { done(c, err == nil) }, func() error {
		c, err = state.CheckpointOf(w.images, b)
		return err
	})
}

func (w worker) Restore(b state.Base, done func()) {
	w.run(done, func() error {
		err := w.change(func() error { return w.applier.state.Restore(b) })
		if err == nil {
			w.log(b).Info("image restored")
		}
		return err
	})
}

func (w worker) Prune(below register.Instance, keep []state.Base, done func()) {
	w.run(done, func() error { return w.images.Prune(below, keep) })
}

func (w worker) Differs(e *DiffersError) {
	if e.Majority {
		w.fail(e)
		return
	}
	w.node.Log().WithError(e).Error("replicas differ")
}
