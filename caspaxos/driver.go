package caspaxos

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// The driver leads the cluster from one configuration to the next (§2.3). It is a state machine. Its phases
// are explained at MembershipPhase; the words at the arrows are functions below.
//
//	Idle ◀───────────────────────────────────────────┐
//	  │ begin                                        │ end, if nothing is left to do
//	  ▼                                              │
//	Reading ── install ──▶ Installing ── onInForce ──┼──▶ Copying or Scanning, if the next
//	  ▲                                              │    configuration needs it
//	  │ begin                                        │ decide         │ decide
//	  └─────────────────── Deciding ◀────────────────┴────────────────┘
//
// Two things can happen in any phase but Idle (see configured). A newer configuration from another process
// leads back to Reading. One in which this process does not propose leads to Idle. A register that cannot be
// read leads to Idle as well.
//
// Any proposer can drive, and several may do so at once. The configurations are the states of one register,
// so each epoch has one configuration, whichever process proposes it. The newest one says what must be done
// next. So another process can go on at any point, and every step may be done twice.

// MembershipPhase says what a process does at the moment for a change of membership. It has nothing to do
// with the two phases of Paxos, which are called prepare and accept here.
type MembershipPhase int

// The phases, in the order in which a change goes through them.
const (
	// PhaseIdle: this process drives no change. Another one may.
	PhaseIdle MembershipPhase = iota
	// PhaseReading: it reads the configuration that was decided last.
	PhaseReading
	// PhaseInstalling: it sends that configuration to all processes that it concerns, until it is in force.
	// See onInstalled.
	PhaseInstalling
	// PhaseCopying: learners copy the registers of a prepare quorum, to become acceptors (§2.3.3).
	PhaseCopying
	// PhaseScanning: it rewrites every key by x → x, which brings all values to the accept quorums of this
	// configuration (§2.3.1).
	PhaseScanning
	// PhaseDeciding: it proposes the next configuration. Whichever is decided, it is read next.
	PhaseDeciding
)

// String is the phase in one word, as operators see it.
func (p MembershipPhase) String() string {
	names := [...]string{"idle", "reading", "installing", "copying", "scanning", "deciding"}
	if p >= 0 && int(p) < len(names) {
		return names[p]
	}
	return fmt.Sprintf("phase %d", int(p))
}

// MembershipPhase is the phase of the change of membership that this process drives.
func (p *CASPaxos) MembershipPhase() MembershipPhase { return p.driver.phase }

// driver is what a process keeps to change the membership.
type driver struct {
	part       *CASPaxos
	phase      MembershipPhase
	generation uint64 // Counts the runs: see run.
	now        Configuration

	pendingEdit      *pendingEdit   // nil if there is none.
	waitingForEdit   []func(Status) // Callers whose edit was decided. They wait until it is in force,
	waitingForTarget []func(Status) // or until its target is reached.

	inForceEpoch uint64 // The newest epoch that is known here to be in force.
	highest      uint64 // The highest number of a round promised in the epoch before, as far as told.
	installed    *poll  // Who has the configuration. It goes on in later phases, for those that are slow.
	copied       *poll  // Which learners have copied everything.
	scan         scan
	quiet        int  // For how many ticks no other process has been heard to drive.
	triesDisk    bool // The fsync of takeOver has not ended.
}

// run is one pass through the phases, from Reading on. It is part of the clients of all operations that the
// driver begins. Those cannot be cancelled: after the run was stopped they still end, and are then ignored.
type run struct {
	*driver
	generation uint64
}

func (d *driver) run() run { return run{d, d.generation} }

// stopped reports whether the driver has given up this run.
func (r run) stopped() bool { return r.driver.generation != r.generation }

// quietTicks is how many ticks a process leaves an unfinished change to others of which it hears nothing.
const quietTicks = 3

// start makes the driver tick, every one to two times Limits.Collect.
func (d *driver) start() {
	p := d.part
	every := p.parts.Limits.Collect
	p.parts.Clock.After(every+time.Duration(p.parts.Rand.Int64N(int64(every))), func() {
		d.tick()
		d.start()
	})
}

// tick tells the other proposers that this process drives, or takes over a change that no process drives.
//
// A process that does not propose asks for newer configurations. A driver sends each one to all members, but
// does not wait for new proposers, which may miss it. All processes are asked: one that has removed itself
// may be the only one that knows the newest.
func (d *driver) tick() {
	p := d.part
	switch {
	case d.phase != PhaseIdle:
		for _, q := range without(d.now.Proposers, p.self) {
			p.parts.Net.Send(q, Install{d.now})
		}
	case d.unfinished() && p.proposes():
		d.quiet++
		if d.abandoned() && !d.triesDisk {
			d.takeOver()
		}
	case !p.proposes():
		for _, q := range without(p.parts.Net.All(), p.self) {
			p.parts.Net.Send(q, Behind{p.standing.Configuration.Epoch})
		}
	}
}

// abandoned reports whether this process could go on with a change that no process is heard to drive.
func (d *driver) abandoned() bool {
	return d.phase == PhaseIdle && d.unfinished() && d.part.proposes() && d.quiet > quietTicks
}

// takeOver begins a run after an fsync, if the change is still abandoned then. A process whose disk hangs
// could stall the change, and the others would hear it drive, and leave the change to it.
func (d *driver) takeOver() {
	d.triesDisk = true
	d.part.store(func() {
		d.triesDisk = false
		if d.abandoned() {
			d.begin()
		}
	})
}

func (d *driver) unfinished() bool {
	c := &d.part.standing.Configuration
	return d.pendingEdit != nil || len(c.Target) > 0 || !c.Valid
}

// configured hears that this process has taken over another configuration.
func (d *driver) configured() {
	switch {
	case d.phase == PhaseIdle:
	case !d.part.proposes():
		d.end(NotMember)
	case d.part.standing.Configuration.Epoch > d.now.Epoch:
		d.begin()
	}
}

// begin begins a run: it reads the configuration that was decided last.
func (d *driver) begin() {
	d.stop()
	d.phase = PhaseReading
	d.part.change(configurationKey, Read{}, false, firstRead{d.run()})
}

// firstRead is the client of the read that a run begins with.
type firstRead struct{ run }

func (d firstRead) ended(o Outcome) {
	if d.stopped() {
		return
	}
	c, status := d.decoded(o)
	if status != Done {
		d.end(status)
		return
	}
	d.now, d.phase = c, PhaseInstalling
	d.part.adopt(c, nil)
	if !d.stopped() { // Otherwise another run has begun, or this process does not propose any more.
		d.install()
	}
}

// decoded is the configuration that the register holds.
func (d *driver) decoded(o Outcome) (Configuration, Status) {
	if o.Status != Done || !o.State.Exists {
		return d.part.parts.Initial, o.Status
	}
	c, err := decodeConfiguration(o.State.Value)
	if err != nil {
		return c, Unreadable
	}
	return c, Done
}

// install sends the configuration to all processes of this epoch and the one before, if it is not known to
// be in force.
func (d *driver) install() {
	if d.inForceEpoch == d.now.Epoch {
		d.onInForce()
		return
	}
	d.highest = 0
	former := union(d.now.FormerPrepare.Members(), d.now.FormerAccept.Members())
	d.installed = ask(d.part.parts.Net, union(d.now.Members(), former), Install{d.now})
}

// onInstalled hears that a process has the configuration. The configuration is in force once the processes
// that have it contain quorums of both phases, and block all quorums of the epoch before. Then no operation
// can complete in that epoch any more.
//
// Whichever quorum has promised a round in the epoch before, one of its processes is among them, and tells
// the round. The next configuration begins above (Configuration.Floor), because its quorums need not meet
// that one.
func (d *driver) onInstalled(from process.ID, m Installed) {
	if d.installed == nil || m.Epoch != d.now.Epoch || !d.installed.answer(from) ||
		d.inForceEpoch == d.now.Epoch {
		return
	}
	d.highest = max(d.highest, m.Highest)
	have := d.installed.answered
	if d.now.FormerPrepare.Blocks(have) && d.now.FormerAccept.Blocks(have) &&
		d.now.Prepare.Enough(have) && d.now.Accept.Enough(have) {
		d.inForceEpoch = d.now.Epoch
		d.onInForce()
	}
}

// onInForce goes on from a configuration that is in force: with the pending edit, or else towards the
// target.
func (d *driver) onInForce() {
	committed := d.waitingForEdit
	d.waitingForEdit = nil
	callers, status := d.applyEdit()
	if status != Pending {
		d.advance()
	}
	tell(committed, Done) // Last, because callers may ask for the next edit at once.
	tell(callers, status)
}

// applyEdit proposes what the pending edit makes of the configuration, and returns Pending. An edit that
// changes nothing, or is refused, is not pending any more: applyEdit returns its callers, and the status
// for them.
func (d *driver) applyEdit() (callers []func(Status), status Status) {
	a := d.pendingEdit
	if a == nil {
		return nil, Done
	}
	next, status := a.edit.on(d.now)
	switch {
	case status == Pending:
		a.proposed = true
		d.decide(next, a)
		return nil, Pending
	case status == Done && len(a.edit.Target) > 0: // The cluster is on its way to that target.
		d.editCommitted()
		return nil, Done
	}
	d.pendingEdit = nil
	return slices.Concat(a.callers, a.later), status
}

// editCommitted makes the callers of the pending edit wait for the configuration that has it. The edit
// stays pending for callers that have asked since it was proposed.
func (d *driver) editCommitted() {
	a := d.pendingEdit
	if len(a.edit.Target) > 0 {
		d.waitingForTarget = append(d.waitingForTarget, a.callers...)
	} else {
		d.waitingForEdit = append(d.waitingForEdit, a.callers...)
	}
	if a.later == nil {
		d.pendingEdit = nil
		return
	}
	d.pendingEdit = &pendingEdit{edit: a.edit, callers: a.later}
}

// readForEdit looks whether an edit that was asked for in the middle of a run can be applied to the
// configuration of the run. If so, the run goes on: it may have scanned most keys.
func (d *driver) readForEdit() {
	d.part.change(configurationKey, Read{}, false, laterRead{d.run()})
}

// laterRead is the client of that read.
type laterRead struct{ run }

func (d laterRead) ended(o Outcome) {
	if d.stopped() {
		return
	}
	c, status := d.decoded(o)
	switch {
	case status != Done:
		d.end(status)
	case c.Epoch != d.now.Epoch:
		d.begin()
	default:
		callers, status := d.applyEdit()
		tell(callers, status)
	}
}

// advance does what the next configuration needs, or ends the run if there is none.
func (d *driver) advance() {
	next, need, done := d.part.parts.Next(d.now)
	switch {
	case done:
		d.end(Done)
	case need == NeedReplica && !(d.part.parts.Limits.Rescan && !d.now.Valid):
		d.phase = PhaseCopying
		var learners []process.ID
		for _, l := range d.now.Learners {
			learners = append(learners, l.Process)
		}
		d.copied = ask(d.part.parts.Net, learners, Catch{d.now.Epoch})
	case need == NeedNothing:
		d.decide(next, nil)
	default:
		d.phase = PhaseScanning
		d.scanFrom(first())
	}
}

// onCaught hears that a learner has copied the registers of a prepare quorum.
func (d *driver) onCaught(from process.ID, m Caught) {
	if d.copied == nil || m.Epoch != d.now.Epoch || !d.copied.answer(from) || !d.copied.complete() {
		return
	}
	d.decideNext()
}

// decideNext proposes the configuration that follows by the plan, whose need is met.
func (d *driver) decideNext() {
	next, _, _ := d.part.parts.Next(d.now)
	d.decide(next, nil)
}

// decide proposes the next configuration, made by an edit, or by the plan if that is nil.
func (d *driver) decide(next Configuration, by *pendingEdit) {
	d.phase = PhaseDeciding
	next.Floor = max(next.Floor, d.highest)
	next.Newcomers = next.newcomersAfter(d.now)
	to := &replacement{d.run(), d.now.Epoch, next, by}
	d.part.change(configurationKey, to, false, to)
}

// replacement is the change from the configuration of an epoch to the next one, and its client.
type replacement struct {
	run
	from uint64
	next Configuration
	by   *pendingEdit // nil for the plan.
}

// Apply is x → if x = (from, *) then next else x.
func (r *replacement) Apply(s State) Next {
	c, status := r.decoded(Outcome{Status: Done, State: s})
	if status != Done || c.Epoch != r.from {
		return Next{}
	}
	return Next{Changes: true, Exists: true, Value: r.next.encode(), Result: true}
}

// ended begins the next run. An edit that was made is noted also if this run was stopped. Otherwise it
// would be applied again, to what other processes have made of it.
func (r *replacement) ended(o Outcome) {
	decided := o.Result == true // Otherwise another process has decided something else.
	if decided && r.by != nil && r.pendingEdit != nil && r.by.edit.equal(r.pendingEdit.edit) {
		r.editCommitted()
	}
	switch {
	case r.stopped():
	case r.by != nil && o.Status == NotMember: // The edit may have been made and undone, so it is given up.
		r.end(NotMember)
	default:
		r.begin()
	}
}

// stop gives up the run, if there is one.
func (d *driver) stop() {
	d.generation++
	d.installed.end()
	d.copied.end()
	d.installed, d.copied = nil, nil
	d.scan.stop()
}

// end gives up the run, and tells all callers.
func (d *driver) end(status Status) {
	d.stop()
	callers := slices.Concat(d.waitingForTarget, d.waitingForEdit)
	if d.pendingEdit != nil {
		callers = append(callers, slices.Concat(d.pendingEdit.callers, d.pendingEdit.later)...)
	}
	d.phase, d.pendingEdit, d.waitingForEdit, d.waitingForTarget = PhaseIdle, nil, nil, nil
	tell(callers, status)
}

// restarted asks a process again that may have crashed before it answered.
func (d *driver) restarted(q process.ID) {
	d.installed.restarted(q)
	d.copied.restarted(q)
}
