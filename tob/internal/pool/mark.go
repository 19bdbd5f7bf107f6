package pool

import (
	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

// A full table forgets a client for each new one, and must move its horizon past the birth of the forgotten
// client. There are two rules for how far it moves:
//
//   - The first rule moves it to the next instance. That also expires each client that has a name and has
//     not yet sent a message, so only one new client enters in each instance.
//   - The second rule moves it no further than it must.
//
// Stored histories were delivered by the first rule, and each replay must skip the same messages. So the
// decided batches choose the rule: the second one holds while the table has a client with the Mark. It begins
// in the instance that delivers the first message of such a client. Histories, checkpoints and snapshots have
// the names of clients, and need nothing else.

// Mark is the bit in Client.Number that chooses the second rule.
const Mark = 1 << 63

// marked is false for a client with a key, whose number is random.
func marked(c frame.Client) bool { return c.Number&Mark != 0 && c.Process < process.FirstClientKey }

// Marked reports whether the table has a client with the Mark.
func (c *Table) Marked() bool { return c.marked > 0 }

// NextMark is what a process adds to the number of a new client: the Mark once the table is seven eighths
// full, or has a marked client. Until then the rules do not differ, and the names stay short.
func (c *Table) NextMark() uint64 {
	if c.Marked() || len(c.known) >= c.Most-c.Most/8 {
		return Mark
	}
	return 0
}

// horizonWithout is the horizon after instance l has forgotten a client because there were too many.
func (c *Table) horizonWithout(forgotten frame.Client, l register.Instance) register.Instance {
	if c.Marked() {
		return max(c.Horizon, forgotten.Born+1)
	}
	return l + 1
}
