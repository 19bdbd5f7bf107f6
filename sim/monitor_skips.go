package sim

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Carries is the fact that the payloads belong to a layer above the broadcast, which judges them itself.
// Deliveries then need no observed broadcast.
type Carries struct{}

// Judge is process.Fact.
func (Carries) Judge() process.Judge { return nil }
func (Carries) String() string       { return "carries a machine" }

// Skips is the fact that a process goes on at a later instance: see tob.TOB.Install.
type Skips struct{ To register.Instance }

// Judge is process.Fact.
func (Skips) Judge() process.Judge { return nil }
func (s Skips) String() string     { return fmt.Sprintf("skips to L%d", s.To) }

// skipped checks that a process skips forwards, and only over instances that are delivered somewhere.
func (p *Properties) skipped(q process.ID, to register.Instance) {
	log := p.broadcast
	if to <= log.next[q] || int(to) > len(log.batches)+1 {
		p.fail(TotalOrder, "%v skips from L%d to L%d, while %d instances are delivered",
			q, log.next[q], to, len(log.batches))
	}
	log.next[q] = to
	log.skippers.Value |= 1 << q
}
