package tob

import (
	"paxon/consensus"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Parts are what total order broadcast is built from.
type Parts struct {
	Net         retransmit.Net[Message]
	Incarnation process.Incarnation
	Consensus   consensus.Array
	Leader      leader.Leader
	History     History
	Roles       *Roles // Nil if all processes have all roles.
	// Disk is the stable storage of Fig. 13. Without it, this is the crash-stop broadcast of Fig. 9.
	Disk process.Disk[Checkpoint]
	// Volatile says that this process may restart without its history. Truncate then drops nothing.
	Volatile bool
	// Backoff makes a leader pause in a duel (duel.go). It calls resume later, and the later, the more pauses
	// came before. With nil, a leader always tries again at once.
	Backoff func(pauses int, resume func())
	Limits  Limits
	// Configurations are those that the other parts of this incarnation ask. With nil, all processes of Net
	// are the founders. A process that joins needs a History that is a Beginner.
	Configurations *Configurations
	Editing        Editing
	// Images says that the application may call Install. History must then be a Beginner.
	Images bool
	// Restored says that the cluster continues a backup. Its founders begin with a horizon, and without the
	// clients and configurations of their history. A newcomer that replayed that history would skip other
	// messages than they do. So it delivers nothing before it has a BASE.
	Restored bool
	// SendValues makes a leader send decisions with their values. It is needed where the other
	// processes hold no copies of the registers to look them up in (§6.3: Summer).
	SendValues bool
	// NoDecisions keeps a leader from sending decisions. It is for learners that count votes, and hand each
	// Decision to the Receive of their own process.
	NoDecisions bool
	// Offers lets every process propose in a fast round of Consensus. It is nil if there is no such round.
	Offers Offers
	// Ballot is a round of this process that the leader proposes in wherever it can, so that instances
	// share their phase 1 (season multi). With nil, each instance counts its rounds from 1.
	Ballot func() register.Round
	// Preorder makes messages stable ahead of their delivery (preorder.go). It may be nil.
	Preorder Preorder
	// Wary is nil unless processes may lie.
	Wary *Wary
	// Stable is called once with each message, before its delivery; it may be nil. The message will be
	// delivered, and all conflicting messages before it are stable here. Without a Preorder, the order is
	// that of Deliver. After a restart the calls begin anew, behind the instances that History has.
	Stable func(m Broadcast)
	// Deliver is TO-Deliver of all messages that an instance delivers. Unpack finds them in batch, at
	// offsets 0, 1 and so on. It is called once for each instance, in order. The first call is for the
	// instance after those that History had at construction.
	Deliver func(l register.Instance, batch register.Value)
}

// TOB is total order broadcast at one process.
type TOB struct {
	Parts
	self process.ID

	own          Client // The client that Broadcast uses.
	sequence     uint64 // The sequence of its last message.
	clientsNamed uint64 // How many clients this incarnation has named.

	pool      *pool
	framer    framer
	unsealed  unsealed
	clients   *clients
	leader    process.ID           // The leader at the last Launch, 0 if there was none.
	lastBatch process.Derived[int] // The length of the last batch in bytes: the next is likely to be as long.
	forwards  []retransmit.Ticket  // The FORWARDs that the leader may not have received yet.
	next      register.Instance    // nextBatch
	awaiting  map[register.Instance]decided
	open      map[register.Instance]*proposal
	// lastRound is the number of this process's last round in each instance that is not delivered.
	lastRound map[register.Instance]uint64
	highest   register.Instance // The highest instance that is known to have begun.
	offering  offering
	duel      process.Derived[duel]
	epoch     epoch

	peers      map[process.ID]*peer
	pulling    pulling
	remote     *remote // Nil at a process that keeps the history.
	catchingUp bool    // The last instances came from the history of another process, and more are to come.
	copying    copying
	checkpoint checkpointing
	amending   amending
	delivered  process.Derived[uint64]
	malformed  process.Derived[uint64]
	finished   []finished // The outcomes that deliver has found, until it calls done with them.
}

// decided is an entry of AwaitingToBeDelivered: a decision whose value may not be here yet.
type decided struct {
	round register.Round // While the value is not known: the round that decided it.
	known bool
	value register.Value
}

// New makes total order broadcast at one process, and restores what its storage holds (RETRIEVE in Fig.
// 13). It sends nothing.
func New(parts Parts) *TOB {
	t := &TOB{
		Parts: parts, self: parts.Net.Self(),
		pool:      newPool(),
		clients:   newClients(register.Instance(parts.Limits.ClientIdle), parts.Limits.Clients),
		next:      1,
		awaiting:  map[register.Instance]decided{},
		open:      map[register.Instance]*proposal{},
		lastRound: map[register.Instance]uint64{},
		peers:     map[process.ID]*peer{},
	}
	if t.Configurations == nil {
		t.Configurations = Founding(t.self, Homeless(t.Net.All()), t.Limits)
	}
	if t.Roles.assisted() {
		t.Configurations.divide(t.Roles.Auxiliary)
	}
	for _, p := range t.Configurations.All() {
		t.peers[p] = &peer{}
	}
	if t.Preorder != nil {
		t.epoch, t.clients.lazy = newEpoch(), true
	}
	t.retrieve()
	t.newOwn()
	if t.Configurations.changed {
		t.Configurations.notify()
	}
	t.dismissNewcomers()
	return t
}

// Client names a new client of this process. Any process may broadcast its messages.
func (t *TOB) Client() Client {
	t.clientsNamed++
	return Client{t.self, t.Incarnation, t.clientsNamed - 1, max(t.next, t.copying.until)}
}

// newOwn makes Broadcast use a new client.
func (t *TOB) newOwn() {
	t.own, t.sequence = t.Client(), 0
}

// Launch is the task launch (Fig. 9, lines 15–27). The host calls it at the end of each iteration of
// the event loop, and may call it within one.
func (t *TOB) Launch() {
	if t.deliverAwaiting() && t.catchingUp {
		t.caughtUp()
	}
	now, _ := t.Leader.Leader()
	if now != t.leader {
		t.leader = now
		t.leaderChanged()
	}
	t.seal()
	if t.Preorder != nil {
		t.amend()
		t.launchPreordered()
		return
	}
	offers := t.offer()
	if t.leader == t.self {
		t.fillHoles()
	}
	t.amend()
	switch {
	case offers, t.leader == 0:
	case t.leader == t.self:
		t.propose()
		t.hasten()
	default:
		t.forward()
	}
	t.checkpointIfDue()
}

// leaderChanged makes everything that waits go to the new leader, or into proposals if that is this
// process. A process that no longer leads ends its proposals.
func (t *TOB) leaderChanged() {
	t.cancelForwards()
	t.amending.wanted, t.amending.asked = nil, false
	if t.leader != t.self {
		t.stopProposals()
	}
	t.pool.rewindAll()
}

// Receive takes a message of this part. If it returns false, the message is rejected, and comes again
// later.
func (t *TOB) Receive(from process.ID, m Message) (accepted bool) {
	if t.remote != nil {
		t.receiveRemotely(m)
		return true
	}
	if t.Wary != nil {
		return t.receiveWarily(from, m)
	}
	switch m := m.(type) {
	case Forward:
		return t.onForward(m)
	case Decision:
		t.onDecision(m)
	case Pull:
		t.onPull(from, m)
	case Update:
		t.onUpdate(from, m)
	case Amend:
		t.onAmend(m)
	case Farewell:
		t.onFarewell(m)
	case PullBase:
		if !t.Dismiss(from) {
			t.onPullBase(from)
		}
	case Base:
		t.onBase(from, m)
	}
	return true
}

// Restarted hears that p runs as a new incarnation. A leader that restarted has forgotten what was
// forwarded to it.
func (t *TOB) Restarted(p process.ID) {
	if p == t.leader {
		t.cancelForwards()
		t.pool.rewindAll()
	}
}

// Progress is what heartbeats tell the other processes.
func (t *TOB) Progress() omega.Progress {
	t.highest = max(t.highest, t.Consensus.Highest())
	if t.remote != nil { // It has delivered nothing, so no process pulls from it.
		return omega.Progress{Highest: uint64(t.highest), Stable: uint64(t.released())}
	}
	p := omega.Progress{Next: uint64(t.next), Highest: uint64(t.highest), Stable: uint64(t.checkpoint.stable)}
	if t.checkpoint.stable < t.checkpoint.base && t.newcomer() {
		p.Next = p.Stable // A crash would take its table, so the leader must not make it a member yet.
	}
	return p
}

// Next is nextBatch: the first instance that is not delivered here.
func (t *TOB) Next() register.Instance { return t.next }

// Delivered is how many messages were delivered here since construction.
func (t *TOB) Delivered() uint64 { return t.delivered.Value }

// Malformed is how many decided values were no batch, since construction. Each has counted as a no-op. No
// correct process proposes such a value.
func (t *TOB) Malformed() uint64 { return t.malformed.Value }

// Waiting is how many messages this process has broadcast that are not delivered yet.
func (t *TOB) Waiting() int { return t.pool.own.messages }
