package node

import (
	"fmt"
	"slices"

	"paxon/process"
)

// An auxiliary votes from the configuration that adds it, so that configuration must name its directory: see
// peers.go. The process that makes the edit therefore dials a new auxiliary first.

// findAuxiliary is tob.Editing.Find. It runs on the event loop.
func (n *Node) findAuxiliary(p process.ID, address string) (directory string) {
	if n.roster.sought[p] != address {
		n.roster.sought[p] = address
		n.reach(p, address)
	}
	return n.directoryOf(p)
}

// endSearch follows an edit. It ends the dialling of the auxiliaries that the edit has not added. It runs on
// the event loop.
func (n *Node) endSearch(e Edit) {
	known := n.roster.configurations.Latest().Processes()
	for _, p := range e.Add {
		if n.roster.sought[p] != "" && !slices.Contains(known, p) {
			n.host.Links.StopDialing(p)
			delete(n.roster.book, p)
		}
		delete(n.roster.sought, p)
	}
}

// awaitedAuxiliary says which new auxiliary of an edit this process has not met, or nothing.
func (n *Node) awaitedAuxiliary(e Edit) string {
	known := n.roster.latest.Load().Processes()
	for _, p := range e.Add {
		if !n.keeps(p) && !slices.Contains(known, p) && n.directoryOf(p) == "" {
			return fmt.Sprintf("the auxiliary %v to run at %s, with %v among its peers: "+
				"start it, and ask again", p, e.Addresses[p], n.id)
		}
	}
	return ""
}
