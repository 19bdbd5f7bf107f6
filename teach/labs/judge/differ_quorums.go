package judge

import (
	"fmt"
	"slices"

	"paxon/internal/ids"
	"paxon/internal/prose"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/sim"
	"paxon/sim/tell"
)

// operation is a read or a write, with the processes that it has reached.
type operation struct {
	sim.Witness               // Its call.
	asked, acked []process.ID // Before its end.
	heard        int          // The event of its last acknowledgement, or of its call.
	end          *sim.Witness
}

func (o operation) name() string {
	return fmt.Sprintf("%s of round %v", tell.Name(o.Witness.String()), o.Round)
}

func (o operation) committed() bool { return o.end != nil && o.end.OK }

func operationsOf(p *played) (all []operation) {
	seen := p.Observations()
	for n, call := range seen {
		request, returns := "READ", sim.ReturnRead
		if call.Kind == sim.InvokeWrite {
			request, returns = "WRITE", sim.ReturnWrite
		} else if call.Kind != sim.InvokeRead {
			continue
		}
		o, last := operation{Witness: call, heard: call.Event}, p.Events()
		if end := slices.IndexFunc(seen[n:], func(w sim.Witness) bool {
			return w.Kind == returns && w.Round == call.Round && w.Instance == call.Instance
		}); end >= 0 {
			o.end, last = &seen[n+end], seen[n+end].Event
		}
		for _, l := range p.lines {
			switch t := traced.Parse(l.Text); {
			case l.number > last, t.Instance != call.Instance, t.Round != call.Round:
			case l.Event == "send" && t.Name == request:
				o.asked = append(o.asked, l.To)
			case l.Event == "receive" && t.Name == "ack"+request && !slices.Contains(o.acked, l.From):
				o.acked, o.heard = append(o.acked, l.From), l.number
			}
		}
		slices.Sort(o.acked)
		all = append(all, o)
	}
	return all
}

// differInQuorums compares the processes that operations ask and wait for. Small quorums are the task, so
// only a disjoint pair counts, or an operation that never returns.
func differInQuorums(yours, sound *played) *difference {
	all := operationsOf(yours)
	for n, second := range all {
		for _, first := range all[:n] {
			if first.committed() && second.committed() && first.Instance == second.Instance &&
				!slices.ContainsFunc(first.acked, ids.In(second.acked)) {
				return differs(max(first.end.Event, second.end.Event), fmt.Sprintf(
					"The quorums are disjoint. The %s has the quorum %s. The %s has the quorum %s. "+
						"A sound part lets one wait.",
					first.name(), prose.List(first.acked), second.name(), prose.List(second.acked)),
					"Which process could tell one operation of the other?",
					"Any two quorums must share a process.",
					"If a set is enough, the remaining processes must not be.")
			}
		}
	}
	if len(all) == 0 || all[len(all)-1].end != nil {
		return nil
	}
	return stuck(all[len(all)-1], operationsOf(sound))
}

func stuck(o operation, sound []operation) *difference {
	instead := "The task demands that it gets a quorum."
	for _, s := range sound {
		if s.name() != o.name() || s.Instance != o.Instance || !s.committed() {
			continue
		}
		instead = "A sound part gets a quorum."
		n := slices.IndexFunc(s.acked, func(p process.ID) bool { return !slices.Contains(o.asked, p) })
		if n >= 0 {
			return differs(o.heard,
				fmt.Sprintf("%v never asks %v, and so the %s waits for ever. A sound part "+
					"gets the quorum %s.", o.Process, s.acked[n], o.name(), prose.List(s.acked)),
				fmt.Sprintf("How could %v notice that it needs another answer?", o.Process),
				"No message announces a crash.", "A deferred request must leave after some time.")
		}
	}
	answers := "no acknowledgement"
	if len(o.acked) > 0 {
		answers = "the acknowledgements of " + prose.List(o.acked)
	}
	return differs(o.heard, fmt.Sprintf("The %s still waits with %s. %s", o.name(), answers, instead),
		"Which further answer does the operation wait for, and can it come?",
		"List the sets that the task calls enough, for reads and for writes.",
		"Processes may count differently.")
}

// differInThrift also looks for a request to the reserve in a run without faults.
func differInThrift(yours, sound *played) *difference {
	const reserve = 3
	requests := yours.where("send", func(l line) bool {
		return l.To == reserve && l.From != reserve &&
			(tell.Name(l.Text) == "READ" || tell.Name(l.Text) == "WRITE")
	})
	if d := differInQuorums(yours, sound); d != nil || len(requests) == 0 ||
		slices.ContainsFunc(yours.Done(), func(i sim.Intervention) bool { return i.Act != sim.ActCall }) {
		return d
	}
	l := requests[0]
	if slices.ContainsFunc(operationsOf(yours), func(o operation) bool {
		return o.Process == l.From && o.end != nil && o.end.Event < l.number
	}) {
		return differs(l.number, tell.Sentence(l.TraceEvent)+" after its operation has ended.",
			"What happens to a deferred request when its ticket is cancelled?",
			"An operation cancels all its tickets at its end.", "After returns a function.")
	}
	return differs(l.number, tell.Sentence(l.TraceEvent)+" before the others could answer.",
		"Which way does a request take from the registers to the links?",
		"The registers use the links that their constructor gets.",
		"SSend may return a ticket before it sends.")
}
