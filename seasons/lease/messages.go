package lease

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
)

// Message is a message of this season.
type Message interface{ isLease() }

// Request is LEASE. Asked is a time on the clock of the sender's incarnation.
type Request struct {
	Incarnation process.Incarnation
	Asked       time.Duration
}

// Grant is GRANT. The copy has neither a durable value nor a decision of an instance from Unused on.
type Grant struct {
	To     Request
	Unused register.Instance
}

// Release is RELEASE. Its sender counts no grant any more to its requests up to Last.
type Release struct{ Last Request }

// Periodic tells package costs that requests follow the clock, not the decisions.
func (Request) Periodic() {}

// Periodic tells package costs the same of their answers.
func (Grant) Periodic() {}

// WireTag implements wire.Tagged. An earlier build gets no RELEASE, and keeps its grant to the end.
func (Release) WireTag() uint16 { return 2200 }

// after reports whether a request is later than another one of the same process.
func (m Request) after(other Request) bool {
	return m.Incarnation > other.Incarnation || m.Incarnation == other.Incarnation && m.Asked > other.Asked
}

func (Request) isLease() {}
func (Grant) isLease()   {}
func (Release) isLease() {}

func (m Request) String() string { return fmt.Sprintf("LEASE(%v)", m.Asked) }
func (m Release) String() string { return fmt.Sprintf("RELEASE(%v)", m.Last.Asked) }
func (m Grant) String() string   { return fmt.Sprintf("GRANT(%v,unused=L%d)", m.To.Asked, m.Unused) }
