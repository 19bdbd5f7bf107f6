package tell

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/ids"
	"paxon/internal/prose"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// witness is a copy that two operations have counted.
type witness struct {
	process     process.ID
	early, late *operation // In the order in which it took part in them.
	from, to    int        // The indices at which it accepted the early one, and answered the late one.
}

// missed says why the quorums of two reads or writes did not tell one of the other. It blames a copy only if
// the later answer of that copy contradicts what it had accepted.
func (t *tale) missed(a, b *operation) Reason {
	if len(shared(a, b)) == 0 {
		return t.apart(a, b)
	}
	common := t.witnesses(a, b)
	for _, crashed := range []bool{true, false} { // A crash between two answers explains most.
		for _, w := range common {
			if t.contradicts(w) && crashed == (t.crash(w.process, w.from, w.to) >= 0) {
				return t.forgot(w)
			}
		}
	}
	if r := t.miscounted(a, b); r.Cause >= 0 || len(common) == 0 {
		return r
	}
	return t.unheeded(common)
}

// shared lists the copies that both operations have counted.
func shared(a, b *operation) []process.ID { return ids.Those(a.counted, ids.In(b.counted)) }

// witnesses lists the shared copies of which the trace shows the later answer, and what came before it.
func (t *tale) witnesses(a, b *operation) (all []witness) {
	for _, p := range shared(a, b) {
		w := witness{p, a, b, t.accepted(p, a), t.accepted(p, b)}
		if w.to < w.from {
			w = witness{p, b, a, w.to, w.from}
		}
		if w.from >= 0 && t.isOf("send", w.to) {
			all = append(all, w)
		}
	}
	return all
}

// miscounted finds a shared copy that one of the operations has counted, although the copy took no part in
// it. Only a run that stores copies can show that.
func (t *tale) miscounted(a, b *operation) Reason {
	for _, p := range shared(a, b) {
		for _, o := range []*operation{a, b} {
			if t.accepted(p, o) < 0 && t.storesCopies() {
				return reason(o.end, "%v counted %v for the %s of round %v, but %[2]v had not stored it.",
					o.process, p, strings.ToUpper(o.Name), o.Round)
			}
		}
	}
	return unknown()
}

// contradicts says whether a copy has acknowledged a lower round after a higher one, or has reported less
// than a write that it had acknowledged.
func (t *tale) contradicts(w witness) bool {
	if w.late.Round.Less(w.early.Round) {
		return true
	}
	_, written, ok := t.reported(w)
	return ok && w.early.Name == "write" && written.Less(w.early.Round)
}

// reported is the copy in the later answer of a witness, if that is an ackREAD.
func (t *tale) reported(w witness) (value string, written register.Round, ok bool) {
	ack := traced.Parse(t.events[w.to].Text)
	return ack.Value, traced.RoundIn(ack.Written), ack.Name == "ackREAD" && ack.Written != ""
}

// forgot says why a copy has contradicted itself.
func (t *tale) forgot(w witness) Reason {
	p, what := w.process, fmt.Sprintf("its promise for round %v", w.early.Round)
	if w.early.Name == "write" {
		what = w.early.Value
	}
	answered, did := t.isOf("send", w.from), "accepted"
	if answered {
		did = "acknowledged"
	}
	acknowledged := fmt.Sprintf("%v had %s the %s of round %v",
		p, did, strings.ToUpper(w.early.Name), w.early.Round)
	sent := Label(t.events[w.to].Text)
	switch crash := t.crash(p, w.from, w.to); {
	case crash < 0:
		return reason(w.to, "%s, and still sent %s.", acknowledged, sent)
	case t.volatile():
		return reason(w.to, "%v kept %s only in memory, and lost it in a crash. "+
			"It still answered round %v after its restart.", p, what, w.late.Round)
	case t.unsaved(p, w.early, crash) && p == w.early.process && !answered:
		return reason(crash, "%v did not wait for its own copy, crashed before that was on disk, "+
			"and restarted without it.", p)
	case t.unsaved(p, w.early, crash):
		return reason(crash, "%v crashed before %s was on disk, and restarted without it.", p, what)
	case t.lacked(w, crash):
		return reason(crash, "%v crashed, and restarted without %s.", p, what)
	}
	return reason(w.to, "%s. It crashed, restarted, and still sent %s.", acknowledged, sent)
}

// lacked says whether a copy has restarted without the operation that it had acknowledged. A copy that has
// retrieved the operation can contradict it too, if it compares rounds wrongly.
func (t *tale) lacked(w witness, crash int) bool {
	if _, written, ok := t.reported(w); ok && w.early.Name == "write" {
		overwritten := t.find("receive", w.from, w.to, func(e sim.TraceEvent) bool {
			return e.To == w.process && Name(e.Text) == "WRITE" && Instance(e.Text) == w.early.Instance &&
				traced.RoundIn(e.Text) == written
		})
		return written.Less(w.early.Round) && overwritten < 0
	}
	return t.storesCopies() && t.recorded("put", w.process, w.early, crash) < 0
}

// unheeded tells what the copies have reported to a read that has missed a write. A copy may hold a value
// only in part, so the text names the value only if the answer has it.
func (t *tale) unheeded(common []witness) Reason {
	write, read := common[0].early, common[0].late
	if write.Name != "write" || read.Name != "read" || read.Value == write.Value {
		return unknown()
	}
	var told, hashes []string
	for _, w := range common {
		value, written, ok := t.reported(w)
		switch value := Pretty(value); {
		case !ok || w.early != write:
			return unknown()
		case value == Pretty(write.Value):
			return reason(read.end, "%v reported %s to %v, but the read did not return it.",
				w.process, write.Value, read.process)
		case value == "hash" && written == write.Round:
			hashes = append(hashes, w.process.String())
		}
		told = append(told, fmt.Sprintf("%v reported what round %v had written", w.process, written))
	}
	if len(hashes) == len(common) {
		return reason(read.end, "%s held only the hash of %s.", prose.List(hashes), write.Value)
	}
	return reason(read.end, "%s, but the read did not return %s.", prose.List(told), write.Value)
}

// apart explains two operations that have counted no copy in common.
func (t *tale) apart(a, b *operation) Reason {
	one, other := t.quorum(a), t.quorum(b)
	inBoth := func(name string) bool { return slices.Contains(other, name) }
	if len(one) == 0 || len(other) == 0 || slices.ContainsFunc(one, inBoth) {
		return unknown()
	}
	for _, o := range []*operation{b, a} {
		for _, p := range o.counted {
			if at := t.answered(p, o); t.volatile() && t.crash(p, 0, at) >= 0 {
				return reason(at, "%v kept its state only in memory, and lost it in a crash. "+
					"Its answer to round %v still counted, and the two quorums do not intersect.", p, o.Round)
			}
		}
	}
	return reason(max(a.end, b.end), "The quorums of round %v (%s) and round %v (%s) do not intersect.",
		a.Round, prose.List(one), b.Round, prose.List(other))
}

// storesCopies says whether the run has records of the type register.Copy.
func (t *tale) storesCopies() bool {
	return slices.ContainsFunc(t.events, func(e sim.TraceEvent) bool { return Name(e.Text) == "copy" })
}

// volatile says whether no process of the run stores anything.
func (t *tale) volatile() bool {
	stores := func(e sim.TraceEvent) bool { return e.Event == "put" || e.Event == "write" }
	return !slices.ContainsFunc(t.events, stores)
}

// unsaved says whether p had stored a read or a write at a crash, but not yet durably.
func (t *tale) unsaved(p process.ID, o *operation, crash int) bool {
	return t.recorded("put", p, o, crash) >= 0 && t.recorded("durable", p, o, crash) < 0
}
