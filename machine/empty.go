package machine

// A replica applies its history to a machine that it takes for empty. This file deals with the machines that
// can be seen to have those commands already.

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"sync"
	"weak"

	"paxon/internal/owner"
	"paxon/machine/image"
	"paxon/machine/internal/shape"
)

// checkWrapper refuses a machine that holds a Durable one, and is not Durable itself.
func checkWrapper(m Machine) error {
	hidden := shape.Hidden[Machine, Durable](m)
	if hidden == nil {
		return nil
	}
	return fmt.Errorf("machine: a %T holds a %v, which is Durable, but is not Durable itself, so each start "+
		"would apply the history to that database again: let the wrapper embed machine.Durable; if the "+
		"replica has run with this wrapper, keep its directory, and start it on an empty database: see "+
		`"A state on disk" in docs/machines.md`, m, hidden)
}

// firstImages has the image that a machine had before its first command, until the machine is collected. Its
// keys are openings, one for each of the machine's shape.References.
var firstImages sync.Map //nolint:gochecknoglobals // A machine outlives its replicas.

// mostFirstBytes bounds such an image.
const mostFirstBytes = 16 << 20

type opening struct {
	reference weak.Pointer[byte]
	by        owner.Owner
}

// resetReused runs before a replica applies its whole history. If the machine has done that before, it gets
// the state back that it had then. Only its image tells which fields are state, and whether the program has
// reset them. The caller holds the applier's lock.
func (h *host) resetReused() error {
	first, known := h.firstImage()
	if !known || !h.applier.state.AtStart() {
		return nil
	}
	if present, written := h.presentImage(); written && bytes.Equal(present, first) {
		return nil
	}
	if err := h.applier.state.Reset(bytes.NewReader(first)); err != nil {
		return fmt.Errorf("machine: this %T was opened before, so the history would be applied twice: pass "+
			"a new value, or reset this one; the directory is intact: %w", h.applier.machine, err)
	}
	return nil
}

// firstImage returns the image that the machine had before its first command in this directory.
func (h *host) firstImage() (body []byte, known bool) {
	for _, reference := range shape.References(h.applier.machine) {
		stored, _ := firstImages.Load(opening{weak.Make(reference), h.owner()})
		if body, known = stored.([]byte); known {
			break
		}
	}
	return body, known
}

// keepFirstImage runs before the first instance is applied. Open would be too early, because the Snapshot of
// a program may need what that program sets up after Open. The caller holds the applier's lock.
func (h *host) keepFirstImage() {
	if _, durable := h.applier.machine.(Durable); durable {
		return
	}
	body, written := h.presentImage()
	if !written {
		return
	}
	for _, reference := range shape.References(h.applier.machine) {
		key := opening{weak.Make(reference), h.owner()}
		if _, known := firstImages.Swap(key, body); !known {
			runtime.AddCleanup(reference, func(key opening) { firstImages.Delete(key) }, key)
		}
	}
}

// presentImage returns the image of the machine, unless that fails, is too large, or takes longer than
// Patience. None of these may stop the replica.
func (h *host) presentImage() (body []byte, written bool) {
	save, err := h.applier.state.Snapshot()
	if err != nil {
		return nil, false
	}
	ctx, cancel := context.WithTimeout(h.stopped, h.config.Patience)
	defer cancel()
	var buffer bytes.Buffer
	ended := make(chan error, 1)
	h.tasks.Go(func() {
		_, err := save((&limited{image.Until(ctx, &buffer), mostFirstBytes}).writeImage)
		ended <- err
	})
	select {
	case err := <-ended:
		return buffer.Bytes(), err == nil
	case <-ctx.Done():
		return nil, false
	}
}
