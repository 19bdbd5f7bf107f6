package sim

import (
	"fmt"
	"math"
	"slices"
	"time"

	"paxon/omega"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// limits are small, so that short runs reach them. ClientIdle may even be below what a node accepts.
func (r *runner) limits() tob.Limits {
	limits := tob.Limits{
		Payload: 64, Pending: 6, PendingBytes: 512,
		Batch: 32 + r.random.IntN(128), Window: 1 + uint64(r.random.IntN(4)),
		Update:          32 + r.random.IntN(256),
		CheckpointBytes: 128 + r.random.IntN(512), CheckpointBatches: 2 + uint64(r.random.IntN(8)),
		ClientIdle: r.leastIdle() + uint64(r.random.IntN(60)), Clients: 3 + r.random.IntN(6),
	}
	if r.most > 0 {
		limits.Batch += 64 * r.runs.IntN(4) // A frame of many messages takes some room.
	}
	limits.Ahead = limits.Window * (2 + uint64(r.random.IntN(2)))
	limits.ClientIdle = r.plan.fairIdle(r.config.Processes, limits)
	r.lengthen(&limits)
	return limits
}

// leastIdle is the least Limits.ClientIdle of a run. A small batch may hold only one frame, so the frames of
// many processes wait for many instances. If all of them expire meanwhile, their senders repeat them under
// new names, and the queue never gets shorter.
func (r *runner) leastIdle() uint64 {
	const few = 5
	if n := r.config.Processes; n > few {
		return 2 * uint64(n)
	}
	return 4
}

// fairIdle is Limits.ClientIdle, raised for a variant with a Stride. Options.Check demands that a client
// outlasts twice Limits.Ahead instances. Such a variant needs as many batches.
func (p *plan) fairIdle(processes int, l tob.Limits) uint64 {
	if p.stride == nil {
		return l.ClientIdle
	}
	return max(l.ClientIdle, uint64(p.stride(processes))*(2*l.Ahead+1))
}

// doubtLimits continues the detail of a violation of TO1 if the limits may be its cause. That is so if
// messages are decided, but only after their clients are forgotten. Otherwise the text is empty.
func (m *Monitor) doubtLimits() (text string) {
	o := m.options
	if m.edits != nil {
		o.Limits = o.Limits.With(m.edits.chain.latest().Limits)
	}
	spent, skipped := m.seen.fruitless()
	if spent <= o.Limits.ClientIdle || !skipped {
		return ""
	}
	text = fmt.Sprintf("; the last %d instances have skipped all their messages", spent)
	if l := o.Limits; l.ClientIdle <= 2*l.Ahead && l.Ahead > 0 {
		text += fmt.Sprintf("; the run has Limits.ClientIdle %d and Limits.Ahead %d, which a node refuses",
			l.ClientIdle, l.Ahead)
	}
	sequences := func(h *Host) bool {
		p, up := h.actor.(*seasons.Process)
		return up && p.TOB().Sequencer != nil
	}
	if m.plan != nil && m.plan.stride == nil && slices.ContainsFunc(m.world.hosts, sequences) {
		text += "; a sequencer that spends several instances on one batch needs Variant.Stride"
	}
	return text
}

// fruitless counts the last instances that have delivered nothing. Skipped says that some had messages.
func (p *Properties) fruitless() (spent uint64, skipped bool) {
	holds := func(batch register.Value) bool {
		s := tob.Scan(batch)
		return s.Next()
	}
	for l := len(p.broadcast.batches); l > 0 && !holds(p.broadcast.batches[l-1]); l-- {
		c := p.consensus[register.Instance(l)]
		spent, skipped = spent+1, skipped || c != nil && holds(c.decision)
	}
	return spent, skipped
}

// ackDelay is how long links wait for a packet that can carry an acknowledgement.
const ackDelay = 3 * time.Millisecond

const heartbeatInterval = 8 * time.Millisecond

// options are short times. In half of the runs a process may lead however far it lags, as with detectors
// that do not compare: such leaders find more bugs. The limits decide which runs, because a replay has the
// same limits.
func options(limits tob.Limits) seasons.Options {
	lag := limits.Window
	if limits.Batch%2 == 1 {
		lag = math.MaxUint64
	}
	return seasons.Options{
		Retransmit: retransmit.Config{
			Interval: 10 * time.Millisecond, MaxInterval: 80 * time.Millisecond,
			AckDelay: ackDelay, Burst: 8, Window: seasons.RetransmitWindow(limits),
		},
		Omega: omega.Config{
			Interval: heartbeatInterval, Timeout: 30 * time.Millisecond,
			Increase: 10 * time.Millisecond, MaxTimeout: 300 * time.Millisecond, Lag: lag,
		},
		Limits: limits,
	}
}
