package consensustest

import (
	"bytes"
	"testing"

	"paxon/conformance"
	"paxon/consensus"
	"paxon/explore"
	"paxon/internal/tooling/scope"
	"paxon/internal/tooling/stage"
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// Factory makes the consensus of one incarnation of a process from its registers. It is called again
// after every crash. The host has the process's Store, Clock, Disks and Incarnation. A variant's
// Consensus is a Factory.
type Factory func(h seasons.Host, registers register.Array, c register.Config) consensus.Array

// Of is the Factory of a variant's consensus alone. The variant's registers take part if the assumptions are
// those of registertest.Assumptions, or if they are given to RunOver.
func Of(v seasons.Variant) Factory {
	return func(h seasons.Host, registers register.Array, c register.Config) consensus.Array {
		c.Permission = v.Permission
		return v.Consensus(v.Needs(h), registers, c)
	}
}

// Ours makes the registers of Fig. 12, which give permission (§6.4: Fall).
func Ours() registertest.Factory {
	return func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		c.Permission = true
		return register.New(net, process.DiskOf[register.Copy](h.Store, 0), c)
	}
}

// below is the registers of Assumptions.Within, and Ours if there are none.
func below(a conformance.Assumptions) registertest.Factory {
	if a.Within == nil || a.Within.Registers == nil {
		return Ours()
	}
	return registertest.Of(*a.Within)
}

// Run tests consensus over the registers of Assumptions.Within, or over Ours without those. Each property
// that does not hold is an error of the test. Run logs each search of states that is cut or runs again.
func Run(t *testing.T, f Factory, a conformance.Assumptions) {
	t.Helper()
	RunOver(t, f, below(a), a)
}

// RunOver is Run over other registers.
func RunOver(
	t *testing.T, f Factory, registers registertest.Factory, a conformance.Assumptions,
) {
	t.Helper()
	if a.Noted == nil {
		a.Noted = func(text string) { t.Log(text) }
	}
	if err := CheckOver(f, registers, a); err != nil {
		t.Error(err)
	}
}

// Check is Run for use outside of go test. The error joins a *conformance.Failure for each property
// that does not hold in a layer. It is nil if all hold. The registers Ours need stable
// storage if processes recover. If Assumptions.Within decides without consensus, tolerates liars or has
// shared rows, nothing runs, and the error gives the reason.
func Check(f Factory, a conformance.Assumptions) error { return CheckOver(f, below(a), a) }

// CheckOver is Check over other registers.
func CheckOver(
	f Factory, registers registertest.Factory, a conformance.Assumptions,
) error {
	if a.Within != nil {
		if err := scope.Alone(*a.Within, scope.Consensus); err != nil {
			return err
		}
	}
	return stage.Check(subject(f, registers), a)
}

// Hunt does one random run, like stage.Hunt.
func Hunt(
	f Factory, registers registertest.Factory, a conformance.Assumptions, seed uint64,
	coverage bool,
) stage.Outcome {
	return stage.Hunt(subject(f, registers), a, seed, coverage)
}

func subject(f Factory, registers registertest.Factory) stage.Subject {
	return stage.Subject{
		Build: func(
			m *sim.Monitor, h seasons.Host, net retransmit.Net[register.Message], c register.Config,
		) stage.Part {
			return m.WatchConsensus(f(h, registers(h, net, c), c), net.Self())
		},
		Model: func(v seasons.Variant, b explore.Bounds) explore.Model {
			v.Registers, v.Consensus = registers, f
			return explore.Consensus(v, b)
		},
		Attempt: attempt, Cancel: cancel, Inspect: inspect, Instances: 3,
		Scripts: []stage.Script{
			{Name: "a process with permission crashes and recovers", Play: permitted},
			{Name: "a write arrives twice after that of another process", Play: repeated},
			{Name: "a process with permission is cut off", Play: lonely},
		},
	}
}

func array(part stage.Part) consensus.Array {
	return part.(consensus.Array) // CheckOver built it.
}

func cancel(part stage.Part, l register.Instance) { array(part).At(l).Cancel() }

// attempt proposes a value. It uses a round of number 0 if the part permits that. It does not if the
// process has proposed in the instance before, because numbers grow within an incarnation.
func attempt(
	s *stage.Stage, p process.ID, l register.Instance, k register.Round, v register.Value,
) *stage.Attempt {
	if array(s.Part(p)).Permitted(l) && !s.Tried(p, l) {
		k.Number = 0
	}
	a := &stage.Attempt{Round: k}
	s.Begin(p, l, k, "propose", func(part stage.Part, c *stage.Call) {
		array(part).At(l).Propose(k, v, func(d register.Value, ok bool, higher register.Round) {
			if c.Ended(k, ok, higher) {
				a.End(d, ok, higher)
				if ok {
					s.Decided(stage.Decision{Instance: l, Round: k, Value: d})
				}
			}
		})
	})
	return a
}

// inspect checks Accepted: in a round that has committed, it must return the decision.
func inspect(s *stage.Stage) {
	for _, d := range s.Decisions() {
		for _, p := range s.World.All() { // This runs after every event, and s.Up allocates.
			if !s.Uses(p, d.Instance) {
				continue
			}
			v, ok := array(s.Part(p)).Accepted(d.Instance, d.Round)
			if ok && !bytes.Equal(v, d.Value) {
				s.Fail(sim.ConsensusAgreement,
					"L%d: round %v has decided %v, but Accepted returns %v for that round at %v",
					d.Instance, d.Round, d.Value, v, p)
			}
		}
	}
}

// repeated makes a second process write the value that p1 has written. Only p1 is then permitted to go
// on without reading. The second write arrives twice, which must not change that. Then both processes
// propose in the next instance.
func repeated(s *stage.Stage) {
	all := s.World.All()
	last := all[len(all)-1] // Its own answer comes after those of the others.
	s.Commit(1, 1, stage.NonTriviality)
	s.Doubled(func() { s.Commit(last, 1, stage.NonTriviality) })
	for _, p := range []process.ID{1, last} {
		s.Attempt(p, 2, s.NextRound(p, 1))
		s.Run(nil)
	}
}

// lonely cuts off p1, which may propose without reading and does so. Then the other processes decide.
func lonely(s *stage.Stage) {
	s.Commit(1, 1, stage.NonTriviality)
	s.Isolate(1)
	s.Attempt(1, 2, s.NextRound(1, 1))
	s.Run(nil)
	s.Isolate(s.World.All()[1:]...)
	s.Attempt(2, 2, s.NextRound(2, 5))
	s.Run(nil)
}

// permitted crashes p1, which may propose without reading. Another process decides before p1 proposes
// again.
func permitted(s *stage.Stage) {
	s.Commit(1, 1, stage.NonTriviality)
	s.Crash(1)
	s.Recover(1)
	s.Commit(2, 2, stage.NonTriviality)
	if s.IsUp(1) {
		s.Attempt(1, 2, s.NextRound(1, 1))
		s.Run(nil)
	}
}
