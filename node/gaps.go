package node

import (
	"time"

	"paxon/tob"
)

const (
	// gapTime is how long messages keep their room while the message before them is missing.
	gapTime = 5 * time.Second
	// gapGrace replaces gapTime while another message waits for room. It lets a process that lags catch up.
	gapGrace = 500 * time.Millisecond
	// gapTick is the time between two looks for gaps.
	gapTick = 100 * time.Millisecond
)

// gaps takes room back from messages that wait behind a gap in their client's sequences. They end as
// tob.Full. It belongs to the event loop.
type gaps struct {
	timer   *time.Timer
	armed   bool // Messages with a client of their own may be pending.
	open    map[tob.Client]gap
	crowded time.Time // When a gap has last kept another message waiting.
}

// gap is the first message that a client lacks, and since when.
type gap struct {
	missing uint64
	since   time.Time
	moved   bool // The client has filled an earlier gap.
}

// watchGaps makes the loop look for gaps soon.
func (l *broadcasts) watchGaps() {
	g := &l.gaps
	switch {
	case g.armed:
	case g.timer == nil:
		g.timer = time.AfterFunc(gapTick, func() { l.Post(l.tickGaps) })
	default:
		g.timer.Reset(gapTick)
	}
	g.armed = true
}

func (l *broadcasts) tickGaps() {
	l.gaps.armed = false
	l.closeGaps()
	if l.parts.TOB().Waiting() > 0 {
		l.watchGaps()
	}
}

// strict reports whether new gaps get no grace. Otherwise each of many could stop the process for gapGrace.
func (g *gaps) strict() bool { return !g.crowded.IsZero() && time.Since(g.crowded) < gapTime }

// closeGaps withdraws the messages whose time is over. Without a leader no gap can close, so no time counts.
func (l *broadcasts) closeGaps() {
	g, now, wanted := &l.gaps, time.Now(), l.room.wanted()
	before, strict := g.open, g.strict()
	if g.open = nil; l.leader == 0 {
		return
	}
	l.parts.TOB().Withdraw(func(c tob.Client, missing uint64) bool {
		its, known := before[c]
		if its.missing != missing {
			its = gap{missing, now, known}
		}
		age := now.Sub(its.since)
		if wanted && (age >= gapGrace || strict && !its.moved) {
			g.crowded = now
			return true
		}
		if age >= gapTime {
			return true
		}
		if g.open == nil {
			g.open = map[tob.Client]gap{}
		}
		g.open[c] = its
		return false
	})
}
