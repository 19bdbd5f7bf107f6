package living

import (
	"cmp"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/raft"
	"paxon/sim"
)

// stand is the last ballot that an incarnation has begun.
type stand struct {
	ballot uint64
	won    bool
	by     process.ID
	epoch  process.Incarnation
}

// compare orders stands as Paxos orders rounds. Two of them may have one number.
func (s stand) compare(other stand) int {
	return cmp.Or(cmp.Compare(s.ballot, other.ballot), cmp.Compare(s.by, other.by))
}

// noteBallot follows the elections by a message that a server sends.
func (c *cluster) noteBallot(from process.ID, m message) {
	s := &c.stands[from-1]
	if m.ballot == 0 || m.ballot < s.ballot {
		return
	}
	won := m.kind != asks || s.won && m.ballot == s.ballot
	*s = stand{m.ballot, won, from, c.world.Host(from).Incarnation()}
	if !won {
		return
	}
	c.lastWon = max(c.lastWon, s.ballot)
	// A winner that is outbid already must not draw Ω to itself. It would stand again and outbid its rival,
	// whose win would draw Ω back, and so on for ever.
	outbid := slices.ContainsFunc(c.stands[:], func(rival stand) bool { return rival.ballot > s.ballot })
	if !outbid && s.compare(c.office) >= 0 {
		c.office = *s
	}
}

// loyal makes Ω prefer the last winner until that restarts. Plain Ω ranks by restarts and numbers. It would
// depose a healthy leader for a server that has returned later, or has lost the election. The winner
// also stays fit while it learns what the others have decided earlier.
func (c *cluster) loyal(self process.ID, hooks omega.Hooks) omega.Hooks {
	roster, trails := hooks.Roster, hooks.Trails
	hooks.Trails = func(p process.ID) bool { return c.stands[self-1] != c.office && trails(p) }
	hooks.Roster = func() omega.Roster {
		r := roster()
		r.Preferred, r.PreferredEpoch = c.office.by, c.office.epoch
		r.Leads = r.Leads && c.mayLead(self)
		return r
	}
	return hooks
}

// mayLead keeps Ω from a server whose election could only do harm. A preference is not enough: when a
// majority is back, a server learns that it is fit itself before it learns that of the last winner.
func (c *cluster) mayLead(p process.ID) bool {
	if c.winnerRuns() {
		return p == c.office.by
	}
	return !c.keepsOffice || c.canWin(p)
}

// winnerRuns says whether the holder of the office has not crashed since, and no higher ballot was won.
func (c *cluster) winnerRuns() bool {
	o := c.office
	return o.won && o.ballot == c.lastWon && c.stands[o.by-1].epoch == o.epoch
}

// canWin says whether a majority runs whose logs let it vote for a server in Raft. Ω cannot tell, because a
// catch-up makes a server fit without extending that log.
func (c *cluster) canWin(p process.ID) bool {
	if c.ends == nil {
		for _, q := range c.world.All() {
			c.ends = append(c.ends, endOfLog(c.world.Host(q)))
		}
	}
	votes := 0
	for _, q := range c.world.All() {
		if c.world.Host(q).Up() && c.ends[q-1].compare(c.ends[p-1]) <= 0 {
			votes++
		}
	}
	return votes >= process.Majority(servers)
}

// logEnd is the last entry of a log of Raft.
type logEnd struct{ term, index uint64 }

// compare is Raft's rule for the log that is more up to date.
func (e logEnd) compare(other logEnd) int {
	return cmp.Or(cmp.Compare(e.term, other.term), cmp.Compare(e.index, other.index))
}

// endOfLog reads the disk of a server. An entry that Raft has dropped may remain there, but has a lower term.
func endOfLog(h *sim.Host) logEnd {
	ends := []logEnd{{}}
	durable, _ := h.Store.Entries()
	for _, e := range durable {
		switch r := e.Record.(type) {
		case register.Copy:
			ends = append(ends, logEnd{r.Written.Number, e.Key})
		case raft.State:
			ends = append(ends, logEnd{r.BaseTerm, uint64(r.Base)})
		}
	}
	return slices.MaxFunc(ends, logEnd.compare)
}
