package fast

import (
	"fmt"

	"paxon/register"
)

// OfferRound is the fast round of offers. It is the lowest round of every instance.
func OfferRound() register.Round { return register.Round{Incarnation: 1} }

// RecoveryRound is the round in which acceptors recover by themselves. They may pick different values, so it
// is fast (trap Q16, docs/traps.md).
func RecoveryRound() register.Round { return register.Round{Incarnation: 2} }

// Message is a message of this season, other than VOTE.
type Message interface{ isFast() }

// Any is ANY: a leader opens or closes OfferRound in all instances.
type Any struct {
	Serial uint64 // Counts the ANYs of an incarnation, which may overtake each other.
	Open   bool
	// Recovery is the round that each vote for an offer promises, or zero.
	Recovery register.Round
}

// Offer is OFFER: the accept request of OfferRound.
type Offer struct {
	Instance register.Instance
	Value    register.Value
}

// Bound is register.Bounded.
func (m Offer) Bound() (l register.Instance, round uint64) { return m.Instance, 0 }

func (Any) isFast()   {}
func (Offer) isFast() {}

func (m Any) String() string {
	if !m.Open {
		return fmt.Sprintf("ANY(#%d,closed)", m.Serial)
	}
	return fmt.Sprintf("ANY(#%d,%v→%v)", m.Serial, OfferRound(), m.Recovery)
}

func (m Offer) String() string { return fmt.Sprintf("OFFER(L%d,%v)", m.Instance, m.Value) }
