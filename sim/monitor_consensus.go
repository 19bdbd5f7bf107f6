package sim

import (
	"bytes"
	"slices"

	"paxon/register"
	"paxon/tob"
)

// The names of the properties of round-based consensus (package consensus), and of the rule
// that rounds are used once.
const (
	ConsensusValidity    = "CV Validity"
	ConsensusAgreement   = "CA Agreement"
	ConsensusTermination = "CT Termination"
	// RoundOnce says that no two proposes of an instance use one round, even across a restart.
	RoundOnce = "R1 A round belongs to one propose for ever"
)

// consensusLog is what the proposes of one instance have shown.
type consensusLog struct {
	rounds           []register.Round // All that were proposed in, in ascending order.
	shared           []register.Round // Those that seasons.SharedRounds exempts, in ascending order.
	proposed         []register.Value // In ascending order, each once.
	underWay         underWay
	decision         register.Value
	decidedIn        register.Round // The lowest round known, zero if no propose has decided.
	learned          bool           // The decision is known, but only from Learns.
	highestCommitted register.Round
}

func (p *Properties) instance(l register.Instance) *consensusLog { return entry(p.consensus, l) }

// shares reports whether a process has proposed in a round of another, and may do so.
func (c *consensusLog) shares(k register.Round) bool { return slices.Contains(c.shared, k) }

func (p *Properties) proposed(c *consensusLog, o Observation) {
	if p.relaxed.proposeless {
		p.fail(ConsensusValidity, "L%d: %v proposes, but the variant relaxes NoProposes",
			o.Instance, o.Process)
	}
	if p.relaxed.rounds && o.Round.Process != o.Process {
		include(&c.shared, o.Round, register.Round.Compare)
	}
	p.checks(RoundOnce)
	twice := include(&c.rounds, o.Round, register.Round.Compare)
	if twice && !ownerless(o.Round) && !c.shares(o.Round) {
		p.fail(RoundOnce, "L%d: a second propose in round %v", o.Instance, o.Round)
	}
	include(&c.proposed, o.Value, func(v, w register.Value) int { return bytes.Compare(v, w) })
	c.underWay.begin(o.Process, c.highestCommitted)
}

func (p *Properties) proposeReturned(c *consensusLog, o Observation) {
	p.checks(ConsensusTermination)
	l, k, before := o.Instance, o.Round, c.underWay.end(o.Process)
	if !o.OK {
		highest := c.rounds[len(c.rounds)-1].Max(p.suffix.highest(l))
		if !k.Less(highest) && !c.shares(k) {
			p.fail(ConsensusTermination, "L%d: round %v aborted, but the highest round is %v",
				l, k, highest)
		}
		return
	}
	// An offer returns the decision of whichever round.
	if k.Less(before) && !ownerless(k) && !c.shares(k) && !p.relaxed.roundless {
		p.fail(ConsensusTermination, "L%d: round %v committed, but it began after the higher round %v had "+
			"committed", l, k, before)
	}
	c.highestCommitted = c.highestCommitted.Max(k)
	p.decided(c, o)
	p.demandProposed(c, l, o.Value)
}

// demandProposed checks CV.
func (p *Properties) demandProposed(c *consensusLog, l register.Instance, decision register.Value) {
	p.checks(ConsensusValidity)
	same := func(v register.Value) bool { return bytes.Equal(v, decision) }
	if !slices.ContainsFunc(c.proposed, same) && !(p.relaxed.noop && same(tob.Noop())) {
		p.fail(ConsensusValidity, "L%d: %s was decided, but never proposed", l, shown(decision))
	}
}

// decided checks a decision against the one known.
func (p *Properties) decided(c *consensusLog, o Observation) {
	p.checks(ConsensusAgreement)
	switch {
	case c.learned && !bytes.Equal(c.decision, o.Value):
		p.differ(ConsensusAgreement, c.decision, o.Value, "L%d: %s was learned, and round %v decided %s",
			o.Instance, shown(c.decision), o.Round, shown(o.Value))
	case c.decidedIn.IsZero():
		c.decision, c.decidedIn, c.learned = o.Value, o.Round, false
	case !bytes.Equal(c.decision, o.Value):
		p.differ(ConsensusAgreement, c.decision, o.Value, "L%d: round %v decided %s, and round %v decided %s",
			o.Instance, c.decidedIn, shown(c.decision), o.Round, shown(o.Value))
	case o.Round.Less(c.decidedIn):
		c.decidedIn = o.Round
	}
}
