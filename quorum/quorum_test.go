package quorum_test

import (
	"errors"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
)

func Example() {
	s, members := quorum.Sizes(4, 2, 3), quorum.Processes(5)
	if apart, is := errors.AsType[*quorum.DisjointError](s.Check(members)); is {
		fmt.Println(apart.Quorums)
	}
	fmt.Println(quorum.Tally{Rule: s.Read, Members: members, Acked: []process.ID{5, 2}})
	fmt.Println(quorum.Tally{Rule: s.Write, Members: members, Acked: []process.ID{5, 2}})
	// Output:
	// [{fast [p1 p2 p3]} {fast [p1 p4 p5]} {read [p2 p3 p4 p5]}]
	// p1· p2✓ p3· p4· p5✓ is a quorum with [p1 p3]
	// p1· p2✓ p3· p4· p5✓ is a quorum
}

func TestSizes(t *testing.T) {
	for n := 1; n <= 7; n++ {
		members := quorum.Processes(n)
		for i := range n * n * n {
			q1, q2, qf := i%n+1, i/n%n+1, i/n/n+1
			s := quorum.Sizes(q1, q2, qf)
			require.Equal(t, q1+q2 > n && q1+2*qf > 2*n, s.Check(members) == nil, "%v of %d", s, n)
			require.Equal(t, 2*q2 > n, s.WritesMeet(members) == nil, "%v of %d", s, n)
			least := quorum.System{Read: s.Read}.Rule(quorum.Fast, members).Least(members)
			require.Equal(t, q1+2*qf > 2*n, qf >= least, "%v of %d", s, n)
		}
	}
}

// set is the processes whose bits are set.
func set(mask int) (some []process.ID) {
	for i := range bits.Len(uint(mask)) {
		if mask>>i&1 == 1 {
			some = append(some, process.ID(i+1))
		}
	}
	return some
}

func randomRule(r *rand.Rand) quorum.Rule {
	switch r.IntN(4) {
	case 0:
		return quorum.Size(1 + r.IntN(5))
	case 1:
		return quorum.AllBut(r.IntN(3))
	case 2:
		return quorum.Weights(1+r.IntN(5), 2, r.IntN(3), 1, r.IntN(3), 2)
	}
	return quorum.Lists(set(1+r.IntN(31)), set(1+r.IntN(31)))
}

// Check, Least and Choosable agree with their definitions, applied to all sets of five processes.
func TestAgainstAllSets(t *testing.T) {
	r, members, safe := rand.New(rand.NewPCG(1, 2)), quorum.Processes(5), 0
	for range 2000 {
		s := quorum.System{Read: randomRule(r), Write: randomRule(r), Fast: randomRule(r)}
		var of [3][]int
		for phase := range quorum.Fast + 1 {
			least := 5
			for mask := range 32 {
				if s.Enough(phase, members, set(mask)) {
					of[phase], least = append(of[phase], mask), min(least, len(set(mask)))
				}
			}
			require.Equal(t, least, s.Rule(phase, members).Least(members), s)
		}
		meet, twoChoosable := true, false
		for _, q := range of[quorum.Read] {
			for _, w := range of[quorum.Write] {
				meet = meet && q&w != 0
			}
			for _, f := range of[quorum.Fast] {
				require.True(t, s.Choosable(quorum.Fast, members, set(q), set(q&f)), s)
				twoChoosable = twoChoosable || s.Choosable(quorum.Fast, members, set(q), set(q&^f))
				for _, g := range of[quorum.Fast] {
					meet = meet && q&f&g != 0
				}
			}
		}
		require.Equal(t, meet, s.Check(members) == nil, s)
		if meet {
			safe++
			require.False(t, twoChoosable, s)
		}
	}
	require.InDelta(t, 1000, safe, 850, "both outcomes must be common")
}

func TestStrangersAndDoublesDoNotCount(t *testing.T) {
	for _, r := range []quorum.Rule{quorum.Majority(), quorum.Weights(2, 1, 0, 1, 1), quorum.Only(1, 4)} {
		require.False(t, r.Enough(quorum.Processes(3), []process.ID{1, 1, 4}), r)
	}
}

func TestPick(t *testing.T) {
	grid, members := quorum.Grid(2, 3), quorum.Processes(6)
	require.Equal(t, []process.ID{5, 2}, grid.Write.Pick(members, []process.ID{5, 1, 2, 4}))
	require.Nil(t, grid.Read.Pick(members, []process.ID{5, 1, 2, 4}))
}

func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"":             "expected READ:WRITE",
		"3/2":          `cannot read "3/2"`,
		"3:2:3:3":      `cannot read "3"`,
		"3:2:majority": "majorities in fast rounds",
		"grid0x3":      "such as grid2x3",
		"5:2":          "need more than all 4 acceptors",
		"n-4":          "need none of 4",
		"p1.p5":        "name p5",
		"2of1.1.1":     "have 3 weights",
		"2:2":          "the read quorum [p1 p2] and the write quorum [p3 p4] have no common process",
	} {
		s, err := quorum.Parse(text)
		if err == nil {
			err = s.Check(quorum.Processes(4))
		}
		require.ErrorContains(t, err, want, text)
	}
	require.ErrorContains(t, quorum.System{Write: quorum.Only(1)}.Check(quorum.Processes(13)), "at most 12")
	require.NoError(t, quorum.System{}.Check(quorum.Processes(99)))
	require.NoError(t, quorum.Grid(5, 5).Check(quorum.Processes(25)))
}

func FuzzParse(f *testing.F) {
	for _, text := range []string{"N-1:2", "majority:3:p1.p2.p3", "3of2.1.1.1", "grid2x2"} {
		_, err := quorum.Parse(text)
		require.NoError(f, err)
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := quorum.Parse(text)
		if err != nil {
			return
		}
		again, err := quorum.Parse(s.String())
		require.NoError(t, err)
		require.Equal(t, s, again)
		if members := quorum.Processes(4); s.Check(members) == nil {
			require.True(t, s.Enough(quorum.Fast, members, members))
		}
	})
}
