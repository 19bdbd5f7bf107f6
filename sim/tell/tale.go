package tell

import (
	"cmp"
	"iter"
	"slices"

	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// tale is a trace that ends in a violation, with its operations.
type tale struct {
	events     []sim.TraceEvent
	operations []*operation // In the order of their beginnings.
	looks      int          // Counts the steps of searches, so that a test can bound the work.
}

// operation is a propose, read, write or delivery. Its value is the result, or the argument of a write.
type operation struct {
	traced.Text
	begin, end int // Indices of events. They are equal unless the operation has returned.
	process    process.ID
	counted    []process.ID // The copies that it has counted. It is empty if the trace has no record of them.
}

// use is a round that a process uses in an instance.
type use struct {
	process  process.ID
	instance register.Instance
	round    register.Round
}

func (o *operation) use() use { return use{o.process, o.Instance, o.Round} }

// call pairs a return with its invocation.
type call struct {
	name string
	use
}

func newTale(events []sim.TraceEvent) *tale {
	t := &tale{events: events}
	invoked := map[call]*operation{} // The last operation of each.
	for at, e := range events {
		c := traced.Parse(e.Text)
		c.Instance = e.Instance
		switch {
		case e.Event == "deliver":
			c = traced.Text{Name: "deliver", Instance: e.Instance, Value: e.Text, Committed: true}
			fallthrough
		case e.Event == "invoke" && c.IsCall():
			o := &operation{Text: c, begin: at, end: at, process: e.Process}
			t.operations = append(t.operations, o)
			invoked[call{c.Name, o.use()}] = o
		case e.Event == "return" && c.IsCall():
			o := invoked[call{c.Name, use{e.Process, e.Instance, c.Round}}]
			if o != nil {
				c.Value = cmp.Or(c.Value, o.Value)
				o.Text, o.end, o.counted = c, at, countedIn(e)
			}
		}
	}
	return t
}

// withLast yields each operation with the index of the last event of a kind that its process had before it.
// The index is −1 if there is none. It reads the trace once, because a livelock has very many operations.
func (t *tale) withLast(kind string) iter.Seq2[*operation, int] {
	return func(yield func(*operation, int) bool) {
		last, at := map[process.ID]int{}, 0
		for _, o := range t.operations {
			for ; at < o.begin; at++ {
				if t.isOf(kind, at) {
					last[t.events[at].Process] = at
				}
			}
			found, has := last[o.process]
			if !has {
				found = -1
			}
			if !yield(o, found) {
				return
			}
		}
	}
}

// isOf says whether an event is of a kind.
func (t *tale) isOf(kind string, at int) bool {
	t.looks++
	return t.events[at].Event == kind
}

// last finds the last operation with a property, and nil if there is none.
func (t *tale) last(is func(o *operation) bool) *operation {
	for _, o := range slices.Backward(t.operations) {
		t.looks++
		if is(o) {
			return o
		}
	}
	return nil
}

// least finds the first operation with a property in some order, and nil if there is none.
func (t *tale) least(less func(a, b *operation) bool, is func(o *operation) bool) (found *operation) {
	for _, o := range t.operations {
		if is(o) && (found == nil || less(o, found)) {
			found = o
		}
	}
	return found
}

func earliest(a, b *operation) bool { return a.end < b.end }
func latest(a, b *operation) bool   { return a.end > b.end }
func lowest(a, b *operation) bool   { return a.Round.Less(b.Round) }

// find is the index of the last event of a kind in [from, to) with a property, and −1 if there is none.
func (t *tale) find(kind string, from, to int, is func(e sim.TraceEvent) bool) int {
	for at := to - 1; at >= max(from, 0); at-- {
		if t.isOf(kind, at) && is(t.events[at]) {
			return at
		}
	}
	return -1
}

// fact says whether a fact about an instance, with a property, comes before an event.
func (t *tale) fact(l register.Instance, before int, is func(e sim.TraceEvent) bool) bool {
	about := func(e sim.TraceEvent) bool { return Instance(e.Text) == l && is(e) }
	return t.find("fact", 0, before, about) >= 0
}

// crash is the index of the first crash of a process in [from, to), and −1 if there is none.
func (t *tale) crash(p process.ID, from, to int) int {
	for at := from; at < to; at++ {
		if t.isOf("crash", at) && t.events[at].Process == p {
			return at
		}
	}
	return -1
}

// phase is the read or the write of a propose, and nil if it has none.
func (t *tale) phase(of *operation, name string) *operation {
	return t.last(func(o *operation) bool {
		return o.is(name, of.Instance) && o.process == of.process && of.begin < o.begin && o.end < of.end
	})
}

// is says whether an operation has a name and an instance, and has committed.
func (o *operation) is(name string, l register.Instance) bool {
	return o.Committed && o.Name == name && o.Instance == l
}

// recorded finds the "put" or "durable" of a record of p that holds a read or a write, before an event.
func (t *tale) recorded(kind string, p process.ID, o *operation, before int) int {
	return t.find(kind, o.begin, before, func(e sim.TraceEvent) bool {
		r := traced.Parse(e.Text)
		promised, written := r.Rounds()
		return r.IsCopy() && e.Process == p && instanceOf(e) == o.Instance &&
			(written == o.Round || o.Name == "read" && promised == o.Round)
	})
}
