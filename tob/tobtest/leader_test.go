package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/examples/preferred"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
)

func TestScriptsAskWhoLeads(t *testing.T) {
	v, err := seasons.Compose(preferred.Season(2, 1, 3), fall.Season(), spring.Season())
	require.NoError(t, err)
	a := Assumed(v, 3)
	c := configure(v, a)
	var crashed []process.ID
	for _, script := range scripts(c, itself, a) {
		s := newStage(c, itself)
		s.start()
		require.Nil(t, s.end(last, script.tell(s), conformance.Script, script.name))
		for _, p := range s.world.All() {
			if !s.world.Host(p).Up() {
				crashed = append(crashed, p)
			}
		}
	}
	require.Equal(t, []process.ID{2, 2, 2}, crashed, "three scripts crash the leader")
}
