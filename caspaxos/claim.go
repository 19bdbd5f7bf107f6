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
	// usualBackoffs is usualClaim in units of Limits.MaxBackoff. The number was found by trial. The claim must
	// cover a round trip between continents (TestEachMemberGetsItsTurn), and a claimant's crash must delay
	// the key by less than a second (TestAClaimEndsSoonAfterACrash).
	usualBackoffs = 3
	// patientPhases is for how many of its own phases a process yields. A rival's round has two phases, and
	// the rival may be half as fast as this process.
	patientPhases = 4
)

// now is the time by the stopwatch, 0 without one.
func (p *CASPaxos) now() time.Duration {
	if p.parts.Stopwatch == nil {
		return 0
	}
	return p.parts.Stopwatch.Now()
}

// trials times the phases of an operation, which has waited since its first conflict.
type trials struct{ since, begun, longest, second time.Duration }

// timed notes the end of a phase.
func (o *operation) timed(ok bool) {
	t := &o.trials
	took := o.part.now() - t.begun
	t.longest, t.second = max(t.longest, took), max(t.second, min(t.longest, took))
	if ok {
		o.part.phase = took
	}
}

// need is the time of a round: two phases. One long phase may have waited for the end of a partition, so only
// a second one counts in full.
func (p *CASPaxos) need(t trials) time.Duration {
	return max(min(2*max(t.longest, p.phase), 3*p.parts.Limits.MaxBackoff), min(2*t.second, longestWait))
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

// hear notes what an Ask means for the claim on a register.
func (p *CASPaxos) hear(a *active, m Ask) {
	if m.Round.Process != p.self {
		a.used = p.now()
	}
	switch c := a.claim; {
	case p.parts.Stopwatch == nil || c != nil && !c.round.Less(m.Round):
	case m.Kind != Accept && len(m.Value) > 0:
		r := reader{rest: m.Value}
		waited, need := time.Duration(r.uint()), min(time.Duration(r.uint()), longestWait)
		held := min(need, p.patience(a.op))
		// The need covers the way of the prepare. So two rivals never both believe that they were first.
		a.claim = &claim{round: m.Round, since: p.now() - waited - need, until: p.now() + held}
	case c == nil:
	case m.Round.Process != c.round.Process: // It may be an earlier build, which cannot claim.
		*c = claim{round: m.Round, until: p.now() + p.need(trials{})}
	case !c.served: // A near proposer gets some more rounds, which need no prepare.
		arrived := min(c.until, p.now()+time.Duration(len(m.Value))*byteTime)
		*c = claim{round: m.Round, until: max(arrived, p.now()+p.parts.Limits.Backoff/2), served: true}
	default:
		c.round = m.Round
	}
}

// waited ends the wait after a conflict, unless a rival's claim goes first.
func (o *operation) waited() {
	if o.mayBuryValue() {
		o.leaveOut()
		return
	}
	p, k := o.part, o.cell.knows(&o.part.standing)
	if c := o.cell.live().claim; c != nil {
		if c.round.Process != p.self && p.now() < c.until && c.since <= o.trials.since {
			o.cancel = p.parts.Clock.After(o.backoff(0), o.waited)
			return
		}
		k.number = max(k.number, c.round.Number)
	}
	// Rivals use more numbers while the prepare is on its way. So its lead grows with distance and failures.
	lead := p.now() - o.trials.since + time.Duration(2*o.conflicts-1)*p.need(o.trials)
	k.number += uint64(min(lead, longestWait) / p.parts.Limits.Backoff)
	o.cancel = nil
	o.prepare()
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
