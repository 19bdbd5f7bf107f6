package benchcmd

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func TestPeersThatCannotTakeTheLinks(t *testing.T) {
	direct := bench.SystemInfo{Name: "d", Direct: "why"}
	relayed := bench.SystemInfo{Name: "r", AnyNumber: true}
	o := Options{Dimensions: bench.Dimensions{Processes: []int{3, 5}}}
	require.NoError(t, o.checkLinks(relayed))
	require.ErrorContains(t, o.checkLinks(direct), "--peer d and --processes [3 5]: expected 3")
	o.Given = []string{"bandwidth"}
	require.NoError(t, o.checkLinks(relayed))
	require.ErrorContains(t, o.checkLinks(direct), "--bandwidth and --peer d: expected another system: why")
	o.faults = []bench.Fault{bench.Drop}
	require.ErrorContains(t, o.checkLinks(relayed), "--peer r and --processes [3 5]: expected 3")
}
