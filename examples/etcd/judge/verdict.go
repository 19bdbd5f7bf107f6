package main

import (
	"errors"
	"fmt"
	"strings"

	"go.etcd.io/etcd/tests/v3/robustness/model"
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
	// puts counts the answered puts of the traffic, and skipped the faults that the variant does not allow.
	puts, skipped int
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

// lapse is an error of the cluster: it has not done something in time, or a process has ended by itself.
type lapse struct{ error }

func (l lapse) Unwrap() error { return l.error }

// addRecovery adds how the faults have ended. An error that is no lapse is one of the judge.
func (v *verdict) addRecovery(err error) {
	if _, lapsed := errors.AsType[lapse](err); err != nil && !lapsed {
		v.add("recovery", undecided, err.Error())
	} else {
		v.addError("recovery", err)
	}
}

// doubt keeps a trial from passing that had too little to check. The checker accepts any history whose writes
// have all failed.
func (v *verdict) doubt() {
	const fewestPuts = calmWrites / 2
	switch {
	case v.outcome() != passed:
	case v.puts < fewestPuts:
		v.add("the trial", undecided, fmt.Sprintf("%d puts of the traffic have an answer: expected at least "+
			"%d: see their errors in clients/, or raise --timeout", v.puts, fewestPuts))
	case v.skipped == len(v.faults):
		v.add("the trial", undecided, "no fault was made: expected one: name others in --faults")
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
				put, puts := identify(call.Input.(model.EtcdRequest)).(model.PutOptions)
				if puts && put.Key != probeKey {
					v.puts++
				}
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
