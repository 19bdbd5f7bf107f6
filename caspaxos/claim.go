package caspaxos

import (
	"encoding/binary"
	"time"

	"paxon/register"
)

// claim asks the rivals of a proposer to let it finish a round. Without claims, a near proposer prepares
// again before the accept of a distant one arrives, every time.
//
// After a conflict, each prepare has a claim in Ask.Value, which earlier builds ignore. A proposer hears of
// claims as an acceptor. It yields unless it has waited longer than the rival (wound-wait). Safety does not
// depend on claims.
type claim struct {
	round        register.Round // The highest that was asked for here.
	since, until time.Duration  // When its proposer began to wait (0 goes first), and when the claim ends.
	served       bool           // The proposer has gone on from its prepare.
}

// longestWait bounds the waits that follow from measured times.
const longestWait = 15 * time.Second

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

// claim encodes how long the operation has waited, and its need. It is nil before a conflict.
func (o *operation) claim() register.Value {
	if o == nil || o.conflicts == 0 || o.part.parts.Stopwatch == nil {
		return nil
	}
	waited := binary.AppendUvarint(nil, uint64(o.part.now()-o.trials.since))
	return binary.AppendUvarint(waited, uint64(o.part.need(o.trials)))
}

// hear notes what a prepare or an accept means for the claim on a register.
func (p *CASPaxos) hear(a *active, m Ask) {
	switch c := a.claim; {
	case p.parts.Stopwatch == nil || c != nil && !c.round.Less(m.Round):
	case m.Kind == Prepare && len(m.Value) > 0:
		r := reader{rest: m.Value}
		waited, need := time.Duration(r.uint()), min(time.Duration(r.uint()), longestWait)
		// The need covers the way of the prepare. So two rivals never both believe that they were first.
		a.claim = &claim{round: m.Round, since: p.now() - waited - need, until: p.now() + need}
	case c == nil:
	case m.Round.Process != c.round.Process: // It may be an earlier build, which cannot claim.
		*c = claim{round: m.Round, until: p.now() + p.need(trials{})}
	case !c.served: // A near proposer gets some more rounds, which need no prepare.
		*c = claim{round: m.Round, until: p.now() + p.parts.Limits.Backoff/2, served: true}
	default:
		c.round = m.Round
	}
}

// waited ends the wait after a conflict, unless a rival's claim goes first.
func (o *operation) waited() {
	p, k := o.part, o.cell.knows(&o.part.standing)
	if c := o.cell.live().claim; c != nil {
		if c.round.Process != p.self && p.now() < c.until && c.since <= o.trials.since {
			o.cancel = p.parts.Clock.After(o.backoff(), o.waited)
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

// conflictsAlike is the number of conflicts after which the wait doubles.
const conflictsAlike = 8

// backoff is how long to wait after a conflict: a random time. Its mean grows only for a proposer that hears
// no claims. If it doubled at once, a proposer that has just succeeded would wait less than one that has
// failed often, and would succeed again. A round on a full link may outlast MaxBackoff, and the mean is then
// two rounds.
func (o *operation) backoff() time.Duration {
	l := &o.part.parts.Limits
	mean := l.Backoff
	if o.cell.live().claim == nil || !has(o.part.acceptors, o.part.self) {
		mean = min(mean<<min(o.conflicts/conflictsAlike, 16), l.MaxBackoff)
		if o.conflicts > 1 && 4*o.trials.second > l.MaxBackoff {
			mean = max(mean, min(4*o.trials.second, longestWait))
		}
	}
	return time.Duration(o.part.parts.Rand.Int64N(int64(2*mean))) + 1
}
