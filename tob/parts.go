package tob

import (
	"paxon/consensus"
	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Parts are what total order broadcast is built from. A caller may wrap a field after New, and may set or
// clear Sequencer, Offers and Wary. Whether there are Roles or a Preorder is fixed by New.
type Parts struct {
	// What the figures have. Most seasons wrap or set one of these.

	Net       retransmit.Net[Message]
	Consensus consensus.Array
	Leader    leader.Leader
	// Sequencer decides who proposes what, in which instance. Nil is for Leading. Offers and Preorder bring
	// their own, so they must be nil if this is not.
	Sequencer Sequencer
	// Deliver is TO-Deliver of all messages that an instance delivers. Unpack finds them in batch, at
	// offsets 0, 1 and so on. It is called once for each instance, in order. The first call is for the
	// instance after those that History had at construction.
	Deliver func(l register.Instance, batch register.Value)
	History History
	// Disk is the stable storage of Fig. 13. Without it, this is the crash-stop broadcast of Fig. 9.
	Disk process.Disk[Checkpoint]

	// What the host sets.

	Incarnation process.Incarnation
	Limits      Limits
	// Volatile says that this process may restart without its history. Truncate then drops nothing.
	Volatile bool
	// Backoff makes a leader pause in a duel (duel.go). It calls resume later, and the later, the more pauses
	// came before. With nil, a leader always tries again at once.
	Backoff func(pauses int, resume func())
	// Pacing spreads batches and FORWARDs over a long round trip (pacing.go), and times the leader's rests
	// for a voter that catches up (throttle.go). The host must call Launch after each of its timers. With
	// nil, they go at once while the window has room.
	Pacing process.Monotonic
	// Failover says that the leader may change at any moment, with decisions in flight (omega/failover). A
	// process then pulls what it lacks at once after a change, and keeps a FORWARD that follows a gap.
	Failover bool
	// Pipe is retransmit.Links.Pipe, for a catch-up without duplicates (feed.go). It may be nil.
	Pipe func(to process.ID) *retransmit.Pipe
	// Configurations are those that the other parts of this incarnation ask. With nil, all processes of Net
	// are the founders. A process that joins needs a History that is a Beginner.
	Configurations *Configurations
	Editing        Editing
	// Images says that the application has snapshots, and may call Install. History must then be a
	// Beginner.
	Images bool
	// Restored says that the cluster continues a backup. Its founders begin with a horizon, and without the
	// clients and configurations of their history. A newcomer that replayed that history would skip other
	// messages than they do. So it delivers nothing before it has a BASE.
	Restored bool
	// Foreign reports whether another cluster has named a client, such as the one whose backup this cluster
	// continues. The earlier messages of such a client may never come. So its messages are Expired at once,
	// unless the table of clients has it. Foreign may be nil.
	Foreign func(Client) bool
	// MarksClients makes this process begin the second rule for a full table of clients, which admits many
	// new clients at a time (internal/pool/mark.go). A process without it follows that rule once another one
	// has begun it.
	MarksClients bool
	// First is the first instance of a cluster that begins on a snapshot, or 0. It needs Images. A process
	// that has not passed that instance begins there, with no clients and with the founders as the members.
	// With Restored, that instance is its horizon too, and the snapshot there must have the same one.
	First register.Instance
	// Stable is called once with each message, before its delivery; it may be nil. The message will be
	// delivered, and all conflicting messages before it are stable here. Without a Preorder, the order is
	// that of Deliver. After a restart the calls begin anew, behind the instances that History has.
	Stable func(m Broadcast)

	// What single seasons and the checkers set.

	Roles *Roles // Nil if all processes have all roles.
	// SendValues makes a leader send decisions with their values. It is needed where the other
	// processes hold no copies of the registers to look them up in (§6.3: Summer).
	SendValues bool
	// NoDecisions keeps a leader from sending decisions. It is for learners that count votes, and hand each
	// Decision to the Receive of their own process.
	NoDecisions bool
	// Learned is called with each Log.Learn, for the checkers. It may be nil.
	Learned func(l register.Instance, batch register.Value)
	// Offers lets every process propose in a fast round of Consensus. It is nil if there is no such round.
	Offers Offers
	// Ballot is a round of this process that Log.Round returns wherever it can, so that instances share
	// their phase 1. With nil, each instance counts its rounds from 1.
	Ballot func() register.Round
	// Prepared reports whether the Ballot has finished its phase 1 for all instances from one on, and has not
	// lost to a higher round. Ω then keeps a leader that has only a write quorum. Nil is for never.
	Prepared func(from register.Instance) bool
	// Preorder makes messages stable ahead of their delivery (with_preorder.go). It may be nil.
	Preorder Preorder
	// Upstream is the process that hands this one the WRITEs of another leader. A catch-up prefers it as its
	// source, because only its WRITEs can follow its UPDATEs (source.go). With nil, that is the leader.
	Upstream func(leader process.ID) process.ID
	// Wary is nil unless processes may be Byzantine.
	Wary *Wary
}
