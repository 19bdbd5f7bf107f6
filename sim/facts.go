package sim

import (
	"reflect"

	"paxon/process"
	"paxon/register"
)

// Noted is a fact of a part, as Observation.Of.
type Noted struct{ process.Fact }

// Event is the fact as an event of a trace.
func (n Noted) Event() (e TraceEvent, ok bool) {
	switch n.Fact.(type) {
	case uses, stable, watchesStable:
		return TraceEvent{}, false
	}
	return TraceEvent{Event: "fact", Text: n.String()}, true
}

// WatchFacts makes the seasons.Host.Witness of a process.
func WatchFacts(self process.ID, observe Observer) process.Witness {
	return func(f process.Fact) { observe(Observation{Kind: Other, Process: self, Of: Noted{f}}) }
}

// WatchFacts makes a seasons.Host.Witness whose facts the monitor judges.
func (m *Monitor) WatchFacts(self process.ID) process.Witness { return WatchFacts(self, m.observe) }

// judge shows a fact to the run's judge of its kind. A violation shows batches by their messages.
func (p *Properties) judge(of process.ID, f process.Fact) {
	fresh := f.Judge()
	if fresh == nil {
		return
	}
	t := reflect.Indirect(reflect.ValueOf(fresh)).Type()
	kind := [2]string{t.PkgPath(), t.Name()}
	if p.judges[kind] == nil {
		p.judges[kind] = fresh
	}
	if named, is := fresh.(process.NamingJudge); is {
		p.checks(named.Checks(f)...)
	} else {
		p.checks(p.declared.Value...)
	}
	p.judges[kind].See(of, f, func(property, format string, args ...any) {
		for i, arg := range args {
			if v, is := arg.(register.Value); is {
				args[i] = shown(v)
			}
		}
		p.fail(property, format, args...)
	})
}
