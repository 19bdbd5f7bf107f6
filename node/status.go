package node

import (
	"cmp"
	"context"
	"time"

	"paxon/internal/deep"
	"paxon/node/disks"
	"paxon/node/internal/host"
	"paxon/node/internal/order"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Status is what a process knows about itself and the others.
type Status struct {
	Cluster     string
	Process     process.ID
	Variant     string
	Incarnation process.Incarnation
	// Address is where the others reach this process, by its own configuration.
	Address string
	// Leader is 0 if this process knows none. Epoch is the leader's incarnation, as Ω counts it.
	Leader process.ID
	Epoch  process.Incarnation
	// LastChange is why the leader before Leader leads no more. It is zero while the first one leads.
	LastChange LeaderChange
	// FirstBatch is the oldest instance that is kept, and NextBatch the first that is not delivered.
	FirstBatch, NextBatch register.Instance
	// Delivered counts the messages delivered since the start.
	Delivered uint64
	// Pending counts the messages broadcast at this process that are not delivered yet.
	Pending int
	// Clients counts the senders in the table of clients, whose size is Configuration.Limits.Clients.
	Clients int
	// Healthy says that the disk makes progress.
	Healthy bool
	// Damaged is that of Node.Damaged.
	Damaged []Damage
	// HeldBytes is how much of the history is kept beyond Config.RetainBytes. It is kept for the process
	// HeldFor, which has not delivered it durably.
	HeldBytes int64
	HeldFor   process.ID
	// CatchingUp says that this process takes no part in new instances yet (tob.Behind).
	CatchingUp bool
	// RestsFor are the voters for which this process, as the leader, slows writes down so that they catch up.
	RestsFor []process.ID
	// LeftBehind is above 0 if this process cannot catch up from the peers that it hears. It is then the
	// oldest instance that the others keep, which is beyond NextBatch.
	LeftBehind register.Instance
	// Configuration is the newest that this process has delivered.
	Configuration tob.Configuration
	// Peers are its other processes, by id.
	Peers   []Peer
	Links   link.Stats
	Storage storage.Stats
	// Disks are the shared disks or the segments, in the order of the configuration.
	Disks  []disks.Status
	Uptime time.Duration
	// Directories names the directory of this process, and of each one that it has ever talked to.
	Directories map[process.ID]string
	// Byzantine is nil unless the variant has liars.
	Byzantine *ByzantineStatus

	// These are reasons against readiness. The first precedes all others, and the other two follow.
	outvoted, voteless, stalled error
}

// Peer is what a process knows about another one.
type Peer struct {
	ID process.ID
	// Address is where the peer has answered, or else where it is dialled first.
	Address string
	// Next is the peer's NextBatch in its last heartbeat, 0 before the first.
	Next register.Instance
	// Silence is the time since that heartbeat, or since the start of this process if none has come.
	Silence time.Duration
	// Epoch is the peer's incarnation, as Ω counts it: how often the peer has recovered.
	Epoch process.Incarnation
	// Kept counts the messages that are kept to be sent again, until the peer acknowledges them.
	Kept int
	// Same has instances in which the peer is known to have delivered the same as this process. Differs is
	// the first interval in which it has not. Both are zero for a peer of a build that does not compare.
	Same, Differs Interval
	// OtherConfiguration says that the peer has another configuration. Differs is then not zero.
	OtherConfiguration bool
	link.PeerStats
}

// Interval is the instances from its field First to its field Last, both included. The zero Interval has
// none.
type Interval = order.Interval

// Status returns the present state. The error is ctx's, ErrClosed or the failure of the process.
func (n *Node) Status(ctx context.Context) (Status, error) {
	s, err := host.Ask(ctx, n.host, n.status)
	return deep.Copy(s), err
}

// status runs on the loop.
func (n *Node) status() Status {
	first, next := n.host.Storage.History.Bounds()
	s := Status{
		Cluster: n.config.Cluster, Process: n.config.Process, Variant: n.config.Variant,
		Incarnation: n.host.Storage.Incarnation(), Leader: n.loop.leader, Epoch: n.loop.leaderIncarnation(),
		FirstBatch: n.Restores().Shown(first), NextBatch: next, LastChange: n.loop.change,
		Delivered: n.loop.parts.TOB().Delivered(), Pending: n.loop.parts.TOB().Waiting(),
		Clients: n.loop.parts.TOB().Clients(),
		Healthy: n.loop.Store.Healthy(),
		Links:   n.host.Links.Stats(), Storage: n.host.Storage.Stats(), Uptime: time.Since(n.begun),
		Configuration: n.roster.configurations.Latest(), Damaged: n.Damaged(), Directories: n.Directories(),
	}
	s.Address = n.config.own(s.Configuration.Home(n.id).Address)
	s.HeldBytes, s.HeldFor = n.loop.retention.Held()
	s.CatchingUp = n.loop.parts.TOB().Pace(n.id) == tob.Behind
	s.RestsFor = n.loop.parts.TOB().RestsFor()
	s.LeftBehind, _ = n.loop.behind.find(n.loop.parts.TOB())
	s.voteless, s.stalled = n.demoted(), n.loop.progress.stalled()
	for _, a := range n.attachments {
		a.status(&s)
	}
	s.outvoted = cmp.Or(n.mayVote(), s.outvoted)
	for _, id := range n.peers() {
		heard := n.loop.heard[id]
		same, differs, other := n.loop.order.With(id)
		s.Peers = append(s.Peers, Peer{
			ID: id, Address: cmp.Or(s.Links.Peers[id].Answered, n.roster.book[id]), Next: heard.next,
			Silence: time.Since(cmp.Or(heard.at, n.begun)),
			Epoch:   n.loop.parts.Epoch(id), Kept: n.loop.parts.Kept(id), PeerStats: s.Links.Peers[id],
			Same: same, Differs: differs, OtherConfiguration: other,
		})
	}
	return s
}
