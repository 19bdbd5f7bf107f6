package commuting

import (
	"sync/atomic"

	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// gate holds stable commands back while the replica lacks earlier ones. Those are the commands that were
// delivered before the start, or that an image has replaced. The gate belongs to the event loop.
type gate struct {
	replica *replica
	applied atomic.Pointer[func() register.Instance] // That of the follower; nil during Open.
	history tob.History
	// from is the instance that the follower must reach. The replica or held has all later commands.
	from register.Instance
	held []command // They belong to one epoch.
}

// watching connects the gate to the broadcast of a variant.
func (g *gate) watching(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		deliver := parts.Deliver
		parts.Deliver = func(l register.Instance, batch register.Value) {
			deliver(l, batch)
			g.delivered(l, batch)
		}
		t := broadcast(h, parts)
		g.history, g.from = t.History, t.Next()
		return t
	}
	return v
}

// delivered bounds the held commands. An empty batch ends an epoch, whose stable commands are all in the
// history then.
func (g *gate) delivered(l register.Instance, batch register.Value) {
	if len(batch) == 0 && !g.open() {
		g.from, g.held = l+1, nil
	}
}

// open reports whether the replica has all commands but those that are held. The history begins above the
// follower only after the installation of an image.
func (g *gate) open() bool {
	applied := g.applied.Load()
	first, _ := g.history.Bounds()
	return applied != nil && (*applied)() >= max(g.from, first)
}

// stable is node.Config.Stable.
func (g *gate) stable(m tob.Broadcast) {
	c := decode(string(m.Payload))
	if !g.open() {
		if c.id = noCaller; c.writes() {
			g.held = append(g.held, c)
		}
		return
	}
	for _, earlier := range g.held {
		g.replica.stable(earlier)
	}
	g.held = nil
	g.replica.stable(c)
}

// noCaller is an id that no caller waits for. A command that was held may be in an image, where it would find
// its own item. So only Apply answers it.
const noCaller = 0
