package sim

import (
	"cmp"
	"slices"
	"time"

	"paxon/process"
)

// pause is the state of a process that runs nothing for a while, as after SIGSTOP. Its clock runs on.
type pause struct {
	until       time.Duration
	timersFirst bool
	due         []event // In the order in which they came.
}

// Pause keeps a process from running for a while. It then runs all that has become due: its messages, timers,
// completed disk operations and calls. They keep their order. With timersFirst, the messages come last, so a
// time-out fires although the heartbeat that would cancel it has arrived. Pause does nothing if p is down.
func (w *World) Pause(p process.ID, length time.Duration, timersFirst bool) {
	h := w.Host(p)
	if !h.up {
		return
	}
	if h.pause == nil {
		h.pause = &pause{}
		w.Trace.Event(w.now, TraceEvent{Event: "pause", Process: p})
	}
	h.pause.until, h.pause.timersFirst = max(h.pause.until, w.now+length), timersFirst
	w.disturb(length, p)
	w.At(length, func() {
		if h.pause != nil && h.pause.until <= w.now {
			h.resume()
		}
	})
	w.events.agenda.plan(Intervention{Act: actResume, Process: p}, 0)
}

// defers keeps an event for the end of a pause, and reports whether the process is in one.
func (h *Host) defers(e *event) bool {
	if h.pause != nil {
		h.pause.due = append(h.pause.due, *e)
	}
	return h.pause != nil
}

// resume ends the pause of a process, if it is in one.
func (h *Host) resume() {
	if h.pause == nil {
		return
	}
	w := h.world
	w.Trace.Event(w.now, TraceEvent{Event: "resume", Process: h.id})
	if h.overdue = h.pause; h.pause.timersFirst {
		slices.SortStableFunc(h.pause.due, func(a, b event) int { return cmp.Compare(b.kind, a.kind) })
	}
	h.pause = nil
	for i := range h.overdue.due {
		if e := &h.overdue.due[i]; e.kind == arrival {
			w.receive(h, e)
		} else {
			w.happen(e)
		}
	}
	h.overdue = nil
}

// cancel makes a timer do nothing. It may have become due in a pause, and so have left the calendar.
func (h *Host) cancel(t ticket) {
	h.world.events.cancel(t)
	if p := cmp.Or(h.pause, h.overdue); p != nil {
		for i := range p.due {
			if p.due[i].key.sequence == t.sequence {
				p.due[i].fire = nil
			}
		}
	}
}

// dropPause loses all that a process has not run when it crashes.
func (h *Host) dropPause() {
	if h.pause == nil {
		return
	}
	for _, e := range h.pause.due {
		if e.kind == arrival {
			h.world.Trace.lost(h.world.now, e, "down")
		}
	}
	h.pause = nil
}
