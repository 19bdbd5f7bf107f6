package digest

import (
	"slices"

	"github.com/zeebo/xxh3"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Configured is CONFIGURED: the newest configuration of the sender. A Report cannot tell it, because a
// process may begin on a checkpoint, and so has configurations that its history lacks.
type Configured struct {
	Epoch uint64
	// Sum is a hash of the configuration. It is 0 for epoch 0, in which each founder has its own addresses,
	// and a newcomer has nothing. The greetings compare the founders.
	Sum uint64
	// The configuration was the newest one whenever the next instance was from Since to Next.
	Since, Next register.Instance
	// Differs says that the sender has found another configuration at the receiver.
	Differs bool
}

// WireTag makes Configured an added type, which earlier builds are not sent (docs/formats.md).
func (Configured) WireTag() uint16 { return 3001 }

// Configure describes the newest configuration of a process that has delivered all instances below next.
func Configure(latest tob.Configuration, next register.Instance) Configured {
	c := Configured{Epoch: latest.Epoch, Since: min(latest.From, next), Next: next}
	if latest.Epoch > 0 {
		c.Sum = xxh3.Hash(latest.Batch())
	}
	return c
}

func (c Configured) same(d Configured) bool { return c.Epoch == d.Epoch && c.Sum == d.Sum }

// conflict returns an instance at which two processes have different configurations, or 0 if one of them may
// only lag.
func (c Configured) conflict(d Configured) register.Instance {
	at := max(c.Since, d.Since, 1)
	ahead := func(c, d Configured) bool { return c.Epoch > d.Epoch && c.Since > d.Next }
	if c.same(d) || ahead(c, d) || ahead(d, c) {
		return 0
	}
	return at
}

// Configurations compares the configuration of one process with those of its peers. The zero value is ready
// for use.
type Configurations struct {
	others map[process.ID]other // The peers that differ.
}

type other struct {
	told Configured
	at   register.Instance
}

// Hear takes the message of a peer. A difference stays until the two have the same configuration.
func (c *Configurations) Hear(from process.ID, own, told Configured) {
	switch at := own.conflict(told); {
	case own.same(told):
		delete(c.others, from)
	case at == 0:
	case c.others == nil:
		c.others = map[process.ID]other{from: {told, at}}
	default:
		c.others[from] = other{told, at}
	}
}

// With returns an instance at which a peer has another configuration, or 0.
func (c *Configurations) With(p process.ID) register.Instance { return c.others[p].at }

// Outvoted returns a majority of the members that have one configuration, which is not that of this process.
// It is nil if there is none. A member counts only once it has found the difference itself, so that it goes
// on reporting if this process stops.
func (c *Configurations) Outvoted(members []process.ID) (by []process.ID, at register.Instance) {
	for _, p := range members {
		by = slices.DeleteFunc(slices.Clone(members), func(q process.ID) bool {
			told := c.others[q].told
			return !told.Differs || !told.same(c.others[p].told)
		})
		if len(by) >= process.Majority(len(members)) {
			return by, c.others[by[0]].at
		}
	}
	return nil, 0
}
