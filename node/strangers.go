package node

import (
	"context"
	"fmt"

	"paxon/node/link"
	"paxon/process"
)

// doorkeeper is what a host adds to the admission of a stranger: a process that is none of its peers.
type doorkeeper interface {
	// trails reports whether a greeting tells of a later configuration of this cluster.
	trails(i link.Introduction) bool
	// welcome makes a process a peer, unless it is one. It runs on the event loop.
	welcome(p process.ID, address string)
}

// admitLater is how both hosts treat a stranger. They accept it if it knows a later configuration. So a
// newcomer or a process that was away catches up, even if all that it knows were replaced.
func (r *running) admitLater(d doorkeeper, command string, p process.ID, i link.Introduction) error {
	if !d.trails(i) || p > MaxID || checkAddress("", i.Address) != nil {
		return fmt.Errorf("%v is not among the peers of %v: a new process waits until \"%s add\" or "+
			"\"replace\" names it; if it is not new, check its number and the addresses; never change "+
			"members by editing peers", p, r.id, command)
	}
	ctx, cancel := context.WithTimeout(r.stopped, startTime)
	defer cancel()
	_, err := ask(ctx, r, func() bool {
		d.welcome(p, i.Address)
		return true
	})
	return err
}
