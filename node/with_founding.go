package node

import (
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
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
	enough, fits, broadcast := v.Enough, v.Fits, v.Broadcast
	if v.Fixed == "" {
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			parts.Editing.Fits = fits // The rule itself judges an edit, whose members must found nothing.
			return broadcast(h, parts)
		}
	}
	v.Enough = func(reading bool, members, acked []process.ID) bool {
		majority := process.Majority(len(members))
		f.founded = f.founded || f.node.met(members) >= majority
		return (f.founded || len(acked) >= majority) && enough(reading, members, acked)
	}
	return nil
}
