package node

import (
	"paxon/process"
	"paxon/seasons"
)

// founding is the attachment of a variant with a quorum rule of its own. Until this process has once talked
// to a majority of the members, each quorum must be a majority as well. Processes that were given different
// votes by mistake refuse each other. One that has most votes by its own count must not decide alone then.
type founding struct {
	inert
	node    *Node
	founded bool
}

func (f *founding) host(_ *seasons.Host, v *seasons.Variant) error {
	enough := v.Enough
	v.Enough = func(reading bool, members, acked []process.ID) bool {
		majority := process.Majority(len(members))
		f.founded = f.founded || f.node.met(members) >= majority
		return (f.founded || len(acked) >= majority) && enough(reading, members, acked)
	}
	return nil
}
