package flawed

import (
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/chain"
	"paxon/sim"
)

func ofChain() []Composition {
	return []Composition{{
		Flaw: flaw("got-is-an-ack", "the leader of a chain counts the receipt of a WRITE as its ackWRITE", "",
			[]string{sim.WriteCommit, sim.ConsensusAgreement, sim.TotalOrder}),
		Variant: gotIsAnAck(), Sound: "chain", Seeds: 100,
	}}
}

// gotIsAnAck hands each GOT to the registers too. The copy may refuse that WRITE, or lose it in a crash.
func gotIsAnAck() seasons.Variant {
	v := OnPart(chain.Season().Apply(seasons.Paxos()), func(
		h seasons.Host, net retransmit.Net[chain.Message], sound NewPart[chain.Message],
	) seasons.Receiver[chain.Message] {
		c := seasons.Meet[receipts](h)
		c.Receiver = sound(h, net)
		return c
	})
	return onRegisters(v, func(h seasons.Host, r register.Array, _ registerNet) register.Array {
		seasons.Meet[receipts](h).registers = r
		return r
	})
}

type receipts struct {
	seasons.Receiver[chain.Message]
	registers register.Array
}

func (c *receipts) Receive(from process.ID, m chain.Message) bool {
	if got, is := m.(chain.Got); is {
		c.registers.Receive(from, register.AckWrite{Instance: got.Instance, Round: got.Round})
	}
	return c.Receiver.Receive(from, m)
}
