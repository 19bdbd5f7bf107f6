package leadertest

import (
	"slices"
	"testing"
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/layers"
	"paxon/leader"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Factory makes the leader election of one incarnation of a process. It is called again after every
// crash. The host has the process's Net, Clock, Incarnation, Store, Log and Options, and o is its Ω.
type Factory func(h seasons.Host, o omega.Part) leader.Leader

// The names of the properties.
const (
	Leadership    = "WL1 Eventual perpetual leader"
	NonTriviality = omegatest.NonTriviality
	Silent        = omegatest.Silent
	Deterministic = omegatest.Deterministic
)

// Outputs is a layer that only this suite has. The package comment describes it.
const Outputs = "outputs"

// Run fails the test for each property that does not hold.
func Run(t *testing.T, f Factory, a conformance.Assumptions) {
	t.Helper()
	check(f, a).Tell(t)
}

// Check joins a *conformance.Failure for each property that does not hold, at most one for each
// property and layer. It is nil if all hold.
func Check(f Factory, a conformance.Assumptions) error { return check(f, a).Err() }

func check(f Factory, a conformance.Assumptions) *conformance.Report {
	a = a.WithDefaults()
	a.Needed = 0 // It is only for registers.
	report := layers.NewReport(a)
	below := a
	below.Tried = func(layer string, more int) {
		report.Tried(more) // No layer of this report has begun, so it does not call a.Tried.
		if a.Tried != nil {
			a.Tried(layer, more)
		}
	}
	if slices.Contains(a.Until, Leadership) {
		below.Until = append(slices.Clone(a.Until), omegatest.Leadership)
	}
	for _, failure := range omegatest.Failures(elects(f, a), below) {
		if failure.Property == omegatest.Leadership {
			failure.Property = Leadership
		}
		report.Add(failure)
	}
	if report.Begin(Outputs) {
		outputs(f, a, report)
	}
	return report
}

// elects makes a failure detector from an election. It trusts the process that the election names.
// If all seeds have failover, the election runs on package omega/failover.
func elects(f Factory, a conformance.Assumptions) omegatest.Factory {
	return func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		c := omega.Config{
			Interval: 8 * time.Millisecond, Timeout: 30 * time.Millisecond,
			Increase: 10 * time.Millisecond, MaxTimeout: 300 * time.Millisecond,
			Alone: a.Disks > 0, Lag: 16,
		}
		h.Options.Omega = c
		if a.Failover == sim.AllSeeds {
			c.Failover, c.Tick = omega.ByDoubt, time.Millisecond
			h.Options.Omega = c
			part := failover.New(net, h.Clock, h.Incarnation, c, hooks)
			return quickElection{part, f(h, part)}
		}
		part := omega.New(net, h.Clock, h.Incarnation, c, hooks)
		return election{part, f(h, part)}
	}
}

type election struct {
	omega.Part
	leader leader.Leader
}

func (e election) Trusted() (process.ID, bool) { return e.leader.Leader() }

// quickElection is an election that takes hints, and resigns.
type quickElection struct {
	*failover.Part
	leader leader.Leader
}

func (e quickElection) Trusted() (process.ID, bool) { return e.leader.Leader() }
