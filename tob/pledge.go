package tob

import (
	"fmt"

	"paxon/process"
	"paxon/tob/internal/pool"
)

// A full table of clients takes many new clients at a time only by its second rule, which a marked client
// switches on (internal/pool/mark.go). An earlier build lacks that rule, and would deliver other messages.
// So no process marks a client until every process has pledged never to run or talk to such a build again:
//
//  1. A process whose table is nearly full tells the others that it knows the rule. So does a process that
//     hears this. An earlier build tells nothing.
//  2. A process that has heard that from all makes its pledge durable, by Parts.Pledge, and tells so.
//  3. A process that has heard all pledges marks the clients that it names from then on, and tells so.
//
// Step 2 is needed because a process may go back to an earlier build just after step 1. A cluster whose table
// never fills takes no step, so it can always go back.

// pledgeStage is how far a process has come with these steps.
type pledgeStage uint8

const (
	silent pledgeStage = iota
	knowing
	pledged
	marking
)

// Pledge is PLEDGE: the sender knows the second rule for a full table of clients. Given says that it has
// pledged to keep that rule, and ByAll that every process has.
type Pledge struct{ Given, ByAll bool }

func (Pledge) isTOB() {}

func (m Pledge) String() string { return fmt.Sprintf("PLEDGE(given=%t,byAll=%t)", m.Given, m.ByAll) }

func (m Pledge) stage() pledgeStage {
	switch {
	case m.ByAll:
		return marking
	case m.Given:
		return pledged
	}
	return knowing
}

// onPledge notes the stage of another process. Messages may overtake each other.
func (t *TOB) onPledge(from process.ID, m Pledge) {
	if t.Pledge == nil {
		return
	}
	o := t.peer(from)
	o.stage = max(o.stage, m.stage())
	t.pledging.asked = true
	t.pledging.byAll = t.pledging.byAll || m.ByAll
}

// pledging is the state of these steps at this process.
type pledging struct {
	stage pledgeStage
	asked bool // Another process has sent a PLEDGE.
	byAll bool // Another process has heard all pledges.
}

// advancePledge takes the steps that are possible now.
func (t *TOB) advancePledge() {
	p := &t.pledging
	if t.Pledge == nil || p.stage == marking {
		return
	}
	before := p.stage
	begun := p.byAll || t.clients.Marked() // A process that has restarted or joined needs to hear nobody.
	if p.stage == silent && (begun || p.asked || t.clients.Crowded()) {
		p.stage = knowing
	}
	if p.stage == knowing && (begun || t.allHaveReached(knowing)) && t.Pledge() {
		p.stage = pledged
	}
	if p.stage == pledged && (begun || t.allHaveReached(pledged)) {
		p.stage = marking
	}
	if p.stage == before {
		return
	}
	for _, to := range t.Configurations.All() {
		t.tellPledge(to)
	}
}

// allHaveReached reports whether all other processes have told of a stage. It is false while it is open which
// processes there are.
func (t *TOB) allHaveReached(s pledgeStage) bool {
	c := t.Configurations
	if c.Pending() || len(c.Latest().Members) == 0 {
		return false
	}
	for _, p := range c.All() {
		if p != t.self && t.peer(p).stage < s {
			return false
		}
	}
	return true
}

// tellPledge sends the stage of this process. It is sent again in answer to each heartbeat.
func (t *TOB) tellPledge(to process.ID) {
	if s := t.pledging.stage; s > silent && to != t.self {
		t.Net.Send(to, Pledge{Given: s >= pledged, ByAll: s == marking})
	}
}

// mark is what this process adds to the number of a new client.
func (t *TOB) mark() uint64 {
	if t.pledging.stage == marking {
		return pool.Mark
	}
	return 0
}
