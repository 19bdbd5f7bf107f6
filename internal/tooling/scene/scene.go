package scene

// Scene is one moment of a run.
type Scene struct {
	Nodes []Actor `json:"nodes"`
	// Messages are in flight. One that the next scene lacks has arrived, unless its Lost has the key.
	Messages []Message `json:"messages,omitempty"`
	Lost     []string  `json:"lost,omitempty"`
	Quorums  []Quorum  `json:"quorums,omitempty"` // The stage draws the last two.
}

// Actor is a process, a client or a disk.
type Actor struct {
	Name   string   `json:"name"`
	Role   string   `json:"role,omitempty"` // The nodes of a role share a column. Without roles: a ring.
	Note   string   `json:"note,omitempty"` // A word beside its name, such as "auxiliary".
	Down   bool     `json:"down,omitempty"`
	Leads  bool     `json:"leads,omitempty"`
	Liar   bool     `json:"liar,omitempty"`
	Marked bool     `json:"marked,omitempty"`
	Facts  []Fact   `json:"facts,omitempty"` // A crashed node keeps them.
	Cut    []string `json:"cut,omitempty"`   // The nodes that its messages cannot reach.
}

// Fact is a row such as "promised 2" or "accepted X in 1".
type Fact struct {
	Text   string   `json:"text,omitempty"`
	Values []string `json:"values,omitempty"`
	After  string   `json:"after,omitempty"`
	Final  bool     `json:"final,omitempty"` // The fact is a decision.
	Kind   FactKind `json:"-"`
}

// FactKind says what a fact is about, so that no code needs to read its words. It is empty for a fact that
// no code tells from others.
type FactKind string

// The kinds of facts.
const (
	Promised FactKind = "promised" // The promise of a copy.
	Accepted FactKind = "accepted" // Its vote, which is durable.
	Saving   FactKind = "saving"   // Its vote, which is not durable yet.
	Removed  FactKind = "removed"  // It has removed its register.
	Granted  FactKind = "granted"  // The promise that a proposer has got.
)

// Message is a message in flight.
type Message struct {
	Key    string   `json:"key"`
	From   string   `json:"from"`
	To     string   `json:"to"`
	Kind   string   `json:"kind"` // "read", "write", "nack", "decision", "lie" or "other".
	Text   string   `json:"text"` // Such as "Accept 2", without the values.
	Values []string `json:"values,omitempty"`
	After  string   `json:"after,omitempty"` // Follows the values.
	Held   bool     `json:"held,omitempty"`
	Marked bool     `json:"marked,omitempty"`
}

// Quorum is a set of nodes that have answered alike.
type Quorum struct {
	Text    string   `json:"text"` // Such as "accepted in round 1".
	Members []string `json:"members"`
	Value   string   `json:"value,omitempty"` // The one that they have accepted.
}

// Grid is a table of rounds by acceptors, or of processes by instances.
type Grid struct {
	Title string   `json:"title"`
	Head  []string `json:"head"` // The first heading stands above the names of the rows.
	Rows  []Row    `json:"rows"`
}

// Row is a row of a Grid.
type Row struct {
	Name  string `json:"name"`
	Cells []Cell `json:"cells"`
	Note  *Fact  `json:"note,omitempty"` // Such as "chosen: X".
}

// Cell is a cell of a Grid.
type Cell struct {
	// State is "accepted", "promised", "proposed", "decided" or "delivered". Without one the cell is empty.
	State  string   `json:"state,omitempty"`
	Values []string `json:"values,omitempty"`
	Text   string   `json:"text,omitempty"`
	Marked bool     `json:"marked,omitempty"`
}

// Line is a line of an algorithm.
type Line struct {
	Role    string `json:"role"` // Who runs it.
	Text    string `json:"text"`
	Running bool   `json:"running,omitempty"`
	Marked  bool   `json:"marked,omitempty"` // The line is new, or a broken composition changes it.
	Number  int    `json:"number,omitempty"` // From 1. Without one, a line has that of its place.
}

// Goal is one condition of a task.
type Goal struct {
	Text  string `json:"text"`
	State string `json:"state"`           // "open", "met" or "spoiled".
	Why   string `json:"why,omitempty"`   // The event that has spoiled it, as a sentence.
	Event int    `json:"event,omitempty"` // The number of that event.
}
