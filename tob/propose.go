package tob

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// proposal is the task propose of one instance (Fig. 9, lines 28–35).
type proposal struct {
	instance register.Instance
	batch    register.Value
	failures process.Derived[failures]
}

// fillHoles proposes a no-op for every open instance up to the highest one that is known to have begun
// (trap 4). An earlier leader may have left an instance open. If a value is locked there, consensus
// decides that value, and otherwise the no-op.
func (t *TOB) fillHoles() {
	t.highest = max(t.highest, t.Consensus.Highest())
	for l, limit := t.next, t.limit(); l <= t.highest && l < limit; l++ {
		if t.open[l] == nil && !t.awaiting[l].known && (t.Offers == nil || !t.Offers.Awaits(l)) {
			t.start(l, noop())
		}
	}
}

// limit is the first instance beyond the window.
func (t *TOB) limit() register.Instance {
	if t.copying.covers(t.next) {
		return t.next
	}
	return t.Configurations.limit(t.next, t.Editing.Alone)
}

// free is the first instance that has not begun, and whether this process may begin it now.
func (t *TOB) free() (l register.Instance, room bool) {
	l = max(t.highest+1, t.next)
	return l, l < t.limit() && !t.duel.Value.paused
}

// shortBatch is the most bytes in a batch while less than a quarter of the window is open. The other
// processes can begin with it early, and it is long enough for the cost of one more instance not to
// matter. Later batches may have Limits.Batch, so that the window does not bound the throughput.
const shortBatch = 256 << 10

// propose starts instances while messages wait and the window has room (lines 22–25).
func (t *TOB) propose() {
	for len(t.pool.ready) > 0 {
		l, room := t.free()
		if !room {
			return
		}
		limit := t.Limits.Batch
		if uint64(len(t.open)) < t.Configurations.Window(l)/4 {
			limit = min(limit, shortBatch)
		}
		batch := t.pool.toPropose(limit, t.lastBatch.Value, t.clients)
		if len(batch) == 0 {
			return
		}
		t.lastBatch.Value = len(batch)
		t.framer.batched(len(batch))
		t.start(l, batch)
	}
}

func (t *TOB) start(l register.Instance, batch register.Value) {
	t.highest = max(t.highest, l)
	p := &proposal{instance: l, batch: batch}
	p.failures.Value.losses = t.duel.Value.losses
	t.open[l] = p
	t.attempt(p, register.Round{})
}

// attempt proposes in a new round of this process, above the round that won the last attempt (lines
// 30–34). The first attempt may use a round of number 0, if consensus permits it (§6.4: Fall).
func (t *TOB) attempt(p *proposal, won register.Round) {
	last, tried := t.lastRound[p.instance]
	number := max(last, won.Number) + 1
	if t.Ballot != nil {
		if k := t.Ballot(); k.Number > last && !k.Less(won) {
			number = k.Number
		}
	}
	if !tried && t.Consensus.Permitted(p.instance) {
		number = 0
	}
	t.lastRound[p.instance] = number
	round := register.Round{Number: number, Process: t.self, Incarnation: t.Incarnation}
	t.Consensus.At(p.instance).Propose(round, p.batch,
		func(decision register.Value, ok bool, higher register.Round) {
			switch {
			case t.open[p.instance] != p:
			case !ok:
				t.aborted(p, higher)
			default:
				t.sendDecision(p.instance, round, decision)
				t.decided(p.instance, decided{known: true, value: decision})
			}
		})
}

func (t *TOB) isLeader() bool {
	now, _ := t.Leader.Leader()
	return now == t.self
}

// sendDecision sends a decision to all other processes (line 35). It goes by reference to those that have
// copies of the register: they hold the value there if they have accepted it.
func (t *TOB) sendDecision(l register.Instance, k register.Round, decision register.Value) {
	if t.NoDecisions {
		return
	}
	if t.Roles != nil && !t.Roles.assisted() {
		t.tellKeepers(Decision{l, k, decision})
		return
	}
	var reference Message = Decision{l, k, nil} // Made once, not for each process.
	members := t.Configurations.Members(l)
	for _, p := range t.Configurations.All() {
		switch {
		case p == t.self, t.Roles.assists(p):
		case t.SendValues || !slices.Contains(members, p):
			t.Net.Send(p, Decision{l, k, decision})
		default:
			t.Net.Send(p, reference)
		}
	}
}

// stopProposals ends all proposals of this process.
func (t *TOB) stopProposals() {
	for l := t.next; l <= t.highest && len(t.open) > 0; l++ {
		if p := t.open[l]; p != nil {
			t.Consensus.At(l).Cancel()
			t.abandon(p)
		}
	}
}

// abandon gives up a proposal. Its messages go to the leader.
func (t *TOB) abandon(p *proposal) {
	delete(t.open, p.instance)
	t.resend(p.batch)
}

// resend makes the messages of a batch that was not decided go out again.
func (t *TOB) resend(batch register.Value) {
	if t.Offers != nil && t.waits(batch) {
		t.offering.losses++
	}
	for s := scanRuns(batch); s.next(); {
		if q := t.pool.queueOf(s.run.client); q != nil {
			t.pool.rewind(q)
		}
	}
}

// forward s-sends the messages broadcast here to the leader (line 27), as long as fewer than
// Limits.Window FORWARDs are in flight.
func (t *TOB) forward() {
	for !t.withholds() {
		if uint64(len(t.forwards)) >= t.Limits.Window {
			t.forwards = slices.DeleteFunc(t.forwards, func(ticket retransmit.Ticket) bool {
				return !t.Net.Waits(ticket)
			})
		}
		if uint64(len(t.forwards)) >= t.Limits.Window {
			return
		}
		frames := t.pool.toForward(t.Limits.Batch, t.lastBatch.Value, t.clients)
		if len(frames) == 0 {
			return
		}
		t.lastBatch.Value = len(frames)
		t.framer.batched(len(frames))
		t.forwards = append(t.forwards, t.Net.SSend(t.leader, Forward{frames}))
		t.requested(t.forwards[len(t.forwards)-1], frames)
	}
}

// onForward puts messages that another process has broadcast into the pool. It rejects them if a
// message before them is neither there nor delivered, so that a leader can propose all that its pool
// holds.
//
// A process that does not lead also rejects them when it holds too much. A leader accepts them even
// then. A rejected FORWARD holds up what follows it on the link, such as the answers that the leader
// needs to decide instances and make room. The other processes' limits bound what a leader holds: each
// has only so many messages pending.
func (t *TOB) onForward(m Forward) bool {
	if !valid(m.Frames) {
		return true // No process sends this. It would be the same if it came again.
	}
	if t.leader != t.self && t.pool.others.bytes >= t.Limits.PendingBytes*(len(t.Configurations.All())-1) {
		return false
	}
	for s := scanRuns(m.Frames); s.next(); {
		r := &s.run
		last := t.clients.last(r.client)
		if r.first > last+1 && !t.pool.has(r.client, r.first-1) && !t.clients.forgotten(r.client) &&
			!t.handsOver() {
			return false
		}
		if r.last() > last {
			t.pool.add(r.client, entry{first: r.first, count: r.count, frame: r.frame, forwarded: true})
		}
	}
	return true
}

// handsOver reports whether an edit may move the leadership while decisions are in flight. The next leader
// may then lack messages that their sender has delivered. It keeps those that follow them, because a
// rejection would stall the sender until its retransmission.
func (t *TOB) handsOver() bool { return t.Configurations.view.Value.latest.Epoch > 0 }

// cancelForwards drops the FORWARDs that are in flight to a process that no longer leads, or has restarted.
func (t *TOB) cancelForwards() {
	for _, ticket := range t.forwards {
		t.Net.Cancel(ticket)
	}
	t.forwards = nil
}
