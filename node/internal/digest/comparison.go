package digest

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Result is what a process has found out about one peer.
type Result struct {
	// Same is an interval in which both have delivered the same.
	Same Interval
	// Differs is the first interval in which they have not. Settled says that it cannot be narrowed.
	Differs Interval
	Settled bool
}

// Comparison compares the ledger of one process with those of its peers. The zero value is ready for use.
type Comparison struct {
	Ledger
	peers map[process.ID]peer
}

type peer struct {
	Result
	told Report // The last one, without its marks.
}

// With returns the result for a peer. A difference stays while the peer is down, and after its restart.
func (c *Comparison) With(p process.ID) Result { return c.peers[p].Result }

// Searching reports whether this process or a peer has found a difference between the two.
func (c *Comparison) Searching(p process.ID) bool {
	return !c.peers[p].Differs.Empty() || !c.peers[p].told.Differs.Empty()
}

// Report returns the next report for a peer.
func (c *Comparison) Report(to process.ID) Report {
	p := c.peers[to]
	r := Report{
		Has: c.has, Marks: c.marks(p.told.Has, p.told.Differs), Zoom: p.told.Differs,
		Differs: p.Differs, Settled: p.Settled,
	}
	if p.Differs.Empty() {
		return r
	}
	for _, q := range slices.Sorted(maps.Keys(c.peers)) {
		r.Agreements = append(r.Agreements, Agreement{q, c.peers[q].Same})
	}
	return r
}

// Hear takes the report of a peer.
func (c *Comparison) Hear(from process.ID, r Report) {
	if !r.sound() {
		return
	}
	if c.peers == nil {
		c.peers = map[process.ID]peer{}
	}
	result := c.With(from).with(c.match(r.Marks))
	result.Settled = !result.Differs.Empty() && result.Differs == r.Zoom
	r.Marks = nil
	c.peers[from] = peer{result, r}
}

// with adds the outcome of one report. That may be less exact than an earlier one, because old marks go.
func (r Result) with(same, differs Interval) Result {
	earlier := differs.To < r.Differs.To || differs.To == r.Differs.To && differs.From > r.Differs.From
	if r.Differs.Empty() || same.covers(r.Differs) || !differs.Empty() && earlier {
		r.Differs = differs
	}
	if !r.Same.within(r.Differs).Empty() {
		r.Same = Interval{} // The peer contradicts itself.
	}
	switch {
	case same.Empty():
	case same.From <= r.Same.To && r.Same.From <= same.To:
		r.Same = Interval{min(same.From, r.Same.From), max(same.To, r.Same.To)}
	default:
		r.Same = same
	}
	return r
}

// Outvoted returns a majority of the members that agree with each other in an interval, and differ there from
// this process. They are more than may lie. The result is nil if there is no such majority.
//
// To differ from each of a majority is not enough: two members may be wrong in different instances. A member
// counts only once it has found the difference itself, so that it goes on reporting if this process stops.
// It must also have reached from, the first instance of these members. Earlier instances have other quorums,
// which may need this process.
func (c *Comparison) Outvoted(
	members []process.ID, from register.Instance, liars int,
) (by []process.ID, in Interval) {
	var against []process.ID
	for _, p := range members {
		if o := c.peers[p]; o.Settled && o.told.Settled && o.told.Has.To >= from {
			against = append(against, p)
		}
	}
	for _, p := range against {
		differs := c.peers[p].Differs
		with := slices.DeleteFunc(slices.Clone(against), func(q process.ID) bool {
			return q != p && !slices.ContainsFunc(c.peers[q].told.Agreements,
				func(a Agreement) bool { return a.Peer == p && a.In.covers(differs) })
		})
		if len(with) >= max(process.Majority(len(members)), liars+1) && (by == nil || differs.To < in.To) {
			by, in = with, differs
		}
	}
	return by, in
}
