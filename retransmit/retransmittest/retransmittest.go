package retransmittest

import (
	"fmt"
	"testing"
	"time"

	"paxon/conformance"
	"paxon/explore"
	"paxon/internal/tooling/layers"
	"paxon/internal/tooling/suite"
	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
)

// Links is the interface of the links to test. *retransmit.Links has it.
type Links interface {
	Send(to process.ID, m process.Message)
	SSend(to process.ID, m process.Message) retransmit.Ticket
	Cancel(t retransmit.Ticket)
	Waits(t retransmit.Ticket) bool
	Deliver(receive func(from process.ID, m process.Message) (accepted bool),
		restarted func(p process.ID))
	Receive(from process.ID, packet retransmit.Packet)
}

// Factory makes the links of one incarnation of a process. It is called again after every crash. The
// links must let Window messages wait for each other process.
type Factory func(
	net process.Net[retransmit.Packet], clock process.Clock, incarnation process.Incarnation,
) Links

// Window is the most messages that the suite lets wait for one process.
const Window = 8

// The names of the properties.
const (
	NoCreation    = "RT1 No creation"
	Duplication   = "RT2 Finite duplication"
	Delivery      = "RT3 Stubborn delivery"
	Bounded       = "RT4 Bounded"
	Cancel        = "Cancel"
	Restarted     = "Restarted"
	NonTriviality = "Non-triviality"
	Silent        = "Hygiene: silent"
	Asynchronous  = "Hygiene: asynchronous"
	Deterministic = suite.Deterministic
	NoPanic       = explore.NoPanic
)

// Bound is the virtual time that stands for "in the end", and Stretch the one for "not any more".
const (
	Bound   = 5 * time.Second
	Stretch = 500 * time.Millisecond
)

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
	report := layers.NewReport(a)
	if report.Begin(conformance.Script) {
		for _, s := range scripts(a) {
			run := func() *conformance.Failure { return s.run(f, a) }
			report.Add(suite.Guard(conformance.Script, s.name, run))
		}
	}
	if report.Begin(conformance.Exhaustive) {
		exhaustive(f, a, report)
	}
	report.Storm(Deterministic, func(seed uint64, trace *sim.Trace) *conformance.Failure {
		return suite.Guard(conformance.Seeds, fmt.Sprintf("seed %d", seed), func() *conformance.Failure {
			return storm(f, a, seed, trace)
		})
	})
	for _, failure := range report.Failures() {
		if failure.Property == Duplication {
			failure.Beyond = "Fig. 11 hands duplicates on, but parts may rely on package retransmit, " +
				"which promises each incarnation a message at most once: drop copies by Packet.Seq"
		}
	}
	again := func(a conformance.Assumptions) error { return Check(f, a) }
	layers.ReplayHygiene(report, a, again, conformance.Seeds)
	return report
}

// storm is one run of the layer seeds.
func storm(f Factory, a conformance.Assumptions, seed uint64, trace *sim.Trace) *conformance.Failure {
	const operations = 60
	config := a.Simulate()
	s := sim.NewStorm(config, seed, trace)
	c := watch(f, s.World)
	c.rejects = func() bool { return s.World.Now() < config.Duration && s.Random.IntN(4) == 0 }
	anyone := func() process.ID { return process.ID(1 + s.Random.IntN(a.Processes)) }
	for range operations {
		s.World.At(time.Duration(s.Random.Int64N(int64(config.Duration))), func() {
			from, to := anyone(), anyone()
			switch s.Random.IntN(6) {
			case 0:
				c.cancel(from, s.Random.IntN(Window))
			case 1:
				c.send(from, to)
			default:
				c.ssend(from, to)
			}
		})
	}
	s.Run()
	c.finish()
	return c.Failure(conformance.Seeds, fmt.Sprintf("seed %d", seed))
}
