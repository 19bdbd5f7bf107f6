package node

import (
	"time"

	"paxon/internal/wait"
	"paxon/node/internal/digest"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// broadcasts hosts the parts of total order broadcast on the event loop. Its fields belong to the loop.
type broadcasts struct {
	*loop

	parts *seasons.Process
	grown *wait.Event
	room  *room
	log   func(leader process.ID, incarnation process.Incarnation, change LeaderChange)
	leave func() // Stops a process that was removed.

	attachments attachments

	succession
	done      int64 // The room of the broadcasts that have ended in this iteration.
	delivered bool  // This iteration has delivered something.
	heard     map[process.ID]heartbeat
	retention retention
	behind    behind
	gaps      gaps
	malformed malformed
	order     *order
	indicate  func(d Delivery)                              // Config.Deliver, perhaps nil.
	batches   func(in register.Instance, batch tob.Scanner) // Config.DeliverBatch, perhaps nil.
	pools     *pools
	over      []*submission // The broadcasts that have ended in this iteration.
}

// heartbeat is the last one of a peer.
type heartbeat struct {
	next register.Instance
	at   time.Time
}

func (l *broadcasts) receive(from process.ID, p retransmit.Packet) {
	if r, ok := p.Body.(digest.Report); ok {
		l.order.hear(from, r)
		return
	}
	if c, ok := p.Body.(digest.Configured); ok {
		l.order.hearConfigured(from, c)
		return
	}
	if _, ok := p.Body.(incomplete); ok {
		l.parts.Arriving(from)
		return
	}
	if _, ok := p.Body.(connectionEnd); ok {
		l.parts.Hint(from)
		return
	}
	if h, ok := p.Body.(omega.Heartbeat); ok {
		l.heard[from] = heartbeat{register.Instance(h.Progress.Next), time.Now()}
		l.behind.look(l.parts.TOB())
		l.retention.review()
		for _, a := range l.attachments {
			a.heard(from, h.Progress)
		}
	}
	l.network.heard(from, p)
	l.parts.Receive(from, p)
}

func (l *broadcasts) own(from process.ID, p retransmit.Packet) { l.parts.Receive(from, p) }

func (l *broadcasts) guards() { l.parts.Turn() }

func (l *broadcasts) leads() bool {
	leader, _ := l.parts.Leader()
	return leader == l.network.self && len(l.network.all) > 2
}

func (l *broadcasts) ended() {
	if l.delivered {
		l.delivered = false
		l.grown.Fire()
		l.retention.retain()
	}
	if l.gaps.armed && l.room.wanted() && l.gaps.strict() {
		l.closeGaps()
	}
	if len(l.over) > 0 {
		l.room.give(l.done)
		l.pools.give(l.over)
		l.done, l.over = 0, emptied(l.over)
	}
	l.followLeader()
	if l.parts.TOB().Removed() {
		l.leave()
	}
}

// leaderIncarnation returns that of the leader as Ω knows it, or 0 if there is no leader.
func (l *broadcasts) leaderIncarnation() process.Incarnation {
	if l.leader == 0 {
		return 0
	}
	return l.parts.Epoch(l.leader)
}

// broadcast starts the broadcasts of a submission.
func (l *broadcasts) broadcast(s *submission) {
	if len(s.payloads) == 0 {
		l.watchGaps()
		var o tob.Outcome
		if s.signed {
			o = l.parts.TOB().BroadcastSigned(s.message, s.signature, s.endedOne)
		} else {
			o = l.parts.TOB().BroadcastAs(s.message, s.endedOne)
		}
		if o.Status != tob.Pending {
			l.refused(s, 0, o)
		}
		return
	}
	tob.BroadcastEach(l.parts.TOB().BroadcastAll, s.payloads, s.ended,
		func(i int, o tob.Outcome) { l.refused(s, i, o) })
}

// refused ends a message that the parts did not accept.
func (l *broadcasts) refused(s *submission, i int, o tob.Outcome) {
	if o.Status == tob.Full {
		panic("node: total order broadcast is full, though room has counted all pending messages")
	}
	s.end(i, 1, o)
}

// deliver is called for each batch that was added to the history. It passes the messages on.
func (l *broadcasts) deliver(in register.Instance, batch register.Value) {
	l.delivered = true
	if len(batch) == 0 {
		l.malformed.look(in, l.parts.TOB())
	}
	messages := tob.Scan(batch)
	if l.batches != nil {
		l.batches(in, messages)
	}
	if l.indicate == nil {
		return
	}
	for at := (tob.Position{Instance: in}); messages.Next(); at.Offset++ {
		l.indicate(Delivery{at, messages.Message()})
	}
}
