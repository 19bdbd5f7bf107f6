package node

import (
	"paxon/seasons"
	"paxon/tob"
)

// A tob.Preorder changes the table of clients, so a Survivor must know of it. Any constructor of the
// broadcast may set one, whatever the variant declares. So the directory states what was built.

// stampPreorder writes down that the broadcast has a preorder, if it has.
func (n *Node) stampPreorder() error {
	if n.loop.parts.TOB().Preorder == nil {
		return nil
	}
	return n.host.Storage.Preorder()
}

// preordered reports whether the process had a preorder. In a directory of an older build, only the
// checkpoint tells of it, or a variant with the same format of records.
func (s *Survivor) preordered(checkpoint tob.Checkpoint, like seasons.Variant) bool {
	return s.stored.Preordered || checkpoint.Preordered() || like.Preordered
}
