package chain

import (
	"fmt"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
)

// Message is a message of the season: Pass, Coming, Got, Decided or Behind.
type Message interface {
	register.Bounded
	ofChain()
}

// Pass is PASS: a WRITE of the process From. The receiver passes it on to the processes of Rest, in order.
type Pass struct {
	From  process.ID
	Rest  []process.ID
	Write register.Write
	Again uint64 // So many routes of this WRITE have preceded this one.
}

// Coming is COMING: a part of a long packet of the leader has reached the sender.
type Coming struct{}

// Got is GOT: the registers of the sender have taken the WRITE of a PASS.
type Got struct {
	Instance register.Instance
	Round    register.Round
	Again    uint64 // That of the PASS.
}

// Decided is DECIDED: the WRITE of Round has committed. The receiver passes that on like a PASS.
type Decided struct {
	Rest     []process.ID
	Instance register.Instance
	Round    register.Round
}

// Behind is BEHIND: from Instance on, the receiver gets its PASSes from the process Of.
type Behind struct {
	Of       process.ID
	Instance register.Instance
}

func (Behind) ofChain()  {}
func (Pass) ofChain()    {}
func (Coming) ofChain()  {}
func (Got) ofChain()     {}
func (Decided) ofChain() {}

// IsRequest implements tob.Request.
func (Pass) IsRequest() {}

// Bound implements register.Bounded.
func (m Pass) Bound() (register.Instance, uint64) { return m.Write.Instance, m.Write.Round.Number }

// Bound implements register.Bounded.
func (m Got) Bound() (register.Instance, uint64) { return m.Instance, m.Round.Number }

// Bound implements register.Bounded.
func (m Decided) Bound() (register.Instance, uint64) { return m.Instance, m.Round.Number }

// Bound implements register.Bounded.
func (m Behind) Bound() (register.Instance, uint64) { return m.Instance, 0 }

// Bound implements register.Bounded.
func (Coming) Bound() (register.Instance, uint64) { return 0, 0 }

func (Coming) String() string { return "COMING" }

func (m Behind) String() string { return fmt.Sprintf("BEHIND(L%d,%v)", m.Instance, m.Of) }

func (m Pass) String() string {
	return fmt.Sprintf("PASS(L%d,%v,%v%s)", m.Write.Instance, m.Write.Round, m.Write.Value, onward(m.Rest))
}

func (m Got) String() string { return fmt.Sprintf("GOT(L%d,%v)", m.Instance, m.Round) }

func (m Decided) String() string {
	return fmt.Sprintf("DECIDED(L%d,%v%s)", m.Instance, m.Round, onward(m.Rest))
}

// onward shows the rest of a route in traces, such as ",to p3,to p4".
func onward(rest []process.ID) (text string) {
	for _, q := range rest {
		text += ",to " + q.String()
	}
	return text
}

func init() {
	seasons.Show([]process.Wording{
		{Names: "PASS", Like: "WRITE", Meaning: "A WRITE of the leader. The receiver passes it on."},
		{Names: "BEHIND", Label: "{name}", Meaning: "The receiver has a new place in the chain."},
		{Names: "COMING", Label: "{name}", Meaning: "A long message of the leader is still arriving."},
		{Names: "GOT", Label: "{name}", Meaning: "The WRITE has come so far along the chain."},
		{Names: "DECIDED", Like: "DECISION", Label: "{name}", Meaning: "The decision follows its value."},
	})
}
