package conformance

import (
	"errors"
	"slices"
	"strings"

	"paxon/internal/hidden"
	"paxon/internal/logtail"
	"paxon/internal/strict"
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
	return r.assumptions.Does(layer)
}

// Over says whether the layer begun last need not go on.
func (r *Report) Over() bool { return r.over }

// Tried counts runs of a layer for which Add is not called.
func (r *Report) Tried(runs int) {
	r.tried += runs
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

// Tell makes each failure an error of a test, which *testing.T is. It logs the notes if the test has Log.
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
	for _, f := range r.failures {
		t.Error(f)
	}
}

// Err joins all failures; it is nil if there are none.
func (r *Report) Err() error {
	var all []error
	for _, f := range r.failures {
		all = append(all, f)
	}
	return errors.Join(all...)
}
