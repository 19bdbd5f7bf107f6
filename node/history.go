package node

import (
	"paxon/node/storage"
	"paxon/register"
)

// history implements tob.History on the history of the storage. The storage's callbacks run on its own
// goroutines, so they are posted to the event loop.
type history struct {
	*storage.History
	store     *store // nil in crash-stop.
	retention *retention
	order     *order
	post      func(call func()) bool
	fail      func(err error)
	err       error // Why the stored history cannot be read. Open returns it.
}

// Append implements tob.History. A batch that a register has put is not stored again.
func (h *history) Append(batch register.Value) {
	_, next := h.Bounds()
	h.retention.add(next, len(batch))
	h.History.Append(batch, h.store != nil && h.store.took(uint64(next), batch))
	if _, after := h.Bounds(); after > next { // A storage that has failed stays at its instance.
		h.order.delivered(next, batch)
	}
}

// Begin implements tob.Beginner.
func (h *history) Begin(next register.Instance) {
	h.retention.samples = nil
	h.History.Begin(next)
}

// Force implements tob.History. The process learns of a failure by the storage's Failed.
func (h *history) Force(done func()) {
	h.History.Force(func(err error) {
		if err == nil {
			h.post(done)
		}
	})
}

// maxRead is the most batches of one Read. A peer with link.Config.Wary would reject millions of no-ops.
const maxRead = 1 << 16

// Read implements tob.History.
func (h *history) Read(
	from register.Instance, maxBytes int, done func(batches []register.Value),
) {
	h.History.Read(from, maxBytes, func(batches []register.Value, err error) {
		if err != nil {
			h.fail(err)
			return
		}
		h.post(func() { done(batches[:min(len(batches), maxRead)]) })
	})
}

// Stored implements tob.History.
func (h *history) Stored(
	from register.Instance, yield func(l register.Instance, batch register.Value) bool,
) {
	h.err = h.History.Stored(from, yield)
}
