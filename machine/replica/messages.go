package replica

import (
	"fmt"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// Message is a message of this part.
type Message interface{ isReplica() }

// Report is REPORT. The sender's history has the instances from First to below Next.
type Report struct {
	First, Next register.Instance
	Applied     register.Instance // See state.Applier.Next.
	Entries     uint64
	Sum         uint32 // After so many entries.
	Fetched     int64  // See Worker.Fetched.
}

// Want is WANT: the sender needs an image whose Next is at least Least.
type Want struct{ Least register.Instance }

// Base is BASE: the receiver may fetch this image. The zero image says that the sender cannot write one.
type Base struct{ Image state.Base }

// Compare is COMPARE: it asks for sums, beginning with the one after From entries.
type Compare struct{ From uint64 }

// Sums is SUMS: the sum after First entries, and after each of some more.
type Sums struct {
	First uint64
	Sums  []uint32
}

// Vouch is VOUCH: the sender has these images, in ascending order, and the history behind them.
type Vouch struct{ Images []state.Proof }

// Renew is RENEW: the sender needs a cut after this one.
type Renew struct{ Cut register.Instance }

// Stance is STANCE. Its receiver may be of an earlier build, which drops it.
type Stance struct {
	Incarnation process.Incarnation
	Version     uint32 // Config.Version.
	Epoch       uint64 // Of its last configuration.
	Asks        bool   // The sender needs the STANCE of the receiver.
	Wants       bool   // It needs the first rise.
	Left        uint64 // It has no use for the terms up to this one.
	Hears       uint64 // It holds this term, or hears its holder, which keeps up.
	Digest      state.Digest
}

// WireTag implements wire.Tagged.
func (Stance) WireTag() uint16 { return 2110 }

func (Stance) isReplica()  {}
func (Report) isReplica()  {}
func (Want) isReplica()    {}
func (Base) isReplica()    {}
func (Compare) isReplica() {}
func (Sums) isReplica()    {}
func (Vouch) isReplica()   {}
func (Renew) isReplica()   {}

func (m Vouch) String() string   { return fmt.Sprintf("VOUCH%v", m.Images) }
func (m Renew) String() string   { return fmt.Sprintf("RENEW(L%d)", m.Cut) }
func (m Want) String() string    { return fmt.Sprintf("WANT(L%d)", m.Least) }
func (m Base) String() string    { return fmt.Sprintf("BASE(%v)", m.Image) }
func (m Compare) String() string { return fmt.Sprintf("COMPARE(%d)", m.From) }
func (m Sums) String() string    { return fmt.Sprintf("SUMS(%d+%d)", m.First, len(m.Sums)) }

func (m Stance) String() string {
	return fmt.Sprintf("STANCE(v%d,left=%d,hears=%d)", m.Version, m.Left, m.Hears)
}

func (m Report) String() string {
	return fmt.Sprintf("REPORT(first=L%d,next=L%d,applied=L%d,sum=%08x)", m.First, m.Next, m.Applied, m.Sum)
}
