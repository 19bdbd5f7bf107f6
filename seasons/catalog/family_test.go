package catalog_test

import (
	"flag"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/harness/compositions"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// The long tests follow these flags only with the tag hunt.
var (
	seeds = flag.Uint64("seeds", 5, "random runs of each combination of the family, for each size")
	mixes = flag.Int("mixes", 40, "number of random combinations of three or more seasons")
)

// simulate runs a variant with each number of processes that it takes.
func simulate(t *testing.T, v seasons.Variant, runs uint64) {
	t.Helper()
	t.Run(v.Name, func(t *testing.T) {
		t.Parallel()
		for _, n := range compositions.Sizes(v, 3, 5) {
			for seed := range runs {
				require.Nil(t, sim.Run(sim.UsualConfig(v, n), seed, nil).Violation,
					"paxon sim --variant %s -n %d --seed %d", v.Name, n, seed)
			}
		}
	})
}

func TestFewMixes(t *testing.T) { simulateMixes(t, 4) }

func simulateMixes(t *testing.T, count int) {
	t.Helper()
	r := rand.New(rand.NewPCG(22, 0))
	for done := 0; done < count; {
		var names []string
		for _, i := range r.Perm(len(compositions.Forms()))[:3+done%4] {
			names = append(names, compositions.Forms()[i])
		}
		if v, err := catalog.ByName(strings.Join(names, "+")); err == nil {
			simulate(t, v, *seeds)
			done++
		}
	}
}

// A program's own season keeps its name, also if the family has one of that name.
func TestOwnSeasonHidesARelative(t *testing.T) {
	c, err := catalog.New(seasons.Season{
		Name: "votes", Assumes: "nothing", Apply: func(v seasons.Variant) seasons.Variant { return v },
	})
	require.NoError(t, err)
	v, err := c.ByName("votes+winter")
	require.NoError(t, err)
	require.Empty(t, v.Own)
	for _, e := range c.Family() {
		require.NotContains(t, strings.Split(e.Name, "+"), "votes")
	}
}

func TestCASPaxosRefusesRegistersOfTheBroadcast(t *testing.T) {
	const names = "multi two-votes thrifty told hash votes fast generalized roles vertical cheap chain"
	for name := range strings.FieldsSeq(names) {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		require.ErrorContains(t, caspaxos.Check(v), "on the registers of "+name)
	}
}

func TestFamilyByName(t *testing.T) {
	for _, e := range catalog.Family() {
		v, err := catalog.ByName(e.Name)
		require.NoError(t, err)
		require.Equal(t, e.Name, v.Name)
	}
	for name, want := range map[string]string{
		"votes=2.1.1": "another program", "quorums": "expected READ:WRITE", "fats": "fast, roles",
		"multi+summer": "the acceptors of summer are disks",
	} {
		_, err := catalog.ByName(name)
		require.ErrorContains(t, err, want, name)
	}
}

// A season that changes the registers would have no effect beside table.
func TestTableTakesOnlySpring(t *testing.T) {
	for _, form := range append(compositions.Forms(), "byzantine") {
		_, err := catalog.ByName("table+" + form)
		require.Equal(t, form == "spring", err == nil,
			"%s: %v: give the season the claims that it needs, or list it in this test", form, err)
	}
}
