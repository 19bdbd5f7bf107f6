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

func TestPeersThatCannotTakeTheLoad(t *testing.T) {
	writer, reader := bench.SystemInfo{Name: "w"}, bench.SystemInfo{Name: "r", Reads: true}
	anywhere := bench.SystemInfo{Name: "a", Reads: true, Anywhere: true}
	all := []bench.SystemInfo{writer, reader, anywhere}
	o := Options{Dimensions: bench.Dimensions{At: []bench.At{bench.AtLeader}}}
	kept, err := o.takingTheLoad(all)
	require.NoError(t, err)
	require.Equal(t, all, kept)
	o.Given = []string{"reads"}
	_, err = o.takingTheLoad(all)
	require.ErrorContains(t, err, "--reads and --peer w: expected a system whose driver has keys and reads")
	o.Dimensions.At = []bench.At{bench.AtAll}
	_, err = o.takingTheLoad(all[1:])
	require.ErrorContains(t, err, "--peer r and --at [all]: expected leader")
	o.Peer = []string{"all"}
	kept, err = o.takingTheLoad(all)
	require.NoError(t, err)
	require.Equal(t, all[2:], kept)
}
