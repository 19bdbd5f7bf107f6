package sim

import (
	"bytes"
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Learns is the fact that a process decides an instance without a propose: see tob.Log.Learn. CA and CV hold
// for it as for any decision. A trace shows it unless the same decision is known already.
type Learns struct {
	Instance register.Instance
	Batch    string
}

// Judge is process.Fact.
func (Learns) Judge() process.Judge { return nil }

func (f Learns) String() string {
	return fmt.Sprintf("learns(L%d, %s)", f.Instance, shown(register.Value(f.Batch)))
}

func (o Observation) learns() bool {
	n, _ := o.Of.(Noted)
	_, is := n.Fact.(Learns)
	return is
}

func (o Observation) decides() bool { return o.Kind == ReturnPropose && o.OK || o.learns() }

// repeats reports whether an observation is a Learns of the decision that is known.
func (p *Properties) repeats(o Observation) bool {
	if !o.learns() {
		return false
	}
	c := p.consensus[o.Instance]
	return c != nil && bytes.Equal(c.decision, o.Value)
}

// learned checks CA and CV.
func (p *Properties) learned(by process.ID, f Learns) {
	c, batch := p.instance(f.Instance), register.Value(f.Batch)
	p.checks(ConsensusAgreement)
	switch {
	case bytes.Equal(c.decision, batch):
		return
	case c.learned || !c.decidedIn.IsZero():
		p.differ(ConsensusAgreement, c.decision, batch, "L%d: %s was decided, and %v learned %s",
			f.Instance, shown(c.decision), by, shown(batch))
	default:
		c.decision, c.learned = batch, true
	}
	if p.byzantine.tolerated == 0 && !p.relaxed.proposeless {
		p.demandProposed(c, f.Instance, batch)
	}
}
