package changes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/caspaxos/caspaxostest"
	"paxon/history/keys"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// safety lists the properties that must always hold, the most telling first.
func safety() []string {
	return []string{
		caspaxostest.Removal, caspaxostest.Theorem1, caspaxostest.ExactlyOnce, caspaxostest.Linearizability,
		caspaxostest.Ballots,
	}
}

// verdicts tells the findings of the judges, by who answered what. Only a judge makes a property fall.
//
// The judge of linearizability ignores versions, so it objects just when the answers contradict each other.
// Its finding is told at once. The other judges may object to a version alone, such as that of a new value
// below a collected tombstone. Their findings wait until some answers show them.
type verdicts struct {
	calls  *calls
	rounds *rounds
	judges []*caspaxostest.Watch // One for each property that has not fallen.
	votes  []vote
	told   []sim.Violation
}

// vote is a state that a copy has accepted.
type vote struct {
	by    process.ID
	round register.Round
	value string
}

func newVerdicts(cs *calls, names *rounds) *verdicts {
	v := &verdicts{calls: cs, rounds: names}
	for _, property := range safety() {
		v.judges = append(v.judges, &caspaxostest.Watch{Only: property, AnyVersion: true})
	}
	return v
}

// see hands a sight to the judges. An answer must be in the calls already.
func (v *verdicts) see(p process.ID, s caspaxostest.Sight) {
	if s.Kind == caspaxostest.TookOn {
		v.votes = append(v.votes, vote{p, s.Round, s.Value})
	}
	v.judges = slices.DeleteFunc(v.judges, func(judge *caspaxostest.Watch) bool {
		judge.See(s.By(p))
		if judge.Violation() == nil {
			return false
		}
		detail := v.tell(judge.Only, s.Kind)
		if detail != "" {
			v.told = append(v.told, violation(judge.Only, detail))
		}
		return detail != ""
	})
}

// violation has some sentences as its detail. The page adds the last full stop.
func violation(property, sentences string) sim.Violation {
	return sim.Violation{Property: property, Detail: strings.TrimSuffix(sentences, ".")}
}

// tell words a finding after a sight. It is empty if that sight does not show the finding.
func (v *verdicts) tell(property string, seen caspaxostest.SightKind) string {
	if property == caspaxostest.Ballots {
		return v.twoInOneRound()
	}
	if seen != caspaxostest.Answered || len(v.calls.answered) == 0 {
		return ""
	}
	last := v.calls.answered[len(v.calls.answered)-1]
	switch property {
	case caspaxostest.Removal:
		return v.cameBack(last)
	case caspaxostest.Theorem1:
		return v.forked(last)
	case caspaxostest.ExactlyOnce:
		return v.repeated(last)
	}
	return cmp.Or(v.cameBack(last), v.repeated(last), v.lost(last), v.forked(last), v.unordered())
}

// cameBack tells of a value that was deleted before the call began.
func (v *verdicts) cameBack(c *call) string {
	return v.beside(c, "", func(earlier *call) bool {
		deletes := earlier.Kind == keys.Delete && earlier.changed
		return deletes && earlier.precedes(c) && c.exists && c.way.sharesRoot(earlier.way)
	})
}

// lost tells of a value that was answered before the call began, and that the call has missed.
func (v *verdicts) lost(c *call) string {
	return v.beside(c, "", func(earlier *call) bool {
		return earlier.exists && earlier.precedes(c) && !v.mayFollow(c.way, earlier.way)
	})
}

// forked tells of two answered states of which none descends from the other.
func (v *verdicts) forked(c *call) string {
	return v.beside(c, " Neither state was made from the other.", func(earlier *call) bool {
		areStates := len(c.way) > 0 && len(earlier.way) > 0
		return areStates && !v.mayFollow(c.way, earlier.way) && !v.mayFollow(earlier.way, c.way)
	})
}

// mayFollow says whether a state may descend from another one: directly, or across a deletion.
func (v *verdicts) mayFollow(later, earlier way) bool {
	if later.sharesRoot(earlier) {
		return later.extends(earlier)
	}
	for _, c := range v.calls.all {
		for _, deleted := range c.deleted {
			if slices.Concat(deleted, way{c.Number}).extends(earlier) {
				return true
			}
		}
	}
	return false
}

// repeated tells of a change that was applied again although it had taken effect.
func (v *verdicts) repeated(c *call) string {
	for n, number := range c.way {
		if slices.Contains(c.way[:n], number) {
			twice := v.calls.all[number-1]
			return fmt.Sprintf("%v was asked once to %s. %s That change was applied twice.",
				twice.at, twice.request(), v.answers(c))
		}
	}
	meetsItself := c.Kind == keys.Initialise && slices.Contains(c.way, c.Number)
	if meetsItself && !c.changed {
		return fmt.Sprintf("%v was asked to %s, and did so. Then it tried again, and answered that %s "+
			"was there before.", c.at, c.request(), v.value(c.way))
	}
	return ""
}

// unordered tells the last answers, if no pair of them shows why they have no order.
func (v *verdicts) unordered() string {
	const most = 4
	all := v.calls.answered
	return v.answers(all[max(0, len(all)-most):]...) + " No order of the calls explains all answers so far."
}

// twoInOneRound tells of the last vote, and one with another state in its round.
func (v *verdicts) twoInOneRound() string {
	last := v.votes[len(v.votes)-1]
	state := func(of vote) string { return strings.Join(v.calls.tokens(register.Value(of.value)), " ") }
	for _, earlier := range v.votes {
		if earlier.round == last.round && state(earlier) != state(last) {
			return fmt.Sprintf("%v accepted %s in round %v. Later %v accepted %s in the same round.",
				earlier.by, state(earlier), v.rounds.short(last.round), last.by, state(last))
		}
	}
	return ""
}

// beside tells the latest answer that contradicts that of a call, then that one, and then a remark. It is
// empty if there is none.
func (v *verdicts) beside(c *call, remark string, contradicts func(earlier *call) bool) string {
	for _, earlier := range slices.Backward(v.calls.answered[:c.answer-1]) {
		if contradicts(earlier) {
			return v.answers(earlier, c) + v.likeness(earlier, c) + remark
		}
	}
	return ""
}

// likeness is a remark on two different states that look the same. It is empty for all others.
func (v *verdicts) likeness(a, b *call) string {
	if !a.exists || !b.exists || v.value(a.way) != v.value(b.way) {
		return ""
	}
	return " Those are two states: different calls have brought the same value."
}

// answers tells some answers in their order. "Later" says that a call began after the answer before it.
func (v *verdicts) answers(all ...*call) string {
	var sentences []string
	for n, c := range all {
		sentence := fmt.Sprintf("%v %s.", c.at, v.predicate(c, n > 0))
		switch {
		case n == 0:
		case all[n-1].precedes(c):
			sentence = "Later " + sentence
		default:
			sentence = "Meanwhile " + sentence
		}
		sentences = append(sentences, sentence)
	}
	return strings.Join(sentences, " ")
}

// predicate tells an answer without its subject. The answer of a set hides what the call has found, so that
// can be added.
func (v *verdicts) predicate(c *call, withFound bool) string {
	before := c.way[:max(0, len(c.way)-1)]
	switch {
	case c.Kind == keys.Delete && c.changed:
		return "deleted " + v.value(before)
	case c.Kind == keys.Delete:
		return "found nothing to delete"
	case hasPayload(c.Kind) && !c.exists:
		return fmt.Sprintf("was asked to %s, and answered %s", c.request(), nothing)
	case c.Kind == keys.Set && withFound:
		return fmt.Sprintf("found %s, and answered %s", v.value(before), v.value(c.way))
	}
	return "answered " + v.value(c.way)
}

func (v *verdicts) value(w way) string { return cmp.Or(strings.Join(v.calls.letters(w), " "), nothing) }
