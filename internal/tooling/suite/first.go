package suite

import (
	"fmt"
	"strings"

	"paxon/conformance"
	"paxon/sim"
)

// First keeps the first violation of a run.
type First struct{ Fault *sim.Violation }

// Fail notes that a property does not hold, unless there is a violation already.
func (f *First) Fail(property, format string, args ...any) {
	if f.Fault == nil {
		f.Fault = &sim.Violation{Property: property, Detail: fmt.Sprintf(format, args...)}
	}
}

// Violations implements that method of sim.Rig.
func (f *First) Violations() []sim.Violation {
	if f.Fault == nil {
		return nil
	}
	return []sim.Violation{*f.Fault}
}

// Failure is the violation for a report, nil if there is none. One of hygiene belongs to that layer.
func (f *First) Failure(layer, replay string) *conformance.Failure {
	v := f.Fault
	if v == nil {
		return nil
	}
	if strings.HasPrefix(v.Property, "Hygiene") {
		layer = conformance.Hygiene
	}
	return &conformance.Failure{Property: v.Property, Layer: layer, Replay: replay, Detail: v.Detail}
}
