package spare

import (
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// SendValues adds the value to each DECISION for an acceptor that Ask has spared. Without it, that process
// would pull every instance after two heartbeats: trap Q9 (docs/traps.md).
func SendValues(regular seasons.Variant) seasons.Variant {
	v := regular
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Net = decisions{parts.Net, seasons.Meet[proposer](h)}
		return regular.Broadcast(h, parts)
	}
	return v
}

// decisions is the links of the broadcast.
type decisions struct {
	retransmit.Net[tob.Message]
	proposer *proposer
}

func (n decisions) Send(to process.ID, m tob.Message) {
	if d, ok := m.(tob.Decision); ok {
		o := n.proposer.find(request{d.Instance, d.Round, false})
		if o != nil && slices.Contains(o.spare, to) {
			d.Value = o.value
			m = d
		}
	}
	n.Net.Send(to, m)
}
