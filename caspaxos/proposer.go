package caspaxos

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// configurationKey is the key of the register that holds the configuration of the cluster. Clients cannot
// use it.
const configurationKey = "\x00paxon\x00configuration"

// cache is what a proposer knows of a register without asking (§2.2.1). It has the state that it has
// written last, and the round number that a prepare quorum has promised it. So the next change
// needs only an accept.
type cache struct {
	// number is the highest number of a round that this process has used here, or that has beaten one of
	// its rounds; 0 for none. It is kept also while the cache is not valid.
	number     uint64
	valid      bool
	epoch, age uint64 // The cache is valid in this configuration, and at this age of the proposer.
	state      State
}

// holds reports whether the next change may begin with an accept.
func (k *cache) holds(now *Standing) bool {
	return k.valid && k.epoch == now.Configuration.Epoch && k.age == now.Age
}

// Cached is the state on which the next change of a key at this process would build without a prepare. It
// returns false if that change would begin with a prepare. It changes nothing, and is for tools that show the
// protocol: another process may have replaced the state. The caller must not modify its value.
func (p *CASPaxos) Cached(key string) (State, bool) {
	c := p.table.find(key)
	if c == nil {
		return State{}, false
	}
	twin := *c // Asking an idle cell for its cache wakes it.
	twin.active = new(c.live())
	k := twin.knows(&p.standing)
	if !k.holds(&p.standing) {
		return State{}, false
	}
	return k.state, true
}

// request is a change that waits.
type request struct {
	change     Change
	everywhere bool // The accept must reach all acceptors, not only a quorum.
	client     client
}

// client hears how a change ended. The clients of this package are types with fields, not closures, because
// exhaustive search sees only fields.
type client interface{ ended(o Outcome) }

// caller is a client from outside this package.
type caller func(o Outcome)

func (c caller) ended(o Outcome) { c(o) }

// operation is what this process does at one register as a proposer. All changes that wait are applied in
// one round.
type operation struct {
	part       *CASPaxos
	cell       *cell
	running    bool // It counts towards Limits.Keys.
	completing bool // It is telling clients their outcomes, and then goes on by itself.
	requests   []request
	// requestsAtPrepare is how many of the requests were there when the last prepare began.
	requestsAtPrepare int
	attempts          []attempt
	number            uint64
	written           State     // The state in the accept that is in flight,
	outcomes          []Outcome // the outcomes of the first requests once it is acknowledged,
	everywhere        bool      // and whether it must reach all acceptors.
	conflicts         int
	trials            trials
	cancel            func() // Ends the wait after a conflict.
}

// attempt is an accept that this process has sent, and that was not acknowledged. Its changes may take
// effect all the same, so they must not simply be applied again. An example: acceptors A, B and C hold 0.
// Proposer p1 is asked for +1, and p2 for +10.
//
//	p1  sends accept(1) in round 1. It reaches A.
//	p2  prepares round 2 at two acceptors. Then B refuses the accept of p1.
//	      A and B: p2 reads 1, and writes 11. If p1 applied +1 again, it would count twice.
//	      B and C: p2 reads 0, and writes 10. If p1 did not apply +1 again, it would be lost.
//
// So p1 reads the register again. Each state says, for each proposer, in which turn it made the last of its
// changes that are in the state: see mark. The 11 names the turn of p1's attempt, and the 10 does not.
//
// An attempt is kept until a later accept of this process is acknowledged, because one that was not found
// may still be found later. Say p2 crashes after its prepare. Then p1 may read 0 from B and C, which do not
// have the attempt. Later p3 may read 1 from A and B.
type attempt struct {
	turn     process.Incarnation
	outcomes []Outcome // Of the first of the requests.
}

// Change applies a change function to the register of a key, exactly once. If the status is Pending, done
// will be called with the outcome; any other status is final. The caller must not modify the change
// afterwards.
func (p *CASPaxos) Change(key string, c Change, done func(Outcome)) Status {
	status := p.admits(key)
	if status == Pending {
		p.change(key, c, false, caller(done))
	}
	return status
}

// admits is Pending if an operation on a key can begin, or else the reason why not.
func (p *CASPaxos) admits(key string) Status {
	switch {
	case len(key) > p.parts.Limits.Key || key == configurationKey:
		return TooLarge
	case p.pending >= p.parts.Limits.Pending:
		return Full
	case !p.proposes():
		return NotMember
	}
	return Pending
}

// change adds a request to those of a key.
func (p *CASPaxos) change(key string, c Change, everywhere bool, by client) {
	p.pending++
	if p.parts.Shared {
		own := within{key, c}
		key, c, by = sharedKey(key), own, sharing{own, by}
	}
	of := p.table.at(key)
	a := of.wake()
	o := a.op
	if o != nil {
		o.requests = append(o.requests, request{c, everywhere, by})
		if !everywhere {
			o.stopWaitingForAll()
		}
		return
	}
	o = &operation{part: p, cell: of, requests: []request{{c, everywhere, by}}}
	a.op = o
	p.begin(o)
}

// stopWaitingForAll makes an accept that must reach all acceptors wait for a quorum only. Otherwise one
// acceptor that is down could hold up the other changes of the key for ever.
func (o *operation) stopWaitingForAll() {
	if !slices.ContainsFunc(o.requests, everywhere) {
		return
	}
	for i := range o.requests {
		o.requests[i].everywhere = false
	}
	if o.running && o.everywhere {
		o.stop()
		o.prepare()
	}
}

func everywhere(r request) bool { return r.everywhere }

// begin starts an operation, or makes it wait if Limits.Keys are running.
func (p *CASPaxos) begin(o *operation) {
	if p.running >= p.parts.Limits.Keys {
		p.waiting = append(p.waiting, o.cell)
		return
	}
	p.running++
	o.running = true
	if !p.proposes() {
		o.end(NotMember)
		return
	}
	o.propose()
}

// propose begins with a prepare, or with an accept if the cache holds.
func (o *operation) propose() {
	s := &o.part.standing
	if k := o.cell.knows(s); k.holds(s) {
		o.number = k.number
		o.accept(k.state)
		return
	}
	o.prepare()
}

// register is the register of the operation.
func (o *operation) register() register.Register {
	return o.part.arrayOf(o.cell).At(only)
}

// round is a new round with the present number. The turn, in the field Incarnation, makes it new.
func (o *operation) round() register.Round {
	return register.Round{Number: o.number, Process: o.part.self, Incarnation: o.part.turn()}
}

// prepare is the first phase (§2.2).
func (o *operation) prepare() {
	standing := &o.part.standing
	k := o.cell.knows(standing)
	k.valid = false
	k.number = max(k.number, standing.Floor, standing.Configuration.Floor) + 1
	o.number, o.requestsAtPrepare, o.trials.begun = k.number, len(o.requests), o.part.now()
	round := o.round()
	o.register().Read(round, o.prepared)
	o.notify(round, o.claim())
}

// prepared goes on with what a prepare quorum holds.
func (o *operation) prepared(v register.Value, ok bool, higher register.Round) {
	if o.timed(ok); !ok {
		o.conflict(higher)
		return
	}
	if o.mayBuryValue() {
		o.leaveOut()
		return
	}
	s, err := Decode(v)
	if err != nil {
		o.end(Unreadable)
		return
	}
	o.accept(s)
}

// accept applies the changes that wait to the state that was read, and is the second phase.
func (o *operation) accept(s State) {
	round := o.round()
	next, outcomes := o.applyAll(s, round)
	switch {
	case next.Version != s.Version:
		next.marks = s.withMark(mark{o.part.self, round.Incarnation})
		o.attempts = append(o.attempts, attempt{round.Incarnation, outcomes})
	case s.Version == 0 && len(o.attempts) == 0 && !slices.ContainsFunc(o.requests, buries):
		o.endUnwritten(outcomes)
		return
	case s.Version == 0:
		// Another proposer may still find an attempt at some acceptor. A tombstone in a higher round
		// prevents it. A burial needs that tombstone too.
		next.Version = round.Number
	}
	o.write(next, outcomes, round)
}

// applyAll applies all changes that wait, each to what the one before has made. Those that are in the state
// already, by an earlier attempt, are not applied again, and have the outcomes of that attempt.
func (o *operation) applyAll(s State, round register.Round) (next State, outcomes []Outcome) {
	outcomes = o.recovered(s)
	for _, r := range o.requests[len(outcomes):] {
		var out Outcome
		s, out = o.apply(r.change, s, round)
		outcomes = append(outcomes, out)
	}
	return s, outcomes
}

// recovered is the outcomes of the first requests if an attempt with them is part of a state, else nil.
func (o *operation) recovered(s State) []Outcome {
	turn := s.Mark(o.part.self)
	for _, a := range o.attempts {
		if a.turn == turn {
			return slices.Clone(a.outcomes)
		}
	}
	return nil
}

// restoredRounds is a number that only the rounds of a restored cluster reach: its host has set their floor
// to the time in microseconds.
const restoredRounds = 1 << 49

// apply applies one change.
func (o *operation) apply(c Change, s State, round register.Round) (State, Outcome) {
	n := c.Apply(s)
	if !n.Changes {
		return s, Outcome{Status: Done, State: s, Result: n.Result}
	}
	if len(n.Value) > o.part.parts.Limits.Value {
		return s, Outcome{Status: TooLarge, State: s, Result: n.Result}
	}
	version := s.Version + 1
	if s.Version == 0 || round.Number >= restoredRounds {
		// The key may have had versions before it was collected, or in a cluster before a restore. They were
		// below the number of every round now.
		version = max(version, round.Number)
	}
	s = State{Version: version, Exists: n.Exists, marks: s.marks}
	if n.Exists {
		s.Value = n.Value
	} else if len(s.marks) == 0 { // The later changes of this round must see that it is Deleted.
		s.marks = []mark{{o.part.self, round.Incarnation}}
	}
	return s, Outcome{Status: Done, State: s, Result: n.Result}
}

// endUnwritten ends the requests without an accept: a prepare quorum holds nothing, and they leave it so.
// The answer is right for requests from before the prepare. A later one is tried again, because its client
// may have seen a change that was acknowledged since.
func (o *operation) endUnwritten(outcomes []Outcome) {
	o.trials = trials{since: o.part.now()}
	o.complete(outcomes[:o.requestsAtPrepare])
	o.finish()
}

// write sends the accept. The outcomes are those of the requests, in their order.
func (o *operation) write(next State, outcomes []Outcome, round register.Round) {
	o.everywhere = slices.ContainsFunc(o.requests, everywhere)
	for i, r := range o.requests {
		outcomes[i].ballot, outcomes[i].everywhere = round, o.everywhere
		if everywhere(r) { // Its client needs what is in this accept, not the state after an earlier attempt.
			outcomes[i].State = next
		}
	}
	o.written, o.outcomes, o.trials.begun = next, outcomes, o.part.now()
	o.register().Write(round, next.Encode(), o.accepted)
	o.notify(round, nil)
}

// accepted is the end of the second phase.
func (o *operation) accepted(ok bool, higher register.Round) {
	state, outcomes := o.written, o.outcomes
	o.written, o.outcomes = State{}, nil
	if !o.everywhere { // Such an accept waits for the slowest acceptor, and so is no measure of this process.
		o.timed(ok)
	}
	if !ok {
		o.conflict(higher)
		return
	}
	o.cell.wake().used = o.part.now()
	standing := &o.part.standing
	*o.cell.knows(standing) = cache{o.number, true, standing.Configuration.Epoch, standing.Age, state}
	o.conflicts, o.trials, o.attempts, o.everywhere = 0, trials{}, nil, false
	o.complete(outcomes)
	o.finish()
}

// complete tells the first of the requests their outcomes.
func (o *operation) complete(outcomes []Outcome) {
	ended := o.requests[:len(outcomes)]
	o.requests = o.requests[len(outcomes):]
	o.part.pending -= len(outcomes)
	o.completing = true
	for i, r := range ended {
		r.client.ended(outcomes[i])
	}
	o.completing = false
}

// conflict tries again after a wait, with a number above that of the round that has beaten this one.
func (o *operation) conflict(higher register.Round) {
	k := o.cell.knows(&o.part.standing)
	k.valid = false
	k.number = max(k.number, higher.Number)
	if higher.Process == 0 { // It is an acceptor's floor, which would refuse each further new key too.
		o.part.standing.Floor = max(o.part.standing.Floor, higher.Number)
	}
	if o.conflicts == 0 {
		o.trials.since = o.part.now()
	}
	o.conflicts++
	o.cancel = o.part.parts.Clock.After(o.pause(), o.waited)
}

// finish goes on with requests that came meanwhile. If there are none, operations at other registers can
// begin.
func (o *operation) finish() {
	p, c := o.part, o.cell
	switch {
	case len(o.requests) > 0 && !p.proposes():
		o.end(NotMember)
		return
	case len(o.requests) > 0:
		o.propose()
		return
	}
	o.running = false
	c.wake().op = nil
	c.sleep()
	p.running--
	p.table.drop(c)
	for p.running < p.parts.Limits.Keys && len(p.waiting) > 0 {
		next := p.waiting[0]
		p.waiting[0] = nil
		p.waiting = p.waiting[1:]
		if o := next.live().op; o != nil && !o.running {
			p.begin(o)
		}
	}
}

// end ends all requests with one status.
func (o *operation) end(status Status) {
	o.stop()
	outcomes := make([]Outcome, len(o.requests))
	for i := range outcomes {
		outcomes[i].Status = status
	}
	o.attempts = nil
	o.complete(outcomes)
	o.finish()
}

// stop cancels the wait, or the prepare or accept that is in flight.
func (o *operation) stop() {
	if o.cancel != nil {
		o.cancel()
		o.cancel = nil
	}
	if o.cell.live().array != nil {
		o.register().Cancel()
	}
	o.written, o.outcomes = State{}, nil
}

// restart begins the operation again with a prepare: what was promised does not count in another
// configuration, nor at another age of this proposer.
func (o *operation) restart() {
	if !o.running || o.completing {
		return
	}
	o.stop()
	if !o.part.proposes() {
		o.end(NotMember)
		return
	}
	o.prepare()
}

// restartAll restarts all operations.
func (p *CASPaxos) restartAll() {
	for _, c := range slices.Clone(p.arrays) {
		if op := c.live().op; op != nil {
			op.restart()
		}
	}
}
