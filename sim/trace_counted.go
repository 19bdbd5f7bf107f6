package sim

import (
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// ending identifies the return of a read or a write.
type ending struct {
	kind     Kind
	process  process.ID
	instance register.Instance
	round    register.Round
}

// commit is a read or a write that is about to return, with its TraceEvent.Counted.
type commit struct {
	ending
	counted string
}

// Counted takes what the registers of p report to register.Config.Counted. Observed writes it with the return
// of that read or write.
func (t *Trace) Counted(p process.ID, c register.Count) {
	if t == nil {
		return
	}
	var names []string
	for _, q := range slices.Sorted(slices.Values(c.Acked)) {
		names = append(names, q.String())
	}
	kind := ReturnWrite
	if c.Reading {
		kind = ReturnRead
	}
	t.commit = commit{ending{kind, p, c.Instance, c.Round}, strings.Join(names, ", ")}
}

// Observed writes the event of an observation, if it has one.
func (t *Trace) Observed(at time.Duration, o Observation) {
	if t == nil {
		return
	}
	e, ok := o.Event()
	if !ok {
		return
	}
	if o.OK && t.commit.ending == (ending{o.Kind, o.Process, o.Instance, o.Round}) {
		e.Counted, t.commit = t.commit.counted, commit{}
	}
	t.write(at, e)
}

// traceCounts wraps a variant so that its registers report their quorums to the world's trace.
func (w *World) traceCounts(v seasons.Variant) seasons.Variant {
	build := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		self := net.Self()
		c.Counted = func(count register.Count) { w.Trace.Counted(self, count) }
		return build(h, net, c)
	}
	return v
}
