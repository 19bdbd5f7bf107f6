package tob

import (
	"iter"
	"slices"

	"paxon/register"
	"paxon/tob/internal/pool"
)

// With a Preorder, a message is stable before it has a position. The instances are divided into epochs. An
// instance that delivers nothing is the last one of its epoch:
//
//	L1 [a b]   L2 [c]          L3 [d e]                        L4 no-op    L5 …
//	stable messages            after the seal: the rest,       the end     the next epoch
//	                           and then any messages
//
// A stable message must be delivered, and never skipped (trap Q32, docs/traps.md). So the table of clients
// is asked before Parts.Stable, and forgets clients only at the end of an epoch.
//
// One instance is open at a time, because a later one could win while an earlier one loses.

// Preorder fixes the order of conflicting messages ahead of consensus (season generalized). Each Launch
// calls both methods.
type Preorder interface {
	// Learned returns the messages of an epoch that were learned since the last call. All processes get
	// conflicting messages in the same order. Messages of one client conflict.
	Learned(epoch register.Instance) []Broadcast
	// Plan lets the part act. A leader follows the result.
	Plan(e Epoch, leads bool) Plan
}

// Plan is what a leader may propose besides stable messages.
type Plan struct {
	// Sealed says that Rest has all messages that any process ever learns in this epoch, in their order.
	Sealed bool
	Rest   []Broadcast
	// Reopen asks for the end of a sealed epoch.
	Reopen bool
	// Decided is an instance below which all are known to be decided.
	Decided register.Instance
}

// epoch is the state of the current epoch.
type epoch struct {
	instances register.Instance // How many are delivered.
	delivered pool.Usage
	stable    []Broadcast       // Stable here and not delivered, in the order of Parts.Stable.
	last      map[Client]uint64 // The last sequence that was put into stable.
	// ordered says that this process has proposed from its pool since the seal. Drained says that the last
	// such batch had room for all.
	ordered, drained bool
}

// Epoch shows the current epoch to a Preorder.
type Epoch struct{ t *TOB }

// First is the first instance of the epoch, which names it. It is 0 at a process that keeps no history.
func (e Epoch) First() register.Instance {
	if e.t.remote != nil {
		return 0
	}
	return e.t.next - e.t.epoch.instances
}

// Delivered is how much the epoch has delivered. After a restart it counts from the checkpoint.
func (e Epoch) Delivered() (messages, bytes int) {
	return e.t.epoch.delivered.Messages, e.t.epoch.delivered.Bytes
}

// Backlog is how much waits at this process for its delivery.
func (e Epoch) Backlog() (messages, bytes int) {
	p := e.t.pool
	return p.Own.Messages + p.Others.Messages, p.Own.Bytes + p.Others.Bytes
}

// Hole reports whether the next instance has begun, and this process has no proposal for it (trap 4).
func (e Epoch) Hole() bool {
	t := e.t
	return t.Log().Highest() >= t.next && t.vacant() && len(t.epoch.stable) == 0
}

// Own yields the messages that were broadcast at this process. For each client they follow without a gap on
// its delivered ones, or on its sequence in after.
func (e Epoch) Own(after map[Client]uint64) iter.Seq[Broadcast] {
	return func(yield func(Broadcast) bool) {
		for _, q := range e.t.pool.All {
			if q.Client.Born > e.t.next { // An instance below Born would skip the message.
				continue
			}
			next := max(after[q.Client], e.t.clients.Last(q.Client)) + 1
			for _, x := range q.Entries[q.Find(next):] {
				if x.Done == nil || x.First != next {
					break
				}
				if s := Scan(x.Frame); s.Next() && !yield(s.Message()) {
					return
				}
				next++
			}
		}
	}
}

// Unstable yields the first sequence of each client that is not stable, if a leader could propose it.
func (e Epoch) Unstable() iter.Seq2[Client, uint64] {
	return func(yield func(Client, uint64) bool) {
		for _, q := range e.t.pool.All {
			next := e.t.lastStable(q.Client) + 1
			if (e.t.pool.Has(q.Client, next) || e.t.clients.Forgotten(q.Client)) && !yield(q.Client, next) {
				return
			}
		}
	}
}

// preordering is the Sequencer of Parts.Preorder.
type preordering struct {
	Leading
	t *TOB
}

// Turn makes the learned messages stable. The leader then proposes by the plan.
func (s preordering) Turn(log Log) {
	t := s.t
	s.Resign(log)
	l := log.Free()
	if batch := log.Amendment(l); len(batch) > 0 {
		s.start(log, l, batch)
	}
	for _, m := range t.Preorder.Learned(Epoch{t}.First()) {
		if t.clients.Follows(m, t.epoch.last) {
			t.epoch.stable, t.epoch.last[m.Client] = append(t.epoch.stable, m), m.Sequence
			if t.Stable != nil {
				t.Stable(m)
			}
		}
	}
	switch plan := t.Preorder.Plan(Epoch{t}, log.Leads()); {
	case !log.Leads():
		log.Forward()
	case t.vacant() && !t.duel.Value.paused:
		if batch := t.planned(plan); len(batch) > 0 {
			t.start(t.next, log.Round(t.next, register.Round{}), batch)
		}
	}
}

// vacant reports whether this process has neither a proposal nor a decision for the next instance.
func (t *TOB) vacant() bool { return t.Log().State(t.next) == Vacant }

// planned is the batch for the next instance, empty if there is nothing to propose.
func (t *TOB) planned(plan Plan) register.Value {
	if t.next < plan.Decided {
		return Noop() // It loses, and consensus returns the decision.
	}
	batch, all := t.batchOf(slices.Concat(t.epoch.stable, plan.Rest))
	if !plan.Sealed || !all {
		return batch
	}
	e, crowded := &t.epoch, t.clients.Len() > t.Limits.Clients
	if len(batch) == 0 && (crowded && e.ordered || plan.Reopen && e.drained) {
		return Noop()
	}
	batch = append(batch, t.pool.ToPropose(max(0, t.Limits.Batch-len(batch)), 0, t.clients)...)
	e.ordered, e.drained = true, len(t.pool.Ready) == 0
	if len(batch) == 0 && (crowded || plan.Reopen || Epoch{t}.Hole()) {
		return Noop()
	}
	return batch
}

// batchOf frames those of some messages that the next instance would deliver. It reports whether all fit.
func (t *TOB) batchOf(messages []Broadcast) (batch register.Value, all bool) {
	last := map[Client]uint64{}
	for _, m := range messages {
		if !t.clients.Follows(m, last) {
			continue
		}
		with := AppendFrame(batch, m)
		if len(batch) > 0 && len(with) > t.Limits.Batch {
			return batch, false
		}
		batch, last[m.Client] = with, m.Sequence
	}
	return batch, true
}

func (t *TOB) lastStable(c Client) uint64 { return max(t.epoch.last[c], t.clients.Last(c)) }

// inEpochs is the epochs of Parts.Preorder.
type inEpochs struct{ t *TOB }

func (s inEpochs) first() register.Instance { return Epoch(s).First() }

// stabilize leaves out the messages that were stable before.
func (s inEpochs) stabilize(batch register.Value) {
	for scan := Scan(batch); scan.Next(); {
		if m := scan.Message(); m.Sequence > s.t.epoch.last[m.Client] {
			s.t.Stable(m)
		}
	}
}

func (s inEpochs) applied(messages, bytes int) {
	t := s.t
	if messages == 0 {
		t.epoch = newEpoch()
		return
	}
	e := &t.epoch
	e.instances++
	e.delivered = pool.Usage{Messages: e.delivered.Messages + messages, Bytes: e.delivered.Bytes + bytes}
	t.dropDeliveredStable()
}

func (s inEpochs) delivered(messages int) {
	if messages > 0 {
		return
	}
	t := s.t
	t.expireForgotten() // An epoch has ended.
	for _, q := range t.pool.All {
		if t.clients.Forgotten(q.Client) {
			t.pool.Enqueue(q) // Forwarded messages behind a gap are Unstable until an instance skips them.
		}
	}
}

func (s inEpochs) adopted(before, first register.Instance) {
	t := s.t
	if first != before {
		t.epoch = newEpoch()
	}
	t.epoch.instances = t.next - first
	t.dropDeliveredStable()
}

func (t *TOB) dropDeliveredStable() {
	t.epoch.stable = slices.DeleteFunc(t.epoch.stable, func(m Broadcast) bool {
		return m.Sequence <= t.clients.Last(m.Client)
	})
}

func newEpoch() epoch { return epoch{last: map[Client]uint64{}} }
