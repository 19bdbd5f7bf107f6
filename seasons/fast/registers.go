package fast

import (
	"maps"

	"paxon/consensus/votes"
	"paxon/process"
	"paxon/register"
)

// registers are registers whose copies may hold different values of one round.
type registers struct {
	register.Array
	view  *view
	reads map[register.Instance]read // The last read of each instance, until it ends or is settled.
}

// read is a read in flight, with the last vote of each acceptor that has answered. Equal votes of two
// acceptors count twice (trap Q2, docs/traps.md).
type read struct {
	round   register.Round
	reports map[process.ID]votes.Vote
}

func newRegisters(v *view, classic register.Array) *registers {
	return &registers{classic, v, map[register.Instance]read{}}
}

func (r *registers) At(l register.Instance) register.Register { return operations{r.Array.At(l), r, l} }

func (r *registers) Receive(from process.ID, m register.Message) bool {
	if ack, ok := m.(register.AckRead); ok {
		if read, reading := r.reads[ack.Instance]; reading && read.round == ack.Round {
			read.reports[from] = votes.Vote{Round: ack.Written, Value: ack.Value}
		}
	}
	return r.Array.Receive(from, m)
}

func (r *registers) Settle(next register.Instance) {
	r.Array.Settle(next)
	maps.DeleteFunc(r.reads, func(l register.Instance, _ read) bool { return l < next })
}

type operations struct {
	register.Register
	array *registers
	l     register.Instance
}

// Read picks its value by Rules.Choose. Any value of the highest round is not good enough (trap Q1).
func (o operations) Read(k register.Round, done func(v register.Value, ok bool, higher register.Round)) {
	view, reports := o.array.view, map[process.ID]votes.Vote{}
	o.array.reads[o.l] = read{k, reports}
	o.Register.Read(k, func(v register.Value, ok bool, higher register.Round) {
		delete(o.array.reads, o.l)
		if ok {
			poll := votes.Poll{Quorums: view.quorums, Acceptors: view.acceptors(), Votes: reports}
			v = view.rules.Choose(poll)
		}
		done(v, ok, higher)
	})
}

// Write sends OFFER if k is OfferRound. It then never calls done, because the votes go to the learners.
func (o operations) Write(k register.Round, v register.Value, done func(ok bool, higher register.Round)) {
	if k != OfferRound() {
		o.Register.Write(k, v, done)
		return
	}
	o.Cancel()
	for _, a := range o.array.view.acceptors() {
		o.array.view.net.Send(a, Offer{o.l, v})
	}
}
