package generalized

import (
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/tob"
)

// leader starts ballots, recovers from collisions by phase 1, and seals.
type leader struct {
	*cluster
	incarnation process.Incarnation
	classic     process.Quorums
	suspects    func(p process.ID) bool
	watchdog    watchdog
	requests    latest

	heard Ballot // The highest ballot that this process knows of.
	attempt
}

// attempt is the last ballot that this process has prepared since it began to lead the epoch.
type attempt struct {
	ballot   Ballot
	request  Message                // PREPARE or START; nil once the seal is complete.
	promises map[process.ID]Promise // Nil after phase 1.
	sealed   bool
	rest     []tob.Broadcast // The choice of the seal.
}

// plan acts on the state of the epoch and of the votes.
func (l *leader) plan(e tob.Epoch, leads bool, votes *learner) tob.Plan {
	epoch := e.First()
	l.heard = higher(l.heard, Ballot{Epoch: epoch})
	if !leads || l.heard.Epoch > epoch {
		l.resign()
		return tob.Plan{Decided: l.heard.Epoch}
	}
	if l.ballot.Epoch != epoch {
		l.attempt = attempt{}
	}
	trusted := l.trusted()
	next := l.next(trusted)
	backlog, bytes := e.Backlog()
	if l.ballot.seals() {
		l.watchdog.stop()
		reopen := l.enough(next, trusted) && l.fits(backlog, bytes+backlog*headerBytes)
		return tob.Plan{Sealed: l.sealed, Rest: l.rest, Reopen: reopen}
	}
	delivered, more := e.Delivered()
	total := delivered + backlog
	outbid := l.ballot != Ballot{} && l.heard.at(0) != l.ballot
	waits, overdue := l.watchdog.watch(e, votes.open, outbid)
	switch {
	case waits && (overdue || !l.fits(total, bytes+more+total*headerBytes)):
		l.prepare(sealOf(epoch))
	case l.works(votes.collided, trusted):
	case outbid && !waits && !overdue: // A duel of idle leaders would use up the ballots.
	case !l.last(l.heard) && l.enough(next, trusted):
		l.prepare(next)
	case waits:
		l.prepare(sealOf(epoch))
	}
	return tob.Plan{}
}

// works reports whether the leader's ballot is the highest, has a quorum, and needs no recovery by phase 1.
func (l *leader) works(collided Ballot, trusted []process.ID) bool {
	stuck := collided == l.heard && (l.recovery == TwoRoundTrips || l.last(collided))
	return l.heard.at(0) == l.ballot && l.enough(l.ballot, trusted) && !stuck
}

// trusted is the processes that seem to be up, this one first.
func (l *leader) trusted() []process.ID {
	self := l.net.Self()
	skipped := func(p process.ID) bool { return p == self || l.suspects(p) }
	others := slices.DeleteFunc(slices.Clone(l.net.All()), skipped)
	return slices.Insert(others, 0, self)
}

// next is the ballot that this process would prepare. A unique quorum is a write quorum, so it meets every
// read quorum.
func (l *leader) next(trusted []process.ID) Ballot {
	self := l.net.Self()
	b := Ballot{Epoch: l.heard.Epoch, Round: register.Round{
		Number: l.heard.Round.Number + 1, Process: self, Incarnation: l.incarnation,
	}}
	if l.recovery != Unique {
		return b
	}
	if members := l.quorums.Rule(quorum.Write, l.acceptors()).Pick(l.acceptors(), trusted); members != nil {
		b.Quorum = l.bits(append(members, self)...)
	}
	return b
}

// prepare is phase 1a. Votes cannot replace it, because acceptors go on appending (trap Q24, docs/traps.md).
func (l *leader) prepare(b Ballot) {
	l.heard, l.attempt = b, attempt{ballot: b, promises: map[process.ID]Promise{}}
	l.ask(Read{b})
}

// onPromise is phase 2a once a read quorum has promised. A seal has no phase 2: consensus takes its place.
func (l *leader) onPromise(from process.ID, m Promise, known *learner) {
	if l.hear(m.Ballot); m.Ballot != l.ballot || l.promises == nil {
		return
	}
	l.promises[from] = m
	var answered, silent []process.ID
	for _, p := range l.acceptors() {
		if _, has := l.promises[p]; has {
			answered = append(answered, p)
		} else {
			silent = append(silent, p)
		}
	}
	if !l.classic(true, l.acceptors(), answered) {
		return
	}
	chosen := l.choose(answered, silent, known)
	l.promises = nil
	switch {
	case l.ballot.seals():
		l.witness.note(begins, l.ballot, chosen.Sequence()...)
		l.request, l.sealed, l.rest = nil, true, messagesOf(chosen.Sequence())
	case l.fits(chosen.Len(), chosen.Bytes()):
		l.ask(Write{l.ballot, chosen.Sequence()})
	default:
		l.prepare(sealOf(l.ballot.Epoch))
	}
}

// choose applies Rules.Choose to the votes of the highest ballot in the promises.
func (l *leader) choose(answered, silent []process.ID, known *learner) *History {
	highest := l.promises[answered[0]].Begun
	for _, p := range answered {
		highest = higher(highest, l.promises[p].Begun)
	}
	var votes []Voted
	for _, p := range answered {
		if m := l.promises[p]; m.Begun == highest {
			votes = append(votes, Voted{p, known.voteOf(p).history.Like(m.Commands)})
		}
	}
	sortVotes(votes)
	return l.Choose(votes, func(voters []process.ID) bool {
		return l.enough(highest, slices.Concat(voters, silent))
	})
}

func (l *leader) hear(b Ballot) { l.heard = higher(l.heard, b) }

func (l *leader) ask(request Message) {
	l.request = request
	for _, p := range l.acceptors() {
		l.requests.send(l.net, p, request)
	}
}

func (l *leader) resign() {
	l.attempt = attempt{}
	l.watchdog.stop()
}

// restarted repeats the request, which p may have received and lost.
func (l *leader) restarted(p process.ID) {
	if l.request != nil && l.accepts(p) {
		l.requests.send(l.net, p, l.request)
	}
}
