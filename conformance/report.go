package conformance

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/internal/hidden"
	"paxon/internal/logtail"
	"paxon/internal/tooling/strict"
	"paxon/sim"
)

// Report collects the failures that a suite finds, the first for each property and layer.
type Report struct {
	assumptions Assumptions
	failures    []*Failure
	notes       []string
	layer       string // That was begun last.
	tried       int    // Runs of the layer.
	over        bool   // The layer has found one of Assumptions.Until, or messages that multiply.
	ran         bool   // Some layer has done a run.
	logged
}

// logged points to the last lines of seasons.Host.Log in the present run.
type logged = logtail.Link

// NewReport makes a report of what a suite finds under some assumptions.
func NewReport(a Assumptions) *Report { return &Report{assumptions: a} }

// Begin begins a layer, and says whether the suite does it.
func (r *Report) Begin(layer string) bool {
	r.layer, r.tried, r.over = layer, 0, false
	r.logged = logged{}
	does := r.assumptions.Does(layer) && r.badBudget() == nil
	// A suite need not count its runs. But the assumptions may leave these two layers without any.
	if does && layer != Persistence && layer != Branches {
		r.ran = true
	}
	return does
}

// Over says whether the layer begun last need not go on.
func (r *Report) Over() bool { return r.over }

// Tried counts runs of a layer for which Add is not called.
func (r *Report) Tried(runs int) {
	r.tried += runs
	r.ran = true
	if r.assumptions.Tried != nil && r.layer != "" {
		r.assumptions.Tried(r.layer, runs)
	}
}

// Storm does the layers Seeds and Hygiene with random runs of a part. For Hygiene, the run of seed 1 is done
// twice. If the two traces differ, the property that deterministic names does not hold.
func (r *Report) Storm(
	deterministic string, run func(seed uint64, trace *sim.Trace) *Failure,
) {
	if r.Begin(Seeds) {
		for seed := uint64(0); seed < uint64(r.assumptions.Seeds) && !r.Over(); seed++ {
			r.Add(run(r.assumptions.FirstSeed+seed, nil))
		}
	}
	if r.Begin(Hygiene) {
		r.Add(Twice(deterministic, 1, func(seed uint64, trace *sim.Trace) {
			_ = run(seed, trace) // A failure is for the layer Seeds to report.
		}))
	}
}

// Known says whether a property has failed in a layer.
func (r *Report) Known(property, layer string) bool {
	return slices.ContainsFunc(r.failures, func(f *Failure) bool {
		return f.Property == property && f.Layer == layer
	})
}

// Add counts a run, and keeps its failure, if it has one. It drops a failure whose property has failed in the
// same layer before.
func (r *Report) Add(f *Failure) {
	r.Tried(1)
	if f == nil {
		r.logged = logged{}
		return
	}
	if strings.Contains(f.Detail, strict.Multiply) {
		r.over = true
	}
	if r.Known(f.Property, f.Layer) {
		return
	}
	f.Detail += hidden.Get(r).Appendix()
	r.logged = logged{}
	if f.Tried == 0 {
		f.Tried = r.tried
	}
	r.over = r.over || slices.Contains(r.assumptions.Until, f.Property)
	r.failures = append(r.failures, f)
}

// Failures are those collected, in the order in which they were found.
func (r *Report) Failures() []*Failure { return r.failures }

// Note keeps a remark that is no failure, such as that a search was cut.
func (r *Report) Note(text string) {
	r.notes = append(r.notes, text)
	if r.assumptions.Noted != nil {
		r.assumptions.Noted(text)
	}
}

// Tell makes each error that Err joins an error of a test, which *testing.T is. It logs the notes if the test
// has Log.
func (r *Report) Tell(t interface {
	Helper()
	Error(args ...any)
},
) {
	t.Helper()
	if l, ok := t.(interface{ Log(args ...any) }); ok {
		for _, note := range r.notes {
			l.Log(note)
		}
	}
	for _, err := range r.all() {
		t.Error(err)
	}
}

// Err joins all failures. It is nil if there are none, unless the assumptions left the suite nothing to
// check. That error is no *Failure, because it says nothing about the part.
func (r *Report) Err() error { return errors.Join(r.all()...) }

// all lists the failures, or else the reason why the suite has checked nothing.
func (r *Report) all() []error {
	var all []error
	for _, f := range r.failures {
		all = append(all, f)
	}
	if len(all) > 0 {
		return all
	}
	if err := r.badBudget(); err != nil {
		return []error{err}
	}
	hasLayers := r.layer != "" // A suite need not call Begin.
	if layers := r.assumptions.Layers; len(layers) > 0 && hasLayers && !r.ran {
		return []error{fmt.Errorf("the suite has checked nothing: it has no run in the layers %q under "+
			"these assumptions: expected one of its own layers in Assumptions.Layers, or none for all",
			layers)}
	}
	return nil
}

// badBudget returns an error if a number of runs is negative. No layer begins then.
func (r *Report) badBudget() error {
	a := r.assumptions
	if a.Seeds >= 0 && a.Schedules >= 0 {
		return nil
	}
	return fmt.Errorf("the suite has checked nothing: Assumptions has %d Seeds and %d Schedules: expected "+
		"more than 0, or 0 for the default", a.Seeds, a.Schedules)
}
