package replica

import (
	"slices"
	"time"

	"paxon/internal/report"
	"paxon/machine/state"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Worker runs the state.Applier and the state.Files of a process beside the event loop. No method blocks.
// Each done runs later, on the event loop. A failure that done cannot tell ends the process.
type Worker interface {
	// Look calls see at once.
	Look(see func(t *state.Trail))
	// Newest is state.Files.Newest.
	Newest() state.Base
	// Snapshot stores an image of the machine. Done is also called if that has failed, which Newest shows.
	Snapshot(done func())
	// Sync is state.Applier.Sync.
	Sync(done func())
	// Fetch copies an image from a peer. With ok, the image is whole and durable.
	Fetch(from process.ID, b state.Base, done func(ok bool))
	// CancelFetch makes the last Fetch fail soon, unless it has the whole image.
	CancelFetch()
	// Fetched counts the bytes that all fetches have received.
	Fetched() int64
	// Checkpoint is state.CheckpointOf. Without ok, the image was damaged.
	Checkpoint(b state.Base, done func(c tob.Checkpoint, ok bool))
	// Restore is state.Applier.Restore. Done is also called if the image was damaged.
	Restore(b state.Base, done func())
	// Prune removes the images below an instance, except some.
	Prune(below register.Instance, keep []state.Base, done func())
	// Differs tells that the results of other replicas differ.
	Differs(e *DiffersError)
}

// Config has the limits of a Part. They may differ between processes.
type Config struct {
	// ImageBytes is the least history between two snapshots, or between two Syncs of a Durable machine.
	ImageBytes int64
	// RetainBytes is how much of the newest history stays, although an image has it.
	RetainBytes int64
	// Silence is how long the history is kept for a peer that fetches an image, and makes no progress. It
	// is also the longest pause after an image that could not be written.
	Silence time.Duration
	// Floor returns the proposal for an open state.Floor with this number. Only a restored cluster needs it.
	Floor func(highest uint64) uint64
	// ClockIsBehind reports whether that proposal cannot follow from the time. It is set with Floor.
	ClockIsBehind func(highest uint64) bool
	// Version is state.Config.Version.
	Version uint32
	// TermTimeout is how long the holder of a term may fail to work. It counts as at least six intervals.
	TermTimeout time.Duration
	// DigestEvery is the time between two comparisons of digests, 0 for none.
	DigestEvery time.Duration
	// Patience is how long an instance may wait for the applier before the replica is stalled, 0 for ever.
	Patience time.Duration
}

// Part is the part at one process. Times are counted in intervals between heartbeats.
type Part struct {
	net      process.Net[Message]
	clock    process.Clock
	interval time.Duration
	timeout  int // After so long without a REPORT, a peer counts as down.
	silence  int // Config.Silence.
	roles    *seasons.Roles
	tob      *tob.TOB
	config   Config
	worker   Worker // Nil before Start.
	started  func() // Nil once it was called.

	peers     []*peer // The other replicas.
	busy      bool    // An image is being written, fetched, installed or restored.
	syncing   bool
	overdue   past // The front, for Config.Patience.
	pause     pause
	trials    trials
	source    source
	transfer  transfer
	keeping   keeping
	stances   stances
	office    office
	digests   digests
	clocks    clocks
	byzantine *byzantine // Nil unless the variant has liars.
}

// peer is the knowledge about another replica.
type peer struct {
	id     process.ID
	report Report
	up     int // For so long it counts as up.
	stuck  int // For so long it has applied nothing, although it could.
	loan   loan
	sums   comparison
	clock  answer
	build  build
	// lacks is the instance that it must reach, if it has asked for an image that was not here. Unlike the
	// loan, it outlasts a failure to write that image. It is 0 once the peer has got there in any way.
	lacks register.Instance
	// reaches is the instance that its state and history reach in this incarnation, 0 if that is unknown.
	reaches register.Instance
	stance  Stance // The last one.
	fresh   int    // For so long it counts.
	// otherState says that the last two digests that could be compared were different.
	otherState bool

	// Only a variant with liars needs these.
	vouched  []state.Proof // The last VOUCH.
	term     term          // Of the loan.
	compared bool          // A COMPARE was answered in this interval.
}

// With adds the part to a variant. Built is called once the broadcast of an incarnation is constructed.
func With(v seasons.Variant, built func(h seasons.Host, p *Part)) seasons.Variant {
	messages := []Message{Report{}, Want{}, Base{}, Compare{}, Sums{}}
	if v.Liars != nil {
		messages = append(messages, Vouch{}, Renew{})
	}
	messages = append(messages, Clock{}, Stance{})
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "machine", Messages: messages,
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			p, o := seasons.Meet[Part](h), h.Options.Omega
			p.net, p.clock, p.interval, p.timeout = net, h.Clock, o.Interval, int(o.Timeout/o.Interval)+1
			p.roles, p.stances.incarnation = h.Roles, h.Incarnation
			if h.Roles.Keeps(net.Self()) {
				report.Of(h).Machine = reporter{p}
			}
			p.enrol()
			h.Configurations.Subscribe(p.enrol)
			return p
		},
	})
	detect, broadcast := v.Omega, v.Broadcast
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Lags = seasons.Meet[Part](h).lags
		return detect(h, net, c, hooks)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p := seasons.Meet[Part](h)
		parts.Images = true
		parts.Editing.HasState = p.hasState
		p.tob = broadcast(h, parts)
		built(h, p)
		return p.tob
	}
	return v
}

// enrol makes the peers those of the newest configuration.
func (p *Part) enrol() {
	replicas := p.roles.KeepersOf(p.net.All())
	p.peers = slices.DeleteFunc(p.peers, func(q *peer) bool { return !slices.Contains(replicas, q.id) })
	for _, id := range replicas {
		p.meet(id)
	}
}

// meet makes a replica a peer. It may belong to a configuration that only an image can bring here.
func (p *Part) meet(id process.ID) {
	if id != p.net.Self() && p.roles.Keeps(id) && p.peer(id) == nil {
		p.peers = append(p.peers, &peer{id: id})
	}
}

// TOB is the broadcast of the process.
func (p *Part) TOB() *tob.TOB { return p.tob }

// Start begins the work at a process that keeps a history, after state.Recover. Started is called, perhaps at
// once, when the broadcast has reached the newest image. The process must broadcast nothing before.
//
// A variant with liars needs StartWarily.
func (p *Part) Start(c Config, w Worker, started func()) {
	if p.tob.Wary != nil {
		panic("replica: Start with a variant that has liars: expected StartWarily")
	}
	p.start(c, w, started)
}

func (p *Part) start(c Config, w Worker, started func()) {
	p.config, p.worker, p.started, p.silence = c, w, started, int(c.Silence/p.interval)+1
	if v := p.view(); c.RetainBytes > 0 {
		p.measure(window{}, size{next: v.first}, size{min(v.applied.Next, v.next), v.applied.Bytes})
	}
	p.tick()
}

func (p *Part) tick() {
	if c, ok := p.clock.(interface{ Beside(time.Duration, func()) }); ok {
		c.Beside(p.interval, p.tick) // A real host lets the reports ride with the heartbeats.
	} else {
		p.clock.After(p.interval, p.tick)
	}
	p.pause.age()
	p.trials.pause.age()
	for _, q := range p.peers {
		q.up = max(q.up-1, 0)
		if q.report.Applied < q.report.Next {
			q.stuck = min(q.stuck+1, p.silence)
		}
		if q.loan.age(); p.byzantine != nil {
			p.ageWarily(q, p.view())
		}
		p.compare(q)
	}
	p.step()
	v := p.view()
	p.tryIfDue(v)
	if p.config.Patience > 0 {
		p.overdue.note(p.front(v), int(p.config.Patience/p.interval)+1)
	}
	if p.byzantine != nil {
		p.tickWarily(v)
	} else {
		p.watchTransfer(v)
		p.want(v)
	}
	p.sendAll(Report{
		v.first, v.reach(), v.applied.Next, v.applied.Entries, uint32(v.applied.Sum), p.worker.Fetched(),
	})
	p.tickStance(v)
	p.tickClocks()
}

func (p *Part) sendAll(m Message) {
	for _, q := range p.peers {
		p.net.Send(q.id, m)
	}
}

// view is the state that decisions follow from.
type view struct {
	first, next register.Instance // The bounds of the history.
	applied     state.Progress
	image       state.Base // The newest.
	stuck       bool       // The applier waits for a batch that cannot be read.
}

func (p *Part) view() (v view) {
	v.first, v.next = p.tob.History.Bounds()
	v.image = p.worker.Newest()
	p.worker.Look(func(t *state.Trail) { v.applied = t.Progress })
	return p.readable(v)
}

// stranded reports whether the history lacks the instance that the applier needs next.
func (v view) stranded() bool { return v.applied.Next < v.first }

// step begins the work that is due.
func (p *Part) step() {
	v := p.view()
	switch goesOn := !v.stranded() && (!v.stuck || v.image.Next <= v.applied.Next); {
	case p.busy:
	case v.image.Next > v.next:
		p.install(v.image)
	case goesOn && p.byzantine != nil:
		p.snapshotAtCut(v)
	case goesOn:
		p.snapshotIfDue(v)
	case v.image.Next >= v.first && !p.syncing:
		p.busy, p.keeping.saved = true, v.applied.Bytes
		p.worker.Restore(v.image, p.idle)
	}
	if p.byzantine != nil {
		p.vouch(v)
	}
	if !v.stranded() {
		p.syncIfDue(v)
		p.truncate(v)
	}
	p.prune(v)
	if started := p.started; started != nil && v.image.Next <= v.next {
		p.started = nil
		started()
	}
}

// idle ends the work on an image.
func (p *Part) idle() {
	p.busy = false
	p.step()
}

// Receive takes a message of this part.
func (p *Part) Receive(from process.ID, m Message) (accepted bool) {
	if p.tob.Dismiss(from) {
		return true
	}
	if r, ok := m.(Report); ok && r.Next > p.tob.Next() {
		p.meet(from)
	}
	q := p.peer(from)
	if c, ok := m.(Clock); ok && q != nil {
		p.onClock(q, c)
		return true
	}
	if q == nil || p.worker == nil {
		return true
	}
	if s, ok := m.(Stance); ok {
		p.onStance(q, s)
		return true
	}
	if p.byzantine != nil {
		p.receiveWarily(q, m)
		return true
	}
	switch m := m.(type) {
	case Report:
		p.onReport(q, m)
	case Want:
		p.onWant(q, m)
	case Base:
		p.onBase(q, m)
	case Compare:
		p.onCompare(q, m)
	case Sums:
		p.onSums(q, m)
	}
	return true
}

func (p *Part) onReport(q *peer, m Report) {
	if m.Applied != q.report.Applied || m.Applied >= m.Next {
		q.stuck = 0
	}
	q.loan.extend(q.report, m, p.silence)
	if min(m.Applied, m.Next) >= q.lacks {
		q.lacks = 0
	}
	q.report, q.up = m, p.timeout
	q.sums.offer(m)
	p.noteState(q, m)
}

// Restarted forgets the sums of a peer, which may have another state now, or none. It may also run
// another build.
func (p *Part) Restarted(id process.ID) {
	if q := p.peer(id); q != nil {
		p.askAnew(q)
		q.sums, q.reaches, q.fresh, q.stance.Digest = comparison{}, 0, 0, state.Digest{}
	}
}

func (p *Part) peer(id process.ID) *peer {
	if i := slices.IndexFunc(p.peers, func(q *peer) bool { return q.id == id }); i >= 0 {
		return p.peers[i]
	}
	return nil
}
