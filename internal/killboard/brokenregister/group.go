package brokenregister

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// oneDirty puts its records at the end of an iteration, but remembers only the last instance that changed.
// The own part gets the calls of Turn.
func oneDirty() (registertest.Factory, seasons.Own) {
	registers := stored(func(h seasons.Host, d disk) disk {
		g := seasons.Meet[groupCommit](h)
		g.disk = d
		return g
	})
	return registers, seasons.OwnPart[noMessage]{
		Name: "group commit",
		New: func(h seasons.Host, _ retransmit.Net[noMessage]) seasons.Receiver[noMessage] {
			return seasons.Meet[groupCommit](h)
		},
	}
}

type noMessage struct{}

type groupCommit struct {
	disk
	key     uint64
	dirty   register.Copy
	waiting []func() // The done of each Put of this iteration.
}

func (g *groupCommit) Put(key uint64, c register.Copy, done func()) {
	g.key, g.dirty = key, c
	g.waiting = append(g.waiting, done)
}

func (g *groupCommit) Turn() {
	for _, done := range g.waiting {
		g.disk.Put(g.key, g.dirty, done)
	}
	g.waiting = nil
}

func (*groupCommit) Receive(process.ID, noMessage) bool { return true }
func (*groupCommit) Restarted(process.ID)               {}

// fullQueue awaits at most mostAwaited fsyncs. It puts further records too, but acknowledges them at once.
func fullQueue() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk { return &shortQueue{disk: d} })
}

const mostAwaited = 12

type shortQueue struct {
	disk
	awaited int
}

func (q *shortQueue) Put(key uint64, c register.Copy, done func()) {
	if q.awaited == mostAwaited {
		q.disk.Put(key, c, nil)
		done()
		return
	}
	q.awaited++
	q.disk.Put(key, c, func() {
		q.awaited--
		done()
	})
}
