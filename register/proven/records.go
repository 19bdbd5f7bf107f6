package proven

import (
	"cmp"
	"fmt"
)

// String shows the vote, or else the proposal if that is of a later view.
func (c Copy) String() string {
	l := cmp.Or(c.Accept.Instance, c.Vote.Instance)
	switch {
	case c.Vote.View < c.Accept.View:
		return fmt.Sprintf("proposal(L%d,%v,%v)", l, c.Accept.View, c.Digest)
	case c.Again:
		return fmt.Sprintf("vote(L%d,%v,%v,again)", l, c.Vote.View, c.Vote.Digest)
	}
	return fmt.Sprintf("vote(L%d,%v,%v)", l, c.Vote.View, c.Vote.Digest)
}

// String shows the view, the checkpoint and the number of convicted processes.
func (s Standing) String() string {
	return fmt.Sprintf("standing(%v,L%d,%d convicted)", s.View, s.Checkpoint.Next(), len(s.Evidence))
}
