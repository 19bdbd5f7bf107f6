package flawed

import (
	"slices"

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
	v := chain.Season().Apply(seasons.Paxos())
	own, _ := v.Own[0].(seasons.OwnPart[chain.Message])
	part, registers := own.New, v.Registers
	own.New = func(h seasons.Host, net retransmit.Net[chain.Message]) seasons.Receiver[chain.Message] {
		c := seasons.Meet[receipts](h)
		c.Receiver = part(h, net)
		return c
	}
	v.Own = slices.Replace(slices.Clone(v.Own), 0, 1, seasons.Own(own))
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], config register.Config,
	) register.Array {
		c := seasons.Meet[receipts](h)
		c.registers = registers(h, net, config)
		return c.registers
	}
	return v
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
