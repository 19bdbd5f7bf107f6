package figures

import (
	"fmt"
	"strings"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
)

// figure1 is the paper's example of a round-based register.
func figure1(s *script) {
	s.stage(3, steady{})
	s.Build = buildRegisters(seasons.DefaultOptions())
	s.start()
	write := func(p process.ID, k uint64, v string) {
		s.operate(p, "write", k, v, func(done returns) {
			written := func(ok bool, higher register.Round) { done(nil, ok, higher) }
			s.on(p).At(1).Write(round(k, p), register.Value(v), written)
		})
	}
	read := func(p process.ID, k uint64) {
		s.operate(p, "read", k, "", func(done returns) { s.on(p).At(1).Read(round(k, p), done) })
	}
	write(1, 1, "X")
	read(2, 2)
	write(3, 1, "Y")
	write(3, 3, "Y")
}

// figure2 is the paper's example of round-based consensus.
func figure2(s *script) {
	s.stage(3, steady{})
	s.Build = buildRegisters(seasons.DefaultOptions())
	m := sim.NewMonitor(s.World)
	s.start()
	propose := func(p process.ID, k uint64, v string) {
		s.operate(p, "propose", k, v, func(done returns) {
			consensus.New(m.WatchRegisters(s.on(p), p)).At(1).Propose(round(k, p), register.Value(v), done)
		})
	}
	propose(2, 2, "Y")
	propose(1, 1, "X")
	propose(1, 4, "X")
	propose(3, 3, "Z")
	s.demandNone(m.Violation())
}

// returns hears how an operation has ended.
type returns = func(v register.Value, ok bool, higher register.Round)

// operate calls an operation of round k at a process, and tells how it ends. A read has no value.
func (s *script) operate(p process.ID, name string, k uint64, value string, call func(done returns)) {
	called := fmt.Sprintf("%s(%d)", name, k)
	invoked := called
	if value != "" {
		invoked = fmt.Sprintf("%s(%d, %s)", name, k, value)
	}
	done := func(v register.Value, ok bool, higher register.Round) {
		told, noted := "commits "+string(v), "commit "+string(v)
		if !ok {
			told, noted = "aborts because of round "+higher.String(), "abort by "+higher.String()
		}
		s.say("%v %s %s", p, invoked, strings.TrimSpace(told))
		s.note("return", p, 1, called+" "+strings.TrimSpace(noted))
	}
	s.note("invoke", p, 1, invoked)
	s.Call(p, func() { call(done) })
	s.settle()
}

// demandNone fails if a property is violated.
func (s *script) demandNone(v *sim.Violation) {
	if v != nil {
		s.fail("%w", v)
	}
}

// figure3 is the paper's example of weak leader election: p1 is elected, and crashes.
func figure3(s *script) {
	s.stage(3, steady{})
	s.Build = sim.NewMonitor(s.World).Build(seasons.CrashStop(), seasons.DefaultOptions())
	s.start()
	ask := func() {
		for _, p := range s.All() {
			if !s.Host(p).Up() {
				s.say("%v is down", p)
				continue
			}
			elected, _ := s.composition(p).Leader()
			s.say("%v leader() = %v", p, elected)
			s.note("invoke", p, 0, "leader()")
			s.note("return", p, 0, "leader() "+elected.String())
		}
	}
	s.Until(time.Second)
	ask()
	s.say("p1 crashes")
	s.Crash(1)
	ask()
	s.Until(3 * time.Second)
	s.say("after a while")
	ask()
}
