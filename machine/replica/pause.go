package replica

import "paxon/machine/state"

// An image that cannot be written harms neither the state nor the history. So the replica keeps both, and
// tries again after a pause. Meanwhile it answers WANT with an empty BASE, and the peer asks another replica.

// pause is the time between a failed image and the next attempt. It is zero after a success.
type pause struct{ length, left int }

func (p *pause) lasts() bool { return p.left > 0 }
func (p *pause) age()        { p.left = max(p.left-1, 0) }

// EndPause lets the next image be written at once, because a caller waits for it. It reports false while
// earlier work goes on, whose failure would begin another pause.
func (p *Part) EndPause() (idle bool) {
	p.pause.left = 0
	return !p.busy
}

// pauseAfter returns the pause that follows an attempt. After each failure it doubles, from a time-out up to
// Config.Silence.
func (p *Part) pauseAfter(last pause, ok bool) pause {
	if ok {
		return pause{}
	}
	length := min(max(2*last.length, p.timeout), p.silence)
	return pause{length, length}
}

// snapshot writes an image of the state in a view, or of a later one.
func (p *Part) snapshot(v view, done func(ok bool)) {
	p.busy = true
	p.worker.Snapshot(func() {
		ok := p.worker.Newest().Next >= v.applied.Next
		if p.pause = p.pauseAfter(p.pause, ok); ok {
			p.passTrial(v)
		}
		done(ok)
		p.idle()
	})
}

// decline tells a peer that no image comes from here for now, and keeps no history for it.
func (p *Part) decline(q *peer) {
	q.loan = loan{}
	p.net.Send(q.id, Base{state.Base{}})
}
