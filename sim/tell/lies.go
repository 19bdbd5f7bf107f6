package tell

import (
	"cmp"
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

// liars are the processes that lie in the trace.
func (t *tale) liars() (all []process.ID) {
	for _, e := range t.events {
		if e.Event == "liar" {
			all = append(all, e.Process)
		}
	}
	return ids.Union(all)
}

// lied explains a violation in a run with liars. The reasons of the other runs assume that messages are true.
func (t *tale) lied(liars []process.ID) Reason {
	property, detail := t.violation()
	end := len(t.events) - 1
	var who string
	if active := slices.DeleteFunc(slices.Clone(liars), t.truthful); len(active) > 0 {
		who = prose.List(active) + " lied."
	}
	if r := t.decidedTwice(liars); r.Cause >= 0 {
		return r.between(who, "")
	}
	r := unknown()
	for word := range strings.FieldsSeq(detail) { // The first process that it names has been misled.
		if at := t.forgedFor(word, end); at >= 0 {
			e := t.events[at]
			r = reason(at, "The last forged message that %v received was %s from %v.",
				e.To, traced.Plain(e.Text), e.From)
			break
		}
	}
	if at := t.find("liar", 0, end, func(e sim.TraceEvent) bool { return e.Text != "" }); at >= 0 {
		who += fmt.Sprintf(" In the last lie, %v %s.", t.events[at].Process, t.events[at].Text)
	}
	if property == sim.ByzantineTermination || property == sim.Termination || property == sim.Agreement {
		return r.between(who, t.waited("All faults but lies"))
	}
	return r.between(who, "")
}

// truthful says whether a process has neither begun a lie nor forged a message.
func (t *tale) truthful(p process.ID) bool {
	return !slices.ContainsFunc(t.events, func(e sim.TraceEvent) bool {
		return e.Event == "liar" && e.Process == p && e.Text != "" || Forged(e) && e.From == p
	})
}

// forgedFor is the index at which the process of a name last received a forged message, and −1 if it never
// did.
func (t *tale) forgedFor(name string, before int) int {
	forged := map[uint64]bool{}
	for _, e := range t.events[:before] {
		if e.Event == "send" && e.Reason == "lie" && e.To.String() == name {
			forged[e.Message] = true
		}
	}
	return t.find("receive", 0, before, func(e sim.TraceEvent) bool { return forged[e.Message] })
}

// decidedTwice tells the two decisions of an instance with their voters, and the correct processes among
// both.
func (t *tale) decidedTwice(liars []process.ID) Reason {
	first, second := t.contradiction(liars)
	if second < 0 {
		return unknown()
	}
	var told []string
	var voters [2][]process.ID
	for i, at := range []int{first, second} {
		d := traced.Parse(t.events[at].Text)
		if voters[i] = t.voters(at); len(voters[i]) == 0 {
			return unknown() // The process has decided by other messages.
		}
		told = append(told, fmt.Sprintf("%v decided %s in L%d, view %s, on the votes of %s.",
			t.events[at].Process, claimed(d), d.Instance, strings.TrimPrefix(d.View, "v"),
			prose.List(voters[i])))
	}
	both := ids.Those(ids.Without(voters[0], liars), ids.In(voters[1]))
	if len(both) == 0 {
		return reason(second, "%s No correct process is in both quorums.", strings.Join(told, " "))
	}
	return reason(second, "%s %s voted for both without lying.", strings.Join(told, " "), prose.List(both))
}

// contradiction finds the first two decisions of correct processes that differ. Second is −1 if there are
// none.
func (t *tale) contradiction(liars []process.ID) (first, second int) {
	firsts := map[register.Instance]int{}
	for at, e := range t.events {
		if e.Event != "fact" || Name(e.Text) != "decides" || slices.Contains(liars, e.Process) {
			continue
		}
		l := Instance(e.Text)
		if _, known := firsts[l]; !known {
			firsts[l] = at
		}
		if claimed(traced.Parse(t.events[firsts[l]].Text)) != claimed(traced.Parse(e.Text)) {
			return firsts[l], at
		}
	}
	return -1, -1
}

// voters are the processes whose ACCEPTED for a decision had arrived by then.
func (t *tale) voters(decision int) (all []process.ID) {
	d := t.events[decision]
	decided := traced.Parse(d.Text)
	for _, e := range t.events[:decision] {
		if e.Event != "receive" || e.To != d.Process || Name(e.Text) != "ACCEPTED" {
			continue
		}
		v := traced.Parse(e.Text)
		if v.Instance == decided.Instance && v.View == decided.View && claimed(v) == claimed(decided) {
			all = append(all, e.From)
		}
	}
	return ids.Union(all)
}

// claimed is the batch of a vote or a decision if the trace names it, and else its digest.
func claimed(t traced.Text) string { return cmp.Or(t.Value, t.Digest) }
