package caspaxos

import (
	"encoding/binary"
	"time"

	"paxon/register"
)

// claim asks the rivals of a proposer to let it finish a round. Without claims, a near proposer prepares
// again before the accept of a distant one arrives, every time.
//
// After a conflict, each prepare has a claim in Ask.Value, which earlier builds ignore. A rival yields
// unless it has waited longer (wound-wait). Safety does not depend on claims.
type claim struct {
	round        register.Round // The highest that was asked for here.
	since, until time.Duration  // When its proposer began to wait (0 goes first), and when the claim ends.
	served       bool           // The proposer has gone on from its prepare.
}

const (
	longestWait    = 15 * time.Second      // Bounds the waits that follow from measured times.
	byteTime       = 20 * time.Microsecond // By so much a byte may reach the last acceptor after the first.
	conflictsAlike = 8                     // After so many conflicts the back-off doubles,
	conflictsMost  = 12                    // and after so many it grows by a round.
)

const (
	// phasesOfRound counts the prepare and the accept.
	phasesOfRound = 2
	// usualBackoffs is usualClaim in units of Limits.MaxBackoff. The number was found by trial. The claim
	// must cover a round trip between continents: TestEachMemberGetsItsTurn holds that. A longer claim would
	// leave a waiting command less of the 2 s that it has in the store.
	usualBackoffs = 3
	// patientPhases is for how many of its own phases a process yields. A rival's round has two phases, and
	// the rival may be half as fast as this process. See TestEquallySlowRivalsYieldForAWholeRound.
	patientPhases = 4
	// leadRounds is by how many rounds each further conflict raises the lead of a prepare. The number was
	// found by trial. TestRivalsShareALongValueOnThinLinks fails with a smaller one.
	leadRounds = 2
)

// now is the time by the stopwatch, 0 without one.
func (p *CASPaxos) now() time.Duration {
	if p.parts.Stopwatch == nil {
		return 0
	}
	return p.parts.Stopwatch.Now()
}

// trials has the times that an operation measures until its next accept is acknowledged. A phase is a
// prepare or an accept, from its start to a quorum or a refusal.
type trials struct {
	since   time.Duration // When the first conflict came. The operation has waited since then.
	begun   time.Duration // When the present phase began.
	longest time.Duration // How long the longest phase took,
	second  time.Duration // and the second longest.
}

// timed notes the end of a phase.
func (o *operation) timed(ok bool) {
	t := &o.trials
	took := o.part.now() - t.begun
	if took > t.longest {
		t.second = t.longest
		t.longest = took
	} else {
		t.second = max(t.second, took)
	}
	if ok {
		o.part.phase = took
	}
}

// need estimates how long a round of this process takes, from the phases that it has timed.
//
// A single long phase may have waited for the end of a partition, and then says nothing about the next round.
// So it counts only up to usualClaim. Two long phases show a slow link, and count up to longestWait.
func (p *CASPaxos) need(t trials) time.Duration {
	longestPhase := max(t.longest, p.phase) // A refusal may come much sooner than a quorum does.
	seenOnce := min(phasesOfRound*longestPhase, p.usualClaim())
	seenTwice := min(phasesOfRound*t.second, longestWait)
	return max(seenOnce, seenTwice)
}

// patience is the longest time for which this process yields to one claim. Its operation on the key may be
// nil. The claimant's need is no bound: a member with a full link needs many seconds, and would stop the key
// for the healthy majority.
//
// If this process is slow too, as with long values on thin links, it grants more than usualClaim.
func (p *CASPaxos) patience(o *operation) time.Duration {
	ownPhase := p.phase
	if o != nil { // The last phase may have been that of a short value, at another key.
		ownPhase = max(ownPhase, o.trials.second)
	}
	return max(p.usualClaim(), patientPhases*ownPhase)
}

// usualClaim is how long a claim may last on the evidence of a single slow phase, and how long every process
// is willing to yield. It is 600 ms by default.
func (p *CASPaxos) usualClaim() time.Duration { return usualBackoffs * p.parts.Limits.MaxBackoff }

// claim encodes how long the operation has waited, and its need. It is nil before a conflict.
func (o *operation) claim() register.Value {
	if o == nil || o.conflicts == 0 || o.part.parts.Stopwatch == nil {
		return nil
	}
	waited := binary.AppendUvarint(nil, uint64(o.part.now()-o.trials.since))
	return binary.AppendUvarint(waited, uint64(o.part.need(o.trials)))
}

// notify sends a claim, or its end, to the proposers that get no prepare.
func (o *operation) notify(round register.Round, claim register.Value) {
	p := o.part
	for _, q := range p.standing.Configuration.Proposers {
		if o.conflicts > 0 && p.parts.Stopwatch != nil && !has(p.acceptors, q) {
			p.parts.Net.Send(q, Ask{Key: o.cell.key, Kind: notice, Round: round, Value: claim})
		}
	}
}

// hear updates the claim on a register with a prepare, an accept or a notice. The request may be this
// process's own. Only the highest round counts, because the acceptors refuse the others.
func (p *CASPaxos) hear(a *active, m Ask) {
	if p.parts.Stopwatch == nil {
		return
	}
	if m.Round.Process != p.self {
		a.used = p.now()
	}
	c := a.claim
	if c != nil && !c.round.Less(m.Round) {
		return
	}
	hasClaim := m.Kind != Accept && len(m.Value) > 0 // The value of an accept is a state.
	switch {
	case hasClaim:
		a.claim = p.grant(m, a.op)
	case c == nil:
		// Nobody has claimed the register, so it has no turns.
	case m.Round.Process != c.round.Process:
		// Another proposer has passed the claimant. It may be an earlier build, which cannot claim. So it
		// gets the time of one round without asking.
		*c = claim{round: m.Round, until: p.now() + p.need(trials{})}
	case !c.served:
		*c = claim{round: m.Round, until: p.endOfTurn(c, len(m.Value)), served: true}
	default:
		c.round = m.Round // Further rounds do not lengthen the turn.
	}
}

// passOn tells the other proposers of the claim in a prepare, which this acceptor is about to hear. A rival
// whose link to the claimant is cut would never yield otherwise. The two always share an acceptor, because
// their quorums intersect.
//
// Most claimants get their turn quickly, and cost no such messages. The end of the claim is not passed on,
// so the rival yields for all the time that it grants.
func (p *CASPaxos) passOn(a *active, m Ask) {
	claimant := m.Round.Process
	isNew := a.claim == nil || a.claim.round.Less(m.Round)
	if p.parts.Stopwatch == nil || m.Kind != Prepare || claimant == p.self || !isNew {
		return
	}
	if waited, _ := decodeClaim(m.Value); waited < p.parts.Limits.MaxBackoff {
		return
	}
	for _, q := range p.standing.Configuration.Proposers {
		if q != p.self && q != claimant {
			p.parts.Net.Send(q, Ask{Key: m.Key, Kind: notice, Round: m.Round, Value: m.Value})
		}
	}
}

// decodeClaim is the inverse of operation.claim. Both times are zero without a claim.
func decodeClaim(v register.Value) (waited, need time.Duration) {
	r := reader{rest: v}
	waited = time.Duration(r.uint())
	return waited, min(time.Duration(r.uint()), longestWait)
}

// grant decodes the claim in a request. This process's own operation on the key may be nil.
func (p *CASPaxos) grant(m Ask, own *operation) *claim {
	waited, need := decodeClaim(m.Value)
	// The claimant has also waited while its request was on the way, which takes less than its need. This
	// errs in the claimant's favour. So two rivals never both believe that they were first.
	since := p.now() - waited - need
	held := min(need, p.patience(own))
	return &claim{round: m.Round, since: since, until: p.now() + held}
}

// endOfTurn is when a claim ends, once the claimant's accept of so many bytes has arrived here.
func (p *CASPaxos) endOfTurn(c *claim, bytes int) time.Duration {
	// A rival's prepare must not overtake a long accept on its way to the other acceptors.
	atLastAcceptor := p.now() + time.Duration(bytes)*byteTime
	arrived := min(atLastAcceptor, c.until)
	// A near claimant gets some more rounds. They need no prepare, which keeps up the rate of a hot key.
	afterMoreRounds := p.now() + p.parts.Limits.Backoff/2
	return max(arrived, afterMoreRounds)
}

// waited ends the wait after a conflict with a new prepare, unless a rival's claim goes first.
func (o *operation) waited() {
	if o.mayBuryValue() {
		o.leaveOut()
		return
	}
	p := o.part
	k := o.cell.knows(&p.standing)
	c := o.cell.live().claim
	if o.yieldsTo(c) {
		o.cancel = p.parts.Clock.After(o.backoff(0), o.waited)
		return
	}
	if c != nil {
		k.number = max(k.number, c.round.Number)
	}
	k.number += o.lead()
	o.cancel = nil
	o.prepare()
}

// yieldsTo reports whether a claim goes before the operation. The claim may be nil.
func (o *operation) yieldsTo(c *claim) bool {
	if c == nil || c.round.Process == o.part.self {
		return false
	}
	lasts := o.part.now() < c.until
	hasWaitedLonger := c.since <= o.trials.since
	return lasts && hasWaitedLonger
}

// lead is how many round numbers the next prepare skips.
//
// This process knows only the numbers that rivals used some time ago. They go on while the prepare is on its
// way, so a distant proposer would always arrive with too low a number. A rival prepares about once in each
// Limits.Backoff, and that turns a time into a count of numbers.
//
// Rivals skip numbers too. So the lead also grows with the wait and with each conflict, until the proposer
// that has waited longest has the highest number.
func (o *operation) lead() uint64 {
	p := o.part
	waited := p.now() - o.trials.since
	rounds := 1 + leadRounds*(o.conflicts-1) // One round covers the way of the prepare.
	ahead := waited + time.Duration(rounds)*p.need(o.trials)
	ahead = min(ahead, longestWait)
	return uint64(ahead / p.parts.Limits.Backoff)
}

// pause is how long an operation waits after a conflict. A first conflict may show only that another process
// has written the key last, however long ago. A back-off would then make room for nobody.
func (o *operation) pause() time.Duration {
	if o.conflicts == 1 && !o.hasRecentRival() {
		return 0
	}
	return o.backoff(o.conflicts)
}

// hasRecentRival reports whether the rival that has caused a conflict may still work on the key. Without a
// stopwatch no time passes, so each rival is recent.
func (o *operation) hasRecentRival() bool {
	p := o.part
	quiet := p.now() - o.cell.live().used
	// A busy rival sends a request in each phase. On a fast network it may also be in a back-off.
	recent := max(phasesOfRound*p.phase, p.parts.Limits.Backoff)
	return quiet <= recent
}

// backoff is how long to wait after some conflicts: a random time. Its mean grows only if claims do not help,
// as beside earlier builds. Otherwise a proposer that has just succeeded would wait least, and succeed again.
func (o *operation) backoff(conflicts int) time.Duration {
	l, steps := &o.part.parts.Limits, min(conflicts/conflictsAlike, 16)
	rounds := min(time.Duration(conflicts/conflictsMost)*o.part.need(o.trials), longestWait)
	mean := max(min(l.Backoff<<steps, l.MaxBackoff), rounds)
	return time.Duration(o.part.parts.Rand.Int64N(int64(2*mean))) + 1
}
