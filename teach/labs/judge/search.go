package judge

import (
	"cmp"
	"slices"

	"paxon/conformance"
	"paxon/sim"
)

// difference is the first behaviour of a part that matters, and that a sound part does not have.
type difference struct {
	event    int
	text     string // It names the mistake.
	question string
	hints    []string
}

func differs(event int, text, question string, hints ...string) *difference {
	return &difference{event, text, question, hints}
}

// evidence is a run that shows a failure.
type evidence struct {
	*difference
	property     string
	yours, sound *played // Sound is nil if no shipped part meets the demand.
}

// huntRuns is how many random runs one search does.
const huntRuns = 2000

// search looks for the shortest run that shows a failure. It returns nil if it finds none.
func (e *Exam) search(f *conformance.Failure) *evidence {
	if f.Layer == scenarioLayer {
		return e.ofScenario(f)
	}
	var found []*evidence
	keep := func(s sim.Schedule) {
		if v := e.examine(s, f.Property); v.difference != nil || v.fell() {
			found = append(found, v)
		}
	}
	for _, orders := range e.scripts {
		keep(follow(e.yours, e.begins[0], orders).Session().Schedule())
		if n := len(found); n > 0 && found[n-1].complete() && len(found[n-1].yours.Done()) <= 2 {
			break // Runs to the bound of a liveness property are long, and no script is shorter.
		}
	}
	for _, begin := range e.begins {
		if slices.ContainsFunc(found, (*evidence).complete) {
			break
		}
		hunted := e.yours
		if e.huntedRig != nil {
			hunted.Rig = e.huntedRig
		}
		if s, ok := (sim.Hunt{Subject: hunted, From: begin, Runs: huntRuns}).Find(); ok {
			keep(s)
		}
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *evidence) int {
		return cmp.Or(a.rank()-b.rank(), a.repeats()-b.repeats(), len(a.yours.Done())-len(b.yours.Done()))
	})
}

func (e *Exam) ofScenario(f *conformance.Failure) *evidence {
	v := e.examine(follow(e.yours, e.begins[0], f.Replay).Session().Schedule(), f.Property)
	if v.property == near || v.property == thrift {
		v.sound = nil
	}
	return v
}

// examine shortens a schedule in which a property falls, and compares its two runs. Property is the one that
// the suite has named. A session does not check all of the suite's properties.
func (e *Exam) examine(s sim.Schedule, property string) *evidence {
	if s.Property != "" {
		if short, err := e.yours.Shorten(s); err == nil {
			s = short
		}
	}
	v := &evidence{property: property, yours: play(e.yours, s)}
	if v.sound = v.yours.beside(e.sound); v.fell() {
		v.property = v.fall().Property
	}
	if v.property == sim.NoPanic && v.fell() {
		v.difference = panicked(v.fall())
	} else {
		v.difference = e.differ(v.yours, v.sound)
	}
	return v
}

func (v *evidence) fell() bool     { return len(v.yours.Fallen()) > 0 }
func (v *evidence) complete() bool { return v.fell() && v.difference != nil }

// fall is the property that has fallen last. A shortened run ends with its gravest one.
func (v *evidence) fall() sim.Property { return v.yours.Fallen()[len(v.yours.Fallen())-1] }

// rank is low for evidence that tells much.
func (v *evidence) rank() int {
	return slices.Index([]bool{v.complete(), v.difference != nil, true}, true)
}

// repeats counts the messages of lab 4 that equal an earlier one. Their verdict blames the contents, which
// misleads if a run without them fails too.
func (v *evidence) repeats() (n int) {
	for _, i := range v.yours.Done() {
		if i.Message == "repeat" {
			n++
		}
	}
	return n
}
