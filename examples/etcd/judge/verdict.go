package main

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
)

// outcome is that of one check. Several checks have the highest of their outcomes.
type outcome int

const (
	passed outcome = iota
	undecided
	failed
)

func (o outcome) String() string { return [...]string{"passed", "undecided", "failed"}[o] }
func (o outcome) status() int    { return [...]int{0, 3, 1}[o] }

// verdict is what a trial has done and found.
type verdict struct {
	traffic string
	faults  []string
	checks  []check

	answered, unanswered, applied, events int
}

type check struct {
	name    string
	outcome outcome
	why     string
}

func (v *verdict) add(name string, o outcome, why string) {
	v.checks = append(v.checks, check{name, o, why})
}

func (v *verdict) addError(name string, err error) {
	if err != nil {
		v.add(name, failed, err.Error())
	} else {
		v.add(name, passed, "")
	}
}

// addResults adds the checks of etcd. Only Success passes, although Error is nil for an omitted check too.
func (v *verdict) addResults(r validate.RobustnessResult) {
	if r.Assumptions.Status != validate.Success {
		v.add("assumptions", undecided, r.Assumptions.Message)
	}
	add := func(name string, r validate.Result) {
		switch r.Status {
		case validate.Success:
			v.add(name, passed, "")
		case validate.Failure:
			v.add(name, failed, r.Message)
		case validate.Unknown:
			v.add(name, undecided, "not checked")
		default:
			v.add(name, undecided, "out of time: raise --patience or --timeout")
		}
	}
	add("linearizability", r.Linearization.Result)
	add("watches", r.Watch)
	add("past revisions", r.Serializable)
}

func (v *verdict) count(reports []report.ClientReport) {
	for _, r := range reports {
		for _, call := range r.KeyValue {
			if answered(call) {
				v.answered++
			} else {
				v.unanswered++
			}
		}
		for _, w := range r.Watch {
			for _, response := range w.Responses {
				v.events += len(response.Events)
			}
		}
	}
}

func (v *verdict) outcome() (worst outcome) {
	for _, c := range v.checks {
		worst = max(worst, c.outcome)
	}
	return worst
}

func (v *verdict) String() string {
	text := &strings.Builder{}
	say(text, "%s traffic: %d calls answered, %d not; %d requests applied; %d events watched",
		v.traffic, v.answered, v.unanswered, v.applied, v.events)
	if len(v.faults) > 0 {
		say(text, "  %-16s %s", "faults", strings.Join(v.faults, ", "))
	}
	for _, c := range v.checks {
		say(text, "  %-16s %s", c.name, strings.TrimSuffix(fmt.Sprint(c.outcome, ": ", c.why), ": "))
	}
	return strings.TrimSuffix(text.String(), "\n")
}
