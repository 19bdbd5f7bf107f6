package chapters

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/teach/scene"
)

// proof is the argument for agreement, on a run of Paxos in which two rounds have chosen a value.
func (g *game) proof() []Frame {
	// The attempts are in the order of their rounds.
	n := slices.IndexFunc(g.attempts, func(a *attempt) bool { return slices.Contains(g.chosen, a) })
	first := g.attempts[n]
	later := slices.DeleteFunc(slices.Clone(g.attempts[n+1:]), func(a *attempt) bool { return a.value == "" })
	next, choosers := later[0], first.acceptors[:g.quorum]
	shared := slices.DeleteFunc(next.asked(), func(p process.ID) bool { return !slices.Contains(choosers, p) })
	witness := shared[:1]
	v, k, higher, w := first.value, first.round.Number, next.round.Number, listed(witness)
	both := []scene.Quorum{g.chose(first), g.answeredPrepare(next)}

	return []Frame{
		g.step(both[:1], choosers, []*attempt{first}, accepting, fmt.Sprintf(
			"In your run, %s was chosen in round %d: a majority, %s, accepted it. "+
				"Why could no higher round choose anything else?", v, k, listed(choosers))),
		g.step(both, shared, []*attempt{first, next}, preparing, fmt.Sprintf(
			"Round %d was the next to send Accept. It first needed promises from a majority: %s. "+
				"Two majorities always share an acceptor, here %s.", higher, listed(next.asked()), w)),
		g.step(both, witness, []*attempt{first, next}, promising, fmt.Sprintf(
			"%[1]s accepted %[2]s in round %[3]d *before* it promised round %[4]d: after the promise it would "+
				"have refused. So %[1]s had to report %[2]s from round %[3]d.", w, v, k, higher)),
		g.step(both, witness, []*attempt{next}, adopting, fmt.Sprintf(
			"Other acceptors might report other values, but only from rounds below %[2]d. The highest round "+
				"wins, so round %[3]d had to adopt %[1]s.", v, k, higher)),
		g.step(both[:1], g.members, append(later, first), adopting, fmt.Sprintf(
			"The same holds for each round after that. It hears of round %[2]d or a higher one, and all of "+
				"these carry %[1]s. So it adopts %[1]s too. *Once a value is chosen, no other can be.*", v, k)),
	}
}

// step is a frame of the proof. It marks the cells of some acceptors in some rounds.
func (g *game) step(sets []scene.Quorum, who []process.ID, rounds []*attempt, lit act, text string) Frame {
	f := Frame{Scene: g.scene(), Grid: g.grid(), Lines: g.algorithm([]act{lit}, nil), Text: text}
	f.Scene.Messages, f.Scene.Quorums = nil, sets
	for _, l := range g.flying {
		f.Scene.Lost = append(f.Scene.Lost, l.key())
	}
	for _, a := range rounds {
		cells := f.Grid.Rows[slices.Index(g.attempts, a)].Cells
		for _, p := range who {
			cell := &cells[p-firstAcceptor]
			cell.Marked = cell.State != ""
		}
	}
	return f
}
