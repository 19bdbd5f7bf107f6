package node

import (
	"cmp"
	"slices"
	"time"

	"paxon/internal/ids"
	"paxon/internal/report"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

const (
	// stalledLooks is after how many looks without an answer a process is not ready.
	stalledLooks = 10
	// shortestLook is the least time between two looks. Long time-outs prolong it.
	shortestLook = time.Second
)

// progress finds a stall: messages of this process wait, and none of them is answered. While messages wait,
// it checks for an answer at regular intervals. Each such check is a look. After stalledLooks looks without
// an answer, the process is not ready. The type belongs to the event loop.
//
// A message that only waits in a slow link is no stall. So a look does not count in two cases:
//
//   - The probe of an earlier look has not come back yet. Each look that counts sends a probe through each
//     link whose ends hear each other. The probe queues behind the earlier packets. On a full link, the
//     process therefore waits for stalledLooks round trips, however long they take.
//   - A long packet is arriving at this process or at a peer, and this process has delivered nothing since
//     the last look. All deliveries may then wait for that packet. If other messages are delivered, the
//     packet does not explain the wait.
type progress struct {
	node  *Node
	armed bool

	answered uint64 // As tob.TOB.Answered has told. The fields below begin anew when it grows.
	looks    int
	next     register.Instance     // The nextBatch at the last look.
	moving   bool                  // A long packet was on its way since then.
	probes   map[process.ID]uint64 // The marks of the last look that has counted.
	broken   []process.ID          // A link that breaks again and again would always seem full.
}

func (p *progress) interval() time.Duration {
	o := p.node.options
	return max(shortestLook, max(2*o.Omega.MaxTimeout, 4*o.Retransmit.MaxInterval)/stalledLooks)
}

// watch plans the next look while messages wait.
func (p *progress) watch() {
	if n := p.node; !p.armed && n.loop.parts.TOB().Waiting() > 0 {
		p.armed = true
		time.AfterFunc(p.interval(), func() { n.inbox.Post(p.look) })
	}
}

func (p *progress) look() {
	t := p.node.loop.parts.TOB()
	switch answered, due := t.Answered(); {
	case !due || answered != p.answered:
		*p = progress{node: p.node, answered: answered}
	case p.moving && t.Next() == p.next, slices.ContainsFunc(p.node.peers(), p.queued):
	default:
		p.looks, p.probes = p.looks+1, map[process.ID]uint64{}
		for _, q := range p.node.peers() {
			if pipe := p.pipe(q); pipe != nil {
				p.probes[q] = pipe.Mark()
				pipe.Passed(p.probes[q]) // It sends the probe.
			}
		}
	}
	p.armed, p.moving, p.next = false, false, t.Next()
}

// pipe returns the link to a peer, if that works in both directions and answers probes.
func (p *progress) pipe(q process.ID) *retransmit.Pipe {
	t, heard := p.node.loop.parts.TOB(), p.node.loop.heard[q]
	silence := min(time.Since(heard.at), time.Since(heard.arriving))
	if t.Pipe == nil || !heard.hears || silence > p.node.options.Omega.MaxTimeout ||
		slices.Contains(p.broken, q) {
		return nil
	}
	return t.Pipe(q)
}

func (p *progress) queued(q process.ID) bool {
	pipe := p.pipe(q)
	return pipe != nil && !pipe.Passed(p.probes[q])
}

// arriving follows the bytes of an incomplete packet. If they hold up the sender's heartbeats, it tells all
// peers: their messages may wait for this packet too.
func (p *progress) arriving(from process.ID) {
	n := p.node
	heard := n.loop.heard[from]
	if heard.arriving = cmp.Or(heard.arriving, time.Now()); time.Since(heard.arriving) > shortestLook/2 {
		heard.arriving, p.moving = time.Now(), true
		for _, q := range n.peers() {
			n.host.Send(q, report.Receiving{})
		}
	}
	n.loop.heard[from] = heard
}

// lost follows the end of a connection.
func (p *progress) lost(q process.ID) {
	heard := p.node.loop.heard[q]
	heard.arriving = time.Time{}
	if p.node.loop.heard[q] = heard; p.armed {
		p.broken = ids.Union(p.broken, []process.ID{q})
	}
}

// stalled returns the reason against readiness, or nil. The first answer ends it.
func (p *progress) stalled() error {
	if p.looks < stalledLooks {
		return nil
	}
	if answered, _ := p.node.loop.parts.TOB().Answered(); answered != p.answered {
		return nil
	}
	return stalled("no message of %v was answered for at least %v: use another process, "+
		"and check the others, the links and their MTU", p.node.id, time.Duration(p.looks)*p.interval())
}
