package node

import (
	"slices"
	"time"

	"paxon/internal/budget"
	"paxon/internal/claims"
	"paxon/internal/report"
	"paxon/internal/wait"
	"paxon/machine/survey"
	"paxon/node/internal/digest"
	"paxon/node/internal/host"
	"paxon/node/internal/loop"
	"paxon/node/internal/order"
	"paxon/node/internal/retention"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// broadcasts hosts the parts of total order broadcast on the event loop. Its fields belong to the loop.
type broadcasts struct {
	*loop.Loop
	host *host.Host

	parts *seasons.Process
	reads *survey.Reads
	grown *wait.Event
	room  *room
	log   func(leader process.ID, incarnation process.Incarnation, change LeaderChange)

	attachments attachments

	succession
	done      int64 // The room of the broadcasts that have ended in this iteration.
	delivered bool  // This iteration has delivered something.
	heard     map[process.ID]heartbeat
	retention *retention.Retention
	behind    behind
	rests     rests
	gaps      gaps
	claims    *claims.Claims
	progress  progress
	malformed malformed
	order     *order.Checker
	indicate  func(d Delivery)                              // Config.Deliver, perhaps nil.
	batches   func(in register.Instance, batch tob.Scanner) // Config.DeliverBatch, perhaps nil.
	pools     *pools
	over      []*submission // The broadcasts that have ended in this iteration.
}

// heartbeat is the last one of a peer.
type heartbeat struct {
	next  register.Instance
	at    time.Time
	hears bool // The peer has heard this process.
	// arriving is when bytes of a later packet began to arrive, or were last reported. It is zero before.
	arriving time.Time
}

func (l *broadcasts) Receive(from process.ID, p retransmit.Packet) {
	if l.Network.Ignores(from) {
		return
	}
	switch m := p.Body.(type) {
	case digest.Report:
		l.order.Hear(from, m)
		return
	case digest.Configured:
		l.order.HearConfigured(from, m)
		return
	case report.Durable:
		l.host.Guard.HearWatermark(from, p.From, m)
		return
	case report.Receiving:
		l.progress.moving = true
		return
	case loop.Incomplete:
		l.progress.arriving(from)
		l.parts.Arriving(from)
		return
	case connectionEnd:
		l.progress.lost(from)
		l.parts.Hint(from)
		return
	case omega.Heartbeat:
		hears := slices.Contains(m.Hears, l.Network.Self())
		l.heard[from] = heartbeat{next: register.Instance(m.Progress.Next), at: time.Now(), hears: hears}
		l.behind.look(l.parts.TOB())
		l.rests.look(l.parts.TOB())
		for _, a := range l.attachments {
			a.heard(from, m.Progress)
		}
	}
	l.Network.Heard(from, p)
	l.parts.Receive(from, p)
	if _, beat := p.Body.(omega.Heartbeat); beat {
		// The parts know now what the sender has durably, and may have sent a PULL. On a full disk, the
		// truncation must come before the answer.
		l.retention.Review()
	}
}

func (l *broadcasts) Own(from process.ID, p retransmit.Packet) { l.parts.Receive(from, p) }

func (l *broadcasts) Turn() { l.parts.Turn() }

func (l *broadcasts) Awaited() bool {
	leader, _ := l.parts.Leader()
	return leader == l.Network.Self() && len(l.Network.All()) > 2 || l.reads.Surveying()
}

func (l *broadcasts) Ended() {
	if l.delivered {
		l.delivered = false
		l.grown.Fire()
		l.retention.Retain()
	}
	if l.gaps.armed && l.room.wanted() && l.gaps.strict() {
		l.closeGaps()
	}
	if l.done > 0 || len(l.over) > 0 {
		l.room.give(l.done)
		l.pools.give(l.over)
		l.done, l.over = 0, budget.Emptied(l.over)
	}
	l.progress.watch()
	l.followLeader()
	if l.parts.TOB().Removed() {
		l.host.Leave()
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
		done := l.claims.Single(s.message, s.gone, s.ended)
		var o tob.Outcome
		if s.signed {
			o = l.parts.TOB().BroadcastSigned(s.message, s.signature, done)
		} else {
			o = l.parts.TOB().BroadcastAs(s.message, done)
		}
		if o.Status != tob.Pending {
			done(notFull(o))
			l.yieldRoom(s)
		}
		return
	}
	tob.BroadcastEach(l.parts.TOB().BroadcastAll, s.payloads, s.ended,
		func(i int, o tob.Outcome) { s.end(i, 1, notFull(o)) })
}

// notFull checks the outcome of a message that the parts did not accept, and returns it.
func notFull(o tob.Outcome) tob.Outcome {
	if o.Status == tob.Full {
		panic("node: total order broadcast is full, though room has counted all pending messages")
	}
	return o
}

// deliver is called for each batch that was added to the history. It passes the messages on.
func (l *broadcasts) deliver(in register.Instance, batch register.Value) {
	l.delivered = true
	l.claims.Deliver(in, batch)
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
