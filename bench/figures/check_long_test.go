//go:build long

package figures

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/bench/expected"
)

// If this fails after an intended change of an algorithm, write the expected values anew: see package
// expected.
func TestQuickFiguresAreAsExpected(t *testing.T) {
	charts := quick(t, "23a", "26b", "27")
	require.Empty(t, failed(t, charts, expected.Paxon()))

	// Another value is found, and so are lines that have changed places.
	recorded, err := fs.ReadFile(expected.Paxon(), "figure23a-paper.csv")
	require.NoError(t, err)
	changed := fstest.MapFS{"figure23a-paper.csv": {Data: append([]byte("fast (fall),5,7\n"), recorded...)}}
	require.Equal(t, []string{
		"simulated values do not change: 1 differ, such as fast (fall) at 5: [] in place of [7]",
	}, failed(t, charts[:1], changed))
	lines := charts[0].Lines
	lines[0].Name, lines[1].Name = lines[1].Name, lines[0].Name
	require.Len(t, failed(t, charts[:1], expected.Paxon()), 2)
}

// quick simulates some figures with one seed.
func quick(t *testing.T, names ...string) (charts []Chart) {
	t.Helper()
	c := Config{Scales: []Scale{Paper}, Seeds: 1, Bench: bench.Config{Dir: t.TempDir()}}
	for _, name := range names {
		f, err := ByName(name)
		require.NoError(t, err)
		c.Figures = append(c.Figures, f...)
	}
	require.NoError(t, Run(t.Context(), c, func(c Chart) error {
		charts = append(charts, c)
		return nil
	}))
	return charts
}

func failed(t *testing.T, charts []Chart, recorded fs.FS) (claims []string) {
	t.Helper()
	all, err := Check(charts, recorded)
	require.NoError(t, err)
	require.NotEmpty(t, all)
	for _, v := range all {
		if v.Failed() {
			claims = append(claims, v.Claim+": "+v.Came)
		}
	}
	return claims
}
