package chapters

import (
	"fmt"
	"slices"

	"paxon/internal/prose"
	"paxon/internal/tooling/scene"
	"paxon/process"
	"paxon/register"
)

func (r *run) scene() scene.Scene {
	s := scene.Scene{Lost: r.lost, Quorums: r.quorums()}
	for _, p := range r.proposers {
		s.Nodes = append(s.Nodes, scene.Actor{
			Name: name(p.id), Role: "proposer", Down: !p.host.Up(), Leads: p.leads() && p.host.Up(),
			Facts: r.proposerFacts(p),
		})
	}
	for _, p := range r.members {
		s.Nodes = append(s.Nodes,
			scene.Actor{Name: name(p), Role: "acceptor", Down: !r.up(p), Facts: r.acceptorFacts(p)})
	}
	for _, l := range r.flying {
		s.Messages = append(s.Messages, r.message(l))
	}
	return s
}

func (r *run) proposerFacts(s *server) (facts []scene.Fact) {
	a := s.attempt
	switch {
	case s.commands == "":
	case a != nil && a.state == running && a.adopts():
		facts = append(facts, scene.Fact{Text: "adopts", Values: values(a.value)})
	default:
		facts = append(facts, scene.Fact{Text: "wants", Values: values(s.commands[:1])})
	}
	switch {
	case a == nil || s.commands == "" || a.state == committed:
	case a.state == refused:
		facts = append(facts, scene.Fact{Text: fmt.Sprintf("ballot %d refused", a.round.Number)})
	case a.value == "":
		facts = append(facts, needs(r.needed(true)-len(a.reports)-len(s.promisers), "answer"))
	case r.rung > keepsFirst:
		facts = append(facts, needs(r.quorum-a.acks, "vote"))
	}
	if a != nil && a.state != refused && !r.log && r.acceptors <= 3 { // Narrower cards have no room.
		for _, h := range a.reports {
			facts = append(facts, had(h))
		}
	}
	switch {
	case len(s.learned) == 0:
	case r.log:
		facts = append(facts, scene.Fact{Text: "log", Values: s.learned, Final: true})
	default:
		facts = append(facts, scene.Fact{Text: "decided", Values: s.learned, Final: true})
	}
	return facts
}

// needs is a fact such as "needs 2 votes".
func needs(n int, what string) scene.Fact {
	return scene.Fact{Text: "needs " + prose.Counted(n, what)}
}

// had is a report as its proposer remembers it.
func had(h heard) scene.Fact {
	if len(h.Value) == 0 {
		return scene.Fact{Text: name(h.from) + " had no value"}
	}
	when := fmt.Sprint("in ", h.Written.Number)
	return scene.Fact{Text: name(h.from) + " had", Values: values(h.Value), After: when}
}

// acceptorFacts shows the copy of the slot that was proposed in last.
func (r *run) acceptorFacts(p process.ID) (facts []scene.Fact) {
	last := r.attempts[len(r.attempts)-1]
	c := r.copyAt(p, last.slot)
	if r.log {
		facts = append(facts, scene.Fact{Text: r.place(last) + ":"})
	}
	if k := r.promisedAt(p, last.slot); !k.IsZero() {
		facts = append(facts, promised(k.Max(c.Written).Number))
	}
	switch {
	case c.Written.IsZero():
		return append(facts, scene.Fact{Text: "no value"})
	case r.rung == keepsFirst:
		return append(facts, scene.Fact{Text: "accepted", Values: values(c.Value)})
	}
	return append(facts, inRound("accepted", string(c.Value), c.Written.Number))
}

func promised(round uint64) scene.Fact {
	return scene.Fact{Text: fmt.Sprint("promised ballot ", round)}
}

// inRound is a fact such as "accepted X in ballot 1".
func inRound(verb, value string, round uint64) scene.Fact {
	return scene.Fact{Text: verb, Values: values(value), After: fmt.Sprint("in ballot ", round)}
}

func values[V string | register.Value](v V) []string {
	if len(v) == 0 {
		return nil
	}
	return []string{string(v)}
}

func (r *run) message(l letter) scene.Message {
	shown := scene.Message{Key: l.key(), From: name(l.from), To: name(l.to)}
	set := func(kind, text string, k register.Round, v register.Value) {
		if r.log && l.request() {
			shown.After = fmt.Sprint("slot ", l.slot())
		}
		if r.rung > keepsFirst {
			text = fmt.Sprint(text, " ", k.Number)
		}
		shown.Kind, shown.Text, shown.Values = kind, text, values(v)
	}
	switch m := l.body.(type) {
	case register.Read:
		set("read", "Prepare", m.Round, nil)
	case register.ReadAll:
		set("read", "Prepare", m.Round, nil)
		shown.After = "all slots"
	case register.AckReadAll:
		set("read", "Promise", m.To.Round, r.copyAt(l.from, m.To.From).Value)
	case register.NackReadAll:
		set("nack", "Refused", m.To.Round, nil)
	case register.Write:
		set("write", "Accept", m.Round, m.Value)
	case register.AckRead:
		switch r.rung {
		case keepsFirst:
			set("write", "Accepted", m.Round, m.Value)
		case asks:
			set("read", "Report", m.Round, m.Value)
		default:
			set("read", "Promise", m.Round, m.Value)
		}
	case register.AckWrite:
		set("write", "Accepted", m.Round, nil)
	case register.NackRead:
		set("nack", "Refused", m.Round, nil)
	case register.NackWrite:
		set("nack", "Refused", m.Round, nil)
	case decided:
		shown.Kind, shown.Text, shown.Values = "decision", "Chosen", values(m.value)
	}
	return shown
}

// quorums has the set that chose first. The second one is the set that chose another value, or else the last
// one that a higher round has asked.
func (r *run) quorums() []scene.Quorum {
	if len(r.chosen) == 0 || r.log || r.quorum == 1 {
		return nil
	}
	first := r.chosen[0]
	sets := []scene.Quorum{r.chose(first)}
	if n := slices.IndexFunc(r.chosen, func(a *attempt) bool { return a.value != first.value }); n >= 0 {
		return append(sets, r.chose(r.chosen[n]))
	}
	for _, a := range slices.Backward(r.attempts) {
		if first.round.Less(a.round) && len(a.reports) == r.needed(true) {
			return append(sets, r.answeredPrepare(a))
		}
	}
	return sets
}

func (r *run) chose(a *attempt) scene.Quorum {
	q := scene.Quorum{Text: "chose " + a.value, Members: names(a.acceptors), Value: a.value}
	if r.rung > keepsFirst {
		q.Text += " in " + r.place(a)
	}
	return q
}

func (r *run) answeredPrepare(a *attempt) scene.Quorum {
	verb := "promised "
	if r.rung == asks {
		verb = "reported to "
	}
	return scene.Quorum{Text: verb + r.place(a), Members: names(a.asked())}
}

// grid is the table of rounds or of slots. A protocol without rounds has none.
func (r *run) grid() *scene.Grid {
	switch {
	case r.rung == keepsFirst:
		return nil
	case r.log:
		return r.slots()
	}
	head := append([]string{"ballot"}, names(r.members)...)
	g := &scene.Grid{Title: "Who was asked, who accepted what", Head: head}
	if r.rung < asks {
		g.Title = "Who accepted what"
	}
	for _, a := range r.attempts {
		row := scene.Row{Name: fmt.Sprint(a.round.Number)}
		for _, p := range r.members {
			row.Cells = append(row.Cells, r.cell(a, p))
		}
		if slices.Contains(r.chosen, a) {
			row.Note = &scene.Fact{Text: "chosen", Values: values(a.value), Final: true}
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

func (r *run) cell(a *attempt, p process.ID) scene.Cell {
	switch v := a.votes[p]; {
	case slices.Contains(a.acceptors, p):
		return scene.Cell{State: "accepted", Values: values(a.value)}
	case v.refused:
		return scene.Cell{State: "refused", Text: "refused"}
	case v.asked:
		return scene.Cell{State: "prepared", Text: "asked"}
	}
	return scene.Cell{}
}

func (r *run) slots() *scene.Grid {
	g := &scene.Grid{Title: "The log", Head: append([]string{"slot"}, names(r.members)...)}
	for slot := register.Instance(1); slot <= r.attempts[len(r.attempts)-1].slot; slot++ {
		row := scene.Row{Name: fmt.Sprint(slot)}
		for _, p := range r.members {
			var cell scene.Cell
			if c := r.copyAt(p, slot); !c.Written.IsZero() {
				cell = scene.Cell{State: "accepted", Values: values(c.Value)}
			}
			row.Cells = append(row.Cells, cell)
		}
		switch a := r.chosenIn(slot); {
		case a == nil:
		case !r.counted:
			row.Note = &scene.Fact{Text: "chosen", Final: true}
			for _, b := range r.chosen { // A broken protocol chooses several.
				if b.slot == slot && !slices.Contains(row.Note.Values, b.value) {
					row.Note.Values = append(row.Note.Values, b.value)
				}
			}
		case a.trips == 1:
			row.Note = &scene.Fact{Text: "1 trip", Final: true}
		default:
			row.Note = &scene.Fact{Text: fmt.Sprint(a.trips, " trips")}
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}
