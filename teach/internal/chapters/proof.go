package chapters

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/process"
)

// argument is the proof of agreement, on a run of Paxos in which two rounds have chosen a value.
type argument struct {
	*game
	first *attempt   // The lowest round that has chosen.
	later []*attempt // The higher ones that have sent Accept.
}

// The steps of the proof.
const (
	choice = iota
	overlap
	witness
	adoption
	leftover
	induction
)

// argue begins the argument at the lowest round that has chosen.
func (g *game) argue() argument {
	// The attempts are in the order of their rounds.
	n := slices.IndexFunc(g.attempts, func(a *attempt) bool { return slices.Contains(g.chosen, a) })
	later := slices.DeleteFunc(slices.Clone(g.attempts[n+1:]), func(a *attempt) bool { return a.value == "" })
	return argument{g, g.attempts[n], later}
}

// withLeftover continues the opening of anyValue: round 1 has left X at C, and round 2 has chosen Y. Round 3
// hears of both, and reaches only C. Round 4 hears of rounds 2 and 3.
func withLeftover() *game {
	c := Chapter{opening: anyValue().opening + " Ann-B Ann-C Ann-C"}
	g := c.begin(three(paxos))
	g.proposers[bob-1].commands, g.proposers[bob-1].learned = "Y", nil // Bob has missed the answers.
	for m := range strings.FieldsSeq("round-Bob Bob-B Bob-C") {
		g.do(m)
	}
	return g
}

// proof has its first steps on the student's run. That run may lack a leftover and a third round, so the
// last two steps have a run of their own.
func (g *game) proof() (steps []Frame) {
	own := g.argue()
	third := withLeftover().argue()
	fourth := argument{third.game, third.first, third.later[1:]}
	lit := [...]act{learning, preparing, promising, adopting, adopting, adopting}
	for step, p := range []argument{own, own, own, own, third, fourth} {
		title, whose := "Why it cannot break", "" // The page knows whose run it is.
		if step >= leftover {
			title, whose = "Another run, with a leftover", "Another run: that of chapter 6, where Y is chosen"
		}
		steps = append(steps, Frame{
			Scene: p.sceneAt(step), Grid: p.gridAt(step), Lines: g.algorithm(lit[step:step+1], nil),
			Title: title, Run: whose, Text: p.texts()[step],
		})
	}
	return steps
}

func (p argument) choosers() []process.ID { return p.first.acceptors }

// shared lists the acceptors of both majorities.
func (p argument) shared() []process.ID {
	return slices.DeleteFunc(p.later[0].asked(), func(q process.ID) bool {
		return !slices.Contains(p.choosers(), q)
	})
}

func (p argument) texts() []string {
	next, w := p.later[0], name(p.shared()[0])
	v, k, higher := p.first.value, p.first.round.Number, next.round.Number
	return []string{
		choice: fmt.Sprintf("Take the lowest ballot that chooses a value. In this run it is ballot %[2]d: a "+
			"quorum, %[3]s, accepted %[1]s. Why can no higher ballot choose anything else?",
			v, k, listed(p.choosers())),
		overlap: fmt.Sprintf("Take the next higher ballot that sends Accept, here ballot %d. It first "+
			"needed promises from a quorum: %s. Two quorums always share an acceptor, here %s.",
			higher, listed(next.asked()), w),
		witness: fmt.Sprintf("%[1]s accepted %[2]s in ballot %[3]d *before* it promised ballot %[4]d: after "+
			"the promise it would have refused. So %[1]s had to report %[2]s from ballot %[3]d.",
			w, v, k, higher),
		adoption: fmt.Sprintf("Ballot %[3]d hears only of lower ballots that sent Accept, and the highest "+
			"of those is ballot %[2]d. So no report beats that of %[4]s, and ballot %[3]d must adopt %[1]s.",
			v, k, higher, w),
		leftover: fmt.Sprintf("What if another value is reported too? One run need not show that. In "+
			"*chapter 6*, ballot %[2]d chose %[1]s. Ballot %[3]d hears of no ballot above %[2]d, and "+
			"ballot %[2]d carries only %[1]s. So the leftover %[4]s is from a lower ballot, and "+
			"*the highest ballot* picks %[1]s.",
			v, k, higher, p.attempts[0].value),
		induction: fmt.Sprintf("That run goes on with ballot %[3]d. Its quorum also shares an acceptor "+
			"with the one that chose, so its highest report is from ballot %[2]d or above. All those "+
			"ballots carry %[1]s, so it adopts %[1]s. So does the next, and so on: "+
			"*no other value can ever be chosen.*", v, k, higher),
	}
}

// sceneAt shows each process with what the steps so far say of it, and not with its last state.
func (p argument) sceneAt(step int) scene.Scene {
	s, next := p.scene(), p.later[0]
	s.Messages, s.Lost = nil, nil
	s.Quorums = []scene.Quorum{p.chose(p.first), p.answeredPrepare(next)}[:min(step, overlap)+1]
	for n := range s.Nodes {
		s.Nodes[n].Facts, s.Nodes[n].Down = nil, false
	}
	say := func(from int, q process.ID, fact scene.Fact) {
		if step >= from {
			s.Nodes[q-1].Facts = append(s.Nodes[q-1].Facts, fact)
		}
	}
	v, k := p.first.value, p.first.round.Number
	for _, a := range slices.Backward(p.attempts[:slices.Index(p.attempts, next)]) {
		if a.value != "" { // The last round that has sent Accept.
			say(choice, a.round.Process, inRound("sent", a.value, a.round.Number))
			break
		}
	}
	say(adoption, next.round.Process, inRound("adopts", next.value, next.round.Number))
	for _, q := range p.choosers() {
		if step < witness || !slices.Contains(next.asked(), q) {
			say(choice, q, inRound("accepted", v, k))
		}
	}
	for _, h := range next.reports {
		say(overlap, h.from, promised(next.round.Number))
		report, from := scene.Fact{Text: "reports no value"}, adoption
		if len(h.Value) > 0 {
			report.Text, report.Values = "reports", values(h.Value)
			report.After = fmt.Sprint("from ballot ", h.Written.Number)
		}
		if slices.Contains(p.choosers(), h.from) {
			from = witness
		}
		say(from, h.from, report)
	}
	return s
}

// gridAt has the rounds up to those that a step speaks of.
func (p argument) gridAt(step int) *scene.Grid {
	g, next := p.grid(), p.later[0]
	row := func(a *attempt) *scene.Row { return &g.Rows[slices.Index(p.attempts, a)] }
	mark := func(a *attempt, who []process.ID) {
		for _, q := range who {
			row(a).Cells[q-firstAcceptor].Marked = true
		}
	}
	if step == choice {
		mark(p.first, p.choosers())
		g.Rows = g.Rows[:slices.Index(p.attempts, p.first)+1]
		return g
	}
	row(next).Cells, row(next).Note = make([]scene.Cell, len(p.members)), nil
	for _, q := range next.asked() {
		row(next).Cells[q-firstAcceptor] = scene.Cell{State: "prepared", Text: "asked"}
	}
	if step >= adoption {
		row(next).Note = &scene.Fact{Text: "adopts", Values: values(next.value)}
	}
	mark(p.first, p.shared()[:1])
	mark(next, p.shared()[:1])
	g.Rows = g.Rows[:slices.Index(p.attempts, next)+1]
	return g
}
