package tob

import (
	"iter"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
	"paxon/tob/members"
)

// Packages frame and members have the fields, the methods and the documentation of these names.

// Messages, and what becomes of them.
type (
	// Broadcast is a message to broadcast: the paper's m.
	Broadcast = frame.Broadcast
	// Client identifies a sender of messages, which numbers them in its own order.
	Client = frame.Client
	// ClientState is the last delivered message of a client.
	ClientState = frame.ClientState
	// Position is the place of a message in the total order.
	Position = frame.Position
	// Status is how the broadcast of a message ends.
	Status = frame.Status
	// Outcome is a Status, with the Position of a delivered message.
	Outcome = frame.Outcome
	// Done is the callback for the outcomes of one call of BroadcastAll.
	Done = frame.Done
	// Scanner iterates over the messages of a batch without allocating memory.
	Scanner = frame.Scanner
	// FrameError says why bytes are not a message frame.
	FrameError = frame.FrameError
	// Digest is the hash of a batch of signed frames.
	Digest = frame.Digest
)

// The values of Status.
const (
	Pending   = frame.Pending   // The message waits. The caller's done gets the final outcome.
	Delivered = frame.Delivered // It is delivered, at Outcome.Position.
	Forgotten = frame.Forgotten // It was delivered earlier, at a position that is not known any more.
	Expired   = frame.Expired   // Its client is forgotten. It may have been delivered.
	Full      = frame.Full      // Rejected: too many messages wait already. Try again later.
	TooLarge  = frame.TooLarge  // Rejected: its payload is longer than Limits.Payload.
	Unsigned  = frame.Unsigned  // Rejected: it lacks the signature of its client.
)

// DigestBytes is the length of a Digest.
const DigestBytes = frame.DigestBytes

// ParseClient reads what Client.String writes.
func ParseClient(s string) (Client, error) { return frame.ParseClient(s) }

// ParsePosition reads what Position.String writes.
func ParsePosition(s string) (Position, error) { return frame.ParsePosition(s) }

// AppendFrame appends the encoding of a message.
func AppendFrame(b []byte, m Broadcast) []byte { return frame.AppendFrame(b, m) }

// AppendRun appends the encoding of consecutive messages of a client, from a sequence on.
func AppendRun(b []byte, c Client, sequence uint64, payloads [][]byte) []byte {
	return frame.AppendRun(b, c, sequence, payloads)
}

// ParseFrame decodes the single message that b begins with, and returns the length of its frame.
func ParseFrame(b []byte) (m Broadcast, length int, err error) { return frame.ParseFrame(b) }

// Noop is the no-op: the batch for an instance that must be decided though no message waits.
func Noop() register.Value { return frame.Noop() }

// IsEdit reports whether a batch is a reconfiguration. Such a batch has no message.
func IsEdit(batch register.Value) bool { return frame.IsEdit(batch) }

// Valid reports whether bytes are a batch, so that Scan does not panic.
func Valid(batch register.Value) bool { return frame.Valid(batch) }

// Unpack iterates over the messages of a Valid batch.
func Unpack(batch register.Value) iter.Seq[Broadcast] { return frame.Unpack(batch) }

// Scan begins before the first message of a Valid batch.
func Scan(batch register.Value) Scanner { return frame.Scan(batch) }

// Frames iterates over the frames of a batch, each with its client.
func Frames(batch []byte) iter.Seq2[Client, []byte] { return frame.Frames(batch) }

// Statement is the text that a client signs for TOB.BroadcastSigned.
func Statement(m Broadcast) []byte { return frame.Statement(m) }

// AppendSigned appends the frame of a message with a signature of its Statement.
func AppendSigned(b []byte, m Broadcast, s process.Signature) []byte {
	return frame.AppendSigned(b, m, s)
}

// AppendSignedRun is AppendRun with a signature. The key must be that of the client.
func AppendSignedRun(b []byte, c Client, sequence uint64, payloads [][]byte, key process.Signer) []byte {
	return frame.AppendSignedRun(b, c, sequence, payloads, key)
}

// DigestOf is the hash of a no-op or of signed frames. It is empty for all other bytes.
func DigestOf(batch register.Value) Digest { return frame.DigestOf(batch) }

// Configurations as values.
type (
	// Configuration has the processes of a cluster and their shared limits, from one instance on.
	Configuration = members.Configuration
	// Edit is a reconfiguration: a change to the newest configuration.
	Edit = members.Edit
	// EditError says why a reconfiguration is rejected.
	EditError = members.EditError
	// Home is the address and the directory of a process.
	Home = members.Home
	// Label is what a process has said about itself.
	Label = members.Label
	// Wish is a role that a learner waits for.
	Wish = members.Wish
	// Run is one incarnation of a process.
	Run = members.Run
	// Agreed are those Limits that must be the same at all processes.
	Agreed = members.Agreed
)

// The bounds of a configuration, and the version of its bytes.
const (
	MaxID               = members.MaxID
	MaxWindow           = members.MaxWindow
	MaxDisks            = members.MaxDisks
	ConfigurationFormat = members.ConfigurationFormat
	LabelledFormat      = members.LabelledFormat
)

// The wishes of a Label.
const (
	NoWish     = members.NoWish
	WishMember = members.WishMember
	WishSpare  = members.WishSpare
)

// ParseConfiguration reads a batch that holds a configuration. It rejects one that no Edit can make.
func ParseConfiguration(batch register.Value) (c Configuration, ok bool) {
	return members.ParseConfiguration(batch)
}
