package chapters

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/teach/scene"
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
	induction
)

func (g *game) proof() (steps []Frame) {
	// The attempts are in the order of their rounds.
	n := slices.IndexFunc(g.attempts, func(a *attempt) bool { return slices.Contains(g.chosen, a) })
	later := slices.DeleteFunc(slices.Clone(g.attempts[n+1:]), func(a *attempt) bool { return a.value == "" })
	p := argument{g, g.attempts[n], later}
	lit := [...]act{learning, preparing, promising, adopting, adopting}
	for step, text := range p.texts() {
		steps = append(steps, Frame{
			Scene: p.sceneAt(step), Grid: p.gridAt(step), Lines: g.algorithm(lit[step:step+1], nil),
			Text: text,
		})
	}
	return steps
}

func (p argument) choosers() []process.ID { return p.first.acceptors[:p.quorum] }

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
		choice: fmt.Sprintf("In your run, %s was chosen in round %d: a majority, %s, accepted it. "+
			"Why could no higher round choose anything else?", v, k, listed(p.choosers())),
		overlap: fmt.Sprintf("Round %d was the next to send Accept. It first needed promises from a "+
			"majority: %s. Two majorities always share an acceptor, here %s.",
			higher, listed(next.asked()), w),
		witness: fmt.Sprintf("%[1]s accepted %[2]s in round %[3]d *before* it promised round %[4]d: after "+
			"the promise it would have refused. So %[1]s had to report %[2]s from round %[3]d.",
			w, v, k, higher),
		adoption: fmt.Sprintf("No report can be from a higher round than %[2]d, since none in between sent "+
			"Accept. The highest round wins over any leftover, so round %[3]d had to adopt %[1]s.",
			v, k, higher),
		induction: fmt.Sprintf("The same holds for each round after that. It hears of round %[2]d or a "+
			"higher one, and all of these carry %[1]s. So it adopts %[1]s too. "+
			"*Once a value is chosen, no other can be.*", v, k),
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
	sent := func(a *attempt) scene.Fact {
		return scene.Fact{Text: "sent", Values: values(a.value), After: fmt.Sprint("in ", a.round.Number)}
	}
	say(choice, p.first.round.Process, sent(p.first))
	say(adoption, next.round.Process, sent(next))
	for _, q := range p.choosers() {
		fact := sent(p.first)
		fact.Text = "accepted"
		say(choice, q, fact)
	}
	for _, q := range next.asked() {
		say(overlap, q, scene.Fact{Text: fmt.Sprint("promised ", next.round.Number)})
	}
	say(witness, p.shared()[0], scene.Fact{Text: "reported", Values: values(p.first.value), Final: true})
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
	switch step {
	case choice:
		mark(p.first, p.choosers())
		g.Rows = g.Rows[:slices.Index(p.attempts, p.first)+1]
	case induction:
		for _, a := range append(slices.Clip(p.later), p.first) {
			mark(a, a.acceptors)
		}
	default:
		row(next).Cells, row(next).Note = make([]scene.Cell, len(p.members)), nil
		for _, h := range next.reports {
			row(next).Cells[h.from-firstAcceptor] = vote{saw: string(h.Value)}.cell()
		}
		mark(p.first, p.shared()[:1])
		mark(next, p.shared()[:1])
		g.Rows = g.Rows[:slices.Index(p.attempts, next)+1]
	}
	return g
}
