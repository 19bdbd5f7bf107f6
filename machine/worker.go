package machine

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/lasting"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// worker implements replica.Worker with a goroutine for each piece of work.
type worker struct{ *host }

// counts are the images since the start, for Status.
type counts struct {
	written, fetched, failed atomic.Uint64
	disputed                 atomic.Bool
	silence                  silence
	// These are why the last image could not be written, fetched or hashed. Each is nil after a success.
	unwritten, unfetched, undigested atomic.Pointer[error]
	// refused is why the machine has given no snapshot for the last backup. It is nil after any snapshot.
	refused atomic.Pointer[error]
}

const damagedImage = "a snapshot is damaged: its file stays until the replica has saved or fetched a later " +
	`state: see "A file is damaged" in docs/recovery.md`

// run does some work, and then calls done on the event loop. Any error but a damaged image stops the process.
func (w worker) run(done func(), work func() error) {
	w.spawn(func() {
		if err := work(); errors.Is(err, state.ErrDamaged) {
			w.node.Log().WithError(err).Error(damagedImage)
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

// Unreadable implements replica.Damaged.
func (w worker) Unreadable() (all [][2]register.Instance) {
	for _, d := range w.node.Damaged() {
		all = append(all, [2]register.Instance{d.In.First, d.In.Last})
	}
	return all
}

// Snapshot stops the process only for a panic. Any other failure leaves the state and the history intact.
func (w worker) Snapshot(done func()) {
	w.run(done, func() error {
		capture := func() (saver, error) {
			defer w.applier.state.Pass()
			return w.applier.state.OwnSnapshot()
		}
		b, err := w.writeImage(capture, w.images.WriteImage)
		switch _, panicked := errors.AsType[*PanicError](err); {
		case err == nil:
			w.counts.written.Add(1)
			w.log(b).Debug("snapshot written")
		case panicked, w.Err() != nil:
			return err
		}
		w.noteSnapshot(err)
		return nil
	})
}

// noteSnapshot tells Status and the log how a snapshot has ended.
func (w worker) noteSnapshot(err error) {
	if err == nil {
		w.counts.unwritten.Store(nil)
		w.counts.refused.Store(nil)
		return
	}
	w.counts.failed.Add(1)
	w.counts.unwritten.Store(&err)
	w.node.Log().WithError(err).Warn("writing a snapshot has failed, and will be retried " +
		"while one is needed: make room on the disk, or correct the machine")
}

// writeImage captures the state while the applier waits, and then writes it.
func (w worker) writeImage(capture func() (saver, error), to state.ImageWriter) (state.Base, error) {
	w.counts.silence.begin()
	defer w.counts.silence.end()
	var save saver
	err := w.change(func() (err error) {
		save, err = capture()
		return err
	})
	if err != nil {
		return state.Base{}, err
	}
	w.applier.signal()
	return save(w.counts.silence.watching(to))
}

func (w worker) Sync(done func()) {
	w.run(done, func() error {
		var sync func() error
		var synced func()
		var next register.Instance
		err := w.change(func() error {
			sync, synced = w.applier.state.Sync()
			next = w.applier.state.Next()
			return nil
		})
		if err == nil {
			err = sync()
		}
		if err != nil {
			return err
		}
		_ = w.images.Replaced(next) // A file that stays takes only room.
		return w.change(func() error {
			synced()
			return nil
		})
	})
}

func (w worker) Fetch(from process.ID, b state.Base, done func(ok bool)) {
	ctx, cancel := context.WithCancelCause(w.stopped)
	w.cancelFetch = cancel
	w.fetch(from, b, done, func() error {
		defer cancel(nil)
		return w.dial(ctx, from, func(conn net.Conn) error { return w.images.Fetch(ctx, conn, b) })
	})
}

func (w worker) CancelFetch() {
	w.cancelFetch(errors.New("the peer has fallen silent, so another one will be asked"))
}

// fetch runs a transfer, and logs it. A failure is told after a pause.
func (w worker) fetch(from process.ID, b state.Base, done func(ok bool), transfer func() error) {
	ok := false
	w.run(func() { done(ok) }, func() error {
		log := w.log(b).WithField("peer", from.String())
		log.Info("fetching a snapshot")
		kept := w.images.Resumable()
		err := transfer()
		if ok = err == nil; ok {
			w.counts.fetched.Add(1)
			w.counts.unfetched.Store(nil)
			w.fetchPause = 0
		} else if w.Err() == nil {
			w.counts.unfetched.Store(new(fmt.Errorf("from %v: %w", from, err)))
			pause := w.nextFetchPause(w.images.Resumable() > kept)
			log.WithError(err).WithField("pause", pause).
				Warn("the fetch of a snapshot has failed, and will be retried")
			select {
			case <-time.After(pause):
			case <-w.stopped.Done():
			}
		}
		return nil
	})
}

// nextFetchPause doubles the pause after a failed fetch, unless that has come further than the last one. The
// pause stays below Silence, for which the peer keeps the image.
func (w worker) nextFetchPause(advanced bool) time.Duration {
	if advanced {
		w.fetchPause = 0
	}
	w.fetchPause = min(max(2*w.fetchPause, w.config.Node.Options.Omega.Interval), w.config.Silence/2)
	return w.fetchPause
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
			w.log(b).Info("snapshot restored")
			err = w.claimFolder()
		}
		return err
	})
}

func (w worker) Prune(below register.Instance, keep []state.Base, done func()) {
	w.run(done, func() error {
		if err := w.images.Prune(below, keep); err != nil && w.Err() == nil {
			const warning = "removing an old snapshot has failed: it stays until a restart"
			w.node.Log().WithError(err).Warn(warning)
			w.warnings().Set(lasting.Removal, warning+": "+err.Error())
		}
		return nil
	})
}

func (w worker) Differs(e *DiffersError) {
	links := w.node.Vitals().Links
	e.Go = map[process.ID]string{e.Process: runtime.Version()}
	for _, p := range e.Peers {
		e.Go[p] = links.Peers[p].Go
	}
	if e.Majority {
		w.fail(e)
		return
	}
	w.node.Log().WithError(e).Error("replicas differ")
}
