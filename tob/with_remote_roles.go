package tob

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Roles makes only some processes keep the total order (package seasons/roles). Every other process is
// remote: it may broadcast, and gets the outcomes from the learners. The lists are the same at all processes.
type Roles struct {
	Net process.Net[RoleMessage]
	// Keepers are the replicas with a log: they deliver, and keep a history. They include all learners, and
	// all processes that may lead.
	Keepers []process.ID
	// Learners tell remote processes the outcomes of their broadcasts.
	Learners []process.ID
	// Acceptors hold the copies of the registers.
	Acceptors []process.ID
	// Auxiliary replaces the lists, unless it is nil. It tells the auxiliaries by their numbers, also those
	// that join later (with_remote_auxiliary.go). They are remote acceptors, and all other processes have all
	// roles.
	Auxiliary func(p process.ID) bool
}

func (r *Roles) assisted() bool            { return r != nil && r.Auxiliary != nil }
func (r *Roles) assists(p process.ID) bool { return r.assisted() && r.Auxiliary(p) }
func (r *Roles) keeps(p process.ID) bool   { return r == nil || r.lists(r.Keepers, p) }
func (r *Roles) learns(p process.ID) bool  { return r == nil || r.lists(r.Learners, p) }

func (r *Roles) accepts(p process.ID) bool {
	return r == nil || r.assisted() || slices.Contains(r.Acceptors, p)
}

func (r *Roles) lists(keepers []process.ID, p process.ID) bool {
	if r.assisted() {
		return !r.Auxiliary(p)
	}
	return slices.Contains(keepers, p)
}

// RoleMessage is a message between a remote process and a learner: Response or Ask.
type RoleMessage interface{ isRole() }

// Response is RESPONSE: a learner reports deliveries. It has delivered all instances below Next.
//
// The answer to an ASK also has a Standing for each client. Its Receipts are complete from instance First on,
// where the learner's history begins.
type Response struct {
	First, Next register.Instance
	Receipts    []Receipt
	Standings   []Standing
}

// Receipt says that the messages First to Last of a client are delivered, from a position on.
type Receipt struct {
	Client      Client
	First, Last uint64
	Position    Position
}

// Standing is a client's row in the table of clients. The sequence is 0 if the table has none.
type Standing struct {
	State     ClientState
	Forgotten bool
}

// Ask is ASK: the sender has waited too long for a RESPONSE.
type Ask struct{ Missing []Missing }

// Missing asks for the receipts of the messages First to Last of a client, from instance Since on.
type Missing struct {
	Client      Client
	First, Last uint64
	Since       register.Instance
}

func (Response) isRole() {}
func (Ask) isRole()      {}

func (m Response) String() string { return fmt.Sprintf("RESPONSE(%v,next=L%d)", m.Receipts, m.Next) }
func (m Ask) String() string      { return fmt.Sprintf("ASK(%v)", m.Missing) }
func (m Missing) String() string  { return fmt.Sprintf("#%d since L%d", m.First, m.Since) }

func (r Receipt) String() string {
	if r.First == r.Last {
		return fmt.Sprintf("#%d at %v", r.First, r.Position)
	}
	return fmt.Sprintf("#%d-%d at %v", r.First, r.Last, r.Position)
}

// ReceiveRole takes a message of Roles.Net. It ignores one that does not fit the roles of both processes.
func (t *TOB) ReceiveRole(from process.ID, m RoleMessage) {
	switch m := m.(type) {
	case Response:
		if t.remote != nil && t.Roles.learns(from) {
			t.onResponse(from, m)
		}
	case Ask:
		if t.Roles.learns(t.self) && !t.Roles.keeps(from) {
			t.onAsk(from, m)
		}
	}
}

// tellKeepers sends a decision to the other keepers. A keeper without a copy needs the value.
func (t *TOB) tellKeepers(decision Decision) {
	for _, p := range t.Roles.Keepers {
		m := decision
		if !t.SendValues && t.Roles.accepts(p) {
			m.Value = nil
		}
		if p != t.self && !t.feeds(p, decision) {
			t.Net.Send(p, m)
		}
	}
}
