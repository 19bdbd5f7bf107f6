package changes

import (
	"fmt"
	"slices"
	"strings"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/internal/tooling/scene"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// Cast is what the stage shows of a process: a note beside its name, and its facts. Their rounds are whole.
// A fact that does not matter yet, such as the age 0, is left out.
func Cast(w *sim.World, p process.ID) (note string, facts []scene.Fact) {
	r := rigOf(w)
	if r == nil {
		return "", nil
	}
	s := storedBy(w.Host(p))
	a, _ := w.Host(p).Actor().(*actor)
	facts = slices.Concat(r.copyFacts(p, s), r.ageFacts(s.standing), r.cacheFacts(a), r.callFacts(p, a))
	return r.membership(p, s.standing.Configuration), facts
}

// Age is such as "age 1": that of the proposer when it sent the requests of a round, which has its short
// name. It is empty before the first collection.
func Age(w *sim.World, k register.Round) string {
	r := rigOf(w)
	if r == nil || !r.aged || r.ageless {
		return ""
	}
	return fmt.Sprint("age ", r.rounds.ages[k])
}

// rigOf is the rig of a world. It is nil if all processes are down, and none has stored anything.
func rigOf(w *sim.World) *rig {
	for _, p := range w.All() {
		if a, up := w.Host(p).Actor().(*actor); up {
			return a.rig
		}
		if r := storedBy(w.Host(p)).rig; r != nil {
			return r
		}
	}
	return nil
}

// membership says what a process takes itself for. It is empty if all processes are founders.
func (r *rig) membership(p process.ID, c caspaxos.Configuration) string {
	if c.Epoch == 0 {
		c = caspaxos.Initial(r.founders)
	}
	switch {
	case len(r.founders) == len(r.world.All()):
		return ""
	case slices.Contains(c.Acceptors(), p):
		return fmt.Sprint("one of ", len(c.Acceptors()))
	case slices.Contains(c.Members(), p):
		return "learner"
	}
	return "no member"
}

// copyFacts shows a copy: its promise, its state, and the marks that matter.
func (r *rig) copyFacts(p process.ID, s stored) (facts []scene.Fact) {
	written := r.rounds.short(s.copy.Written)
	promised := r.rounds.short(s.copy.Read.Max(s.copy.Written))
	if promised != written {
		facts = append(facts, scene.Fact{Kind: scene.Promised, Text: fmt.Sprint("promised ", promised)})
	}
	if written.IsZero() {
		if r.removed[p] {
			facts = append(facts, scene.Fact{Kind: scene.Removed, Text: "removed the key"})
		}
		return facts
	}
	tokens := r.calls.tokens(s.copy.Value)
	vote := scene.Fact{Kind: scene.Accepted, Text: "accepted", Values: tokens}
	vote.After = fmt.Sprint("in ", written)
	if s.saving {
		vote.Kind, vote.Text = scene.Saving, "saving"
	}
	return slices.Concat(facts, []scene.Fact{vote}, r.markFacts(s.copy.Value))
}

// markFacts shows the marks in a state that decide the last call of a process. Each change leaves a mark, but
// only that of an attempt in doubt is ever used.
func (r *rig) markFacts(v register.Value) (facts []scene.Fact) {
	for _, p := range r.world.All() {
		c := r.calls.last(p)
		if c == nil {
			continue
		}
		attempt, marked := markedIn(v, c.doubted)
		if marked {
			facts = append(facts, scene.Fact{Text: fmt.Sprint("mark ", r.rounds.short(attempt))})
		}
	}
	return facts
}

// wish shows an open call.
func (c *call) wish() scene.Fact {
	f := scene.Fact{Text: "wants to " + c.Kind.String()}
	if hasPayload(c.Kind) {
		f.Values = []string{c.payload}
	}
	return f
}

// ageFacts shows what collections have left at a process, as a proposer and as an acceptor.
func (r *rig) ageFacts(s caspaxos.Standing) (facts []scene.Fact) {
	if r.ageless {
		return nil
	}
	if s.Age > 0 {
		facts = append(facts, scene.Fact{Text: ownAge(s)})
	}
	if len(s.Ages) > 0 {
		facts = append(facts, scene.Fact{Text: ageLimit(s)})
	}
	return facts
}

// ownAge is the age of a proposer, and its floor if it has one.
func ownAge(s caspaxos.Standing) string {
	if s.Floor == 0 {
		return fmt.Sprint("age ", s.Age)
	}
	return fmt.Sprintf("age %d, floor %d", s.Age, s.Floor)
}

// ageLimit is the age below which an acceptor refuses a proposer. It names the proposers if their limits
// differ.
func ageLimit(s caspaxos.Standing) string {
	var each []string
	alike := true
	for _, a := range s.Ages {
		each = append(each, fmt.Sprintf("%d for %v", a.Age, a.Process))
		alike = alike && a.Age == s.Ages[0].Age
	}
	if alike {
		return fmt.Sprint("age limit ", s.Ages[0].Age)
	}
	return "age limit " + strings.Join(each, ", ")
}

// cacheFacts shows the cache of a proposer, and the promise behind it. The actor is nil if it is down.
func (r *rig) cacheFacts(a *actor) []scene.Fact {
	if a == nil {
		return nil
	}
	cached, valid := a.core.Cached(key)
	tokens := r.calls.tokensOf(cached)
	if !valid || tokens == nil {
		return nil
	}
	promise := fmt.Sprint("on promise ", r.rounds.short(a.prepared))
	return []scene.Fact{{Values: tokens, After: "cached"}, {Kind: scene.Granted, Text: promise}}
}

// callFacts shows the last call of a process. The actor is nil if it is down.
func (r *rig) callFacts(p process.ID, a *actor) []scene.Fact {
	c := r.calls.last(p)
	switch {
	case c == nil:
		return nil
	case a != nil && a.open == c:
		return []scene.Fact{c.wish()}
	case c.answer == 0:
		return []scene.Fact{{Text: "never answered"}}
	case c.Kind == keys.Delete && c.changed:
		deleted := r.calls.letters(c.way[:max(0, len(c.way)-1)])
		return []scene.Fact{{Text: "deleted", Values: deleted, Final: true}}
	case c.exists:
		return []scene.Fact{{Text: "answered", Values: r.calls.letters(c.way), Final: true}}
	}
	return []scene.Fact{{Text: "answered " + nothing, Final: true}}
}
