package mencius

import (
	"fmt"

	"paxon/register"
)

// Message is a message of the season: Skip or Claim.
type Message interface {
	register.Bounded
	ofMencius()
}

// Skip is SKIP: the sender's instances from From on and below Below are no-ops.
type Skip struct{ From, Below register.Instance }

// Claim is CLAIM: the sender has messages for an instance that its window has not reached.
type Claim struct{ Instance register.Instance }

// Reserved is the only record. No incarnation of the process has used an instance from Below on.
type Reserved struct{ Below register.Instance }

func (Skip) ofMencius()  {}
func (Claim) ofMencius() {}

// Bound is the first instance of the range.
func (m Skip) Bound() (l register.Instance, round uint64) { return m.From, 0 }

// Bound is the instance that is claimed.
func (m Claim) Bound() (l register.Instance, round uint64) { return m.Instance, 0 }

func (m Skip) String() string     { return fmt.Sprintf("SKIP(L%d,below=L%d)", m.From, m.Below) }
func (m Claim) String() string    { return fmt.Sprintf("CLAIM(L%d)", m.Instance) }
func (r Reserved) String() string { return fmt.Sprintf("reserved(below=L%d)", r.Below) }
