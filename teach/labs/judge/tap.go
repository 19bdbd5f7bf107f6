package judge

import (
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// exchange is a request that a copy gets, or an answer that it sends.
type exchange struct {
	message                 register.Message
	at, peer                process.ID
	instance                register.Instance
	round, higher           register.Round
	request, write, refusal bool
}

func exchangeOf(message register.Message) exchange {
	x := exchange{message: message}
	switch m := message.(type) {
	case register.Read:
		x.instance, x.round, x.request = m.Instance, m.Round, true
	case register.Write:
		x.instance, x.round, x.request, x.write = m.Instance, m.Round, true, true
	case register.AckRead:
		x.instance, x.round = m.Instance, m.Round
	case register.AckWrite:
		x.instance, x.round, x.write = m.Instance, m.Round, true
	case register.NackRead:
		x.instance, x.round, x.higher, x.refusal = m.Instance, m.Round, m.Higher, true
	case register.NackWrite:
		x.instance, x.round, x.higher, x.refusal, x.write = m.Instance, m.Round, m.Higher, true, true
	}
	return x
}

// sameAs says whether two exchanges belong to one operation.
func (x exchange) sameAs(o exchange) bool {
	return x.peer == o.peer && x.round == o.round && x.write == o.write
}

// tapped reports the exchanges of a subject's copies of the first instance.
func tapped(u sim.Subject, see func(x exchange)) sim.Subject {
	registers := u.Variant.Registers
	u.Variant.Registers = func(
		h seasons.Host, n retransmit.Net[register.Message], c register.Config,
	) register.Array {
		t := &tap{Net: n, see: see}
		t.Array = registers(h, t, c)
		return t
	}
	return u
}

// tap lies both above and below the registers.
type tap struct {
	retransmit.Net[register.Message]
	register.Array
	see func(x exchange)
}

func (t *tap) Receive(from process.ID, m register.Message) bool {
	t.report(from, m, true)
	return t.Array.Receive(from, m)
}

func (t *tap) SSend(to process.ID, m register.Message) retransmit.Ticket {
	t.report(to, m, false)
	return t.Net.SSend(to, m)
}

func (t *tap) report(peer process.ID, m register.Message, request bool) {
	if x := exchangeOf(m); x.request == request && x.instance == 1 {
		x.at, x.peer = t.Self(), peer
		t.see(x)
	}
}

// soundAnswer gives a request to a copy of package register, and updates its state. The answer may be nil.
func soundAnswer(state *register.Copy, request exchange) register.Message {
	b := &bench{state: state, peer: request.peer}
	register.New(b, b, register.Config{Ahead: 1}).Receive(request.peer, request.message)
	return b.answer
}

// bench is the links and the disk of one copy, for one request.
type bench struct {
	retransmit.Net[register.Message] // A copy calls only the methods below.

	state  *register.Copy
	peer   process.ID
	answer register.Message
}

func (b *bench) All() []process.ID                             { return []process.ID{b.peer} }
func (*bench) Cancel(retransmit.Ticket)                        {}
func (*bench) Forget(uint64)                                   {}
func (b *bench) Stored(yield func(uint64, register.Copy) bool) { yield(1, *b.state) }

func (b *bench) Put(_ uint64, c register.Copy, done func()) {
	*b.state = c
	done()
}

func (b *bench) SSend(_ process.ID, m register.Message) retransmit.Ticket {
	b.answer = m
	return retransmit.Ticket{}
}
