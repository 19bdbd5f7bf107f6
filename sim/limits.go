package sim

import (
	"fmt"
	"slices"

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
	limits.ClientIdle = fairIdle(r.config.Variant, r.config.Processes, limits)
	return limits
}

// leastIdle is the least Limits.ClientIdle of a run. A small batch may hold only one frame, so the frames of
// many processes wait for many instances. If all of them expire meanwhile, their senders repeat them under
// new names, and the queue never gets shorter.
func (r *runner) leastIdle() uint64 {
	const few = 7
	if n := r.config.Processes; n > few {
		return 2 * uint64(n)
	}
	return 4
}

// fairIdle is Limits.ClientIdle, raised for a variant with a Stride. Options.Check demands that a client
// outlasts twice Limits.Ahead instances. Such a variant needs as many batches.
func fairIdle(v seasons.Variant, processes int, l tob.Limits) uint64 {
	if v.Stride == nil {
		return l.ClientIdle
	}
	return max(l.ClientIdle, uint64(v.Stride(processes))*(2*l.Ahead+1))
}

// doubtLimits continues the detail of a violation of TO1 if the limits may be its cause. Otherwise it is
// empty.
func (m *Monitor) doubtLimits() (text string) {
	o := m.options
	if m.edits != nil {
		o.Limits = o.Limits.With(m.edits.chain.latest().Limits)
	}
	if l := o.Limits; l.ClientIdle <= 2*l.Ahead && l.Ahead > 0 {
		text = fmt.Sprintf("; the run has Limits.ClientIdle %d and Limits.Ahead %d, which a node refuses",
			l.ClientIdle, l.Ahead)
	}
	sequences := func(h *Host) bool {
		p, up := h.actor.(*seasons.Process)
		return up && p.TOB().Sequencer != nil
	}
	if m.config != nil && m.config.Variant.Stride == nil && slices.ContainsFunc(m.world.hosts, sequences) {
		text += "; a sequencer that spends several instances on one batch needs Variant.Stride"
	}
	return text
}
