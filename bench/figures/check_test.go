package figures

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench/expected"
)

// Every claim finds its lines at both scales, and every simulated point has an expected value.
func TestClaimsAreAboutLinesThatExist(t *testing.T) {
	judged := map[string]bool{}
	for _, s := range []Scale{Paper, Machine} {
		var charts []Chart
		for _, f := range all() {
			for _, c := range f.charts(s) {
				c.Scale = s
				for _, p := range ownPoints(&c) {
					p.Values = []float64{1}
				}
				charts = append(charts, (&runner{}).result(c))
			}
		}
		all, err := Check(charts, expected.Paxon())
		require.NoError(t, err)
		for _, v := range all {
			judged[v.Claim] = true
			require.NotContains(t, v.Came, "more points", v.Of)
		}
	}
	for _, c := range claims() {
		require.True(t, judged[c.text], c.text)
	}
	require.False(t, slices.ContainsFunc(claims(), func(c claim) bool { return c.expected == "" }))
}
