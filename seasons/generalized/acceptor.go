package generalized

import "paxon/process"

// acceptor votes for a history, and appends the offered commands to it. It keeps its last ballot only. A
// ballot of a later epoch proves that consensus has decided all of the earlier ones.
type acceptor struct {
	*cluster
	promised Ballot
	begun    Ballot
	vote     *History // In begun.
	log      *log

	inboxes map[process.ID]inbox
	asking  map[process.ID]bool // The processes that wait for a PROMISE or a NACK.
	answers latest
	votes   stream[Vote]
}

// inbox is the offers of one process in its last epoch.
type inbox struct {
	epoch    Ballot
	commands []Command
	taken    int // So many are in the vote.
}

func newAcceptor(c *cluster, l *log) *acceptor {
	return &acceptor{
		cluster: c, log: l,
		promised: l.durable.Ballot, begun: l.durable.Begun, vote: c.history(l.durable.Commands...),
		inboxes: map[process.ID]inbox{}, asking: map[process.ID]bool{},
		answers: latest{}, votes: stream[Vote]{},
	}
}

// onRead is phase 1b.
func (a *acceptor) onRead(from process.ID, m Read) {
	a.promise(m.Ballot)
	a.asking[from] = true
}

// onWrite is phase 2b for the first history of a ballot.
func (a *acceptor) onWrite(from process.ID, m Write) {
	switch {
	case a.mayBegin(m.Ballot):
		a.begin(m.Ballot, a.vote.Like(m.Commands))
		a.witness.note(begins, m.Ballot, m.Commands...)
	case a.promised.at(0) != m.Ballot:
		a.asking[from] = true
	}
}

// onOffer keeps offers until a ballot of their epoch takes them.
func (a *acceptor) onOffer(from process.ID, m Offer) (accepted bool) {
	in := a.inboxes[from]
	fresh, ok := Suffix(m).beyond(in.epoch, len(in.commands))
	if len(fresh) == 0 {
		return ok
	}
	if in.epoch != m.Ballot {
		in = inbox{epoch: m.Ballot}
	}
	in.commands = append(in.commands, fresh...)
	a.inboxes[from] = in
	a.tellEpoch(from)
	return true
}

// tellEpoch sends a NACK to a client that offers in an old epoch, unless it delivers the seal itself.
func (a *acceptor) tellEpoch(p process.ID) {
	if in, offers := a.inboxes[p]; offers && in.epoch.Epoch < a.promised.Epoch && !a.roles.Keeps(p) {
		a.asking[p] = true
	}
}

func (a *acceptor) promise(b Ballot) {
	later := a.promised.Epoch < b.Epoch
	if a.promised = higher(a.promised, b); later {
		a.begun, a.vote = Ballot{}, a.history()
		for _, p := range a.net.All() {
			a.tellEpoch(p)
		}
	}
}

func (a *acceptor) mayBegin(b Ballot) bool { return !b.Less(a.promised) && a.begun.Less(b) }

// begin leaves all lower ballots (trap Q25, docs/traps.md). The offers that h lacks are appended anew.
func (a *acceptor) begin(b Ballot, h *History) {
	a.promise(b)
	a.begun, a.vote = b, h
	for _, p := range a.net.All() {
		if in := a.inboxes[p]; in.taken > 0 {
			in.taken = 0
			a.inboxes[p] = in
		}
	}
}

// step is centered and unique recovery. The centre is in every quorum, so its vote in a step extends all
// that earlier steps have chosen. Any acceptor may begin that step with it. An acceptor that is in every
// quorum itself need not wait for it.
func (a *acceptor) step(l *learner) {
	b, self := a.promised, a.net.Self()
	centre := l.voteOf(b.Round.Process)
	switch {
	case centre.history.Len() == 0:
	case centre.ballot.Step > 0 && centre.ballot.at(b.Step) == b && a.mayBegin(centre.ballot):
		a.begin(centre.ballot, centre.history.Like(centre.history.Sequence()))
	case a.begun != b || centre.ballot != b || l.collided != b || a.last(b):
	case a.Steps(self == b.Round.Process, a.bits(self)&b.Quorum != 0):
		a.begin(b.at(b.Step+1), a.Merge(centre.history, a.vote))
	}
}

// accept is phase 2b for offers: vote := vote•c.
func (a *acceptor) accept() {
	for _, p := range a.net.All() {
		in := a.inboxes[p]
		if a.begun != a.promised || in.epoch.Epoch != a.begun.Epoch {
			continue
		}
		for _, c := range in.commands[in.taken:] {
			if !a.vote.Has(c) && !a.fits(a.vote.Len()+1, a.vote.Bytes()+len(c)) {
				break
			}
			a.vote.Append(c)
			in.taken++
			a.inboxes[p] = in
		}
	}
}

// flush stores the changes, and sends the votes and answers that are durable.
func (a *acceptor) flush() {
	a.log.store(Promise{a.promised, a.begun, a.vote.Sequence()})
	d := a.log.durable
	for _, p := range a.net.All() {
		if a.counts(p) {
			a.votes.send(a.net, p, d.Begun, d.Commands)
		}
		if !a.asking[p] || d.Ballot != a.promised {
			continue
		}
		delete(a.asking, p)
		switch {
		case d.Ballot.Round.Process == p && d.Begun != d.Ballot, d.Ballot.seals() && a.roles.Keeps(p):
			a.answers.send(a.net, p, d)
		default:
			a.answers.send(a.net, p, Nack{d.Ballot})
		}
	}
}

// restarted drops the offers of an earlier incarnation, and sends the vote again.
func (a *acceptor) restarted(p process.ID) {
	delete(a.inboxes, p)
	a.votes.rewind(a.net, p)
}
