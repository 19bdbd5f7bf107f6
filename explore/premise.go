package explore

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"paxon/sim"
)

// The filters Model.Dead and Model.Past rest on a premise: a dropped message has no effect, whenever and
// however often it arrives. This file checks the premise, one process at a time.
//
// The check gives each dropped message to each state that its receiver reaches afterwards. The receiver must
// stay silent. It may change its fields: the new state is then a shadow of the searched one. A shadow must
// answer each input as the searched state does, and the two states that follow are such a pair again.
// So for each run with late messages, the search has a run with the same messages and observations.
//
// The check may combine steps that no single run has. That can cost a second search, but hides nothing.

// pair is a state that the search has reached, and a shadow of it. Each state is its own shadow too.
type pair struct{ searched, shadow *local }

// pairsPerState bounds the check, because a part that counts late messages has shadows without end.
const pairsPerState = 16

// premise is one check.
type premise struct {
	*search
	graph  *graph
	pairs  []pair            // In the order in which they are compared.
	causes map[pair]*message // The late message that has made the two states differ.
}

// doubt is why a premise is not proved.
type doubt struct {
	reason string // Result.Heeded.
	// endless says that the check has found no effect, and no end of the shadows either. The search had
	// then visited so many states.
	endless bool
	states  uint64
	// early says that the search has stopped for the doubt, before its end or a limit.
	early bool
}

// checkPremise returns nil if no dropped message has an effect. No worker may run meanwhile.
// If the context ends, the check has shown nothing.
func (x *search) checkPremise(ctx context.Context) *doubt {
	if x.trusting || x.refused != nil || ctx.Err() != nil || !x.hasDropped() {
		return nil
	}
	p := premise{search: x, graph: x.newGraph(ctx), causes: map[pair]*message{}}
	return p.comparePairs(ctx)
}

func (x *search) hasDropped() bool {
	return slices.ContainsFunc(x.locals.all(), func(l *local) bool { return len(l.dropped) > 0 })
}

func (p *premise) comparePairs(ctx context.Context) *doubt {
	for _, l := range p.graph.states {
		p.pairs = append(p.pairs, pair{l, l})
	}
	mostPairs := pairsPerState * len(p.graph.states)
	for i := 0; i < len(p.pairs) && ctx.Err() == nil; i++ {
		at := p.pairs[i]
		if i == mostPairs {
			m := p.causes[at]
			reason := fmt.Sprintf("a late %v and others give %v too many states "+
				"(a mere counter belongs in a process.Derived)", m.brief(), m.to)
			return &doubt{reason: reason, endless: true, states: p.visited.count()}
		}
		if m := p.heededAt(at); m != nil {
			return &doubt{reason: fmt.Sprintf("a late %v can have an effect at %v", m.brief(), m.to)}
		}
	}
	return nil
}

// brief is a message without its arguments, which may hold a whole batch.
func (m *message) brief() string {
	name, _, _ := strings.Cut(sim.Print(m.body), "(")
	return fmt.Sprintf("%s from %v", name, m.from)
}

// heededAt returns a late message that makes a shadow behave differently, or nil.
func (p *premise) heededAt(at pair) *message {
	if at.shadow != at.searched && !p.answersAlike(at) {
		return p.causes[at]
	}
	// Late messages leave a host behind. It takes memory, and the search must not go on with it.
	defer at.shadow.live.Store(nil)
	for _, id := range slices.Sorted(maps.Keys(p.graph.nodes[at.searched].dropped)) {
		m := p.messages.at(id)
		in, expected := p.arrival(m, at.searched)
		if expected == nil {
			continue
		}
		s := p.step(at.shadow, in)
		if !sameEffects(s, expected) {
			return m
		}
		p.follow(pair{expected.to, s.to}, m)
	}
	return nil
}

// answersAlike reports whether a shadow answers each input as the searched state has.
func (p *premise) answersAlike(at pair) bool {
	for _, e := range p.graph.nodes[at.searched].edges {
		s := p.step(at.shadow, e.in)
		if !sameEffects(s, e.step) {
			return false
		}
		p.follow(pair{e.step.to, s.to}, p.causes[at])
	}
	return true
}

// follow adds a pair to those that are compared, unless it is among them.
func (p *premise) follow(next pair, cause *message) {
	if next.shadow != next.searched && p.causes[next] == nil {
		p.causes[next] = cause
		p.pairs = append(p.pairs, next)
	}
}

// arrival is the input by which a dropped message arrives in a state, and the step that the search has in its
// place. That step is nil if the message cannot reach the part.
func (p *premise) arrival(m *message, l *local) (in input, expected *step) {
	if !l.up || p.awaitsStorage(l) {
		return in, nil
	}
	silence := &step{to: l}
	known := max(1, l.known[m.from])
	raw := p.model.Raw && m.from != m.to
	switch {
	case raw || m.incarnation == known:
		return input{kind: late, a: m.id}, silence
	case m.incarnation < known:
		return in, nil // The links drop it.
	}
	// The links announce the sender's restart with the message. The search has the announcement alone.
	in = input{kind: receive, a: m.id}
	announcement, arrives := p.graph.announcements[restart{m.from, m.incarnation, m.to}]
	if !arrives { // A script or Model.Cut has lost it.
		return in, silence
	}
	return in, p.graph.nodes[l].stepBy(announcement)
}

// sameEffects reports whether nothing outside of a process can tell two of its steps apart.
func sameEffects(a, b *step) bool {
	return sameOutput(a, b) && sameRequests(a.to, b.to)
}

// sameOutput reports whether two steps have the same messages and observations, and the same fault.
func sameOutput(a, b *step) bool {
	return sameFault(a.fault, b.fault) && slices.Equal(a.sends, b.sends) && slices.Equal(a.seen, b.seen)
}

func sameFault(a, b *sim.Violation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Property == b.Property
}

// sameRequests reports whether a process waits for the same inputs in two states.
func sameRequests(a, b *local) bool {
	if a == b {
		return true
	}
	sameStore := a.puts == b.puts && a.storing == b.storing
	sameHistory := a.forcing == b.forcing && a.unforced == b.unforced
	sameDisks := reflect.DeepEqual(a.disks, b.disks)
	sameTimers := len(a.timers) == len(b.timers)
	sameSuspicions := maps.Equal(a.suspected, b.suspected)
	return sameStore && sameHistory && sameDisks && sameTimers && sameSuspicions && a.busy == b.busy
}
