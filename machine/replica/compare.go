package replica

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/tob"
)

// Each sum covers all earlier results, so two replicas that differ once differ for ever. A REPORT shows that
// they differ, and SUMS shows the first command (trap A8, docs/traps.md).

// DiffersError says that the machine of a process has other results than its peers, or another state.
type DiffersError struct {
	Process process.ID
	Peers   []process.ID
	// At is the first command with different results. Without Exact, that command is at or before At.
	At    tob.Position
	Exact bool
	// Majority says that Peers have a majority of the members with a replica, and at least two. The process
	// then stops.
	Majority bool
	// States says that the digests of the states differ. The results may be the same.
	States bool
	// Go has the version of Go that has built Process and each of Peers, or "" if a build does not tell it.
	Go map[process.ID]string
}

// discardAdvice names the folder, because the rest of the directory has the votes of the process.
const discardAdvice = "discard the state of the process that is wrong: delete its folder machine/ and any " +
	"database of the machine, and keep the rest of its directory"

func (e *DiffersError) Error() string {
	if e.States {
		return fmt.Sprintf("machine: %v and %v have different states after the command %v: expected the "+
			"same digest: %sremove clocks, randomness and map order from Apply and from the digest, let "+
			"snapshots keep the whole state, and %s", e.Process, e.Peers, e.At, e.otherGo(), discardAdvice)
	}
	where := "a command at or before"
	if e.Exact {
		where = "the command"
	}
	return fmt.Sprintf("machine: %v and %v have different results for %s %v: expected the same: %sif a new "+
		"build has changed a result, start the old build again, and make the change under a higher "+
		"Config.Version; otherwise remove clocks, randomness and map order from Apply, encode no result "+
		"by gob, let a Durable machine store its mark in one write with the effects, run the same program "+
		"everywhere, and %s",
		e.Process, e.Peers, where, e.At, e.otherGo(), discardAdvice)
}

// otherGo begins the advice if another Go has built a peer. It is empty otherwise.
func (e *DiffersError) otherGo() string {
	own := e.Go[e.Process]
	for _, p := range e.Peers {
		if theirs := e.Go[p]; theirs != own && theirs != "" {
			return fmt.Sprintf("%v is built with %s, but %v with %s, and a new Go can change the bytes of "+
				`JSON, gzip or quoted text: follow "A new Go" in docs/upgrade.md; if that is not the cause: `,
				e.Process, own, p, theirs)
		}
	}
	return ""
}

// comparison is the state of comparing sums with one peer. Its numbers count entries.
type comparison struct {
	sample  Sums   // From a REPORT, until this replica has applied as much.
	agreed  uint64 // The sums were the same here.
	differs uint64 // They were different here, if it is above agreed.
	at      tob.Position
	exact   bool
	told    bool // The Worker knows of at.
}

// sumsAtOnce bounds the length of SUMS.
const sumsAtOnce = 1 << 17

func (c *comparison) offer(m Report) {
	if c.sample.Sums == nil && m.Applied > 0 {
		c.sample = Sums{m.Entries, []uint32{m.Sum}}
	}
}

// match compares sums of the peer with those of a trail, as far as both go. It returns the first count of
// entries after which they differ, 0 if there is none.
func (c *comparison) match(t *state.Trail, m Sums) uint64 {
	n, own := t.Sums(m.First, len(m.Sums))
	for ; len(own) > 0 && n-m.First < uint64(len(m.Sums)); n, own = n+1, own[1:] {
		if own[0] != m.Sums[n-m.First] {
			c.differs, c.agreed = n, min(c.agreed, max(n, 1)-1) // An image may undo an agreement.
			return n
		}
		c.agreed = max(c.agreed, n)
	}
	return 0
}

func (c *comparison) different() bool { return c.differs > c.agreed }

// compare checks the sample of a peer, and asks for its sums if they differ.
func (p *Part) compare(q *peer) {
	c, from := &q.sums, uint64(0)
	p.worker.Look(func(t *state.Trail) {
		if c.sample.First <= t.Entries {
			c.match(t, c.sample)
			c.sample = Sums{}
		}
		from, _ = t.Sums(c.agreed, 0)
	})
	switch {
	case !c.different():
		c.told = false
	case c.told:
		p.judge(c)
	default:
		p.net.Send(q.id, Compare{from})
	}
}

func (p *Part) onCompare(q *peer, m Compare) {
	var answer Sums
	p.worker.Look(func(t *state.Trail) { answer.First, answer.Sums = t.Sums(m.From, sumsAtOnce) })
	p.net.Send(q.id, answer)
}

func (p *Part) onSums(q *peer, m Sums) {
	c, before, n := &q.sums, q.sums.agreed, uint64(0)
	if !c.different() || c.told {
		return
	}
	p.worker.Look(func(t *state.Trail) {
		n = c.match(t, m)
		oldest, _ := t.Sums(0, 0)
		c.at, c.exact = t.Position(n), n > max(m.First, oldest)
	})
	if n > c.agreed {
		p.judge(c)
	} else if c.agreed > before {
		p.compare(q)
	}
}

// judge tells the Worker of a new difference, or of one with a majority.
func (p *Part) judge(c *comparison) {
	e := &DiffersError{Process: p.net.Self(), At: c.at, Exact: c.exact}
	for _, q := range p.peers {
		if q.sums.different() {
			e.Peers = append(e.Peers, q.id)
		}
	}
	e.Majority = p.outvote(e.Peers)
	news := e.Majority || !c.told
	if c.told = true; news && (p.byzantine == nil || p.locateAmongLiars(e)) {
		p.worker.Differs(e)
	}
}

// Differing returns the peers whose results or state differed at the last comparison. It returns none while
// all of them may be liars.
func (p *Part) Differing() (peers []process.ID) {
	for _, q := range p.peers {
		if q.sums.different() && q.sums.told || q.otherState {
			peers = append(peers, q.id)
		}
	}
	if len(peers) < p.Askers() {
		return nil
	}
	return peers
}

// outvote reports whether some peers are enough to stop this replica. Only members count, because learners
// may all have copied one wrong replica. A single member is no better witness than its learner.
func (p *Part) outvote(peers []process.ID) bool {
	members, against := p.roles.KeepersOf(p.tob.Configurations.Latest().Members), 0
	for _, id := range peers {
		if slices.Contains(members, id) {
			against++
		}
	}
	return against >= max(process.Majority(len(members)), 2)
}

// locateAmongLiars sets the command of a difference, and reports whether a correct peer has shown one. A liar
// may name any command. Among the f + 1 earliest, one is right.
func (p *Part) locateAmongLiars(e *DiffersError) bool {
	var shown []comparison
	for _, q := range p.peers {
		if q.sums.different() && q.sums.told {
			shown = append(shown, q.sums)
		}
	}
	f := p.byzantine.liars
	if len(shown) <= f {
		return false
	}
	slices.SortFunc(shown, func(a, b comparison) int {
		return cmp.Or(cmp.Compare(a.at.Instance, b.at.Instance), cmp.Compare(a.at.Offset, b.at.Offset))
	})
	e.At = shown[f].at
	e.Exact = len(slices.DeleteFunc(shown, func(c comparison) bool { return c.at != e.At || !c.exact })) > f
	return true
}
