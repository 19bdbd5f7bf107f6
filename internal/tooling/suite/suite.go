package suite

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"paxon/conformance"
	"paxon/explore"
	"paxon/sim"
)

// Deterministic is the property that the same choices give the same events.
const Deterministic = "Hygiene: deterministic"

// ShortLayers are the layers of tobtest without its long run, for tests that leave that to the hunt.
func ShortLayers() []string {
	return []string{
		conformance.Script, conformance.Exhaustive, conformance.Persistence, conformance.Seeds,
		conformance.Hygiene,
	}
}

// Search visits the states of a model, and returns the failure that it finds. The report counts all states
// but one, so that the caller's Add completes the count. Parts that draw from Host.Rand get fixed numbers.
func Search(
	report *conformance.Report, plan string, c explore.Config,
) (explore.Result, *conformance.Failure) {
	r, err := Run(c)
	report.Tried(max(1, int(r.States)) - 1) //nolint:gosec // Not many more than the bound.
	if r.Heeded != "" {
		report.Note(fmt.Sprintf("exhaustive, %s: searched again, with all late messages: %s", plan, r.Heeded))
	}
	switch {
	case err != nil:
		return r, Exhaustive(Deterministic, plan, err.Error())
	case r.Violation != nil:
		replay := plan + ", schedule " + strings.Join(r.Schedule, "; ")
		detail := Detail(r.Violation) + loggedIn(c, r.Schedule).Appendix()
		return r, Exhaustive(r.Violation.Property, replay, detail)
	case r.Cut != "":
		report.Note(fmt.Sprintf("exhaustive, %s: the search is not complete: cut at %s", plan, r.Cut))
	}
	return r, nil
}

// Run is the search of Search. Its error says that the parts cannot be searched.
func Run(c explore.Config) (explore.Result, error) {
	r, err := explore.Run(context.Background(), repeatable(c))
	if _, unsearchable := errors.AsType[*explore.UnsearchableError](err); err != nil && !unsearchable {
		panic(fmt.Sprintf("suite: %v: expected bounds that can be searched", err))
	}
	return r, err
}

// repeatable is a search with one worker, and with fixed numbers for Host.Rand.
func repeatable(c explore.Config) explore.Config {
	c.Workers, c.Model.FixedRand = 1, true
	return c
}

// Exhaustive is a failure of that layer.
func Exhaustive(property, replay, detail string) *conformance.Failure {
	return &conformance.Failure{
		Property: property, Layer: conformance.Exhaustive, Replay: replay, Detail: detail,
	}
}

// Guard returns the failure of a run. If a part panics, that is the failure, with the run's layer and replay.
func Guard(layer, replay string, run func() *conformance.Failure) (f *conformance.Failure) {
	if v, _ := sim.Guard(func() { f = run() }); v != nil {
		return &conformance.Failure{Property: v.Property, Layer: layer, Replay: replay, Detail: Detail(v)}
	}
	return f
}

// Detail is that of a violation. The stack of a panic follows on lines of its own.
func Detail(v *sim.Violation) string { return strings.TrimSuffix(v.Detail+"\n"+v.Stack, "\n") }
