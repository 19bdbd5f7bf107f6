package vertical

import (
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// handover makes the members of an epoch deliver durably what earlier epochs may have decided. A later
// leader asks a single member, and takes an empty copy there for an undecided instance. The new leader's own
// delivery is not enough: that process may fail for good (trap E2, docs/traps.md).
type handover struct {
	net     retransmit.Net[Sync]
	history tob.History
	witness process.Witness
	next    register.Instance // All instances below are delivered here.
	askers  map[process.ID]asker

	request Sync
	awaited map[process.ID]retransmit.Ticket // The members that have not answered it.
	done    func()
}

// asker is the latest request of a leader, and the answer to it.
type asker struct {
	request Sync
	forced  bool // The fsync for it has begun.
	answer  retransmit.Ticket
}

func newHandover(h seasons.Host, net retransmit.Net[Sync]) seasons.Receiver[Sync] {
	o := &seasons.Meet[proposer](h).handover
	*o = handover{
		net: net, history: h.History, witness: h.Witness, next: 1,
		askers: map[process.ID]asker{}, awaited: map[process.ID]retransmit.Ticket{},
	}
	return o
}

// ask calls done once all members have durably delivered the instances below one.
func (o *handover) ask(k register.Round, m members, below register.Instance, done func()) {
	o.request, o.done = Sync{Ballot: k, Below: below}, done
	for _, p := range o.net.All() {
		if m.has(p) {
			o.awaited[p] = o.net.SSend(p, o.request)
		}
	}
}

func (o *handover) cancel() {
	for _, p := range o.net.All() {
		o.net.Cancel(o.awaited[p])
	}
	clear(o.awaited)
}

func (o *handover) Receive(from process.ID, m Sync) bool {
	ticket, awaited := o.awaited[from]
	switch {
	case !m.Done && o.askers[from].request.Ballot.Less(m.Ballot):
		o.net.Cancel(o.askers[from].answer)
		o.askers[from] = asker{request: m}
		o.settle(o.next)
	case m.Done && awaited && m.Ballot == o.request.Ballot:
		o.net.Cancel(ticket)
		if delete(o.awaited, from); len(o.awaited) == 0 {
			o.done()
		}
	}
	return true
}

// settle answers the requests whose instances are all delivered now.
func (o *handover) settle(next register.Instance) {
	o.next = max(o.next, next)
	for _, p := range o.net.All() {
		a, asked := o.askers[p]
		if !asked || a.forced || o.next < a.request.Below {
			continue
		}
		a.forced = true
		o.askers[p] = a
		o.history.Force(func() {
			if o.askers[p] == a {
				o.witness.Note(holds{a.request.Ballot, a.request.Below})
				a.answer = o.net.SSend(p, Sync{a.request.Ballot, a.request.Below, true})
				o.askers[p] = a
			}
		})
	}
}

// Restarted forgets the request of p, whose ballots begin again. It asks p again if p has not answered.
func (o *handover) Restarted(p process.ID) {
	o.net.Cancel(o.askers[p].answer)
	delete(o.askers, p)
	if ticket, awaited := o.awaited[p]; awaited {
		o.net.Cancel(ticket)
		o.awaited[p] = o.net.SSend(p, o.request)
	}
}
