package chain

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons"
)

// This file finds late hops. The GOTs tell when a WRITE has reached each process. A later hop may take twice
// the time of the first one, so that limit suits any bandwidth. The first hop has nothing to be compared with.
// Its limit is a time for each byte, which grows when it has proved too short.

const (
	// leastPatience outlasts the usual pauses of a process.
	leastPatience = 100 * time.Millisecond
	// ticks is how often the flights are checked within a patience.
	ticks = 4
	// The time for a byte on the first hop lies between those of 8 Mbit/s and 125 kbit/s.
	leastByteTime, mostByteTime = time.Microsecond, 64 * time.Microsecond
)

// watch is the times of a proposer.
type watch struct {
	clock    process.Clock
	patience time.Duration // By so much a hop may exceed its limit.
	byteTime time.Duration
	// free is when each hop has had its last WRITE, or should have. So small delays add up.
	free    map[hop]time.Duration
	ticking bool
	ticked  time.Duration // The time by the ticks, for a clock that does not tell it.
}

func newWatch(h seasons.Host) watch {
	return watch{
		clock: h.Clock, patience: max(h.Options.Omega.Timeout/3, leastPatience), byteTime: leastByteTime,
		free: map[hop]time.Duration{},
	}
}

func (w *watch) now() time.Duration {
	if clock, tells := w.clock.(process.Monotonic); tells {
		return clock.Now()
	}
	return w.ticked
}

// begun is since when a WRITE has had its present hop for itself.
func (w *watch) begun(f *flight, h hop) time.Duration { return max(f.since, w.free[h]) }

// due is when a WRITE should have passed its present hop.
func (w *watch) due(f *flight, h hop) time.Duration {
	if f.reached == 0 {
		return w.begun(f, h) + time.Duration(len(f.write.Value))*w.byteTime
	}
	return w.begun(f, h) + 2*f.took
}

// onGot moves a flight over the hops that it has passed.
func (p *proposer) onGot(from process.ID, m Got) {
	f, w := p.find(m.Instance, m.Round), &p.watch
	if f == nil || slices.Contains(f.has, from) {
		return
	}
	f.has = append(f.has, from)
	for now := w.now(); f.reached < len(f.route) && slices.Contains(f.has, f.route[f.reached]); f.reached++ {
		h := p.hopTo(f, f.reached)
		due := w.due(f, h)
		if f.reached == 0 {
			f.took, due = now-w.begun(f, h), now
			w.byteTime = min(w.byteTime, max(leastByteTime, 4*f.took/time.Duration(len(f.write.Value)+1)))
		}
		if f.reached < f.awaited && now <= due+w.patience/ticks {
			p.order.credit(h.to)
		}
		w.free[h], f.since = min(now, due), now
	}
}

func (p *proposer) arm() {
	if w := &p.watch; !w.ticking {
		w.ticking = true
		w.clock.After(w.patience/ticks, p.tick)
	}
}

// tick judges the oldest WRITE of each hop, because the others wait behind it.
func (p *proposer) tick() {
	w := &p.watch
	w.ticking, w.ticked = false, w.ticked+w.patience/ticks
	now := w.now()
	var judged []hop
	for _, f := range p.flights {
		if f.reached >= f.awaited {
			if now > f.since+w.patience && p.open(f) { // A process that has the WRITE does not answer.
				p.release(f)
			}
		} else if h := p.hopTo(f, f.reached); !slices.Contains(judged, h) {
			judged = append(judged, h)
			if now > w.due(f, h)+w.patience {
				if f.reached == 0 {
					w.byteTime = min(2*w.byteTime, mostByteTime)
				}
				p.onLate(f, h)
			}
		}
	}
	p.flights = slices.DeleteFunc(p.flights, func(f *flight) bool { return f.reached >= f.awaited && !p.open(f) })
	if len(p.flights) > 0 {
		p.arm()
	}
}
