package store

import (
	"time"

	"paxon/process"
)

// syncTick is half of the time after which a delivery gets an fsync of its own. Twice that is no round time,
// because a client that pauses for just so long would always wait for that fsync.
const syncTick = 350 * time.Millisecond

// HistorySync makes each delivery durable within a second, if an fsync takes at most 150 ms. No decision
// needs that. But the survivor of a lost majority has no peer from which it could pull its last batches.
//
// At the first tick after a delivery, the history joins the next fsync of the votes. If none has begun by the
// second tick, the history gets its own. So a process that keeps voting pays no further fsync, and an idle
// one has no timer. All methods run on the event loop.
type HistorySync struct {
	store   *Store
	include func() // It is storage.History.Include.
	clock   process.Clock

	ticking  bool   // A tick is due.
	fresh    bool   // The history has changed since the last call of include.
	included bool   // That call may still wait for an fsync.
	begun    uint64 // The value of store.begun at that call.
	syncing  bool   // An fsync of its own is in progress.
}

// NewHistorySync returns that of a store, which must not be nil.
func NewHistorySync(s *Store, include func(), clock process.Clock) *HistorySync {
	return &HistorySync{store: s, include: include, clock: clock}
}

// Changed is called after each change of the history. It does nothing at a nil receiver.
func (h *HistorySync) Changed() {
	if h == nil {
		return
	}
	h.fresh = true
	h.arm()
}

// arm sets the timer if anything is left to do.
func (h *HistorySync) arm() {
	if h.ticking || !h.fresh && !h.included {
		return
	}
	h.ticking = true
	h.clock.After(syncTick, h.tick)
}

func (h *HistorySync) tick() {
	h.ticking = false
	waits := h.included && h.store.begun == h.begun
	// On a slow disk, a further fsync behind the one in progress would double the time of the next vote.
	diskIsIdle := !h.syncing && len(h.store.syncing) == 0
	switch {
	case waits && diskIsIdle:
		h.sync()
	case h.fresh:
		h.include()
		h.fresh, h.included, h.begun = false, true, h.store.begun
	default:
		h.included = waits
	}
	h.arm()
}

// sync makes the whole history durable, on a goroutine of the storage. The process learns of a failure by
// the storage's Failed.
func (h *HistorySync) sync() {
	h.include()
	h.fresh, h.included, h.syncing = false, false, true
	h.store.log.Force(func(error) {
		h.store.post(func() { h.syncing = false })
	})
}
