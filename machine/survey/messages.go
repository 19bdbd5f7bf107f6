package survey

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Message is a message of this part.
type Message interface{ isSurvey() }

// ID tells the surveys of one process apart. Answers outlive a crash, so it has the incarnation.
type ID struct {
	Incarnation process.Incarnation
	Number      uint64
}

// Survey is SURVEY, the request of a quorum read. Its sender has delivered all instances below From.
type Survey struct {
	ID   ID
	From register.Instance
}

// Held is HELD, the answer of a copy.
type Held struct {
	ID        ID
	Instances register.Held
}

// Begin is BEGIN, which a process sends to itself.
type Begin struct{}

func (Survey) isSurvey() {}
func (Held) isSurvey()   {}
func (Begin) isSurvey()  {}

// AwaitsDecisions tells the host not to delay decisions for the sender, whose reads may wait for them.
func (Survey) AwaitsDecisions() {}

func (id ID) String() string    { return fmt.Sprintf("#%d.%d", id.Incarnation, id.Number) }
func (m Survey) String() string { return fmt.Sprintf("SURVEY(%v,L%d)", m.ID, m.From) }
func (Begin) String() string    { return "BEGIN()" }

func (m Held) String() string {
	return fmt.Sprintf("HELD(%v,gap=L%d,%v)", m.ID, m.Instances.Gap, m.Instances.Beyond)
}
