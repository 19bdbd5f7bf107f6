package digest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// ledger has the instances of an interval, and another batch than usual in the odd ones.
func ledger(from, to register.Instance, odd ...register.Instance) *Ledger {
	g := &Ledger{}
	extend(g, from, to, odd...)
	return g
}

func extend(g *Ledger, from, to register.Instance, odd ...register.Instance) {
	usual, other := register.Value("usual"), register.Value("other")
	for l := from; l < to; l++ {
		if slices.Contains(odd, l) {
			g.Add(l, other)
		} else {
			g.Add(l, usual)
		}
	}
}

// cluster is the processes p1, p2 and so on.
type cluster []*Comparison

func clusterOf(ledgers ...*Ledger) (c cluster) {
	for _, g := range ledgers {
		c = append(c, &Comparison{Ledger: *g})
	}
	return c
}

// exchange sends reports between all processes.
func (c cluster) exchange(rounds int) {
	for range rounds {
		for i, from := range c {
			for j, to := range c {
				if i != j {
					to.Hear(process.ID(i+1), from.Report(process.ID(j+1)))
				}
			}
		}
	}
}

// outvoted returns the processes that would stop.
func (c cluster) outvoted(liars int, members ...process.ID) (ids []process.ID) {
	for i, p := range c {
		if by, _ := p.Outvoted(members, 1, liars); by != nil {
			ids = append(ids, process.ID(i+1))
		}
	}
	return ids
}

// enough is the rounds after which every search has ended.
const enough = 8

func TestDG1EqualBatchesNeverDiffer(t *testing.T) {
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 0))
		some := func() register.Instance { return register.Instance(r.IntN(1 << r.IntN(16))) }
		c := clusterOf(ledger(1, 2), ledger(1, 2))
		for range 50 {
			i := r.IntN(2)
			switch has := c[i].has; r.IntN(5) {
			case 0: // A restart on a truncated history that has lost its end.
				start := max(has.From+1, has.To-min(has.To, some()))
				c[i] = &Comparison{Ledger: *ledger(start, start+1+some())}
				c.exchange(r.IntN(2))
				c[i].Prepend(ledger(min(has.From+some(), start), start))
			case 1: // An image.
				at := has.To + some()
				extend(&c[i].Ledger, at, at+1)
			default:
				extend(&c[i].Ledger, has.To, has.To+some())
			}
			c.exchange(1)
			require.Zero(t, c[0].With(2).Differs, "seed %d", seed)
			require.Zero(t, c[1].With(1).Differs, "seed %d", seed)
		}
	}
}

func TestDG1BatchesWithoutMessagesCountAlike(t *testing.T) {
	var ledgers []*Ledger
	edit := tob.Configuration{Epoch: 1, Members: []process.ID{1}}.Batch()
	for _, nothing := range []register.Value{nil, {0xc0}, edit} {
		g := ledger(1, 3)
		g.Add(3, nothing)
		ledgers = append(ledgers, g)
	}
	c := clusterOf(ledgers...)
	c.exchange(2)
	require.Equal(t, Result{Same: Interval{1, 4}}, c[0].With(2))
	require.Equal(t, Result{Same: Interval{1, 4}}, c[0].With(3))
}

func TestDG2TheFirstIntervalIsFound(t *testing.T) {
	scanned := ledger(70_001, 70_100)
	scanned.Prepend(ledger(1, 70_001, 69_000))
	swapped := func(first, second string) *Ledger {
		g := &Ledger{}
		g.Add(1, register.Value(first))
		g.Add(2, register.Value(second))
		return g
	}
	for name, x := range map[string]struct {
		a, b *Ledger
		want Interval
	}{
		"the only instance":    {ledger(1, 2), ledger(1, 2, 1), Interval{1, 2}},
		"the last instance":    {ledger(1, 4), ledger(1, 4, 3), Interval{3, 4}},
		"the first of several": {ledger(1, 4000), ledger(1, 3000, 21, 22, 2999), Interval{21, 22}},
		"other beginnings":     {ledger(1, 900, 5, 77), ledger(77, 800), Interval{77, 78}},
		"swapped":              {swapped("aa", "bb"), swapped("bb", "aa"), Interval{1, 2}},
		"before the start":     {scanned, ledger(1, 70_050), Interval{69_000, 69_001}},
		"long ago":             {ledger(1, 60_000), ledger(1, 60_000, 1000), Interval{992, 1008}},
		"at the very first":    {ledger(1, 2e6), ledger(1, 2e6, 1, 1e6), Interval{1, 4096}},
	} {
		c := clusterOf(x.a, x.b)
		c.exchange(enough)
		for _, r := range []Result{c[0].With(2), c[1].With(1)} {
			require.Equal(t, x.want, r.Differs, name)
			require.True(t, r.Settled, name)
		}
	}
}

// Both deliver more between two reports than the finest level keeps, and one stays far ahead.
func TestDG2UnderLoad(t *testing.T) {
	const odd, step = 30_003, 5003
	c := clusterOf(ledger(1, 20_000), ledger(7, 100))
	for range 6 + enough {
		for i, p := range c {
			report := c[1-i].Report(process.ID(i + 1))
			extend(&p.Ledger, p.has.To, p.has.To+step, register.Instance(i*odd))
			p.Hear(process.ID(2-i), report)
		}
	}
	for _, r := range []Result{c[0].With(2), c[1].With(1)} {
		require.True(t, r.Settled)
		require.True(t, r.Differs.covers(Interval{odd, odd + 1}), r.Differs)
		require.LessOrEqual(t, int(r.Differs.To-r.Differs.From), 256)
	}
}

func TestDG2ADifferenceStaysUntilItIsDisproved(t *testing.T) {
	c := clusterOf(ledger(1, 100), ledger(1, 100, 50))
	c.exchange(enough)
	extend(&c[0].Ledger, 100, 100_000)
	for _, restarted := range []*Ledger{ledger(1, 100_000, 50), ledger(60, 100_000), {}} {
		c[1] = &Comparison{Ledger: *restarted}
		c.exchange(enough)
		require.Equal(t, Interval{50, 51}, c[0].With(2).Differs)
	}
	c[1] = &Comparison{Ledger: *ledger(1, 100_000)}
	c.exchange(enough)
	require.Equal(t, Result{Same: Interval{1, 100_000}}, c[0].With(2))
}

func TestDG3WhoIsOutvoted(t *testing.T) {
	odd := func(in ...register.Instance) *Ledger { return ledger(1, 200, in...) }
	three := []process.ID{1, 2, 3}
	for name, x := range map[string]struct {
		cluster       cluster
		members, want []process.ID
	}{
		"nobody":                {clusterOf(odd(), odd(), odd()), three, nil},
		"one of three":          {clusterOf(odd(5), odd(), odd()), three, []process.ID{1}},
		"two members":           {clusterOf(odd(5), odd()), three[:2], nil},
		"two against two":       {clusterOf(odd(5), odd(5), odd(), odd()), []process.ID{1, 2, 3, 4}, nil},
		"learners do not count": {clusterOf(odd(5), odd(), odd()), three[:1], []process.ID{2, 3}},
		"the others are down":   {clusterOf(odd(5), odd()), three, nil},
		"two in turn":           {clusterOf(odd(), odd(5), odd(9)), three, []process.ID{2}},
		"other beginnings":      {clusterOf(odd(50, 150), odd(), ledger(100, 200)), three, []process.ID{1}},
		"other precisions":      {clusterOf(odd(50), odd(), ledger(1, 9000)), three, []process.ID{1}},
	} {
		for range enough { // No other process is outvoted on the way either.
			x.cluster.exchange(1)
			require.Subset(t, x.want, x.cluster.outvoted(0, x.members...), name)
		}
		require.Equal(t, x.want, x.cluster.outvoted(0, x.members...), name)
	}
}

func TestDG3TheMajorityKnowsBeforeAProcessStops(t *testing.T) {
	c := clusterOf(ledger(1, 200, 50), ledger(1, 200), ledger(1, 200))
	for range enough { // The reports of p1 have no marks, so only p1 finds the difference.
		for _, id := range []process.ID{2, 3} {
			r := c[0].Report(id)
			r.Marks = nil
			c[id-1].Hear(1, r)
			c[0].Hear(id, c[id-1].Report(1))
			c[4-id].Hear(id, c[id-1].Report(5-id))
		}
	}
	require.True(t, c[0].With(2).Settled && c[0].With(3).Settled)
	require.Empty(t, c.outvoted(0, 1, 2, 3))
	c.exchange(enough)
	by, in := c[0].Outvoted([]process.ID{1, 2, 3}, 1, 0)
	require.Equal(t, []process.ID{2, 3}, by)
	require.Equal(t, Interval{50, 51}, in)
}

// p3 is a member from instance 210 on. Until then, the quorum of p1 and p2 needs p1.
func TestDG3NobodyIsOutvotedBeforeTheMembersAreInForce(t *testing.T) {
	c := clusterOf(ledger(1, 210, 50), ledger(1, 209), ledger(1, 210))
	c.exchange(enough)
	by, _ := c[0].Outvoted([]process.ID{1, 2, 3}, 210, 0)
	require.Empty(t, by)
	extend(&c[1].Ledger, 209, 210)
	c.exchange(1)
	by, _ = c[0].Outvoted([]process.ID{1, 2, 3}, 210, 0)
	require.Equal(t, []process.ID{2, 3}, by)
}

func TestDG3LiarsOutvoteNobody(t *testing.T) {
	all := Interval{1, math.MaxUint64}
	lie := Report{
		Has: all, Marks: []Mark{{5, 1}, {6, 1}}, Zoom: Interval{5, 6}, Differs: all, Settled: true,
		Agreements: []Agreement{{1, all}, {2, all}, {3, all}, {4, all}},
	}
	c := clusterOf(ledger(1, 200), ledger(1, 200), ledger(1, 200))
	for range enough {
		c.exchange(1)
		for _, p := range c {
			p.Hear(4, lie)
		}
	}
	require.Equal(t, Result{Differs: Interval{5, 6}, Settled: true}, c[0].With(4))
	require.Empty(t, c.outvoted(1, 1, 2, 3, 4))
	require.Empty(t, c.outvoted(1, 4), "even if it is the only member that keeps a history")
}

func TestDG4ReportsAreBounded(t *testing.T) {
	const high = 1 << 40
	c := clusterOf(ledger(high, high+100_000))[0]
	ends := []register.Instance{0, 1, high, high + 1, high + 96_000, high + 100_000, math.MaxUint64}
	for _, from := range ends {
		for _, to := range ends {
			c.Hear(2, Report{Has: Interval{1, to}, Differs: Interval{from, to}})
			require.True(t, c.Report(2).sound(), "%d to %d", from, to)
		}
	}
	long := make([]Mark, maxMarks+1)
	for i := range long {
		long[i].At = high + 99_000 + register.Instance(i)
	}
	for _, marks := range [][]Mark{long, {long[1], long[0]}, {long[0], {long[0].At, 1}}} {
		c.Hear(2, Report{Marks: marks})
		require.Zero(t, c.With(2))
	}
}

// Two builds that hash differently would stop each other.
func TestTheHashIsFixed(t *testing.T) {
	require.Equal(t, "852f5a5f77a0bed8 d3a89654d0b6af98",
		fmt.Sprintf("%x %x", hash(7, []byte("usual")), hash(7, make([]byte, 2000))))
}

func BenchmarkAdd(b *testing.B) {
	for _, size := range []int{140, 8 << 10, 256 << 10} {
		b.Run(fmt.Sprint(size, "B"), func(b *testing.B) {
			g, batch := ledger(1, 2), make(register.Value, size)
			b.SetBytes(int64(size))
			for b.Loop() {
				g.Add(g.has.To, batch)
			}
		})
	}
}
