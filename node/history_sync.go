package node

import (
	"time"

	"paxon/process"
)

// syncTick is half of the time after which a delivery gets an fsync of its own. Twice that is no round time,
// because a client that pauses for just so long would always wait for that fsync.
const syncTick = 350 * time.Millisecond

// historySync makes each delivery durable within a second, if an fsync takes at most 150 ms. No decision
// needs that. But the survivor of a lost majority has no peer from which it could pull its last batches.
//
// At the first tick after a delivery, the history joins the next fsync of the votes. If none has begun by the
// second tick, the history gets its own. So a process that keeps voting pays no further fsync, and an idle
// one has no timer. All methods run on the event loop.
type historySync struct {
	store   *store
	include func() // It is storage.History.Include.
	clock   process.Clock

	ticking  bool   // A tick is due.
	fresh    bool   // The history has changed since the last call of include.
	included bool   // That call may still wait for an fsync.
	begun    uint64 // The value of store.begun at that call.
	forcing  bool   // An fsync of its own is in progress.
}

func newHistorySync(s *store, include func(), clock process.Clock) *historySync {
	return &historySync{store: s, include: include, clock: clock}
}

// changed is called after each change of the history. It does nothing at a nil receiver.
func (h *historySync) changed() {
	if h == nil {
		return
	}
	h.fresh = true
	h.wind()
}

// wind sets the timer if anything is left to do.
func (h *historySync) wind() {
	if h.ticking || !h.fresh && !h.included {
		return
	}
	h.ticking = true
	h.clock.After(syncTick, h.tick)
}

func (h *historySync) tick() {
	h.ticking = false
	waits := h.included && h.store.begun == h.begun
	// On a slow disk, a further fsync behind the one in progress would double the time of the next vote.
	diskIsIdle := !h.forcing && len(h.store.forcing) == 0
	switch {
	case waits && diskIsIdle:
		h.force()
	case h.fresh:
		h.include()
		h.fresh, h.included, h.begun = false, true, h.store.begun
	default:
		h.included = waits
	}
	h.wind()
}

// force makes the whole history durable, on a goroutine of the storage. The process learns of a failure by
// the storage's Failed.
func (h *historySync) force() {
	h.include()
	h.fresh, h.included, h.forcing = false, false, true
	h.store.log.Force(func(error) {
		h.store.post(func() { h.forcing = false })
	})
}
