package machines

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// BM4: the ratio is to the better peer, within rounds. That of the medians would be 1.5.
func TestReadsTable(t *testing.T) {
	f := figures{}
	for _, m := range mixes() {
		f[figure{ours, m, "reads"}] = series{20, 30, 90}
		f[figure{"a", m, "reads"}] = series{10, 20, 30}
		f[figure{"b", m, "reads"}] = series{1, 1, 1}
	}
	f[figure{"b", mix{64, 10}, "reads"}] = series{20, 30, 90}
	table := Plan{Peers: []Peer{{Name: "a"}, {Name: "b"}}}.readsTable(f)
	require.Contains(t, table, "| 0 % | 30 (20 to 90) | 20 (10 to 30) | 1 | 2 (1.5 to 3) |\n")
	require.Contains(t, table, "| 30 (20 to 90) | 1 |\n")
	require.Contains(t, table, "**no violation**")
}
