package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
)

// A process counts most messages silently, until it has a quorum. Such a message could as well arrive just
// before the last one. So one choice delivers a whole set, and each set is tried. No threshold is built in
// here: the real parts show which sets have an effect.

// offer is the input of one choice: a call, or some messages.
type offer struct {
	// key is the same for offers that differ only in the names of processes that are alike. It describes a
	// call.
	key     string
	call    func(r running)
	letters []letter
}

// topic is the offers of one kind and view. Those of the kind opens are the calls, and are all in the first
// view.
type topic struct {
	kind kind
	view uint8
}

func (t topic) number() uint32 { return uint32(t.kind)<<8 | uint32(t.view) }
func topicOf(n uint32) topic   { return topic{kind(n >> 8), uint8(n)} }

// world is a state, with all that the liar can prove in it.
type world struct {
	stances [maxWithLiar]*stance // As lying.correct.
	proofs  proofs
}

// proofs says for which values the signatures exist, in each view.
type proofs [maxViews]struct {
	opened    uint8 // An opening that forces the value.
	proposed  uint8 // The leader's signature.
	certified uint8 // A quorum of VERIFYs, with the liar's.
}

// before is the proofs of the views below one.
func (p proofs) before(view int) proofs {
	clear(p[view:])
	return p
}

// topicKey has all that the offers on a topic depend on, except for the receiver.
type topicKey struct {
	topic
	proofs proofs
	said   [maxWithLiar]set // As lying.correct, but sorted among those that are alike.
}

// offersKey adds the receiver, and what it has said itself.
type offersKey struct {
	topicKey
	to   process.ID
	said set
}

func (l *lying) worldOf(s state) (w world) {
	for i := range l.correct {
		w.stances[i] = l.stances.at(s[i])
	}
	for view := range l.Views {
		p := &w.proofs[view]
		var verified [values]int
		for _, at := range w.stances[:len(l.correct)] {
			said := &at.said[view]
			p.opened, p.proposed = p.opened|uint8(said[opens]), p.proposed|uint8(said[proposes])
			for v := valueA; v < values; v++ {
				if said[verifies].has(int(v)) {
					if verified[v]++; verified[v]+1 >= l.rules.Quorum {
						p.certified |= 1 << v
					}
				}
			}
		}
		if l.leader(view) == l.Liar {
			p.opened, p.proposed = l.openable(&w, view), 1<<values-1
		}
	}
	return w
}

// topics calls yield with each topic of each correct process.
func (l *lying) topics(w *world, yield func(at *stance, t topic)) {
	for _, at := range w.stances[:len(l.correct)] {
		yield(at, topic{kind: opens})
		for view := range l.Views {
			for k := proposes; k < kinds; k++ {
				if k != changes || view > 0 && l.leader(view) == at.process {
					yield(at, topic{k, uint8(view)})
				}
			}
		}
	}
}

// keyOf is the key of a topic at a receiver, which may be nil.
func (l *lying) keyOf(w *world, at *stance, t topic) topicKey {
	key := topicKey{topic: t}
	if t.kind == opens {
		return key
	}
	if t.kind == changes {
		key.proofs = w.proofs.before(int(t.view))
	} else {
		key.proofs[t.view].proposed = w.proofs[t.view].proposed
	}
	if l.needsOpening(t.kind) {
		key.proofs[t.view].opened = w.proofs[t.view].opened
	}
	for i, other := range w.stances[:len(l.correct)] {
		if other != at {
			key.said[i] = other.said[t.view][t.kind]
		}
	}
	sortAlike(l.alike, key.said[:], cmp.Compare)
	return key
}

// needsOpening reports whether a process may vote on messages of a kind alone, once it has the opening.
func (l *lying) needsOpening(k kind) bool {
	return k == proposes || k == accepts && l.rules.Steps == proven.Leaderless
}

// offers are all offers on a topic, short ones first. An OPEN comes just before the messages that need it.
func (l *lying) offers(w *world, at *stance, t topic) (offers []offer) {
	if t.kind == opens {
		return l.calls()
	}
	view, most := int(t.view), max(l.rules.Quorum, l.rules.Deciders)
	if t.kind == proposes {
		most = 1
	}
	before := [][]letter{nil}
	if l.needsOpening(t.kind) && view > 0 {
		before = append(before, l.openings(w, view, t.kind == proposes)...)
	}
	sets, known := l.sets(w, t, 1, most), map[string]bool{}
	for _, first := range before {
		for _, letters := range sets {
			letters = slices.Concat(first, letters)
			if key := l.nameless(at.process, letters); !known[key] {
				known[key], offers = true, append(offers, offer{key: key, letters: letters})
			}
		}
	}
	return offers
}

// lettersOn are the letters on a topic that a correct process has sent, in a fixed order.
func (s *stance) lettersOn(t topic) (letters []letter) {
	for _, m := range s.letters {
		if m.kind == t.kind && m.view == int(t.view) {
			letters = append(letters, m)
		}
	}
	slices.SortFunc(letters, func(a, b letter) int { return cmp.Compare(a.about, b.about) })
	return letters
}

// sets are all sets of so many letters on a topic that have different senders. Small sets come first, and the
// senders of each ascend.
func (l *lying) sets(w *world, t topic, least, most int) [][]letter {
	sets := [][]letter{nil}
	for _, p := range l.x.all {
		var letters []letter
		if i := slices.Index(l.correct, p); i >= 0 {
			letters = w.stances[i].lettersOn(t)
		} else {
			letters = l.lies(w, t)
		}
		for _, set := range sets {
			for _, m := range letters {
				if len(set) < most {
					sets = append(sets, append(slices.Clip(set), m))
				}
			}
		}
	}
	slices.SortStableFunc(sets, func(a, b []letter) int { return cmp.Compare(len(a), len(b)) })
	return slices.DeleteFunc(sets, func(set []letter) bool { return len(set) < least })
}

// nameless is the key of some letters. A NEWVIEW does not count, because it leaves nothing at its receiver.
func (l *lying) nameless(to process.ID, letters []letter) string {
	var words []string
	for _, m := range letters {
		if m.from != to && slices.Contains(l.alike, slices.Index(l.correct, m.from)) {
			m.from = 0
		}
		if m.kind != showsChanges {
			numbers := []byte{byte(m.from), byte(m.kind), byte(m.view), byte(m.about)}
			words = append(words, string(numbers)+m.forged)
		}
	}
	slices.Sort(words)
	return strings.Join(words, ";")
}

// calls are what the parts above the registers do: they enter the next view, propose, and tick.
func (l *lying) calls() []offer {
	calls := []offer{{key: "enters the next view", call: func(r running) {
		if next := slices.Index(l.Views, r.registers.View()) + 1; next < len(l.Views) {
			r.registers.Enter(l.Views[next])
		}
	}}, {key: "repeats its messages", call: func(r running) {
		// A process repeats only messages that are old, for an instance that makes no progress.
		const ticks = 3
		for range ticks {
			r.registers.Tick()
		}
	}}}
	for _, v := range []value{valueA, valueB} {
		calls = append(calls, offer{key: fmt.Sprintf("is asked to propose %v", v), call: func(r running) {
			ignore := func(register.Value, bool, register.Round) {}
			r.consensus.At(1).Propose(r.registers.Round(), l.batches[v], ignore)
		}})
	}
	return calls
}
