package regions

import (
	"fmt"
	"math"
	"strings"
	"time"

	"paxon/bench/rtt"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons/catalog"
)

// Model computes the latencies of a protocol from round trips alone.
type Model struct {
	Name string
	// Variant is the composition that should take so long, or "" if there is none.
	Variant string
	// Leaderless means that the place of the leader does not matter.
	Leaderless bool
	// Collided means that it is a model of Cluster.Collided, and not of Cluster.Alone.
	Collided bool

	delay formula
}

// formula is the latency at place p.
type formula func(l Layout, p int) time.Duration

// The compositions that the family is measured by.
const (
	TwoVotes    = "multi+quorums=n-1:2+two-votes"
	Fast        = "fast"
	Generalized = "generalized"
	Mencius     = "mencius+votes"
)

// Models lists the models for n places.
func Models(n int) []Model {
	majority, f := process.Majority(n), (n-1)/2
	fast := fastQuorum(n)
	var only []string
	for _, p := range quorum.Processes(majority) {
		only = append(only, p.String())
	}
	epaxos := max(majority, f+(f+1)/2) // EPaxos is defined for odd n. An even n needs a majority too.
	slow := func(l Layout, p int) time.Duration { return direct(epaxos)(l, p) + direct(majority)(l, p) }
	return []Model{
		{Name: "a majority, then DECISION", Variant: catalog.Default, delay: led(majority)},
		{Name: "phase 2 by two", Variant: "multi+quorums=n-1:2", delay: led(2)},
		{Name: "acceptors tell all learners", Variant: "fall+votes", delay: told(majority)},
		{Name: "two votes are enough", Variant: TwoVotes, delay: paired},
		{Name: "a fast round", Variant: Fast, Leaderless: true, delay: direct(fast)},
		{Name: "stable without a conflict", Variant: Generalized, Leaderless: true, delay: direct(fast)},
		{
			Name: "a fast round with one quorum", delay: fixed(majority),
			Variant: "fast+quorums=majority:majority:" + strings.Join(only, "."),
		},
		{
			Name: "a collision, seen in a read quorum", delay: recovered(majority),
			Variant: Fast, Collided: true,
		},
		{Name: "a collision, seen in a fast quorum", delay: recovered(fast)},
		{Name: "Raft", Variant: "raft", delay: led(majority)},
		{Name: "EPaxos, commit without a conflict", Leaderless: true, delay: direct(epaxos)},
		{Name: "EPaxos, commit after a conflict", Leaderless: true, delay: slow},
	}
}

// Compute returns the best layout of the model, and its latencies there.
func (m Model) Compute(places rtt.Matrix) (Layout, Latencies) { return m.delay.best(places) }

// Deviation runs the variant of the model in its best layout. It returns the latencies, and their greatest
// difference from the computed ones at any place, as a share of these.
func (m Model) Deviation(c Cluster) (came Latencies, share float64, err error) {
	var computed Latencies
	c.Layout, computed = m.Compute(c.Layout.Matrix)
	if m.Collided {
		came, err = c.Collided()
	} else {
		var t Timing
		t, err = c.Alone()
		came = t.Stable
	}
	if err != nil {
		return nil, 0, fmt.Errorf("%s: %w", c.Variant.Name, err)
	}
	for p := range computed {
		share = max(share, math.Abs(came.At(p).Mean()/computed.At(p).Mean()-1))
	}
	return came, share, nil
}

func (f formula) in(l Layout) (all Latencies) {
	for p := range l.Names {
		all = append(all, []time.Duration{f(l, p)})
	}
	return all
}

func (f formula) best(m rtt.Matrix) (Layout, Latencies) {
	l := least(layouts(m), func(l Layout) float64 { return f.in(l).Mean() })[0]
	return l, f.in(l)
}

// fastQuorum is the size of a fast quorum if majorities read.
func fastQuorum(n int) int {
	all := quorum.Processes(n)
	return quorum.System{}.Rule(quorum.Fast, all).Least(all)
}

// votes is the time from a request to all acceptors until a place has q of their votes.
func (l Layout) votes(from, to, q int) time.Duration {
	var all []time.Duration
	for acceptor := range l.Names {
		all = append(all, l.way(from, acceptor, to))
	}
	return kth(all, q)
}

// direct is a round trip to the nearest q acceptors.
func direct(q int) formula { return func(l Layout, p int) time.Duration { return l.votes(p, p, q) } }

// led is FORWARD, WRITE, q ackWRITEs and DECISION.
func led(q int) formula {
	return func(l Layout, p int) time.Duration { return l.way(p, l.Order[0], p) + direct(q)(l, l.Order[0]) }
}

// told is FORWARD, WRITE and q VOTEs.
func told(q int) formula {
	return func(l Layout, p int) time.Duration { return l.way(p, l.Order[0]) + l.votes(l.Order[0], p, q) }
}

// paired is FORWARD and WRITE. The leader waits for its nearest follower.
func paired(l Layout, p int) time.Duration {
	if p == l.Order[0] {
		return direct(2)(l, p)
	}
	return l.way(p, l.Order[0], p)
}

// fixed is a round trip to the first q processes.
func fixed(q int) formula {
	return func(l Layout, p int) (longest time.Duration) {
		for _, acceptor := range l.Order[:q] {
			longest = max(longest, l.way(p, acceptor, p))
		}
		return longest
	}
}

// recovered is OFFER, q VOTEs at the leader, its WRITE, and the VOTEs of a majority.
func recovered(q int) formula {
	return func(l Layout, p int) time.Duration {
		return l.votes(p, l.Order[0], q) + l.votes(l.Order[0], p, process.Majority(len(l.Names)))
	}
}
