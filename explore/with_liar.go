package explore

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"slices"

	"github.com/zeebo/xxh3"

	"paxon/process"
	"paxon/register/proven"
	"paxon/seasons"
	"paxon/sim"
)

// Bounds of a search with a liar.
const (
	maxViews    = 4
	maxWithLiar = 10 // Processes. No Byzantine variant has f = 1 with more.
)

// LiarBounds are those of a search of one instance of Byzantine consensus.
type LiarBounds struct {
	Processes int
	// Liar is the process that lies. It runs no code.
	Liar process.ID
	// Views are those that the processes enter, ascending from 1. A process leads every n-th view. So p1 of
	// four processes leads all of 1, 5 and 9.
	Views []process.View
	// Crashes is how often a correct process may crash during an fsync. It restarts at once.
	Crashes int
}

// liarModel is a model with a liar.
type liarModel struct {
	LiarBounds
	variant seasons.Variant
	marks   []liarMark // As Model.Sometimes.
}

// liarMark is Mark.Seen for a fact, and the offer that has caused it.
type liarMark func(o offer, f process.Fact) bool

// Lying is the model of a Byzantine variant's consensus, with one liar and two values. The variant must have
// the parts of package seasons/byzantine. A search checks BA, BV and BI. explore/setting/README.md says what
// it leaves out.
func Lying(v seasons.Variant, b LiarBounds) (Model, error) {
	if err := b.check(v); err != nil {
		return Model{}, err
	}
	m := Model{
		Processes: b.Processes, Crashes: b.Crashes, Calls: make([][]Call, b.Processes),
		liar: &liarModel{LiarBounds: b, variant: v},
	}
	mark := func(name string, seen liarMark) {
		m.Sometimes, m.liar.marks = append(m.Sometimes, Mark{Name: name}), append(m.liar.marks, seen)
	}
	for _, view := range b.Views {
		mark(fmt.Sprintf("decides in %v", view), func(_ offer, f process.Fact) bool {
			d, decides := f.(proven.Decides)
			return decides && d.View == view
		})
	}
	if len(b.Views) > 1 {
		mark("a view forces a value", func(_ offer, f process.Fact) bool {
			o, opens := f.(proven.Opens)
			return opens && o.Forced > 0
		})
	}
	if restore(&m, &stance{process: 1}).registers.Steps == proven.Leaderless {
		mark("decides by second votes", func(o offer, f process.Fact) bool {
			_, decides := f.(proven.Decides)
			return decides && len(o.letters) > 0 && o.letters[0].kind == acceptsAgain
		})
	}
	return m, nil
}

func (b LiarBounds) check(v seasons.Variant) error {
	switch {
	case v.Liars == nil:
		return fmt.Errorf("%s tolerates no liar: expected a Byzantine variant", v.Name)
	case b.Processes > maxWithLiar || v.Liars(b.Processes) != 1:
		return fmt.Errorf("%d processes of %s tolerate %d liars: expected a number that tolerates one",
			b.Processes, v.Name, v.Liars(b.Processes))
	case b.Liar < 1 || int(b.Liar) > b.Processes:
		return fmt.Errorf("liar %d: expected 1 to %d", b.Liar, b.Processes)
	case len(b.Views) == 0 || len(b.Views) > maxViews || b.Views[0] != 1 || !slices.IsSorted(b.Views) ||
		len(slices.Compact(slices.Clone(b.Views))) < len(b.Views):
		return fmt.Errorf("views %d: expected up to %d, ascending from 1", b.Views, maxViews)
	}
	return nil
}

// lying is the space of correct processes beside a liar. Its state has a stance for each correct process, the
// decided values, and the crashes that are left. The messages follow from the stances, because each one
// persists.
type lying struct {
	*liarModel
	x       *search
	correct []process.ID
	// alike are the correct processes that lead no view, by their places in correct. They differ only in
	// their names. It is empty without Reductions.Symmetry.
	alike []int
	rules proven.Rules
	forger

	stances  table[stance]
	outcomes table[outcome]
	offered  memo[offersKey, []offer]
	twins    memo[Hash, [2]*stance] // By the records of the second one.
}

// faulted marks a state in which a process has failed, among the decided values.
const faulted = 1 << 31

func newLying(x *search) *lying {
	l := &lying{liarModel: x.model.liar, x: x}
	for _, p := range x.all {
		if p == l.Liar {
			continue
		}
		if x.reductions.Symmetry && !l.everLeads(p) {
			l.alike = append(l.alike, len(l.correct))
		}
		l.correct = append(l.correct, p)
	}
	l.rules = restore(x.model, &stance{process: l.correct[0]}).registers.Rules
	l.forger.begin(l.Liar, l.Processes)
	return l
}

// leader leads a view, which is given by its place in Views.
func (l *lying) leader(view int) process.ID { return l.Views[view].Leader(l.x.all) }

func (l *lying) everLeads(p process.ID) bool {
	return slices.ContainsFunc(l.Views, func(v process.View) bool { return v.Leader(l.x.all) == p })
}

func (l *lying) localStates() int { return l.stances.size() }

func (l *lying) initial(trace *tracer) (state, *sim.Violation) {
	trace.event(sim.TraceEvent{Event: "liar", Process: l.Liar})
	var s state
	for _, p := range l.correct {
		s = append(s, l.intern(&stance{process: p}).id)
	}
	return append(s, 0, uint32(l.Crashes)), nil
}

// choices have the number of an outcome and that of a topic as their input.
func (l *lying) choices(s state, yield func(c choice)) {
	w := l.worldOf(s)
	mayCrash := s[len(l.correct)+1] > 0
	l.topics(&w, func(at *stance, t topic) {
		for _, o := range l.outcomesOn(&w, at, t) {
			if o.crash == survives || mayCrash {
				yield(choice{at.process, input{receive, o.id, t.number()}})
			}
		}
	})
}

// outcomesOn are the different outcomes of all offers on a topic.
func (l *lying) outcomesOn(w *world, at *stance, t topic) []*outcome {
	key := l.keyOf(w, at, t)
	return at.onTopic.get(key, func() (all []*outcome) {
		offers := l.offered.get(offersKey{key, at.process, at.said[t.view][t.kind]}, func() []offer {
			return l.offers(w, at, t)
		})
		for _, o := range offers {
			for _, out := range l.outcomesOf(at, o) {
				if !slices.Contains(all, out) {
					all = append(all, out)
				}
			}
		}
		return all
	})
}

func (l *lying) after(s state, c choice, room state) (state, *sim.Violation) {
	o := l.outcomes.at(c.in.a)
	next := slices.Grow(room[:0], len(s))[:len(s)]
	copy(next, s)
	next[slices.Index(l.correct, c.process)] = o.to.id
	decided, crashes := &next[len(l.correct)], &next[len(l.correct)+1]
	if o.crash != survives {
		*crashes--
	}
	switch *decided |= uint32(o.decides); {
	case o.fault != nil:
		*decided |= faulted
		return next, o.fault
	case o.decides.has(int(unsigned)):
		return next, &sim.Violation{
			Property: sim.ByzantineValidity,
			Detail:   fmt.Sprintf("L1: %v is decided, which no client has signed", unsigned),
		}
	case bits.OnesCount32(*decided) > 1:
		return next, &sim.Violation{
			Property: sim.ByzantineAgreement,
			Detail:   fmt.Sprintf("L1: both %v and %v are decided", valueA, valueB),
		}
	}
	return next, nil
}

func (l *lying) hash(s state, buf []byte) (Hash, []byte) {
	var hashes [maxWithLiar]Hash
	for i := range l.correct {
		hashes[i] = l.stances.at(s[i]).nameless
	}
	sortAlike(l.alike, hashes[:], compare)
	buf = buf[:0]
	for _, h := range hashes[:len(l.correct)] {
		buf = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(buf, h.Hi), h.Lo)
	}
	for _, word := range s[len(l.correct):] {
		buf = binary.LittleEndian.AppendUint32(buf, word)
	}
	return xxh3.Hash128(buf), buf
}

// sortAlike sorts the items at some places among themselves.
func sortAlike[T any](places []int, items []T, compare func(a, b T) int) {
	for i := range places {
		for j := i; j > 0 && compare(items[places[j]], items[places[j-1]]) < 0; j-- {
			items[places[j]], items[places[j-1]] = items[places[j-1]], items[places[j]]
		}
	}
}

// cause is the first offer that has the outcome of a choice. Its letters have the true names of their
// senders.
func (l *lying) cause(s state, c choice) (*stance, offer, *outcome) {
	w, out := l.worldOf(s), l.outcomes.at(c.in.a)
	at := w.stances[slices.Index(l.correct, c.process)]
	for _, o := range l.offers(&w, at, topicOf(c.in.b)) {
		if slices.Contains(l.outcomesOf(at, o), out) {
			return at, o, out
		}
	}
	panic(&UnsearchableError{"a step cannot be made again: a part is not deterministic, or depends on names"})
}

func (l *lying) show(s state, c choice, t *tracer) {
	at, o, out := l.cause(s, c)
	t.begin()
	l.perform(at, o, t, out.crash)
}
