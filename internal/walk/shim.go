package walk

import (
	"slices"

	"paxon/node"
	"paxon/process"
)

func further(*node.Config, process.ID, string) {}

func (o *operator) cancelEdit() node.Edit {
	return node.Edit{Add: o.now.Members, Remove: o.those(o.now.Target, func(h *host) bool {
		return !slices.Contains(o.now.Members, h.id) && h.newcomer
	}), Learn: o.those(o.now.Target, func(h *host) bool {
		return !slices.Contains(o.now.Members, h.id) && !h.newcomer
	})}
}
