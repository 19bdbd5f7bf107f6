package machinetest

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/internal/tooling/layers"
	"paxon/machine/machinetest/rig"
	"paxon/seasons"
	"paxon/sim"
)

// The names of the properties, beside those of package rig.
const (
	Progress      = "Progress of machines"
	NoPanic       = sim.NoPanic
	Deterministic = "Hygiene: deterministic"
)

// Run fails the test for each property that does not hold on a variant. The variant states which processes
// may crash. The assumptions give the number of processes, the kinds of fault and the budget. A variant with
// liars gets as many as it tolerates.
func Run(t *testing.T, v seasons.Variant, a conformance.Assumptions) {
	t.Helper()
	check(v, rig.Change{Edits: true}, a).Tell(t)
}

// Check is Run of replicas that may be changed. It joins a *conformance.Failure for each property and layer.
func Check(v seasons.Variant, change rig.Change, a conformance.Assumptions) error {
	return check(v, change, a).Err()
}

func check(v seasons.Variant, change rig.Change, a conformance.Assumptions) *conformance.Report {
	a = a.WithDefaults()
	c := sim.UsualConfig(v, v.Usual(a.Processes))
	if v.Liars != nil {
		c.Liars = v.Liars(c.Processes)
	}
	random := a.Simulate()
	c.Faults, c.Disks, c.Failover = random.Faults, cmp.Or(a.Disks, c.Disks), a.Failover
	c.Links, c.Aim = sim.PlainLinks, sim.AimNone // Scripts make their own faults.
	if !change.Edits {
		c.Edits = 0
	}
	if len(a.Until) > 0 {
		c.Until = func(v *sim.Violation) bool { return slices.Contains(a.Until, v.Property) }
	}
	report := layers.NewReport(a)
	logtail.FollowVariant(report, &c.Variant)
	if scriptable(c) && report.Begin(conformance.Script) {
		for _, s := range scripts() {
			if !report.Over() && (!s.edits || c.Edits > 0 && v.Fixed == "") {
				report.Add(failure(s.run(c, change), conformance.Script, s.name))
			}
		}
		for _, s := range termScripts() {
			if !report.Over() {
				report.Add(failure(s.run(c, change), conformance.Script, s.name))
			}
		}
		for _, s := range clockScripts() {
			if !report.Over() && v.Liars == nil {
				report.Add(failure(s.run(c, change), conformance.Script, s.name))
			}
		}
	}
	if v.Liars != nil && c.Faults.Partitions && report.Begin(conformance.Script) {
		for seed := uint64(0); seed < forgeries && !report.Over(); seed++ {
			name := fmt.Sprintf("a replica comes back beside a liar, with the lies of seed %d", seed)
			report.Add(failure(besideForger(c, change, seed), conformance.Script, name))
		}
	}
	if c.Links, c.Aim = random.Links, random.Aim; change.Joins {
		c.Joins, c.Duration = true, sim.JoinsDuration
	}
	report.Storm(Deterministic, func(seed uint64, trace *sim.Trace) *conformance.Failure {
		return failure(Hunt(c, change, seed, trace), conformance.Seeds, fmt.Sprintf("seed %d", seed))
	})
	return report
}

// failure is the violation of a run in the form of the suite, nil if there is none.
func failure(r sim.Result, layer, replay string) *conformance.Failure {
	v := cmp.Or(r.Last, r.Violation)
	if v == nil {
		return nil
	}
	return &conformance.Failure{
		Property: v.Property, Layer: layer, Replay: replay,
		Detail: fmt.Sprintf("after %v, %s", v.At, v.Detail),
	}
}
