package figures

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/examples/weighted"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// beside adds variants of a catalog to a figure, and returns the names of the lines by chart, and all that is
// left out.
func beside(
	t *testing.T, figure string, s Scale, of *catalog.Catalog, names ...string,
) (lines map[string][]string, left []string) {
	t.Helper()
	figures, err := ByName(figure)
	require.NoError(t, err)
	var variants []seasons.Variant
	for _, name := range names {
		v, err := of.ByName(name)
		require.NoError(t, err)
		variants = append(variants, v)
	}
	with, without, err := Beside(figures, []Scale{s}, variants, of)
	require.NoError(t, err)
	lines = map[string][]string{}
	for _, c := range with[0].charts(s) {
		for _, l := range c.Lines {
			lines[c.Name] = append(lines[c.Name], l.Name)
		}
	}
	for _, l := range without {
		left = append(left, l.Chart+" "+l.What()+": "+l.Reason.Error())
	}
	return lines, left
}

func TestVariantsHaveLinesBesideThoseOfThePaper(t *testing.T) {
	lines, left := beside(t, "23a", Paper, nil, "spring", "fall", "summer")
	require.Equal(t, []string{"fast (fall)", "regular (paxos)", "spring"}, lines["23a"], "fall is there")
	require.Equal(t, []string{
		"figure23a-paper summer: its registers are on shared disks, which --scale machine alone has",
	}, left)
	lines, left = beside(t, "23a", Machine, nil, "summer")
	require.Contains(t, lines["23a"], "summer")
	require.Empty(t, left)
	lines, left = beside(t, "26a", Machine, nil, "crash-stop", "summer")
	require.Equal(t, []string{"crash-stop, nothing forced", "forced logs (summer)"}, lines["26a"][3:])
	require.Equal(t, []string{
		`figure26a-machine the line "forced logs (crash-stop)": its processes force no logs`,
		`figure26a-machine the line "summer, nothing forced": its shared disks are always forced`,
	}, left)
	for _, s := range []Scale{Paper, Machine} {
		lines, left = beside(t, "27", s, nil, "crash-stop", "winter", "spring")
		require.Len(t, lines["27"], map[Scale]int{Paper: 6, Machine: 4}[s])
		require.Len(t, left, 2)
		require.Contains(t, left[0], "a process that crashed never recovers")
		require.Contains(t, left[1], "its processes force no logs")
	}
}

// Votes are for four processes.
func TestVariantsHavePointsWhereTheyWork(t *testing.T) {
	votes, err := weighted.Season(2, 1, 1, 1)
	require.NoError(t, err)
	of, err := catalog.New(votes)
	require.NoError(t, err)
	_, left := beside(t, "23b", Paper, of, "weighted")
	require.Len(t, left, 1)
	require.Contains(t, left[0], "weighted=2.1.1.1 with 6, 8, 10, 12, 14, 16, 18, 20 processes: votes for 4")
	lines, left := beside(t, "24", Paper, of, "weighted")
	require.Len(t, lines["24a"], 6)
	require.Len(t, lines["24b"], 4)
	require.Contains(t, left[0], "figure24b-paper weighted=2.1.1.1 with 8 processes: votes for 4")

	one, err := ByName("23a")
	require.NoError(t, err)
	four, ok := one[0].With([]int{4})
	require.True(t, ok)
	v, err := of.ByName("fall+weighted")
	require.NoError(t, err)
	with, without, err := Beside([]Figure{four}, []Scale{Paper}, []seasons.Variant{v}, of)
	require.NoError(t, err)
	require.Empty(t, without)
	var got Chart
	require.NoError(t, Run(t.Context(), Config{
		Figures: with, Scales: []Scale{Paper}, Seeds: 1, Bench: bench.Config{Dir: t.TempDir()},
	}, func(c Chart) error {
		got = c
		return nil
	}))
	require.Len(t, got.Lines, 3)
	require.Len(t, got.Lines[2].Points, 1)
	require.Positive(t, got.Lines[2].Points[0].Median)
	require.NoError(t, got.picture().Check())
}

// Whatever is asked for, each line can be told from all others, or there are too many.
func TestLinesOfVariantsLookDifferent(t *testing.T) {
	type look struct {
		tone   int
		dashed bool
	}
	variants := []seasons.Variant{}
	for _, e := range catalog.Variants() {
		variants = append(variants, e.Variant)
	}
	for _, f := range all() {
		for _, s := range []Scale{Paper, Machine} {
			with, _, err := Beside([]Figure{f}, []Scale{s}, variants, nil)
			if err != nil {
				require.ErrorContains(t, err, "a picture has up to 16 lines")
				require.NotEqual(t, "23a", f.Name)
				with, _, err = Beside([]Figure{f}, []Scale{s}, variants[1:2], nil)
			}
			require.NoError(t, err)
			for _, c := range with[0].charts(s) {
				taken := map[look]bool{}
				for i, l := range c.Lines {
					at := look{l.Tone, l.Dashed}
					if at.tone == 0 {
						at.tone = i + 1
					}
					require.False(t, taken[at], "%s: %s", c.Name, l.Name)
					taken[at] = true
				}
			}
		}
	}
}
