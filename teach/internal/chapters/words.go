package chapters

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/prose"
	"paxon/process"
	"paxon/register"
)

// account is what has happened lately, for the next frame.
type account struct {
	notes []note // Since the last move began.
	acts  []act
	lost  []string // The keys of messages.
}

// note is a sentence about the processes that have done the same. Its verbs look like "accept(s)".
type note struct {
	who       []process.ID
	predicate string
}

func name(p process.ID) string {
	if p >= firstAcceptor {
		return string(rune('A' + p - firstAcceptor))
	}
	return [...]string{ann: "Ann", bob: "Bob"}[p]
}

func names(some []process.ID) (all []string) {
	for _, p := range slices.Sorted(slices.Values(some)) {
		all = append(all, name(p))
	}
	return all
}

// listed is a list such as "A, B and C".
func listed(some []process.ID) string { return prose.List(names(some)) }

func (r *run) did(a act) {
	if !r.wild {
		r.acts = append(r.acts, a)
	}
}

// note adds a sentence about a process. With process 0 the format is the whole sentence.
func (r *run) note(p process.ID, format string, args ...any) {
	if r.wild {
		return
	}
	predicate := fmt.Sprintf(format, args...)
	n := slices.IndexFunc(r.notes, func(n note) bool { return n.predicate == predicate })
	if n < 0 {
		n, r.notes = len(r.notes), append(r.notes, note{predicate: predicate})
	}
	if p != 0 && !slices.Contains(r.notes[n].who, p) {
		r.notes[n].who = append(r.notes[n].who, p)
	}
}

func (a *account) sentence() string {
	var all []string
	for _, n := range a.notes {
		forms := strings.NewReplacer("(s)", "s", "(es)", "es", "(is)", "is")
		if len(n.who) > 1 {
			forms = strings.NewReplacer("(s)", "", "(es)", "", "(is)", "are")
		}
		all = append(all, strings.TrimSpace(listed(n.who)+" "+forms.Replace(n.predicate)))
	}
	return strings.Join(all, " ")
}

// place names an attempt: by its slot if there is a log, and otherwise by its round.
func (r *run) place(a *attempt) string {
	if r.log {
		return fmt.Sprint("slot ", a.slot)
	}
	return fmt.Sprint("ballot ", a.round.Number)
}

// found is what an acceptor reports.
func found(v register.Value, written register.Round) string {
	if len(v) == 0 {
		return "no value"
	}
	return fmt.Sprintf("%s from ballot %d", string(v), written.Number)
}

func (r *run) noteReport(p process.ID, m register.AckRead) {
	found := found(m.Value, m.Written)
	switch {
	case r.rung == asks:
		r.did(promising)
		r.note(p, "report(s) %s.", found)
	case r.rung > asks:
		r.did(promising)
		r.note(p, "promise(s) ballot %d, and report(s) %s.", m.Round.Number, found)
	case m.Written != m.Round:
		r.did(refusing)
		r.note(p, "keep(s) %s, which came first.", string(m.Value))
	}
}

func (r *run) noteAccept(a *attempt) {
	p := a.round.Process
	found := slices.DeleteFunc(slices.Clone(a.reports), func(h heard) bool { return len(h.Value) == 0 })
	differ := slices.ContainsFunc(found, func(h heard) bool { return string(h.Value) != a.value })
	if len(found) > 0 {
		r.did(adopting)
	}
	switch {
	case r.rung == keepsFirst:
		r.note(p, "send(s) Accept with %s.", a.value)
	case r.rung == overwrites:
		r.note(p, "send(s) Accept with %s in ballot %d.", a.value, a.round.Number)
	case r.steady && len(found) == 0:
		r.note(p, "send(s) Accept with %s for %s.", a.value, r.place(a))
	case len(a.reports) == 0:
		r.did(skipping)
		r.note(p, "has permission for %s, and send(s) Accept with %s in ballot 0.", r.place(a), a.value)
	case len(found) == 0:
		r.note(p, "has heard of no value from a quorum, and send(s) Accept with %s.", a.value)
	case differ && r.rung == promises:
		r.note(p, "adopt(s) %s, which was reported first, and send(s) Accept.", a.value)
	case differ && r.rung >= highest:
		r.note(p, "adopt(s) %s, whose ballot is the highest, and send(s) Accept.", a.value)
	default:
		r.note(p, "adopt(s) %s, which %s reported, and send(s) Accept.", a.value, name(found[0].from))
	}
}
