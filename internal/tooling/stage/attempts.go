package stage

import (
	"bytes"
	"cmp"
	"math/rand/v2"
	"slices"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// Bounds of a run of whole attempts.
const (
	baseEpisodes        = 4
	episodesPerInstance = 2
	probedQuorums       = 3
	pauseEvents         = 16 // Of storage and clocks.
)

// story is a run of the layer Attempts. It is a series of episodes. In an episode, one proposer makes an
// attempt that only some processes hear. Faults come between the episodes. A story knows no type of message.
type story struct {
	*Stage
	lottery
	style style

	attempts [][]*Attempt // By instance − 1.
	slow     process.ID   // Its disk is slow in this episode; 0 for none.
	lone     process.ID   // It alone has heard a phase of the last episode; 0 for none.
	due      []*message   // Of dueMessages.
	stall    stall        // Zero unless the run is wide.
}

// wholeAttempts is one run of the layer Attempts.
func wholeAttempts(
	subject Subject, a conformance.Assumptions, draws lottery, seed uint64, logging bool,
) *Stage {
	const stream = 2 // The layer Seeds has stream 1.
	draws.random = rand.New(rand.NewPCG(seed, stream))
	s := &story{lottery: draws}
	s.style = drawStyle(s.random, subject.Instances)
	if subject.Instances > 1 && seed%wideEvery == wideEvery-1 {
		subject.Instances = fullWindow
		s.widen(a.Processes)
	}
	s.attempts = make([][]*Attempt, s.style.instances)
	s.Stage = newStage(subject, a, s, seed, logging)
	s.protect(s.play)
	return s.Stage
}

func (s *story) play() {
	proposer := s.anyone()
	for range s.style.episodes {
		if s.failed() {
			return
		}
		s.episode(proposer)
		s.faults(proposer)
		if s.decided() == s.style.instances && s.happens(mostly) {
			break // Further writes would spread the decisions, and so hide a lost vote.
		}
		if !s.happens(s.style.sameProposer) {
			proposer = s.anyone()
		}
	}
	s.probe()
	for i, attempts := range s.attempts {
		s.demandAgreement(register.Instance(i+1), attempts)
	}
	// The method heal costs as much as a story, and needs the answers that a settled instance does not give.
	if s.style.settle == never && s.happens(rarely) && !s.failed() {
		s.heal()
	}
}

// episode begins attempts, or resumes earlier ones, and lets their messages travel.
func (s *story) episode(proposer process.ID) {
	c := circle{proposer: proposer, audience: s.anyAudience()}
	if s.lone != 0 && s.happens(s.style.bypass) {
		c.audience = s.audienceWithout(s.lone)
	}
	s.slow, s.lone, s.audience = 0, 0, c.audience
	if s.happens(s.style.slowDisk) {
		s.slow = s.anyone()
	}
	c.resumed = s.happens(s.style.resume)
	if !c.resumed {
		s.propose(proposer)
	}
	if s.happens(s.style.rival) {
		c.rival, c.rivalBegins = s.anyone(), 1+s.random.IntN(leastHops)
	}
	s.travel(c, mostHops)
	s.audience = nil
}

// propose begins the attempts of a new round at p.
func (s *story) propose(p process.ID) {
	var k register.Round
	if s.happens(s.style.overtake) {
		k = s.highestRound(p)
	} else {
		k = s.NextRound(p, uint64(1+s.random.IntN(s.style.stride)))
	}
	if s.happens(s.style.pipeline) {
		s.beginAll(p, k)
		return
	}
	s.begin(p, register.Instance(1+s.random.IntN(s.style.instances)), k)
}

// beginAll begins an attempt in each instance, as a leader does that fills its window.
func (s *story) beginAll(p process.ID, k register.Round) {
	s.holdTurns(s.happens(s.style.batch))
	for l := range register.Instance(s.style.instances) {
		s.begin(p, l+1, k)
	}
	s.releaseTurns()
}

func (s *story) begin(p process.ID, l register.Instance, k register.Round) {
	if s.Uses(p, l) && !s.violated() {
		s.attempts[l-1] = append(s.attempts[l-1], s.Attempt(p, l, k))
	}
}

// faults draws the events between two episodes.
func (s *story) faults(proposer process.ID) {
	if s.happens(s.style.cancel) {
		for l := range register.Instance(s.style.instances) {
			if s.calls[place{proposer, l + 1}] != nil {
				s.cancel(proposer, l+1)
			}
		}
	}
	for _, p := range s.World.All() {
		if s.happens(s.style.settle) {
			learned := s.random.IntN(s.decided() + 1)
			s.settle(p, register.Instance(learned+1))
		}
		if s.happens(s.style.settle) {
			s.forget(p)
		}
	}
	if s.happens(s.style.restartProposer) {
		s.powerCycle(proposer)
	}
	if s.happens(s.style.restartAcceptor) {
		s.powerCycle(cmp.Or(s.slow, s.anyone()))
	}
	if s.happens(s.style.pause) {
		for n := 0; n < pauseEvents && !s.violated(); n++ {
			s.World.Step()
		}
	}
}

// powerCycle restarts a process. Without recovery a crash leaves fewer quorums for the rest of the run, so
// it is rare there.
func (s *story) powerCycle(p process.ID) {
	if !s.violated() && (s.assumptions.Recovers || s.happens(rarely)) {
		s.restart(p)
	}
}

// probe shows what the episodes have left. A power failure may come first, so that only the disks count.
func (s *story) probe() {
	s.slow = 0
	if s.happens(evenly) {
		for _, p := range s.World.All() {
			s.powerCycle(p)
		}
	}
	if s.happens(evenly) {
		s.probePromises()
	}
	s.probeVotes()
}

// probePromises tries a low round, which commits if a promise is lost. Old requests may arrive with it.
func (s *story) probePromises() {
	p := s.anyone()
	s.beginAll(p, s.NextRound(p, 1))
	c := circle{proposer: p, audience: s.anyAudience(), steady: true, resumed: s.happens(evenly)}
	s.travel(c, mostHops)
}

// probeVotes lets the highest round ask one quorum after the other. Only the last attempt gets beyond its
// first phase, because a write would replace a lost vote.
func (s *story) probeVotes() {
	order := s.random.Perm(len(s.minimal))
	order = order[:min(len(order), probedQuorums)]
	for n, i := range order {
		hops := hopsPerPhase
		if n == len(order)-1 {
			hops = mostHops
		}
		p := s.anyone()
		s.beginAll(p, s.highestRound(p))
		s.travel(circle{proposer: p, audience: s.minimal[i], steady: true}, hops)
		s.leaveBehind(hops + 1)
	}
}

// demandAgreement fails if two attempts have committed different values in one instance. WC misses that if
// the lower round commits last.
func (s *Stage) demandAgreement(l register.Instance, attempts []*Attempt) {
	var first *Attempt
	for _, a := range attempts {
		if !a.Committed {
			continue
		}
		if first == nil {
			first = a
		}
		if !bytes.Equal(a.Value, first.Value) {
			s.Fail(sim.ConsensusAgreement, "L%d: round %v has committed %v, but round %v has %v",
				l, first.Round, first.Value, a.Round, a.Value)
		}
	}
}

// decided counts the instances in which an attempt has committed, up to the first gap.
func (s *story) decided() int {
	committed := func(a *Attempt) bool { return a.Committed }
	decided := 0
	for decided < len(s.attempts) && slices.ContainsFunc(s.attempts[decided], committed) {
		decided++
	}
	return decided
}

// audienceWithout is a minimal quorum without p, if there is one.
func (s *story) audienceWithout(p process.ID) []process.ID {
	for _, i := range s.random.Perm(len(s.minimal)) {
		if !slices.Contains(s.minimal[i], p) {
			return s.minimal[i]
		}
	}
	return s.anyAudience()
}
