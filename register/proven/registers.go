package proven

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Config configures the registers of one incarnation.
type Config struct {
	Rules
	Signer      process.Signer
	Incarnation process.Incarnation
	// Window is W, the instances that a leader has in flight. A process signs a STABLE every 2W instances. It
	// votes up to 8W instances beyond its checkpoint.
	Window uint64

	Copies   process.Disk[Copy] // By instance.
	Standing process.Disk[Standing]
	// Force calls done once all instances that were settled before the call are delivered durably.
	Force func(done func())

	// Vouch is the digest of a value that may be decided, and empty for any other.
	Vouch func(v register.Value) Digest
	// Digest is Vouch for this process's own values, which need no check.
	Digest func(v register.Value) Digest

	// Decided is called with each decision that this process learns, maybe more than once.
	Decided func(l register.Instance, k register.Round, v register.Value)
	// Entered is called when View has changed.
	Entered func()
	// Pipe is retransmit.Links.Pipe, so that no message is repeated while it waits in a link. It may be nil.
	Pipe    func(to process.ID) *retransmit.Pipe
	Witness process.Witness
}

// Standing is the durable state that belongs to no instance. Its slices never change.
type Standing struct {
	View       process.View
	Checkpoint Checkpoint
	Openings   []Opening  // That of the view, once it is open, and those that votes need.
	Evidence   []Evidence // At most one against each process.
}

// Registers is the registers of all instances at one process.
type Registers struct {
	Config
	net  process.Net[Message]
	self process.ID
	all  []process.ID

	standing Standing
	entering bool // The view is not durable yet.
	resigned bool // The view is this process's own, and an earlier incarnation may have proposed in it.

	next  register.Instance // All instances below are settled.
	floor register.Instance // The instances below have no slots. It never decreases, not even in a crash.
	slots map[register.Instance]*slot
	begun register.Instance // The highest instance with a proposal of this view.
	early []Accept          // The proposals of this view and the next that wait for their OPEN.

	operations map[register.Instance]*operation
	resuming   bool // A RESUME is in flight.

	peers   []peer   // As all.
	opening *opening // The NEWVIEW of this process, while it collects signatures.
	forcing bool     // Config.Force is in flight.
}

// peer is the latest that a member has told. This process is among them.
type peer struct {
	stable Stable
	report *report
	status Status
	fresh  bool              // The status has come since the last Tick.
	before register.Instance // Status.Next as of the last Tick.
	// The proposals up to marked precede the mark of the pipe to the peer.
	mark   uint64
	marked register.Instance
	// repeated is the mark of that pipe behind the last repetition.
	repeated uint64
}

// New makes the registers of a process from its storage. It sends nothing.
func New(net process.Net[Message], c Config) *Registers {
	r := &Registers{
		Config: c, net: net, self: net.Self(), all: net.All(), standing: Standing{View: 1}, next: 1,
		slots: map[register.Instance]*slot{}, operations: map[register.Instance]*operation{},
		peers: make([]peer, len(net.All())),
	}
	c.Standing.Stored(func(_ uint64, s Standing) bool {
		r.standing = s
		return false
	})
	r.floor = r.standing.Checkpoint.Next()
	r.resigned = c.Incarnation > 1 && r.leader() == r.self
	c.Copies.Stored(func(key uint64, stored Copy) bool {
		if s := r.slot(register.Instance(key)); s != nil {
			if s.Copy = stored; s.Accept.View == r.View() {
				r.begun = register.Instance(key)
			}
		}
		return true
	})
	return r
}

// View is the view that this process is in.
func (r *Registers) View() process.View { return r.standing.View }

func (r *Registers) leader() process.ID { return r.View().Leader(r.all) }

// Resigned reports that this process must not propose in its own view, because it has restarted since the
// view began. A second value for an instance would convict it.
func (r *Registers) Resigned() bool { return r.resigned }

func (r *Registers) leads() bool { return r.leader() == r.self && !r.resigned && !r.entering }

// Open reports whether the read of the view is complete, so that its leader can propose.
func (r *Registers) Open() bool {
	_, open := openingOf(r.View(), r.standing.Openings)
	return open
}

// Begun is the highest instance that this process has delivered, or has a proposal of this view for.
func (r *Registers) Begun() register.Instance { return max(r.begun, r.next-1) }

// Deliver takes a message of this part.
func (r *Registers) Deliver(from process.ID, m Message) {
	i, member := slices.BinarySearch(r.all, from)
	if !member {
		return
	}
	switch m := m.(type) {
	case Accept:
		r.onAccept(from, m)
	case Verify:
		r.onVerify(i, m)
	case Accepted:
		r.onAccepted(i, m)
	case ViewChange:
		r.onViewChange(i, m)
	case Fetch:
		r.onFetch(from, m)
	case Fetched:
		r.onFetched(i, m)
	case NewView:
		r.onNewView(from, m)
	case Countersign:
		r.onCountersign(from, m)
	case Open:
		r.onOpen(from, m)
	case Stable:
		r.onStable(i, m)
	case Evidence:
		r.onEvidence(m)
	case Status:
		r.onStatus(i, m)
	case Resume:
		if from == r.self {
			r.resuming = false
			r.resume()
		}
	}
}

// own is this process among the peers.
func (r *Registers) own() *peer { return &r.peers[slices.Index(r.all, r.self)] }

func (r *Registers) sendAll(m Message) {
	for _, p := range r.all {
		r.net.Send(p, m)
	}
}

func (r *Registers) sendOthers(m Message) {
	for _, p := range r.all {
		if p != r.self {
			r.net.Send(p, m)
		}
	}
}

// storeStanding drops the openings that nothing needs, and puts the rest.
func (r *Registers) storeStanding(done func()) {
	votes := r.votes()
	r.standing.Openings = slices.DeleteFunc(slices.Clone(r.standing.Openings), func(o Opening) bool {
		return o.View != r.View() && !r.needs(votes, o)
	})
	r.Standing.Put(0, r.standing, done)
}
