package kit

import (
	"fmt"

	"paxon/process"
)

// Servers is the number of servers in lab 11. Their IDs are 1 to Servers, and the clients have higher ones.
const Servers = 3

// Op is a Get of Key, or an Append of Value to it. The result of both is the key's whole value afterwards.
// A key that nobody has appended to has the value "".
type Op struct {
	Append     bool
	Key, Value string
}

// String writes the operation as a call.
func (o Op) String() string {
	if o.Append {
		return fmt.Sprintf("Append(%s, %q)", o.Key, o.Value)
	}
	return fmt.Sprintf("Get(%s)", o.Key)
}

// Server is a student's server. Messages, entries and snapshots may be any data without a function, a host
// or a cycle. The host makes a deep copy of each, with its unexported fields.
type Server interface {
	// OnRequest takes a message that a client has sent.
	OnRequest(from process.ID, m any)
	// Apply takes the next entry of the log. After a restart, the entries that follow the server's snapshot
	// come again, or all entries if it has none.
	Apply(entry any)
	// Snapshot returns the state that takes the place of all entries so far. It may follow any Apply.
	Snapshot() any
	// Restore takes a snapshot of any server, in place of the entries that it covers. It is called after a
	// restart, and on a running server that has fallen behind.
	Restore(snapshot any)
}

// ServerHost connects a Server with the log and the clients. Its methods return at once, and call no handler.
type ServerHost interface {
	// Self is the ID of this server.
	Self() process.ID
	// Propose offers an entry to the log. All servers apply it once, or none does. Two equal proposals are
	// two entries.
	Propose(entry any)
	// Reply sends a message to a client. Any server may do that in any handler.
	Reply(to process.ID, m any)
}

// Client is a student's client. It has at most one open call, and never crashes.
type Client interface {
	// Do opens a call. The call stays open until the client calls ClientHost.Done.
	Do(op Op)
	// OnReply takes a message that a server has sent.
	OnReply(from process.ID, m any)
	// OnTimeout is called every 100 ms while a call is open.
	OnTimeout()
}

// ClientHost connects a Client with the servers and its user. Its methods return at once, and call no
// handler.
type ClientHost interface {
	// Self is the ID of this client.
	Self() process.ID
	// Send sends a message to a server.
	Send(to process.ID, m any)
	// Done ends the open call with its result. It does nothing if no call is open.
	Done(result string)
}
