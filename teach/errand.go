package teach

import (
	"fmt"
	"iter"
)

// A way of more events than longWay pauses after each slice of them.
const (
	longWay = 3000
	slice   = 500
)

// Busy says how far a request has come. The request "resume" goes on with it, and "stop" ends it.
type Busy struct {
	Event int `json:"event"`
	Of    int `json:"of"`
}

// errand is a request that may pause, so that the page stays alive.
type errand struct {
	next    func() (Busy, bool)
	yield   func(Busy) bool
	busy    Busy
	reply   Reply
	stopped bool
}

// Handle carries out a request.
func (d *Desk) Handle(q Request) Reply {
	d.Library.pause = d.pause
	e := d.errand
	switch {
	case e == nil && !q.Sliced:
		return d.handle(q)
	case e == nil:
		e = &errand{}
		e.next, _ = iter.Pull(func(yield func(Busy) bool) { // It always runs to its end.
			e.yield = yield
			e.reply = d.handle(q)
		})
		d.errand = e
	case q.Op == "stop":
		e.stopped = true
	case q.Op != "resume":
		return Reply{Busy: &e.busy}
	}
	if busy, paused := e.next(); paused {
		e.busy = busy
		return Reply{Busy: &e.busy}
	}
	d.errand = nil
	if e.stopped && e.reply.View != nil {
		e.reply.Notice = fmt.Sprintf("stopped at event %d", d.run.At())
	} else if e.stopped { // An export leaves the page where it is.
		e.reply.Notice = fmt.Sprintf("stopped at event %d", e.busy.Event)
	}
	return e.reply
}

// pause hands the thread back to the page. It returns false if the request is to stop.
func (d *Desk) pause(event, of int) bool {
	e := d.errand
	return e == nil || !e.stopped && e.yield(Busy{event, of}) && !e.stopped
}

// goesOn pauses a long way from an event to another, once for each slice. It returns false if the way is
// to end.
func (r *Run) goesOn(from, event, to int) bool {
	return r.pause == nil || to-from <= longWay || (event-from)%slice != 0 || r.pause(event, to)
}
