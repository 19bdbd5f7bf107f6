package rig

import (
	"errors"
	"fmt"
	"slices"

	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/tob"
)

// Work is a kind of step that a real replica takes beside its event loop.
type Work uint8

// The kinds of work.
const (
	Recover Work = iota // Open the files and the machine, after a start.
	Apply               // Apply one instance.
	Begin               // Begin a request of the replica.Part.
	Save                // Write a captured image or head.
	Tell                // Call the done of a request.
	Serve               // Answer FETCH.
	GiveUp              // End a fetch, if it still has no answer.
)

// Message is FETCH or IMAGE.
type Message interface{ isRig() }

// Fetch is FETCH.
type Fetch struct{ Image state.Base }

func (Fetch) isRig()           {}
func (Image) isRig()           {}
func (m Fetch) String() string { return fmt.Sprintf("FETCH(L%d)", m.Image.Next) }

// worker implements replica.Worker. The arguments of requests are in fields, where a search sees them.
type worker struct {
	*Replica
	net process.Net[Message]

	image    state.Base        // It is being fetched, read, restored or written.
	syncing  register.Instance // The head of this instance is being stored.
	pruning  register.Instance
	ending   func() // It ends the work on the image.
	fetch    *fetch
	received int64
}

type fetch struct {
	done   func(ok bool)
	digest string // Of a FetchProven.
}

// must ends the run at an error that would stop a real process. It returns false for a damaged image.
func must(err error) bool {
	if err != nil && !errors.Is(err, state.ErrDamaged) {
		panic(fmt.Sprintf("rig: the replica fails: %v", err))
	}
	return err == nil
}

// finish ends the work on an image, once its file operations are durable.
func (w *worker) finish(done func()) {
	w.ending = done
	w.files.then(func() {
		w.later(Tell, func() {
			w.image, w.ending = state.Base{}, nil
			done()
		})
	})
}

func (w *worker) Look(see func(*state.Trail)) { see(&w.trail) }
func (w *worker) Newest() state.Base          { return w.parts.Files.Newest() }
func (w *worker) Fetched() int64              { return w.received }

func (w *worker) Snapshot(done func()) {
	w.later(Begin, func() {
		save, err := w.applier.Snapshot()
		must(err)
		w.image.Next = w.applier.Next()
		w.pass()
		w.later(Save, func() {
			_, err := save(w.parts.Files.WriteImage)
			must(err)
			w.note(sim.ImageWritten)
			w.finish(done)
		})
	})
}

func (w *worker) Sync(done func()) {
	w.later(Begin, func() {
		sync, synced := w.applier.Sync()
		w.syncing = w.applier.Next()
		w.later(Save, func() {
			must(sync())
			w.files.then(func() {
				synced()
				w.syncing = 0
				w.publish()
				w.later(Tell, done)
			})
		})
	})
}

func (w *worker) Fetch(from process.ID, b state.Base, done func(ok bool)) {
	f := &fetch{done: done}
	w.image, w.fetch = b, f
	w.net.Send(from, Fetch{b})
	w.later(GiveUp, func() {
		if w.fetch == f {
			w.CancelFetch()
		}
	})
}

func (w *worker) CancelFetch() { w.onImage(Image{Base: w.image, Damaged: true}) }

func (w *worker) Restarted(process.ID) {}

func (w *worker) Receive(from process.ID, m Message) bool {
	switch m := m.(type) {
	case Fetch:
		w.later(Serve, func() {
			i := Image{Base: m.Image, Damaged: true}
			if w.serving {
				i, _ = w.files.open(m.Image)
			}
			if w.liar != nil {
				i = forge(i)
			}
			w.net.Send(from, i)
		})
	case Image:
		w.onImage(m)
	}
	return true
}

func (w *worker) onImage(i Image) {
	f := w.fetch
	if f == nil || i.Base != w.image {
		return
	}
	i.Damaged = i.Damaged || f.digest != "" && i.proof().Digest != f.digest
	if w.fetch = nil; i.Damaged {
		w.note(sim.FetchFailed)
	} else {
		w.note(sim.ImageFetched)
		w.received += i.Base.Size
		w.files.add(i)
	}
	w.finish(func() { f.done(!i.Damaged) })
}

func (w *worker) Checkpoint(b state.Base, done func(c tob.Checkpoint, ok bool)) {
	w.image = b
	w.later(Begin, func() {
		c, err := state.CheckpointOf(w.parts.Files, b)
		w.finish(func() { done(c, must(err)) })
	})
}

func (w *worker) Restore(b state.Base, done func()) {
	w.image = b
	w.later(Begin, func() {
		w.locked = true
		err := w.applier.Restore(b)
		if w.outdated(err) {
			return
		}
		if must(err) {
			w.note(sim.ImageRestored)
			w.reached(FromImage)
		}
		w.files.then(w.unlock)
		w.finish(done)
	})
}

func (w *worker) Prune(below register.Instance, keep []state.Base, done func()) {
	w.pruning = below
	w.later(Begin, func() {
		w.pruning = 0
		w.files.remove(func(b state.Base) bool { return b.Next < below && !slices.Contains(keep, b) })
		w.files.then(func() { w.later(Tell, done) })
	})
}

func (w *worker) Differs(e *replica.DiffersError) {
	w.note(Differs{e.At, e.Exact, e.Majority, len(e.Peers)})
	if e.Majority && !w.Stopped() {
		w.stopped = e
		w.note(sim.ReplicaStopped)
	}
}
