package generalized

import (
	"cmp"
	"slices"

	"paxon/consensus/commands"
	"paxon/process"
	"paxon/quorum"
	"paxon/retransmit"
	"paxon/seasons"
)

// maxBytes bounds the commands of a history, which a PROMISE carries in one packet.
const maxBytes = 2 << 20

// cluster is what all roles of a process share. It never changes.
type cluster struct {
	Rules
	net      retransmit.Net[Message]
	roles    *seasons.Roles
	quorums  quorum.System
	recovery Recovery
	capacity int    // The most commands of an epoch.
	ballots  uint64 // The most ballots of an epoch.
	witness  witness
}

func newCluster(h seasons.Host, net retransmit.Net[Message], c Config, r Rules, sound *Rules) *cluster {
	return &cluster{
		Rules: r, net: net, roles: h.Roles, quorums: h.Quorums, recovery: c.Recovery,
		capacity: cmp.Or(c.Commands, defaultCommands), ballots: 2 * h.Options.Limits.Window,
		witness: witness{h.Witness, sound},
	}
}

func (c *cluster) acceptors() []process.ID { return c.roles.AcceptorsOf(c.net.All()) }

func (c *cluster) accepts(p process.ID) bool { return slices.Contains(c.acceptors(), p) }

// counts reports whether a process gets the votes. Acceptors need them to recover without phase 1.
func (c *cluster) counts(p process.ID) bool {
	return c.roles.Keeps(p) || c.recovery != TwoRoundTrips && c.accepts(p)
}

func (c *cluster) history(sequence ...Command) *History { return commands.New(c.Conflict, sequence...) }

// fits reports whether one epoch has room for so much.
func (c *cluster) fits(count, bytes int) bool { return count <= c.capacity && bytes <= maxBytes }

// last reports whether only the seal may follow a ballot. Each recovery sends whole histories, so an epoch
// with many collisions should end early.
func (c *cluster) last(b Ballot) bool { return b.seals() || b.Round.Number+b.Step >= c.ballots }

// enough reports whether some processes contain a quorum of a ballot.
func (c *cluster) enough(b Ballot, some []process.ID) bool {
	if c.recovery == Unique {
		return b.Quorum != 0 && b.Quorum&^c.bits(some...) == 0
	}
	return c.quorums.Enough(quorum.Fast, c.acceptors(), some) &&
		(c.recovery != Centered || slices.Contains(some, b.Round.Process))
}

// bits is some acceptors as a Ballot.Quorum.
func (c *cluster) bits(some ...process.ID) (bits uint64) {
	for i, p := range c.acceptors() {
		if slices.Contains(some, p) {
			bits |= 1 << i
		}
	}
	return bits
}

// collide reports whether a ballot needs a recovery if the votes of two acceptors disagree.
func (c *cluster) collide(b Ballot, p, q process.ID) bool {
	centre := p == b.Round.Process || q == b.Round.Process
	return c.recovery == TwoRoundTrips || centre && (c.recovery == Centered || c.bits(p, q)&^b.Quorum == 0)
}
