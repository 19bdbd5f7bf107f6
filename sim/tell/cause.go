package tell

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/register"
	"paxon/sim"
)

// cause says why one operation did not prevent another that contradicts it.
func (t *tale) cause(first, second *operation) Reason {
	if r := t.reused(func(o *operation) bool { return o.instance == first.instance }); r.Cause >= 0 {
		return r
	}
	if first.name == "read" || first.name == "write" {
		return t.missed(first, cmp.Or(t.phase(second, "write"), second))
	}
	for _, r := range []Reason{t.overwritten(first, second), t.told(second), t.told(first)} {
		if r.Cause >= 0 {
			return r
		}
	}
	if first.name != "deliver" && second.name != "deliver" {
		return unknown()
	}
	return t.diverged(first.instance)
}

// diverged explains the first two deliveries that differ in an instance below l.
// Processes drop duplicates from a batch, so their later deliveries may differ despite equal decisions.
func (t *tale) diverged(l register.Instance) Reason {
	firsts := map[register.Instance]*operation{}
	for _, o := range t.operations {
		if o.name != "deliver" || o.instance >= l {
			continue
		}
		first := cmp.Or(firsts[o.instance], o)
		if firsts[o.instance] = first; first.value != o.value {
			return t.cause(first, o).between(
				fmt.Sprintf("Deliveries had already differed in L%d.", o.instance), "")
		}
	}
	return unknown()
}

const usedAfterCrash = "%v crashed, restarted, and used round %v, which belongs to its run before the crash."

// reused finds the first of some operations whose process had used its round before a crash, in the same
// instance.
func (t *tale) reused(among func(o *operation) bool) Reason {
	for i, o := range t.operations {
		before := func(b *operation) bool {
			return b.round == o.round && b.process == o.process && b.instance == o.instance &&
				t.crash(o.process, b.begin, o.begin) >= 0
		}
		if o.round.Process == o.process && among(o) && slices.ContainsFunc(t.operations[:i], before) {
			return reason(o.begin, usedAfterCrash+" Old and new messages of that round look alike.",
				o.process, o.round)
		}
	}
	return unknown()
}

// outdated finds the first operation whose round names an earlier incarnation of its process.
func (t *tale) outdated() Reason {
	for _, o := range t.operations {
		if o.round.Process != o.process || o.round.Incarnation == 0 {
			continue
		}
		start := t.find("start", 0, o.begin, func(e sim.TraceEvent) bool { return e.Process == o.process })
		if start >= 0 && o.round.Incarnation < t.events[start].Incarnation {
			return reason(o.begin, usedAfterCrash, o.process, o.round)
		}
	}
	return unknown()
}

// overwritten follows the proof of agreement. It takes the lowest round that wrote another value after a
// committed write. That round has skipped its read, ignored it, or read past the committed write.
func (t *tale) overwritten(first, second *operation) Reason {
	l := first.instance
	chosen := t.least(lowest, func(o *operation) bool { return o.is("write", l) })
	if chosen == nil {
		return unknown()
	}
	other := t.least(lowest, func(o *operation) bool {
		return o.name == "write" && o.instance == l && !o.round.Less(chosen.round) && o.value != chosen.value
	})
	if other == nil {
		return unknown()
	}
	read := t.last(func(o *operation) bool {
		return o.is("read", l) && o.round == other.round && o.end < other.begin
	})
	switch {
	case read == nil && t.foundEmpty(other):
		return reason(other.begin, "%v found no value by its READALL, and wrote %s in round %v.",
			other.process, other.value, other.round)
	case read == nil:
		return reason(other.begin, "%v wrote %s in round %v without a read.",
			other.process, other.value, other.round)
	case read.value != bottom && read.value != other.value:
		return reason(other.begin, "%v read %s in round %v, but ignored that and wrote %s.",
			other.process, read.value, other.round, other.value)
	}
	var before, after string
	if chosen.round != first.round && chosen.round != second.round {
		before = fmt.Sprintf("%v %s.", chosen.process, t.did(chosen, true))
	}
	if other.round != first.round && other.round != second.round {
		after = fmt.Sprintf("So %v read %s in round %v, and wrote %s.",
			other.process, read.value, other.round, other.value)
	}
	return t.missed(chosen, read).between(before, after)
}

// foundEmpty says whether the READALL of a write's round had found no value in its instance.
func (t *tale) foundEmpty(write *operation) bool {
	return t.fact(write.instance, write.begin, func(e sim.TraceEvent) bool {
		return e.Process == write.process && Name(e.Text) == "empty" && roundOf(e.Text) == write.round
	})
}

// told explains a delivery without a decision of its value.
func (t *tale) told(o *operation) Reason {
	learns := func(e sim.TraceEvent) bool { return Name(e.Text) == "learns" || Name(e.Text) == "decides" }
	if o.name != "deliver" || t.fact(o.instance, o.end, learns) { // Votes, or a SKIP, need no propose.
		return unknown()
	}
	if t.last(func(d *operation) bool { return d.is("propose", o.instance) && d.end < o.end }) == nil {
		return reason(o.end, "No propose had decided L%d when %v delivered it.", o.instance, o.process)
	}
	at := t.find("receive", 0, o.end, func(e sim.TraceEvent) bool {
		return e.To == o.process && Name(e.Text) == "DECISION" && Instance(e.Text) == o.instance &&
			!strings.Contains(e.Text, "bytes")
	})
	put := t.find("put", 0, at, func(e sim.TraceEvent) bool {
		return e.Process == o.process && instanceOf(e) == o.instance
	})
	if put < 0 {
		return unknown()
	}
	own, _ := parseRecord(t.events[put].Text)
	decided := roundOf(t.events[at].Text)
	taken, due := t.written(o.instance, own.written), t.written(o.instance, decided)
	if !own.written.Less(decided) || taken == "" || taken == due || !within(o.value, taken) {
		return unknown()
	}
	return reason(at, "%v told %v that round %v had decided, but not the value. "+
		"%[2]v took the value that it had accepted in the lower round %[4]v.",
		t.events[at].From, o.process, decided, own.written)
}

// written is the value that a round writes in an instance. It is empty if the trace has no such write.
func (t *tale) written(l register.Instance, k register.Round) string {
	w := t.last(func(w *operation) bool { return w.name == "write" && w.instance == l && w.round == k })
	if w != nil {
		return w.value
	}
	return ""
}

// within says whether a batch has all messages of a delivery. A delivery leaves out duplicates.
func within(delivery, batch string) bool {
	for delivery != "" {
		word := token(delivery)
		if delivery = delivery[len(word):]; strings.HasPrefix(word, `"`) && !strings.Contains(batch, word) {
			return false
		}
	}
	return true
}
