package replica

import (
	"paxon/process"
	"paxon/register"
)

// A removed process may have the only state that the history continues. So it retires only once the members
// have a state too. Here p1 is removed, and p2 has lost its state:
//
//	p2 → p1   REPORT(first=L80,next=L95,applied=L1)    p1 stays, although p2 has all instances before L95
//	p1 → p2   BASE(L90)
//	p2 → p1   REPORT(first=L80,next=L95,applied=L90)   p1 may retire
//
// A state within the history is durable, because the history goes only below a saved one.

// hasState is tob.Editing.HasState.
func (p *Part) hasState(id process.ID, at register.Instance) bool {
	if id != p.net.Self() {
		q := p.peer(id)
		return q != nil && q.up > 0 && q.reaches >= at
	}
	if p.worker == nil {
		return false
	}
	v := p.view()
	return !v.stranded() && v.reach() >= at
}

// noteState follows a REPORT. Before the first edit no process can leave, so nothing is noted.
func (p *Part) noteState(q *peer, m Report) {
	if q.reaches = 0; m.Applied >= m.First && p.tob.Configurations.Latest().Epoch > 0 {
		q.reaches = m.Next
	}
}
