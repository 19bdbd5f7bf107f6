package flawed

import (
	"bytes"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/spare"
	"paxon/seasons/vertical"
	"paxon/sim"
	"paxon/tob"
)

// ofVertical are flaws of Vertical Paxos. With an even number of processes, the members of two epochs need
// not meet, so mistakes do their harm sooner.
func ofVertical() []Composition {
	sound := compose(vertical.Season())
	lineage, handover := append(safety(), vertical.Lineage), append(safety(), vertical.Handover)
	all := []Composition{{
		Flaw:    flaw("vertical-last-only", "a new epoch asks only the epoch before it", "trap E1", lineage),
		Variant: sending(sound, lastOnly), Processes: 4, Seeds: 100,
	}, {
		Flaw: flaw("vertical-completes-early", "an epoch is complete before its members have delivered",
			"trap E2", handover),
		Variant: sending(sound, func(m vertical.Sync) vertical.Sync {
			m.Below = 0
			return m
		}),
		Processes: 4, Seeds: 100,
	}, {
		Flaw: flaw("vertical-unforced", "a member answers SYNC before its history is fsynced", "trap E3",
			safety()),
		Variant: OnOwn(sound, func(h *seasons.Host, _ *retransmit.Net[vertical.Sync]) {
			h.History = unforcedHistory{h.History}
		}),
		Processes: 2, Seeds: 2000,
	}, {
		Flaw: flaw("vertical-master-forgets", "a copy of the master forgets the lineage in a crash",
			"trap E4", lineage),
		Variant: OnOwn(sound, func(h *seasons.Host, _ *retransmit.Net[vertical.Master]) {
			h.Store = altered{h.Store, func(process.Record) process.Record { return vertical.MasterCopy{} }}
		}),
		Seeds: 300,
	}, {
		Flaw: flaw("vertical-one-missing", "a write commits without the last member", "trap E5", safety()),
		Variant: vertical.Season().Apply(configured(seasons.Paxos(), func(_ process.ID, c *register.Config) {
			enough := c.Enough
			c.Enough = func(reading bool, all, acked []process.ID) bool {
				return !reading && len(acked) >= len(all)/2 || enough(reading, all, acked)
			}
		})),
		Seeds: 300,
	}, {
		Flaw: flaw("vertical-never-replaces", "a leader waits for a failed member for ever", "trap E6",
			[]string{sim.Termination, sim.Agreement}),
		Variant: neverReplaces(sound), Seeds: 100,
	}, {
		Flaw: flaw("vertical-refers-the-spare", "a spare process gets a DECISION without the value",
			"trap E7", []string{spare.UsableDecision}),
		Variant: spare.Watch(onBroadcast(sound, func(_ *seasons.Host, parts *tob.Parts) {
			parts.Net = rewritten[tob.Message]{parts.Net, byReference}
		})),
		Seeds: 10,
	}}
	for i := range all {
		all[i].Sound = sound.Name
	}
	return all
}

// sending changes the messages of type M as they leave.
func sending[M any](v seasons.Variant, change func(m M) M) seasons.Variant {
	return OnOwn(v, func(_ *seasons.Host, net *retransmit.Net[M]) { *net = rewritten[M]{*net, change} })
}

type rewritten[M any] struct {
	retransmit.Net[M]
	change func(m M) M
}

func (n rewritten[M]) Send(to process.ID, m M) { n.Net.Send(to, n.change(m)) }

func (n rewritten[M]) SSend(to process.ID, m M) retransmit.Ticket {
	return n.Net.SSend(to, n.change(m))
}

func lastOnly(m vertical.Master) vertical.Master {
	if m.Kind == vertical.AckGet {
		m.Value = m.Value[bytes.LastIndexByte(m.Value, ' ')+1:]
	}
	return m
}

func byReference(m tob.Message) tob.Message {
	if d, is := m.(tob.Decision); is {
		d.Value = nil
		return d
	}
	return m
}

// unforcedHistory takes the time of a read for an fsync, and makes nothing durable.
type unforcedHistory struct{ tob.History }

func (h unforcedHistory) Force(done func()) { h.Read(0, 0, func([]register.Value) { done() }) }

// neverReplaces gives the proposer more patience than any run lasts.
func neverReplaces(v seasons.Variant) seasons.Variant {
	sound := v.Consensus
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		h.Options.Omega.Timeout = time.Hour
		return sound(h, r, c)
	}
	return v
}
