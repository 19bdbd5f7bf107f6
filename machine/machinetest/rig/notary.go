package rig

import (
	"crypto/sha256"

	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
)

// The methods of replica.Notary.

// proof is the proof of the content of an image.
func (i Image) proof() state.Proof {
	sum := sha256.Sum256([]byte(i.Head + i.Body))
	return state.Proof{Image: i.Base, Digest: string(sum[:])}
}

func (w *worker) Images() (all []state.Base) {
	for _, i := range w.files.folder.Images {
		if i.Base != w.files.writing {
			all = append(all, i.Base)
		}
	}
	return all
}

func (w *worker) Prove(b state.Base, done func(p state.Proof, ok bool)) {
	w.later(Begin, func() {
		i, _ := w.files.open(b)
		w.files.then(func() { w.later(Tell, func() { done(i.proof(), !i.Damaged) }) })
	})
}

func (w *worker) Pass(done func()) {
	w.later(Begin, func() {
		w.pass()
		w.finish(done)
	})
}

// pass lets the applier go on, if it waits at a cut.
func (w *worker) pass() {
	if w.trail.Held {
		w.applier.Pass()
		w.publish()
	}
}

func (w *worker) FetchProven(from process.ID, p state.Proof, _ int, done func(ok bool)) {
	w.parts.Worker.Fetch(from, p.Image, done)
	w.fetch.digest = p.Digest
}

// Disputes is a violation unless a machine has deviated: the images of a Ledger are deterministic. An image
// that is not restored yet is left to SM4.
func (w *worker) Disputes(e *replica.DisputeError) {
	if e.Certain && w.Applied() >= e.Cut {
		w.note(Disputes{e.Cut})
	}
}
