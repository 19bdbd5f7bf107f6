package generalized

import (
	"paxon/register"
	"paxon/tob"
)

// client offers the messages that are broadcast at its process to all acceptors. Each command is behind its
// predecessor in the stream, unless that one is delivered. So acceptors keep the order of each client
// without a table of clients (trap Q32, docs/traps.md).
type client struct {
	*cluster
	epoch   register.Instance
	offered []Command
	bytes   int
	after   map[tob.Client]uint64 // The last sequence in offered.
	offers  stream[Offer]
}

// offer sends the new messages. In a new epoch it offers all again that still wait.
func (c *client) offer(epoch register.Instance, e tob.Epoch) {
	if epoch != c.epoch {
		*c = client{cluster: c.cluster, epoch: epoch, after: map[tob.Client]uint64{}, offers: c.offers}
	}
	for m := range e.Own(c.after) {
		bytes := c.bytes + headerBytes + len(m.Payload)
		if !c.fits(len(c.offered)+1, bytes) {
			break // The leader has the message by FORWARD, and seals.
		}
		command := CommandOf(m)
		c.offered, c.bytes, c.after[m.Client] = append(c.offered, command), bytes, m.Sequence
		c.witness.note(offers, Ballot{Epoch: epoch}, command)
	}
	for _, p := range c.acceptors() {
		c.offers.send(c.net, p, Ballot{Epoch: epoch}, c.offered)
	}
}
