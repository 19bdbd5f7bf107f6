package node

import "paxon/tob"

// mostLag is more instances than any process lags behind its cluster.
const mostLag = 1 << 32

// Locate returns where the history has a reader's position: see Restores. The error is a *TruncatedError.
func (n *Node) Locate(from tob.Position) (tob.Position, error) {
	first, _ := n.Bounds()
	restores := n.Restores()
	stored, lostBy := restores.Stored(from)
	switch {
	case lostBy.End > 0:
		return from, n.lostBy(lostBy, from)
	case stored.Instance < first:
		from.Instance = restores.Shown(stored.Instance)
		return from, &TruncatedError{From: from, First: restores.Shown(first)}
	}
	return stored, n.CheckReachable(stored)
}

// CheckReachable returns a *TruncatedError if the cluster is a restored one, and a position lies so far ahead
// that only another restored cluster can have given it out. A wait for that position would never end.
func (n *Node) CheckReachable(at tob.Position) error {
	_, next := n.Bounds()
	if at.Instance <= next+mostLag {
		return nil
	}
	restores := n.Restores()
	if len(restores) == 0 {
		return nil
	}
	last := restores[len(restores)-1]
	if at.Instance <= last.Next()+mostLag { // A newcomer has no history yet.
		return nil
	}
	return n.lostBy(last, at)
}

// lostBy returns the error for a position that a restore has lost.
//
// A position soon after the backup is one of the old cluster, so its reader has all messages of the backup.
// Any other is one of another restored cluster. That may have continued an older backup, and so have given
// its reader only some of them.
func (n *Node) lostBy(r tob.Restore, from tob.Position) error {
	e := &TruncatedError{From: from, First: r.Next(), LostAt: r.End}
	if e.ofAnotherRestore() {
		first, _ := n.Bounds()
		e.First = n.Restores().Shown(first)
	}
	return e
}
