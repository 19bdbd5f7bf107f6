package coded_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/coded"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func season(t *testing.T) seasons.Season {
	t.Helper()
	s, err := coded.Season(2)
	require.NoError(t, err)
	return s
}

func byName(t *testing.T, own seasons.Season, name string) (seasons.Variant, error) {
	t.Helper()
	known, err := catalog.New(own)
	require.NoError(t, err)
	return known.ByName(name)
}

func TestRuns(t *testing.T) { runs(t, 4) }

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for name, processes := range map[string]int{"coded": 4, "coded=3+fall+spring": 5} {
		v, err := byName(t, season(t), name)
		require.NoError(t, err)
		require.NoError(t, v.Check(processes))
		for seed := range seeds {
			require.Nil(t, sim.Run(sim.UsualConfig(v.WithStrictChecks(), processes), seed, nil).Violation,
				"%s, seed %d", name, seed)
		}
	}
}

// builtIn names each built-in season, with the parameters that it needs for four acceptors.
func builtIn() (names []string) {
	parameters := map[string]string{"quorums": "=3:3", "roles": "=pal.pal.al.a.c"}
	for _, g := range catalog.SeasonGrades() {
		if g.Name != seasons.Paxos().Name && g.Name != seasons.CrashStop().Name {
			names = append(names, g.Name+parameters[g.Name])
		}
	}
	return names
}

// accepted composes the season, under a name, with each built-in one. It leaves out what Compose or Check
// refuses.
func accepted(t *testing.T, name string) (others []string, variants []seasons.Variant) {
	t.Helper()
	own := season(t)
	own.Name = name
	for _, other := range builtIn() {
		v, err := byName(t, own, name+"+"+other)
		if _, refused := errors.AsType[*seasons.ContradictionError](err); refused {
			continue
		}
		require.NoError(t, err)
		if v.Check(v.Usual(4)) == nil {
			others, variants = append(others, other), append(variants, v)
		}
	}
	return others, variants
}

// The claims decide what composes, and the layer decides what wraps what. The name decides neither.
func TestWithEachSeason(t *testing.T) { withEachSeason(t, 1) }

func withEachSeason(t *testing.T, seeds uint64) {
	t.Helper()
	others, first := accepted(t, "a-coded")
	again, last := accepted(t, "z-coded")
	require.Equal(t, others, again)
	require.Subset(t, others, []string{"fall", "spring", "multi", "lease", "mencius"})
	for i := range others {
		processes := first[i].Usual(4)
		for seed := range seeds {
			one := sim.Run(sim.UsualConfig(first[i], processes), seed, nil)
			require.Nil(t, one.Violation, "%s, seed %d", first[i].Name, seed)
			if seed == 0 {
				require.Equal(t, one, sim.Run(sim.UsualConfig(last[i], processes), seed, nil), others[i])
			}
		}
	}
}

func TestRefused(t *testing.T) {
	for name, want := range map[string]string{
		"coded=1":    "coded=1: expected the number of shares that give a value, from 2 to 253",
		"coded=254":  "coded=254: expected the number of shares",
		"coded=half": "coded=half: expected the number of shares",
		"coded+hash": "coded and hash cannot be combined: both take the values in the copies",
	} {
		_, err := byName(t, season(t), name)
		require.ErrorContains(t, err, want)
	}
	v, err := byName(t, season(t), "coded+roles=pal.pal.pal.c")
	require.NoError(t, err)
	require.ErrorContains(t, v.Check(4), "coded=2 with 3 acceptors: expected at least 4")
	v, err = seasons.Compose(season(t))
	require.NoError(t, err)
	require.EqualError(t, v.Check(256), "coded with 256 processes: expected at most 255")
}
